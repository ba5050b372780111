<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.grapevine</groupId>
    <artifactId>grapevine</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>grapevine-cli</artifactId>
  <name>Grapevine cli</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- Other modules wait for this one, and its tests take long: two JVMs run them. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-peer-node</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-migration</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-orderer</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-devnet</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-migration</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-s3</artifactId><scope>runtime</scope></dependency>
    <!-- Built before, and copied beside the command for the demonstration. It runs in a process of its own, with its own libraries. -->
    <dependency>
      <groupId>com.example</groupId><artifactId>claims-contract</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The tests of the API read their classes. -->
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-micrometer</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>grapevine</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>grapevine-version.properties</include></includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>grapevine-version.properties</exclude></excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries-beside-the-jar</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>contract-beside-the-jar</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/demo</outputDirectory>
              <resources>
                <resource>
                  <directory>../examples/claims-contract/target</directory>
                  <includes><include>claims-contract.jar</include><include>lib/*.jar</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>dev.grapevine.cli.Grapevine</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>sbom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <projectType>application</projectType>
                  <skipNotDeployed>false</skipNotDeployed>
                  <outputFormat>json</outputFormat>
                  <outputName>sbom</outputName>
                  <includeLicenseText>true</includeLicenseText>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Native signatures, where there are some for the platform. -->
    <profile>
      <id>signatures-linux-x86_64</id>
      <activation><os><name>linux</name><arch>amd64</arch></os></activation>
      <dependencies>
        <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><version>${accp.version}</version><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>signatures-linux-aarch_64</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <dependencies>
        <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><version>${accp.version}</version><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>signatures-osx-x86_64</id>
      <activation><os><family>mac</family><arch>x86_64</arch></os></activation>
      <dependencies>
        <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><version>${accp.version}</version><classifier>osx-x86_64</classifier><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>signatures-osx-aarch_64</id>
      <activation><os><family>mac</family><arch>aarch64</arch></os></activation>
      <dependencies>
        <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><version>${accp.version}</version><classifier>osx-aarch_64</classifier><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>git-checkout</id>
      <activation><file><exists>${basedir}/../.git</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <id>commit</id>
                <!-- The plugin resolves the test jars, which do not exist in earlier phases. -->
                <phase>process-test-classes</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <!-- The build goes on without Git, and never asks a repository that merely surrounds the sources. -->
                    <exec executable="git" dir="${project.basedir}/.." failifexecutionfails="false" outputproperty="git.output" errorproperty="git.error" resultproperty="git.status">
                      <arg line="--git-dir=.git describe --always --dirty --abbrev=40 --exclude=*"/>
                    </exec>
                    <property name="git.output" value=""/>
                    <exec executable="git" dir="${project.basedir}/.." failifexecutionfails="false" outputproperty="git.date" errorproperty="git.error" resultproperty="git.status">
                      <arg line="--git-dir=.git log -1 --no-show-signature --format=%cs"/>
                    </exec>
                    <property name="git.date" value=""/>
                    <echo file="${project.build.directory}/commit/grapevine-commit.properties" message="checkout=${git.output}${line.separator}checkout.date=${git.date}"/>
                    <!-- An unchanged commit leaves the jar as it is. -->
                    <copy todir="${project.build.outputDirectory}" overwrite="true">
                      <fileset dir="${project.build.directory}/commit"><different targetdir="${project.build.outputDirectory}"/></fileset>
                    </copy>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
