name: stage
description: キャッシュを戻し、検査の 1 つの段を動かす。

inputs:
  script:
    description: .ci/run か .ci/weekly
    required: true
  stage:
    description: 段の名前
    required: true

runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        generate-run-shell: false
    - uses: Swatinem/rust-cache@v2
      with:
        # 段ごとに、ビルドする依存とフィーチャーが違う。
        key: ${{ inputs.stage }}
        cache-directories: |
          ~/.npm
          ~/.m2
          ~/.cache/pip
          ~/go/pkg/mod
    - run: '"$SCRIPT" "$STAGE"'
      shell: bash
      env:
        SCRIPT: ${{ inputs.script }}
        STAGE: ${{ inputs.stage }}
