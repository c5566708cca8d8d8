name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            17
            25
      - name: Install clients and databases
        run: sudo apt-get update && sudo apt-get install -y fuse3 litmus postgresql redis-server
      - name: Check that the tag matches the project version
        run: |
          version=$(sed -n 's|.*<version>\(.*\)</version>.*|\1|p' pom.xml | head -n 1)
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "tag $GITHUB_REF_NAME does not match version $version in pom.xml" >&2
            exit 1
          fi
      - run: JAVA17_HOME="$JAVA_HOME_17_X64" .ci/run
      - name: Build the artifacts
        run: ./release "$RUNNER_TEMP/release"
      - name: Build the documentation
        run: site/build
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## /{section++} section == 1' CHANGELOG.md > "$RUNNER_TEMP/notes.md"
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file "$RUNNER_TEMP/notes.md" "$RUNNER_TEMP"/release/*
