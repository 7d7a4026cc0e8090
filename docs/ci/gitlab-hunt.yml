# Hunts for bugs of the broker every night, in simulation. Include this from .gitlab-ci.yml, and add a schedule.
variables:
  # Set SUNDER_REPOSITORY, the Git URL of Sunder, and SUNDER_REF, a tag or a full hash, as variables of the project.
  # For a private copy, put gitlab-ci-token:$CI_JOB_TOKEN@ before the host in that URL, and allow this project there.
  # With Sunder's own image, set SUNDER_FOLDER to /opt/sunder instead; nothing is then fetched or built.
  SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-25
  SUNDER_FOLDER: sunder-source

sunder-hunt:
  variables:
    # You can also set SUNDER_BUDGET, SUNDER_BASELINE and SUNDER_ARGUMENTS.
    # A release, such as kafka:4.3.1. For your own build, unpack it in before_script, write kafka-home:DIR, and set
    # SUNDER_REFERENCE to the release on which it is based.
    SUNDER_TARGET: kafka
    SUNDER_RUNTIME: simulation
  image:
    name: $SUNDER_JOB_IMAGE
    entrypoint: [""]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
  # The two-hour budget, plus time to build and to finish the last episode.
  timeout: 3h
  script:
    - |
      if [ "$SUNDER_FOLDER" = sunder-source ]; then
        git init -q "$SUNDER_FOLDER"
        git -C "$SUNDER_FOLDER" fetch -q --depth 1 "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"
        git -C "$SUNDER_FOLDER" checkout -q FETCH_HEAD
      fi
    # GitLab caches only paths inside the project directory.
    - export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    - export SUNDER_JAVA_OPTIONS="${SUNDER_JAVA_OPTIONS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    # Without a baseline of your own, this accepts the frequent bugs of Kafka's releases, some of which lose records.
    - test -e sunder-baseline.yaml || export SUNDER_BASELINE="${SUNDER_BASELINE:-kafka}"
    - |
      code=0
      "$SUNDER_FOLDER/docs/ci/nightly" hunt ${SUNDER_ARGUMENTS:-} || code=$?
      if [ "$code" = 2 ] && grep -qsx pending sunder-results/*/outcome.txt; then code=3; fi
      exit "$code"
  # A pending comparison with the reference is a warning, unless it is that of a loss. Everything else fails the job,
  # also an unknown verdict.
  allow_failure:
    exit_codes: [3]
  cache:
    key: $CI_JOB_NAME_SLUG
    # Sunder is built again only if SUNDER_REF has changed.
    paths: [.sunder, sunder-source]
    when: always
  artifacts:
    when: always
    paths: [sunder-results]
    reports:
      junit: sunder-results/*/junit.xml
