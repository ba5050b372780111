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
      # Error Prone from 2.43 and Checkstyle from 13 need JDK 21.
      - dependency-name: com.google.errorprone:*
        versions: ['>= 2.43']
      - dependency-name: com.puppycrawl.tools:checkstyle
        versions: ['>= 13']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directory: /config/manual
    schedule:
      interval: monthly
