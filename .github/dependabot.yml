version: 2
updates:
  # A proposal that changes a shipped jar fails the build until config/libraries.sha256 is updated, as SECURITY.md describes.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor-updates:
        update-types: [minor, patch]
    ignore:
      - dependency-name: dev.grapevine:*
      # It must order text as CouchDB does.
      - dependency-name: com.ibm.icu:icu4j
      # It follows gRPC, and testing/lint needs the oldest supported version.
      - dependency-name: com.google.guava:guava
      # It must run with an outdated Maven, to refuse it.
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/java]
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directory: /config/manual
    schedule:
      interval: monthly
