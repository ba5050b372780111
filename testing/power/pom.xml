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
  <artifactId>grapevine-power</artifactId>
  <name>Grapevine power cut test</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-peer-node</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
