# The third test tier: one job for each part of .ci/nightly. The last job commits the passes to .ci/nightly.tsv.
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
      - name: Extract the new rows
        env:
          PART: ${{ matrix.part }}
        # This fails if the pass was not recorded.
        run: git diff .ci/nightly.tsv | sed -n 's/^+\([a-z]\)/\1/p' | grep . >"$RUNNER_TEMP/$PART.tsv"
      - uses: actions/upload-artifact@v7
        with:
          name: pass-${{ matrix.part }}
          path: ${{ runner.temp }}/${{ matrix.part }}.tsv

  record:
    needs: part
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.ref }} # the branch may have advanced during the tests
      - uses: actions/download-artifact@v8
        with:
          pattern: pass-*
          merge-multiple: true
          path: passes
      - name: Commit the new rows
        run: |
          shopt -s nullglob
          LC_ALL=C sort -u -k 1,1 -o .ci/nightly.tsv passes/*.tsv .ci/nightly.tsv
          git diff --quiet && exit
          git -c user.name=nightly -c user.email=nightly@users.noreply.github.com commit -m "Record the nightly passes" .ci/nightly.tsv
          git push
