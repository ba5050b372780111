name: scan

on:
  schedule:
    - cron: '23 5 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The package's SBOMs also list the libraries inside other jars, such as Netty, which no POM names.
  sbom:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java
      - name: Take the SBOMs from a package
        run: |
          archive=$(config/package archive)
          tar --extract --to-stdout --file "$archive" grapevine/sbom.json >target/grapevine.cdx.json
          tar --extract --to-stdout --file "$archive" grapevine/demo/sbom.json >target/demo.cdx.json
      - id: scan
        uses: google/osv-scanner-action/osv-scanner-action@v2.2.2
        continue-on-error: ${{ vars.ADVISORIES_ASSESSED != 'true' }}
        with:
          scan-args: |-
            --config=config/osv-scanner.toml
            --format=markdown
            --output=target/advisories.md
            --lockfile=target/grapevine.cdx.json
            --lockfile=target/demo.cdx.json
      # Without a report, the scanner itself has failed.
      - name: Show the advisories
        if: ${{ !cancelled() && steps.scan.outcome == 'failure' }}
        run: |
          grep --quiet osv.dev target/advisories.md
          cat target/advisories.md >>"$GITHUB_STEP_SUMMARY"
          echo "::warning::The summary lists advisories that are not assessed. They fail this job once the repository's variable ADVISORIES_ASSESSED is true."
