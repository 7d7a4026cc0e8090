name: Run a test tier
description: Installs Java, Maven, Python and actionlint, and runs a script of .ci as root, so that it can install its other tools.
inputs:
  command:
    description: The script and its arguments.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-python@v7
      with:
        python-version: "3.15"
    - shell: bash
      run: |
        GOBIN=$RUNNER_TEMP/bin go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
        echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
        XDG_CACHE_HOME=$RUNNER_TOOL_CACHE docs/ci/maven >>"$GITHUB_PATH"
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - shell: bash
      env:
        COMMAND: ${{ inputs.command }}
      # Ubuntu's sudo-rs ignores --preserve-env without a list.
      run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "SUNDER_CI_SKIP=${SUNDER_CI_SKIP:-}" bash -c "$COMMAND"
