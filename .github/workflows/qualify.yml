name: qualify

on:
  schedule:
    - cron: '17 2 * * 1'
  workflow_dispatch:

permissions:
  contents: read

concurrency: qualify

jobs:
  skipped:
    if: vars.PREPARED_RUNNER != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: echo "::notice::The qualification is skipped until the repository's variable PREPARED_RUNNER is true. testing/qualification/README.md says how to prepare a runner."

  # The tests need Fabric, root and many programs. testing/qualification/README.md says how to prepare a machine.
  qualify:
    if: vars.PREPARED_RUNNER == 'true'
    runs-on: [self-hosted, linux]
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: testing/qualify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            target/qualify/*/*/log
            target/qualify/**/*.log
            target/kubernetes/logs
