# Tests your configuration every night. Include this from .gitlab-ci.yml, and add a schedule.
variables:
  # Set SUNDER_REPOSITORY, the Git URL of Sunder, and SUNDER_REF, a tag or a full hash, as variables of the project.
  # For a private copy, put gitlab-ci-token:$CI_JOB_TOKEN@ before the host in that URL, and allow this project there.
  # With Sunder's own image, set SUNDER_FOLDER to /opt/sunder instead; nothing is then fetched or built.
  SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-25
  SUNDER_FOLDER: sunder-source

sunder-scenarios:
  # The service needs a privileged runner. If the runner mounts the engine's socket, delete the service and the last three
  # variables. With neither, also delete SUNDER_RUNTIME: the nodes then run as processes.
  services: [docker:dind]
  variables:
    # You can also set SUNDER_TARGET, SUNDER_REFERENCE, SUNDER_SEEDS, SUNDER_BUDGET, SUNDER_BASELINE and SUNDER_ARGUMENTS.
    SUNDER_SUITE: standard
    # Name the files that configure your Kafka and its clients. Without them, the suite tests a sound configuration.
    # SUNDER_FROM: deploy/server.properties app/producer.properties
    # Scenarios of your own, as files or directories. The job fails if a path has none.
    # SUNDER_SCENARIOS: scenarios
    SUNDER_RUNTIME: docker
    DOCKER_HOST: tcp://docker:2375
    DOCKER_TLS_CERTDIR: ""
    # Consent to ports without authentication on all addresses of the service. Only this job should reach its network.
    TESTCONTAINERS_HOST_OVERRIDE: docker
  image:
    name: $SUNDER_JOB_IMAGE
    entrypoint: [""]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
  # The two-hour budget, plus time to build and to finish the last run.
  timeout: 3h
  script:
    - |
      if [ "$SUNDER_FOLDER" = sunder-source ]; then
        git init -q "$SUNDER_FOLDER"
        git -C "$SUNDER_FOLDER" fetch -q --depth 1 "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"
        git -C "$SUNDER_FOLDER" checkout -q FETCH_HEAD
      fi
    # Brokers of a target file need a mount or user namespace. A job in a container cannot allow them itself.
    - unshare -m true 2>/dev/null || unshare -rm true 2>/dev/null ||
      echo "This runner forbids namespaces. Only target files and the fault disk-full need them; see docs/nightly.md."
    # GitLab caches only paths inside the project directory.
    - export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    - export SUNDER_JAVA_OPTIONS="${SUNDER_JAVA_OPTIONS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    - |
      code=0
      "$SUNDER_FOLDER/docs/ci/nightly" run ${SUNDER_ARGUMENTS:-} || code=$?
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
