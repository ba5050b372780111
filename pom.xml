<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.grapevine</groupId>
    <artifactId>grapevine-bom</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>config/bom/pom.xml</relativePath>
  </parent>
  <artifactId>grapevine</artifactId>
  <packaging>pom</packaging>
  <name>Grapevine</name>
  <description>A Hyperledger Fabric peer in Java, built around its gossip service</description>

  <modules>
    <module>config/bom</module>
    <module>base</module>
    <module>proto</module>
    <module>crypto</module>
    <module>node/data</module>
    <module>comm</module>
    <module>discovery</module>
    <module>channel</module>
    <module>election</module>
    <module>state</module>
    <module>peer-node/transactions</module>
    <module>peer-node/ledger</module>
    <module>peer-node/chaincode</module>
    <module>node</module>
    <module>gossip-service</module>
    <module>peer-node/docker</module>
    <module>peer-node/migration</module>
    <module>peer-node/s3</module>
    <module>peer-node/replication</module>
    <module>peer-node/services</module>
    <module>dev/orderer</module>
    <module>peer-node</module>
    <module>dev/network</module>
    <module>dev/junit</module>
    <module>node/micrometer</module>
    <module>examples/channel-follower</module>
    <module>examples/job-scheduler</module>
    <module>examples/sql-ledger</module>
    <module>examples/claims-contract</module>
    <module>testing/compatibility</module>
    <module>laboratory/simulation</module>
    <module>cli</module>
    <module>laboratory</module>
    <module>testing/interop</module>
    <module>testing/fuzzing</module>
    <module>testing/bank</module>
    <module>testing/power</module>
    <module>testing/lint</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

    <accp.version>2.5.0</accp.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awssdk.version>2.61.10</awssdk.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <errorprone.version>2.54.0</errorprone.version>
    <fabric-gateway.version>1.10.0</fabric-gateway.version>
    <!-- The version that gRPC brings. -->
    <guava.version>33.7.2-android</guava.version>
    <jackson.version>2.23.1</jackson.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.10</logback.version>
    <micrometer.version>1.18.1</micrometer.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <picocli.version>4.7.7</picocli.version>

    <!-- Generated messages run with this version of protobuf-java and later ones. No older one runs with fabric-protos. -->
    <protoc.version>4.28.2</protoc.version>

    <!-- Tests with this tag run only under the profile "full", or if they are asked for. -->
    <excludedGroups>full</excludedGroups>
    <lint.javac>-Xlint:all,-processing,-serial,-try,-this-escape,-restricted</lint.javac>
    <!-- Tests that mostly wait for sockets exit before C2 has paid for its work. Modules whose tests mostly compute get C2, with little inlining, once their long tests run. -->
    <test.jvm.compiler>-XX:TieredStopAtLevel=1</test.jvm.compiler>
    <test.jvm.c2>-XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600</test.jvm.c2>
    <test.jvm.computing>-XX:TieredStopAtLevel=1</test.jvm.computing>
    <test.jvm.arguments>-Xmx1g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.arguments>
    <!-- A test is interrupted after this time. It stays on its thread, because child processes and locks belong to the thread that set them up. -->
    <test.timeout>10m</test.timeout>
    <!-- An interrupt does not end a test that spins, and JUnit does not time dynamic tests, so a module's test JVM has a limit too. 0 means none. -->
    <test.jvm.seconds>3600</test.jvm.seconds>
    <!-- Tests load libraries and run scripts from their temporary directory, which /tmp may forbid. -->
    <test.tmpdir>${project.build.directory}</test.tmpdir>
    <!-- The output of tests stays in their reports, and FailureOutput shows that of a failed test. -->
    <test.quiet>true</test.quiet>
    <!-- Another folder leaves the tests out and keeps the fixtures, which the simulator needs. -->
    <tests.dir>src/test/java</tests.dir>
    <test.jar.skipIfEmpty>true</test.jar.skipIfEmpty>
    <!-- The command is built in a directory of its own, so that another build does not replace the jars of a running peer. -->
    <build.dir>target</build.dir>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-migration</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-services</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-orderer</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-peer-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>org.hyperledger.fabric</groupId><artifactId>fabric-gateway</artifactId><version>${fabric-gateway.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>com.owlike</groupId><artifactId>genson</artifactId><version>1.6</version></dependency>
      <!-- The module for S3 sends its requests with the JDK's HTTP client. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Its models are generated from Kubernetes' schemas, and check the chart with Gson alone. -->
      <dependency>
        <groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>27.0.1</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version></dependency>
      <!-- It uses the project's gRPC, protobuf and Bouncy Castle. -->
      <dependency>
        <groupId>org.hyperledger.fabric-chaincode-java</groupId><artifactId>fabric-chaincode-shim</artifactId><version>2.5.11</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <directory>${build.dir}</directory>
    <testSourceDirectory>${tests.dir}</testSourceDirectory>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protoc.version}</protoc>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive><manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries></archive>
            </configuration>
          </execution>
          <execution>
            <id>test-fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <skipIfEmpty>${test.jar.skipIfEmpty}</skipIfEmpty>
              <excludes><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- It comes first, in the last release that Maven 3.8 can run, so that an old Maven names the version that the build needs. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <!-- A jar is named after its packages: dev.grapevine.peer is in grapevine-peer-node. -->
            <id>module-name</id>
            <goals><goal>regex-property</goal></goals>
            <configuration>
              <name>module.name</name>
              <value>${project.artifactId}</value>
              <regex>grapevine-([a-z0-9]+).*</regex>
              <replacement>dev.grapevine.$1</replacement>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
          <execution>
            <!-- What tests of several modules and the simulator share. -->
            <id>test-fixtures</id>
            <phase>generate-test-sources</phase>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/testFixtures/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <proc>none</proc>
          <compilerArgs>
            <!-- Else texts are put together by code that is made at each start. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.jvm.compiler} ${test.jvm.arguments} "-Djava.io.tmpdir=${test.tmpdir}"</argLine>
          <!-- A JVM would announce these variables in the output that tests read. -->
          <excludedEnvironmentVariables>JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS</excludedEnvironmentVariables>
          <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
          <statelessTestsetInfoReporter><disable>${test.quiet}</disable></statelessTestsetInfoReporter>
          <trimStackTrace>false</trimStackTrace>
          <forkedProcessTimeoutInSeconds>${test.jvm.seconds}</forkedProcessTimeoutInSeconds>
          <!-- Every class is searched for tests, whatever its name and nesting, and a test that JUnit cannot run fails the build. -->
          <includes><include>**/*.java</include></includes>
          <excludes><exclude>none</exclude></excludes>
          <properties>
            <configurationParameters>
              junit.platform.discovery.issue.severity.critical = WARNING
              junit.jupiter.execution.timeout.default = ${test.timeout}
              junit.jupiter.execution.timeout.mode = disabled_on_debug
              junit.jupiter.execution.timeout.threaddump.enabled = true
              grapevine.test.quiet = ${test.quiet}
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Guards a change: all tests, warnings as errors, the format, the style and testing/lint. A newer compiler's warnings must not fail a user's build. -->
      <id>full</id>
      <properties>
        <excludedGroups/>
        <test.jvm.computing>${test.jvm.c2}</test.jvm.computing>
        <!-- Some long tests run as another user, who may not reach the checkout. -->
        <test.tmpdir>${java.io.tmpdir}</test.tmpdir>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <compilerArgs combine.children="append"><arg>${lint.javac}</arg></compilerArgs>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <!-- A link to something that is gone would otherwise stop only a release. -->
                  <compilerArgs combine.children="append"><arg>-Xdoclint:reference/private</arg></compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <lineEndings>UNIX</lineEndings>
              <java>
                <includes><include>src/**/*.java</include></includes>
                <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
                <removeUnusedImports/>
              </java>
            </configuration>
            <executions>
              <execution>
                <id>format</id>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <version>3.6.0</version>
            <dependencies>
              <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>
            </dependencies>
            <configuration>
              <configLocation>${maven.multiModuleProjectDirectory}/config/checkstyle.xml</configLocation>
              <sourceDirectories><sourceDirectory>${project.basedir}/src/main/java</sourceDirectory></sourceDirectories>
              <includeTestSourceDirectory>true</includeTestSourceDirectory>
              <violationSeverity>warning</violationSeverity>
              <consoleOutput>true</consoleOutput>
            </configuration>
            <executions>
              <execution>
                <id>rules</id>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For testing/mutations. -->
      <id>mutations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version></dependency>
            </dependencies>
            <configuration>
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-Xmx1g</jvmArgs>
              <outputFormats>HTML,XML</outputFormats>
              <failWhenNoMutations>false</failWhenNoMutations>
            </configuration>
            <executions>
              <execution><phase>process-test-classes</phase><goals><goal>mutationCoverage</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>time-for-fabric</id>
      <activation><property><name>fabric.bin</name></property></activation>
      <properties>
        <test.timeout>40m</test.timeout>
        <test.jvm.seconds>14400</test.jvm.seconds>
        <test.quiet>false</test.quiet>
      </properties>
    </profile>
    <profile>
      <!-- Long runs, such as the soak test, are selected by name. -Dtest.timeout and -Dtest.jvm.seconds still set limits. -->
      <id>time-for-named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><test.timeout>7d</test.timeout><test.jvm.seconds>0</test.jvm.seconds></properties>
    </profile>
    <profile>
      <id>time-for-seeds</id>
      <activation><property><name>seeds</name></property></activation>
      <properties><test.timeout>7d</test.timeout><test.jvm.seconds>0</test.jvm.seconds></properties>
    </profile>
    <profile>
      <!-- A test that -Dtest or -Dgroups selects runs whatever its tier. -->
      <id>tests-by-name</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <excludedGroups/>
        <test.jvm.computing>${test.jvm.c2}</test.jvm.computing>
        <test.quiet>false</test.quiet>
      </properties>
    </profile>
    <profile>
      <id>tests-by-tag</id>
      <activation><property><name>groups</name></property></activation>
      <properties><excludedGroups/><test.jvm.computing>${test.jvm.c2}</test.jvm.computing></properties>
    </profile>
    <profile>
      <!-- For ./grapevine: only what the command needs to run, without tests. -->
      <id>command</id>
      <properties>
        <build.dir>target/command</build.dir>
        <tests.dir>none</tests.dir>
        <!-- Maven resolves the test jars that a module depends on even if no tests are compiled. -->
        <test.jar.skipIfEmpty>false</test.jar.skipIfEmpty>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- What a repository wants beside the jars. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>home</id>
                <phase>verify</phase>
                <goals><goal>enforce</goal></goals>
                <inherited>false</inherited>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>home</property>
                      <regex>https://(?!grapevine\.example).+</regex>
                      <regexMessage>Say in config/bom/pom.xml where the repository with the sources is.</regexMessage>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions><execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <!-- The API spans the modules, so each of them carries the one Javadoc that config/javadoc has written. -->
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classesDirectory>${maven.multiModuleProjectDirectory}/target/javadoc</classesDirectory>
                  <classifier>javadoc</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Maven warns of a module with an empty jar, so a module that has only tests packs the licence. -->
      <id>only-tests</id>
      <activation><file><missing>src/main</missing></file></activation>
      <build>
        <resources>
          <resource><directory>${maven.multiModuleProjectDirectory}</directory><includes><include>LICENSE</include></includes></resource>
        </resources>
      </build>
    </profile>
  </profiles>
</project>
