# A simulated hunt and a campaign, each on ten machines. Copy to .github/workflows/sunder.yml of your repository.
name: sunder
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  # Set these two as variables of the repository, or write them here.
  SUNDER_REPOSITORY: ${{ vars.SUNDER_REPOSITORY }} # OWNER/NAME of Sunder's repository, or of your copy of it
  SUNDER_REF: ${{ vars.SUNDER_REF }} # a tag or a commit
  # Known findings do not fail the job. Write sunder-baseline.yaml once your repository has that file.
  BASELINE: kafka
  TARGET: kafka
  ARGUMENTS: "" # for your own build: --reference kafka:4.4.0, so that the findings of that release do not fail the job; then remove '--without known-bugs' below
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        work: [hunt, campaign]
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] # as many as SHARDS below
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      SHARD: ${{ matrix.shard }}
      SHARDS: 10
      SUNDER_REFERENCE_CACHE: .sunder/references
    steps:
      - uses: actions/checkout@v5
      - run: ': "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"'
      - uses: actions/checkout@v5
        with:
          repository: ${{ env.SUNDER_REPOSITORY }}
          ref: ${{ env.SUNDER_REF }}
          path: sunder-source
          persist-credentials: false
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25\n17", cache: maven} # the last is the default; simulation needs 25
      # Brokers of a target file need user namespaces, which Ubuntu 24.04 forbids by default. Only a disposable runner is changed.
      - if: runner.environment == 'github-hosted'
        run: unshare -rm true || sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || echo "::warning::User namespaces are not available"
      - uses: actions/cache@v5
        with:
          path: .sunder/references
          key: sunder-references/${{ matrix.work }}/${{ matrix.shard }}/${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: sunder-references/${{ matrix.work }}/${{ matrix.shard }}/
      # Seeds derive from the workflow run number, because shards that start around midnight could see different dates.
      # Exit codes 1 and 2 are reported by the merge job, so that this job succeeds and saves its cache.
      - if: matrix.work == 'hunt'
        run: >-
          sunder-source/sunder hunt --runtime simulation --without known-bugs --seed "$GITHUB_RUN_NUMBER" --budget 2h --baseline "$BASELINE"
          --target "$TARGET" --shard "$SHARD/$SHARDS" --folder "shards/$SHARD" ${{ env.ARGUMENTS }} || [ $? -le 2 ]
      - if: matrix.work == 'campaign'
        run: >-
          sunder-source/sunder campaign common-faults leader-restart network-partition isr-flapping
          --seeds "${GITHUB_RUN_NUMBER}001..${GITHUB_RUN_NUMBER}100" --budget 2h --baseline "$BASELINE"
          --target "$TARGET" --shard "$SHARD/$SHARDS" --folder "shards/$SHARD" ${{ env.ARGUMENTS }} || [ $? -le 2 ]
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: ${{ matrix.work }}-shard-${{ matrix.shard }}
          path: shards
          overwrite: true
  merge:
    needs: shard
    if: ${{ !cancelled() }}
    strategy:
      fail-fast: false
      matrix:
        work: [hunt, campaign]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - run: ': "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"'
      - uses: actions/checkout@v5
        with:
          repository: ${{ env.SUNDER_REPOSITORY }}
          ref: ${{ env.SUNDER_REF }}
          path: sunder-source
          persist-credentials: false
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17, cache: maven}
      - uses: actions/download-artifact@v7
        with: {pattern: "${{ matrix.work }}-shard-*", path: shards, merge-multiple: true}
      # An undecided comparison with the reference is only a warning. The next night continues it.
      - run: sunder-source/sunder merge shards/* --folder merged --baseline "$BASELINE" || grep -qx undecided merged/outcome.txt
      - uses: actions/upload-artifact@v6
        if: always()
        with: {name: "${{ matrix.work }}", path: merged, overwrite: true}
