# The third test tier: one job for each part of .ci/nightly.
name: nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      share:
        description: The night to repeat, such as 2027-01-31, or "all". The default is today.
permissions:
  contents: read
concurrency: nightly
defaults:
  run:
    shell: bash # with pipefail
jobs:
  parts:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
      share: ${{ steps.share.outputs.option }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: .ci/nightly --list | jq -R -n -r '"names=\([inputs | split(" ")[0] | select(. != "")])"' >>"$GITHUB_OUTPUT"
      - id: share # chosen once, so that a job that is run again has the same share
        env:
          SHARE: ${{ inputs.share }}
        run: |
          option=--all
          [ "$SHARE" = all ] || option="--date $(date -u -d "${SHARE:-today}" +%F)"
          echo "option=$option" >>"$GITHUB_OUTPUT"

  part:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tier
        with:
          command: .ci/nightly ${{ needs.parts.outputs.share }} ${{ matrix.part }}
