# A nightly campaign: include it from .gitlab-ci.yml of a repository that has Sunder at its root, and add a schedule.
sunder:
  image: maven:3-eclipse-temurin-17
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 3h
  variables:
    # A release, such as kafka:4.3.1. For your own build, unpack it before this step and write kafka-home:DIR.
    TARGET: kafka
    SCENARIOS: >-
      quickstart follower-restart leader-restart network-partition isr-flapping
      transactions-coordinator-killed groups-under-rebalance
  # The first seed is made of the date: every night tries new ones, and a night can be repeated.
  script:
    - ./sunder campaign $SCENARIOS --seeds "$(date +%Y%m%d)01..$(date +%Y%m%d)15" --target "$TARGET" --budget 2h --folder campaign
  artifacts:
    when: always
    paths: [campaign]
    reports:
      junit: campaign/junit.xml
