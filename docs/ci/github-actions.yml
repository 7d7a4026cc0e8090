# A nightly campaign. Copy to .github/workflows/sunder.yml of a repository that has Sunder checked out at its root.
name: sunder
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
jobs:
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      # The first seed is made of the date: every night tries new ones, and a night can be repeated.
      - run: ./sunder campaign $SCENARIOS --seeds "$(date +%Y%m%d)01..$(date +%Y%m%d)15" --target "$TARGET" --budget 2h --folder campaign
        env:
          # A release, such as kafka:4.3.1. For your own build, unpack it before this step and write kafka-home:DIR.
          TARGET: kafka
          SCENARIOS: >-
            quickstart follower-restart leader-restart network-partition isr-flapping
            transactions-coordinator-killed groups-under-rebalance
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: campaign
          path: campaign
