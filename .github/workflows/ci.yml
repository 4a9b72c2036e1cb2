name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        # .ci/run の all と同じ並びにする。
        stage: [lint, clippy, test, reader, book, servers]
    runs-on: ubuntu-24.04
    container:
      # 本物のサーバーの記録は、Debian 12 のパッケージで取ってある。
      image: rust:1.95.0-bookworm
      # 既定の共有メモリは、Chromium には小さい。--init がないと、親を失ったプロセスが終了後も残る。
      options: --shm-size=1g --init
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/stage
        with:
          script: .ci/run
          stage: ${{ matrix.stage }}
