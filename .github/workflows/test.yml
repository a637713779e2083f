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
    container:
      image: rust:1-bookworm
      # Browsers keep their frames in shared memory, of which a container has 64 MB.
      options: --shm-size=1g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - run: .ci/run --strict
