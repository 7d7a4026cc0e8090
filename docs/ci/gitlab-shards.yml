# Tests your configuration on ten runners, and merges their results. Include this from .gitlab-ci.yml, and add a schedule.
variables:
  # Set SUNDER_REPOSITORY, the Git URL of Sunder, and SUNDER_REF, a tag or a full hash, as variables of the project.
  # For a private copy, put gitlab-ci-token:$CI_JOB_TOKEN@ before the host in that URL, and allow this project there.
  # With Sunder's own image, set SUNDER_FOLDER to /opt/sunder instead; nothing is then fetched or built.
  SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-25
  SUNDER_FOLDER: sunder-source
  # To test your own settings, add "--from deploy/server.properties app/producer.properties". To run scenarios of your own,
  # add "scenarios/" after "run"; the job fails if it has none.
  # Add --target to test every scenario on one build. For a hunt, see docs/reference/campaigns.md.
  WORK: run --suite standard --trust --seeds ${CI_PIPELINE_IID}001..${CI_PIPELINE_IID}020

.sunder-sharded:
  image:
    name: $SUNDER_JOB_IMAGE
    entrypoint: [""]
  before_script:
    - |
      if [ ! -x "$SUNDER_FOLDER/sunder" ]; then
        git init -q "$SUNDER_FOLDER"
        git -C "$SUNDER_FOLDER" fetch -q --depth 1 "${SUNDER_REPOSITORY:?set this variable}" "${SUNDER_REF:?set this variable}"
        git -C "$SUNDER_FOLDER" checkout -q FETCH_HEAD
      fi
    # GitLab caches only paths inside the project directory.
    - export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    - export SUNDER_JAVA_OPTIONS="${SUNDER_JAVA_OPTIONS:-} -Dmaven.repo.local=$PWD/.sunder/.m2"
    - if [ -f "$SUNDER_FOLDER/pom.xml" ]; then PATH=$("$SUNDER_FOLDER/docs/ci/maven"):$PATH; fi
  cache:
    key: sunder-maven
    paths: [.sunder/.m2]

sunder-shard:
  extends: .sunder-sharded
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
  parallel: 10
  # The two-hour budget, plus time to build and to finish the last run.
  timeout: 3h
  variables:
    SUNDER_REFERENCE_CACHE: .sunder/references
  cache:
    - {key: sunder-maven, paths: [.sunder/.m2]}
    - {key: "sunder-references-$CI_NODE_INDEX", paths: [.sunder/references]}
  script:
    # Seeds derive from the pipeline's number, because shards that start around midnight could see different dates.
    # Exit codes 1 and 2 are reported by the merge job.
    - >-
      "$SUNDER_FOLDER/sunder" $WORK --budget 2h
      --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --folder "shards/$CI_NODE_INDEX" || [ $? -le 2 ]
  artifacts:
    when: always
    paths: [shards]

sunder-merge:
  extends: .sunder-sharded
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
      when: always
  needs: [sunder-shard]
  script:
    # Every finding fails the job, also a known bug of Kafka, unless your sunder-baseline.yaml accepts it.
    - |
      code=0
      "$SUNDER_FOLDER/sunder" merge shards/* --folder merged || code=$?
      if [ "$code" = 2 ] && grep -qsx pending merged/outcome.txt; then code=3; fi
      exit "$code"
  # A pending comparison with the reference is a warning, unless it is that of a loss. Everything else fails the job,
  # also an unknown verdict.
  allow_failure:
    exit_codes: [3]
  artifacts:
    when: always
    paths: [merged]
    reports:
      junit: merged/junit.xml
