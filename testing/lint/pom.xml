<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.grapevine</groupId>
    <artifactId>grapevine</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>grapevine-lint</artifactId>
  <packaging>pom</packaging>
  <name>Grapevine lint</name>
  <description>Runs Error Prone and NullAway on the sources of all modules at once, under the profile "full". Each compiler run loads them anew, so a run for each module takes twice as long.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <!-- Applications choose the version of Guava, so the sources must compile with the oldest and smallest one that embed.md allows. -->
    <guava.version>32.0.1-android</guava.version>
    <enforcer.skipRules>requireUpperBoundDeps</enforcer.skipRules>
    <!-- The checks that are switched off concern style. -->
    <lint.options>-Xplugin:ErrorProne -Xep:StringConcatToTextBlock:OFF -Xep:EffectivelyPrivate:OFF -Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF -Xep:RefactorSwitch:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ExposedPrivateType:OFF -Xep:InlineFormatString:OFF -Xep:MixedMutabilityReturnType:OFF</lint.options>
  </properties>

  <!-- The libraries of all modules. The modules themselves are not needed, so the lint runs beside their tests. -->
  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.hyperledger.fabric</groupId><artifactId>fabric-gateway</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>com.owlike</groupId><artifactId>genson</artifactId></dependency>
    <dependency><groupId>org.hyperledger.fabric-chaincode-java</groupId><artifactId>fabric-chaincode-shim</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compileSourceRoots><root>${maven.multiModuleProjectDirectory}</root></compileSourceRoots>
              <!-- These are projects of their own, which are built as a user's would be. -->
              <excludes><exclude>examples/**</exclude><exclude>testing/compatibility/**</exclude></excludes>
              <testExcludes><exclude>examples/**</exclude><exclude>testing/compatibility/**</exclude></testExcludes>
              <useIncrementalCompilation>false</useIncrementalCompilation>
              <createMissingPackageInfoClass>false</createMissingPackageInfoClass>
              <proc>none</proc>
              <compilerArgs combine.self="override">
                <!-- Maven does not compile a module again that a build without this profile has compiled, so javac's lint runs here too. -->
                <arg>${lint.javac}</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>main</id>
                <phase>verify</phase>
                <goals><goal>compile</goal></goals>
                <configuration>
                  <includes><include>*/src/main/java/**/*.java</include><include>*/*/src/main/java/**/*.java</include></includes>
                  <!-- The fields that picocli fills count as initialised. -->
                  <compilerArgs combine.children="append">
                    <arg>-Xdoclint:reference/private</arg>
                    <arg>${lint.options} -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.children="append">
                    <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
              <execution>
                <!-- Nullness is not checked here: tests pass null on purpose, and fill their fields before each test. -->
                <id>tests</id>
                <phase>verify</phase>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <testIncludes><include>*/src/test*/java/**/*.java</include><include>*/*/src/test*/java/**/*.java</include></testIncludes>
                  <compilerArgs combine.children="append">
                    <arg>--should-stop=ifNoError=FLOW</arg>
                    <arg>${lint.options}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
