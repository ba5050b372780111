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
  <artifactId>grapevine-docker</artifactId>
  <name>Grapevine Docker</name>
  <description>Builds and runs chaincode in containers, as a Go peer does</description>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
