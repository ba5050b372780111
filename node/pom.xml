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
  <artifactId>grapevine-node</artifactId>
  <name>Grapevine node</name>
  <description>The runtime of every node, and a cluster member as a library: membership, messages and shared data, without a ledger</description>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-data</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-discovery</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
