name: Pull request

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: [unit, lint, integration]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # The last version is the default. The client libraries are also tested on 17.
          java-version: |
            17
            25
          cache: maven
      - name: Install clients and databases
        if: matrix.stage == 'integration'
        run: sudo apt-get update && sudo apt-get install -y fuse3 litmus postgresql redis-server
      - run: JAVA17_HOME="$JAVA_HOME_17_X64" .ci/run ${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-${{ matrix.stage }}
          path: "*/*/target/*-reports/"
