name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        suite:
          - storage-soak
          - master-simulation
          - heavy
          - fault-soak
          - operations-soak
          - filer-kill-soak
          - sync-soak
          - interrupted-operations
          - databases
          - s3-clients
          - iam-clients
          - benchmarks
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install clients and databases
        run: sudo apt-get update && sudo apt-get install -y etcd-server nginx-light postgresql rclone redis-server restic s3cmd
      - run: testing/suite ${{ matrix.suite }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-${{ matrix.suite }}
          path: "*/*/target/*-reports/"
