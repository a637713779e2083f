# Runs all checks on each pull request. The workflow that publishes the page calls it first.
name: test

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # The container of the release, so that the test of the required glibc can run.
    container: rust:1-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          # The compatibility check needs the previous release.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - run: .ci/run --strict
