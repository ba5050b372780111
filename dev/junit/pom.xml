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
  <artifactId>grapevine-junit</artifactId>
  <name>Grapevine JUnit extension</name>
  <description>Gives JUnit tests a Fabric network, and a Gateway of Fabric's Java client for each user</description>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-devnet</artifactId></dependency>
    <!-- The client uses the peer's gRPC, protobuf and Bouncy Castle. Its own versions would replace only some of their artifacts. -->
    <dependency>
      <groupId>org.hyperledger.fabric</groupId><artifactId>fabric-gateway</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The project under test chooses the version: 5 or later. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <!-- The shim uses the project's gRPC, protobuf and Bouncy Castle. Without the contract API, it needs only the two libraries below it. -->
    <dependency><groupId>org.hyperledger.fabric-chaincode-java</groupId><artifactId>fabric-chaincode-shim</artifactId><scope>test</scope></dependency>
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.11.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.69.1</version><scope>test</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
