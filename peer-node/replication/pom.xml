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
  <artifactId>grapevine-replication</artifactId>
  <name>Grapevine replication</name>
  <description>What a whole peer adds to the gossip service: private data, the comparison of validation results, and the status page</description>

  <properties>
    <test.jvm.compiler>${test.jvm.computing}</test.jvm.compiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-discovery</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-channel</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-gossip-service</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
