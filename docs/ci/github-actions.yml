# A campaign and a hunt every night. Copy to .github/workflows/sunder.yml. The inputs are in action.yml.
name: sunder
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  night:
    strategy:
      fail-fast: false
      matrix:
        command: [campaign, hunt]
    runs-on: ubuntu-latest
    # The two-hour budget, plus time to build, finish the last run, and shrink the findings of a hunt.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      # For Sunder at the root of this repository. Otherwise use ./DIRECTORY/docs/ci, or OWNER/REPOSITORY/docs/ci@TAG.
      - uses: ./docs/ci
        with:
          command: ${{ matrix.command }}
          # A release, such as kafka:4.3.1. For your own build, unpack it before this step and write kafka-home:DIR.
          target: kafka
