name: Java and Maven
description: Installs the JDK and the Maven that the build requires.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    # A runner's own Maven may be older.
    - shell: bash
      env:
        VERSION: 3.10.3
      run: |
        mvn --batch-mode --quiet --non-recursive dependency:unpack "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" "-DoutputDirectory=$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
