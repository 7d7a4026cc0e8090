# One campaign on ten machines. Copy to .github/workflows/sunder.yml of a repository that has Sunder checked out at its root.
name: sunder
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      # Seeds derive from the workflow run number, because shards that start around midnight could see different dates.
      # Exit codes 1 and 2 are reported by the merge job, so that this job succeeds and saves its cache.
      - run: >-
          ./sunder campaign quickstart leader-restart network-partition isr-flapping
          --seeds "${GITHUB_RUN_NUMBER}001..${GITHUB_RUN_NUMBER}100" --budget 2h
          --shard "$SHARD/$SHARDS" --folder "shards/$SHARD" || [ $? -le 2 ]
        env:
          SHARD: ${{ matrix.shard }}
          SHARDS: ${{ strategy.job-total }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: shards
          overwrite: true
  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - uses: actions/download-artifact@v4
        with: {pattern: shard-*, path: shards, merge-multiple: true}
      - run: ./sunder merge shards/* --folder campaign
      - uses: actions/upload-artifact@v4
        if: always()
        with: {name: campaign, path: campaign, overwrite: true}
