# Tests your configuration every night. Copy to .github/workflows/sunder.yml of your repository. The inputs are in action.yml.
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
jobs:
  sunder:
    runs-on: ubuntu-latest
    # The two-hour budget, plus time to build and to finish the last run.
    timeout-minutes: 180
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
        with:
          distribution: temurin
          java-version: 25
      # Every finding fails the job, also a known bug of Kafka, unless your sunder-baseline.yaml accepts it.
      - uses: ./sunder-source/docs/ci
        with:
          suite: standard
          # Name the files that configure your Kafka and its clients. Without them, the suite tests a sound configuration.
          # from: deploy/server.properties app/producer.properties
          # Scenarios of your own, as files or directories. The job fails if a path has none.
          # scenarios: scenarios
          seeds: 1 # for each scenario; every night has new ones
          runtime: docker
          # To test every scenario on one build, add a target such as kafka:4.3.1. For your own build, unpack it before
          # this step and write kafka-home:DIR, with the runtime process.
