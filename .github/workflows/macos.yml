name: macos

# 新しい読者と同じく、最新の安定版の Rust と C コンパイラだけで、本の道筋をたどる。公開は、この結果を待たない。
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "47 18 * * 6" # 日本時間の日曜、午前 3 時 47 分
  workflow_dispatch:

permissions:
  contents: read

jobs:
  reader:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup update stable && rustup default stable
      - run: cargo run --locked -- build
      - run: cargo test --locked
      - name: 自分のプロジェクトで、ステップ 4 の事故まで
        run: |
          cargo track new ../my-lock
          cd ../my-lock
          cargo catch-up 4
          cargo judge 4
          cargo accident 4
