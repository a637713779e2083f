name: tools
description: Installs what `.ci/run --strict` needs and does not install by itself.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: actions/setup-go@v7
      with:
        go-version: stable
        cache: false
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 21
    - shell: bash
      run: |
        # The container has Python, but no pip for MkDocs and Sphinx.
        apt-get -qq update
        apt-get -qq install -y --no-install-recommends python3-pip
        cargo install --locked cargo-deny --version 0.22.3
        cargo fetch
        mkdir -p "$RUNNER_TEMP/tla"
        cd "$RUNNER_TEMP/tla"
        curl -fsSLO https://github.com/tlaplus/tlaplus/releases/download/v1.7.4/tla2tools.jar
        # The release notes of v1.7.4 publish this checksum.
        echo "bee4a54f3ee3d4afc347c3240ec2d9e93b075104  tla2tools.jar" | sha1sum --check
        curl -fsSLO https://raw.githubusercontent.com/ongardie/raft.tla/master/raft.tla
        echo "RAFT_TLA=$PWD" >> "$GITHUB_ENV"
