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
  <artifactId>grapevine-gossip-service</artifactId>
  <name>Grapevine gossip service</name>
  <description>Fabric's gossip service as a library: channels, leader election, block dissemination and anti-entropy over any ledger</description>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-data</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-discovery</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-gossip</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-channel</artifactId></dependency>
    <dependency>
      <!-- PeerSettings names the settings of private data, but nothing here needs the ledger's model of it. -->
      <groupId>dev.grapevine</groupId><artifactId>grapevine-privdata</artifactId>
      <exclusions><exclusion><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-election</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>module-name</id>
            <configuration><replacement>dev.grapevine.gossipservice</replacement></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
