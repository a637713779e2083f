# Tests a tag, and attaches its packages to a GitHub release. Nothing is published to a registry.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    # A program linked on the runner itself needs glibc 2.39, which Debian 12 and Ubuntu 22.04 lack.
    container:
      image: rust:1-bookworm
      # Browsers keep their frames in shared memory, of which a container has 64 MB.
      options: --shm-size=1g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: cargo xtask check-tag "$GITHUB_REF_NAME"
      - uses: ./.github/actions/tools
      - run: .ci/run --strict
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            target/package/*.tgz
            target/package/*.tar.gz

  # A program is attached only if its trial passes. A failure here does not stop the release.
  other-systems:
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: cargo install --locked --path crates/raft-lab --target-dir target
      - run: |
          raft-lab check crates/scenario/lessons crates/scenario/corpus
          raft-lab new "$RUNNER_TEMP/new.raft"
          raft-lab picture "$RUNNER_TEMP/new.raft" --at end -o "$RUNNER_TEMP/new.svg"
          raft-lab text "$(raft-lab link "$RUNNER_TEMP/new.raft")"
      - run: cargo xtask package-program
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.os }}
          path: target/package/*.tar.gz

  release:
    needs: [build, other-systems]
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    permissions:
      contents: write
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages*
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag ./*.tgz ./*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}
