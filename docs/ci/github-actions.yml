# Runs the scenarios in your repository every night. Copy to .github/workflows/sunder.yml of your repository. The inputs are in action.yml.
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
jobs:
  scenarios:
    runs-on: ubuntu-latest
    # The two-hour budget, plus time to build and to finish the last run.
    timeout-minutes: 180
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
        with:
          distribution: temurin
          java-version: 25
      # Every finding fails the job, also a known bug of Kafka, unless your sunder-baseline.yaml accepts it.
      - uses: ./sunder-source/docs/ci
        with:
          scenarios: scenarios # files or directories; the job fails if there is no scenario
          seeds: 10
          runtime: docker
          # To test every scenario on one build, add a target such as kafka:4.3.1. For your own build, unpack it before
          # this step and write kafka-home:DIR, with the runtime process.
