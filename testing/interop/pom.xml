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
  <artifactId>grapevine-interop</artifactId>
  <name>Grapevine interop</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-peer-node</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-laboratory</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>org.hyperledger.fabric</groupId><artifactId>fabric-gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- The samples in Java need it. -->
    <dependency><groupId>com.owlike</groupId><artifactId>genson</artifactId><scope>test</scope></dependency>
    <!-- To compile a contract against. It runs in a process of its own, with the libraries of examples/claims-contract. -->
    <dependency><groupId>org.hyperledger.fabric-chaincode-java</groupId><artifactId>fabric-chaincode-shim</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- With Fabric's binaries, all tests of this module run, whatever their tier. -->
      <id>with-fabric</id>
      <activation><property><name>fabric.bin</name></property></activation>
      <properties><excludedGroups/></properties>
    </profile>
  </profiles>
</project>
