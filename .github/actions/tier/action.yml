name: Run a test tier
description: Installs the JDKs and actionlint, and runs a script of .ci as root, so that it can install its other tools.
inputs:
  command:
    description: The script and its arguments.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        # The last version is the default. The simulator needs the first.
        java-version: |
          25
          17
    - shell: bash
      run: |
        GOBIN=$RUNNER_TEMP/bin go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
        echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - shell: bash
      env:
        COMMAND: ${{ inputs.command }}
      run: sudo --preserve-env env "PATH=$PATH" bash -c "$COMMAND"
