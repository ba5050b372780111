name: release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  skipped:
    if: vars.PREPARED_RUNNER != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: echo "::notice::No release is built until the repository's variable PREPARED_RUNNER is true. testing/qualification/README.md says how to prepare a runner."

  # config/release runs testing/qualify, so it needs the prepared machine. CONTRIBUTING.md describes the secret.
  build:
    if: vars.PREPARED_RUNNER == 'true'
    runs-on: [self-hosted, linux]
    timeout-minutes: 480
    environment: release
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # The tests run other projects' programs, so they come before the key. config/release reuses their results.
      - run: testing/qualify
      - name: Build, sign and check the release
        env:
          RELEASE_GPG_KEY: ${{ secrets.RELEASE_GPG_KEY }}
        run: |
          : "${RELEASE_GPG_KEY:?the environment release lacks this secret}"
          GNUPGHOME=$(mktemp -d -p "$RUNNER_TEMP")
          export GNUPGHOME
          trap 'gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
          gpg --batch --import <<<"$RELEASE_GPG_KEY"
          unset RELEASE_GPG_KEY
          config/release "${GITHUB_REF_NAME#v}" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          testing/release/check
      - name: Pack the Maven repository, because a release cannot hold directories
        working-directory: target/release
        run: tar --create --gzip --remove-files --file "grapevine-${GITHUB_REF_NAME#v}-maven.tar.gz" maven
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          compression-level: 0
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            target/qualify/*/*/log
            target/qualify/**/*.log
            target/kubernetes/logs

  # Only this job may write to the repository, and it runs none of the project's code.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          options=(--verify-tag --generate-notes --title "Grapevine ${GITHUB_REF_NAME#v}")
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" ./*
