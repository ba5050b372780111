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
  <artifactId>grapevine-laboratory</artifactId>
  <name>Grapevine laboratory</name>
  <description>The commands bench, simulate, sweep and verify endorsements, which no node loads</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The command looks for the laboratory's jars beside its own jar. -->
    <laboratory.dir>${project.basedir}/../cli/${build.dir}/laboratory</laboratory.dir>
    <test.jvm.compiler>${test.jvm.computing}</test.jvm.compiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-simulation</artifactId></dependency>
    <!-- The simulator needs these fixtures at run time. -->
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration><outputDirectory>${laboratory.dir}</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>simulator</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>grapevine-simulation</includeArtifactIds>
              <outputDirectory>${laboratory.dir}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>fixtures</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeClassifiers>tests</includeClassifiers>
              <outputDirectory>${laboratory.dir}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration><excludes><exclude>**/Packaged*Test.java</exclude></excludes></configuration>
          </execution>
          <execution>
            <id>packaged-command</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration><includes><include>**/Packaged*Test.java</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
