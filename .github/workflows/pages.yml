name: pages

# main の .ci/run が通ったあとか、手で起動したときに、本を公開する。
on:
  workflow_dispatch:
  workflow_run:
    workflows: [ci]
    types: [completed]
    branches: [main]

permissions: {}

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    name: 本、EPUB、PDF のビルド
    # よそから来た変更でも、枝の名前が main のことがある。main への push だけを公開する。
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push')
    runs-on: ubuntu-24.04
    container:
      image: rust:1.95.0-bookworm
      options: --shm-size=1g --init # 理由は ci.yml にある
    permissions:
      contents: read
      pages: read # 配る場所を尋ねる
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
          persist-credentials: false
      - id: pages
        uses: actions/configure-pages@v6
      # ふつうは /リポジトリの名前/ の下に配られる。404 のページだけは、その場所を書かないと、リンクも見た目も切れる。
      - run: .ci/editions site
        env:
          MDBOOK_OUTPUT__HTML__SITE_URL: ${{ steps.pages.outputs.base_path }}/
          # 検索サイトに、正式なアドレスを伝える。
          MDBOOK_PREPROCESSOR__WORKBOOK__ORIGIN: ${{ steps.pages.outputs.origin }}
          MDBOOK_PREPROCESSOR__WORKBOOK__REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  publish:
    name: 公開
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
