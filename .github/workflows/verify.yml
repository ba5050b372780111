name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java
      - run: ./grapevine demo
      - run: mvn --batch-mode --no-transfer-progress verify -Pfull

  # Windows is for development: the command, the JUnit extension and the cluster library.
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java
      - run: .\grapevine.cmd --version
      - run: mvn --batch-mode --no-transfer-progress -pl examples/claims-contract -am package "-Dtest=ClaimsTest,ClusterTest" -Dsurefire.failIfNoSpecifiedTests=false
