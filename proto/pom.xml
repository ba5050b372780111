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
  <artifactId>grapevine-proto</artifactId>
  <name>Grapevine proto</name>
  <description>The messages of Fabric and Grapevine, and the identifiers, metrics and findings that describe them</description>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-base</artifactId></dependency>
    <!-- fabric-protos has its own copy of the package com.google.rpc, and the module path allows only one. -->
    <dependency>
      <groupId>org.hyperledger.fabric</groupId><artifactId>fabric-protos</artifactId>
      <exclusions><exclusion><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId>
      <exclusions><exclusion><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource><directory>../base/src/test/resources</directory></testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The test jar includes base's fixtures. A dependency on them would break "mvn compile", because the protobuf plugin resolves test jars too. -->
            <id>test-fixtures</id>
            <configuration><sources combine.children="append"><source>../base/src/testFixtures/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <plugins>
            <plugin kind="binary-maven">
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc.version}</version>
              <options>@generated=omit</options>
            </plugin>
          </plugins>
        </configuration>
        <executions>
          <execution>
            <goals><goal>generate</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
