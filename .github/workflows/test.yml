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
    steps:
      - uses: actions/checkout@v5
        with:
          # The compatibility check needs the previous release.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: cargo install --locked cargo-deny --version 0.22.3 && cargo fetch
      - run: .ci/run --strict
