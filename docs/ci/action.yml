name: Sunder
description: Runs a suite, the scenarios in your repository, or a hunt, continues from the previous night, and uploads the results. Needs JDK 25, Maven 3.9 or later, and Linux or a container engine.
inputs:
  command:
    description: run (a suite or your scenarios) or hunt
    default: run
  name:
    description: Name of the cache and the artifact; must be unique for each job. The default is the command.
  target:
    description: kafka:VERSION, kafka-home:DIR, or any other target. The default is each scenario's own, and kafka for a hunt.
  reference:
    description: A build with which new findings are compared, such as kafka:4.4.0. Those that it has too do not fail the job.
  runtime:
    description: docker, process or simulation. The default is simulation for a hunt. For scenarios it is process on Linux, otherwise docker.
  suite:
    description: standard, partitions or all-partitions
  from:
    description: The files in your repository that configure Kafka and its clients, separated by spaces. They are read every night.
  scenarios:
    description: Scenario files or directories in your repository, separated by spaces. Without a suite, the default is scenarios. The job fails if there are none.
  seeds:
    description: Number of seeds for each scenario. The default is 10, or 1 with a suite.
  budget:
    description: Time after which no new run starts. The default is 2h.
  baseline:
    description: File of known findings, or kafka, or none. The default is sunder-baseline.yaml if it exists, otherwise none.
  arguments:
    description: Additional arguments for the command, separated by spaces
  unknown:
    description: How the job treats an unknown verdict, either fail or warn. A pending comparison with the reference is always a warning, unless it is that of a loss.
    default: fail
outputs:
  exit-code:
    description: 0 as expected, 1 a new finding, a pending loss or another unexpected verdict, 2 unknown or pending, 254 invalid input, 255 Sunder failed
    value: ${{ steps.sunder.outputs.code }}
runs:
  using: composite
  steps:
    # Brokers of a target file need user namespaces, which Ubuntu forbids by default. Only a disposable runner is changed.
    - if: runner.environment == 'github-hosted' && runner.os == 'Linux'
      shell: bash
      run: unshare -rm true || sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || echo "::warning::User namespaces are not available"
    # Restored and saved in separate steps, because actions/cache saves nothing in a job that fails.
    - id: downloads
      uses: actions/cache/restore@v6
      with:
        path: ~/.m2/repository
        key: sunder-maven/${{ inputs.target }}/${{ hashFiles('**/pom.xml') }}
    - uses: actions/cache/restore@v6
      with:
        path: .sunder/${{ inputs.name || inputs.command }}
        key: sunder/${{ inputs.name || inputs.command }}/${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: sunder/${{ inputs.name || inputs.command }}/
    - id: source
      shell: bash
      run: |
        home=$(cd "$GITHUB_ACTION_PATH/../.." && pwd)
        echo "home=$home" >>"$GITHUB_OUTPUT"
        echo "commit=$(git -C "$home" rev-parse HEAD 2>/dev/null || echo "$GITHUB_RUN_ID")" >>"$GITHUB_OUTPUT"
    - id: build
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.source.outputs.home }}/target/builds
        key: sunder-build/${{ steps.source.outputs.commit }}
    # The checkout is newer than the cached build of the same commit.
    - if: steps.build.outputs.cache-hit == 'true'
      shell: bash
      run: touch -c "$GITHUB_ACTION_PATH"/../../target/builds/*/current
    - id: sunder
      name: Run Sunder
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        ARGUMENTS: ${{ inputs.arguments }}
        SUNDER_NAME: ${{ inputs.name }}
        SUNDER_TARGET: ${{ inputs.target }}
        SUNDER_REFERENCE: ${{ inputs.reference }}
        SUNDER_RUNTIME: ${{ inputs.runtime }}
        SUNDER_SUITE: ${{ inputs.suite }}
        SUNDER_FROM: ${{ inputs.from }}
        SUNDER_SCENARIOS: ${{ inputs.scenarios }}
        SUNDER_SEEDS: ${{ inputs.seeds }}
        SUNDER_BUDGET: ${{ inputs.budget }}
        SUNDER_BASELINE: ${{ inputs.baseline }}
      run: |
        code=0
        "$GITHUB_ACTION_PATH/nightly" "$COMMAND" $ARGUMENTS || code=$?
        echo "code=$code" >>"$GITHUB_OUTPUT"
    - if: always()
      uses: actions/cache/save@v6
      with:
        path: .sunder/${{ inputs.name || inputs.command }}
        key: sunder/${{ inputs.name || inputs.command }}/${{ github.run_id }}-${{ github.run_attempt }}
    - if: steps.downloads.outputs.cache-hit != 'true' && fromJSON(steps.sunder.outputs.code || '255') <= 2
      uses: actions/cache/save@v6
      with:
        path: ~/.m2/repository
        key: ${{ steps.downloads.outputs.cache-primary-key }}
    - if: steps.build.outputs.cache-hit != 'true' && fromJSON(steps.sunder.outputs.code || '255') <= 2
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.source.outputs.home }}/target/builds
        key: ${{ steps.build.outputs.cache-primary-key }}
    - if: always()
      uses: actions/upload-artifact@v7
      with:
        name: sunder-${{ inputs.name || inputs.command }}
        path: sunder-results/${{ inputs.name || inputs.command }}
    - name: Report the result
      shell: bash
      env:
        CODE: ${{ steps.sunder.outputs.code }}
        UNKNOWN: ${{ inputs.unknown }}
        RESULTS: sunder-results/${{ inputs.name || inputs.command }}
      run: |
        if [ "$CODE" = 2 ] && grep -qsx pending "$RESULTS/outcome.txt"; then
          echo "::warning title=Pending::A finding is too rare to tell whether the reference has it too. The next night continues."
          exit 0
        fi
        case $CODE in
          0) ;;
          1) echo "::error title=Unexpected verdict::A run has a finding that you have not accepted, or lacks an expected one. See summary.html in the artifact." ;;
          2) echo "::warning title=Unknown verdict::No run failed, but a verdict is unknown or the budget was too short."
             [ "$UNKNOWN" != warn ] || CODE=0 ;;
          *) echo "::error title=Sunder failed::Exit code $CODE is an error, not a verdict. See the log." ;;
        esac
        exit "$CODE"
