# Hunts for bugs of the broker every night, in simulation. Copy to .github/workflows/sunder-hunt.yml of your repository. The inputs are in action.yml.
name: sunder-hunt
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
  hunt:
    runs-on: ubuntu-latest
    # The two-hour budget, plus time to build and to finish the last episode.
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
      - uses: ./sunder-source/docs/ci
        with:
          command: hunt
          runtime: simulation
          # This accepts the frequent bugs of Kafka's releases, some of which lose records. To use your own
          # sunder-baseline.yaml instead, delete the line, and write "include: kafka" in that file.
          baseline: kafka
          # A release, such as kafka:4.3.1. For your own build, unpack it before this step, write kafka-home:DIR, and
          # add the release on which it is based, as in "reference: kafka:4.4.0".
          target: kafka
