# The real systems and images that .ci/lab/lab and .ci/as-user only imitate. These jobs have not run yet.
name: platforms
on:
  schedule:
    - cron: "47 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  platform:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # GitHub's Macs with Arm cannot start a virtual machine, and so have no container engine.
          - {name: macOS, runner: macos-15-intel}
          - {name: Linux on Arm, runner: ubuntu-24.04-arm}
          - {name: official images, runner: ubuntu-latest}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - run: docs/ci/maven >>"$GITHUB_PATH"
      - if: runner.os == 'macOS'
        run: |
          brew install colima docker
          colima start --cpu 3 --memory 8
          echo "DOCKER_HOST=unix://$HOME/.colima/default/docker.sock" >>"$GITHUB_ENV"
      - if: runner.os == 'Linux'
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: mvn -B -ntp verify
      - run: ./sunder doctor
      - name: The default runtime
        run: ./sunder run && ./sunder replay latest
      - name: The official images of Kafka and Toxiproxy
        run: .ci/user-test quickstart cause security links
      - name: Simulation
        run: ./sunder run --runtime simulation && ./sunder replay latest
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: runs-${{ matrix.runner }}
          path: store
