# Each ecosystem gets one monthly pull request for minor updates and patches. A major update of a library gets its own.
# Alerts and security updates must be enabled in the repository's settings. "ignore" applies to security updates too.
version: 2
updates:
  # Sunder and all its modules.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      libraries:
        update-types: [minor, patch]
    ignore:
      - dependency-name: "io.sunder:*"
      # Kafka is the system under test. The simulator, the mutants and the recorded seeds depend on its exact version.
      - dependency-name: "org.apache.kafka:*"
      # These follow the versions that Testcontainers uses.
      - dependency-name: "com.github.docker-java:*"
      - dependency-name: "org.apache.commons:commons-compress"

  # docs/findings/tests is omitted, because it reproduces bugs of particular Kafka releases.
  - package-ecosystem: maven
    directories:
      - /docs/examples/connect
      - /docs/examples/outbox
      - /docs/examples/spring
      - /docs/examples/streams
    schedule:
      interval: monthly
    groups:
      examples:
        update-types: [minor, patch]
    ignore:
      - dependency-name: "io.sunder:*"
      # The documented results of an example depend on its version of Kafka.
      - dependency-name: "org.apache.kafka:*"

  # The JUnit example has two builds. Their old libraries show that Sunder does not conflict with a user's own versions.
  - package-ecosystem: maven
    directory: /docs/examples/junit
    schedule:
      interval: monthly
    groups:
      junit-example:
        patterns: ["*"]
    allow:
      - dependency-name: "org.apache.maven.plugins:*"
      - dependency-name: "org.testcontainers:*"

  - package-ecosystem: gradle
    directory: /docs/examples/junit
    schedule:
      interval: monthly
    allow:
      - dependency-name: "org.testcontainers:*"

  - package-ecosystem: gomod
    directories:
      - /docs/examples/clients/franz-go
      - /docs/examples/kfake
    schedule:
      interval: monthly
    groups:
      go-examples:
        update-types: [minor, patch]

  - package-ecosystem: pip
    directory: /docs/examples/clients
    schedule:
      interval: monthly
    groups:
      python-examples:
        update-types: [minor, patch]

  # The site's requirements are a complete "pip freeze", so they change together.
  - package-ecosystem: pip
    directory: /.ci/mkdocs
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ["*"]

  # The workflows in docs/ci, and the version in docs/ci/maven, are updated by hand.
  - package-ecosystem: github-actions
    directories:
      - /
      - /.github/actions/tier
      - /docs/ci
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
