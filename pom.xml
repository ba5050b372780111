<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.grapevine</groupId>
    <artifactId>grapevine-bom</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>bom/pom.xml</relativePath>
  </parent>
  <artifactId>grapevine</artifactId>
  <packaging>pom</packaging>
  <name>Grapevine</name>
  <description>A Hyperledger Fabric peer in Java, built around its gossip service</description>

  <modules>
    <module>bom</module>
    <module>proto</module>
    <module>crypto</module>
    <module>data</module>
    <module>comm</module>
    <module>discovery</module>
    <module>gossip</module>
    <module>channel</module>
    <module>privdata</module>
    <module>election</module>
    <module>state</module>
    <module>ledger</module>
    <module>chaincode</module>
    <module>node</module>
    <module>docker</module>
    <module>replication</module>
    <module>services</module>
    <module>orderer</module>
    <module>peer-node</module>
    <module>micrometer</module>
    <module>examples/channel-follower</module>
    <module>examples/job-scheduler</module>
    <module>examples/claims-contract</module>
    <module>testing/compatibility</module>
    <module>simulation</module>
    <module>cli</module>
    <module>laboratory</module>
    <module>testing/interop</module>
    <module>testing/fuzzing</module>
    <module>testing/bank</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

    <accp.version>2.5.0</accp.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <checkstyle.version>12.3.1</checkstyle.version>
    <errorprone.version>2.42.0</errorprone.version>
    <fabric-gateway.version>1.10.0</fabric-gateway.version>
    <!-- The version that gRPC brings. -->
    <guava.version>33.6.0-android</guava.version>
    <jackson.version>2.23.0</jackson.version>
    <jmh.version>1.37</jmh.version>
    <jqwik.version>1.10.1</jqwik.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.8</logback.version>
    <micrometer.version>1.18.0</micrometer.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <picocli.version>4.7.7</picocli.version>

    <!-- Generated code runs with protobuf-java and gRPC of these versions and later ones, so that programs need not have the newest. No older
         ones run with fabric-protos. -->
    <protoc.version>4.28.2</protoc.version>
    <protoc-gen-grpc.version>1.68.0</protoc-gen-grpc.version>

    <!-- Only the modules that check a lock file write one. -->
    <dependencyLock.skipLock>true</dependencyLock.skipLock>
    <!-- Lint that older compilers do not know. -->
    <lint.newer/>
    <!-- Nullness is checked in every package of the main code. The fields that picocli fills count as initialised. -->
    <lint.nullness>-XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand</lint.nullness>
    <!-- Tests that mostly wait for sockets exit before C2 has paid for its work. Modules whose tests mostly compute select C2, with little inlining. -->
    <test.jvm.compiler>-XX:TieredStopAtLevel=1</test.jvm.compiler>
    <test.jvm.c2>-XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600</test.jvm.c2>
    <test.jvm.arguments>-Xmx1g -XX:+UseSerialGC -Dfile.encoding=UTF-8</test.jvm.arguments>
    <!-- Another folder leaves the tests out and keeps the fixtures, which the simulator needs. -->
    <tests.dir>src/test/java</tests.dir>
    <test.jar.skipIfEmpty>true</test.jar.skipIfEmpty>
    <!-- The command is built in a folder of its own, since classes that no checker has seen must not count as built. -->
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
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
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
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <directory>${build.dir}</directory>
    <testSourceDirectory>${tests.dir}</testSourceDirectory>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <!-- Compares what the build uses with the checksums in dependencies-lock.json: of all plugins in this folder's, of all
               libraries in those of simulation, cli, interop and bank, which use whatever the others use. -->
          <groupId>se.vandmo</groupId>
          <artifactId>dependency-lock-maven-plugin</artifactId>
          <version>1.3.2</version>
          <configuration>
            <dependencySets>
              <dependencySet>
                <includes><include>dev.grapevine</include><include>com.example</include></includes>
                <version>use-project-version</version>
                <integrity>ignore</integrity>
              </dependencySet>
              <dependencySet>
                <!-- One for each platform: see the profiles of cli, which are all to be active when the lock files are written. -->
                <includes><include>software.amazon.cryptools</include></includes>
                <allowMissing>true</allowMissing>
              </dependencySet>
            </dependencySets>
          </configuration>
        </plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
          <configuration>
            <protocVersion>${protoc.version}</protocVersion>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>se.vandmo</groupId>
        <artifactId>dependency-lock-maven-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>checksums</id>
            <goals><goal>check</goal></goals>
          </execution>
          <execution>
            <id>default-cli</id>
            <configuration>
              <skip>false</skip>
              <lockBuild>true</lockBuild>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Used by some modules or by releases only, and named here to be locked with the others. -->
      <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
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
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <!-- A jar is named after its packages: dev.grapevine.peer is in grapevine-peer-node. -->
            <id>module-name</id>
            <goals><goal>regex-property</goal></goals>
            <configuration>
              <name>module.name</name>
              <value>${project.artifactId}</value>
              <regex>grapevine-([a-z]+).*</regex>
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
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.7,)</version></requireMavenVersion>
                <requireJavaVersion><version>[17,)</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <failOnWarning>true</failOnWarning>
          <compilerArgs>
            <!-- Else texts are put together by code that is made at each start. -->
            <arg>-XDstringConcat=inline</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>-Xlint:all,-processing,-serial,-try,-options${lint.newer}</arg>
            <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:StringConcatToTextBlock:OFF -Xep:EffectivelyPrivate:OFF ${lint.nullness}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${errorprone.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <!-- Tests pass null on purpose, and fill their fields before each test. -->
            <id>default-compile</id>
            <configuration>
              <!-- A link to something that is gone would otherwise stop only a release. -->
              <compilerArgs combine.children="append"><arg>-Xdoclint:reference/private</arg></compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>${test.jvm.compiler} ${test.jvm.arguments}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <!-- Every class is searched for tests, whatever its name and nesting, and a test that JUnit cannot run fails the build. -->
          <includes><include>**/*.java</include></includes>
          <excludes><exclude>none</exclude></excludes>
          <properties>
            <configurationParameters>
              junit.platform.discovery.issue.severity.critical = WARNING
              jqwik.reporting.onlyFailures = true
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <java.io.tmpdir>${project.build.directory}</java.io.tmpdir>
            <jqwik.database>${project.build.directory}/jqwik-database</jqwik.database>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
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

  <profiles>
    <profile>
      <!-- For ./grapevine: only what the command needs to run, without tests and checkers. -->
      <id>command</id>
      <properties>
        <build.dir>target/command</build.dir>
        <tests.dir>none</tests.dir>
        <!-- Maven resolves the test jars that a module depends on even if no tests are compiled. -->
        <test.jar.skipIfEmpty>false</test.jar.skipIfEmpty>
        <skipTests>true</skipTests>
        <checkstyle.skip>true</checkstyle.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <failOnWarning>false</failOnWarning>
              <showWarnings>false</showWarnings>
              <proc>none</proc>
              <compilerArgs combine.self="override"><arg>-XDstringConcat=inline</arg></compilerArgs>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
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
                      <regexMessage>Say in bom/pom.xml where the repository with the sources is.</regexMessage>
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
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration><doclint>all,-missing</doclint></configuration>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>lint-of-newer-jdk</id>
      <activation><jdk>[21,)</jdk></activation>
      <properties>
        <lint.newer>,-this-escape</lint.newer>
      </properties>
    </profile>
    <profile>
      <id>native-access-granted</id>
      <activation><jdk>[24,)</jdk></activation>
      <properties>
        <test.jvm.arguments>-Xmx1g -XX:+UseSerialGC -Dfile.encoding=UTF-8 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.arguments>
      </properties>
    </profile>
  </profiles>
</project>
