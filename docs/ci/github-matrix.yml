# Tests your configuration on ten machines. Copy to .github/workflows/sunder.yml of your repository.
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
  SUNDER_REF: ${{ vars.SUNDER_REF }} # a tag, or the full hash of a commit
  # If that repository is private, also set the secret SUNDER_TOKEN to a token that may read its contents.
  # To test your own settings, add "--from deploy/server.properties app/producer.properties". To run scenarios of your own,
  # add "scenarios/" after "run"; the job fails if it has none.
  # Add --target to test every scenario on one build. For a hunt, see docs/reference/campaigns.md.
  WORK: run --suite standard --trust --seeds ${{ github.run_number }}001..${{ github.run_number }}020
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] # as many as SHARDS below
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      SHARD: ${{ matrix.shard }}
      SHARDS: 10
      SUNDER_REFERENCE_CACHE: .sunder/references
    steps:
      - uses: actions/checkout@v7
      - run: ': "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"'
      - uses: actions/checkout@v7
        with:
          repository: ${{ env.SUNDER_REPOSITORY }}
          ref: ${{ env.SUNDER_REF }}
          token: ${{ secrets.SUNDER_TOKEN || github.token }}
          path: sunder-source
          persist-credentials: false
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: sunder-source/docs/ci/maven >>"$GITHUB_PATH"
      # Brokers of a target file need user namespaces, which Ubuntu forbids by default. Only a disposable runner is changed.
      - if: runner.environment == 'github-hosted'
        run: unshare -rm true || sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || echo "::warning::User namespaces are not available"
      - uses: actions/cache@v6
        with:
          path: .sunder/references
          key: sunder-references/${{ matrix.shard }}/${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: sunder-references/${{ matrix.shard }}/
      # Seeds derive from the workflow run number, because shards that start around midnight could see different dates.
      # Exit codes 1 and 2 are reported by the merge job, so that this job succeeds and saves its cache.
      - run: |
          # shellcheck disable=SC2086 # the command is split on purpose
          sunder-source/sunder $WORK --budget 2h --shard "$SHARD/$SHARDS" --folder "shards/$SHARD" || [ $? -le 2 ]
      - uses: actions/upload-artifact@v7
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
      - uses: actions/checkout@v7
      - run: ': "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"'
      - uses: actions/checkout@v7
        with:
          repository: ${{ env.SUNDER_REPOSITORY }}
          ref: ${{ env.SUNDER_REF }}
          token: ${{ secrets.SUNDER_TOKEN || github.token }}
          path: sunder-source
          persist-credentials: false
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: sunder-source/docs/ci/maven >>"$GITHUB_PATH"
      - uses: actions/download-artifact@v8
        with: {pattern: "shard-*", path: shards, merge-multiple: true}
      # Every finding fails the job, also a known bug of Kafka, unless your sunder-baseline.yaml accepts it.
      # A pending comparison with the reference is only a warning, unless it is that of a loss. The next night continues it.
      - run: sunder-source/sunder merge shards/* --folder merged || grep -qx pending merged/outcome.txt
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: merged, path: merged, overwrite: true}
