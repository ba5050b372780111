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
  <artifactId>grapevine-bank</artifactId>
  <name>Grapevine bank test</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-cli</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-migration</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hyperledger.fabric</groupId><artifactId>fabric-gateway</artifactId><scope>test</scope></dependency>
    <!-- The shim uses the project's gRPC, protobuf and Bouncy Castle. Without the contract API, it needs only the two libraries below it. -->
    <dependency><groupId>org.hyperledger.fabric-chaincode-java</groupId><artifactId>fabric-chaincode-shim</artifactId><scope>test</scope></dependency>
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.11.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.69.1</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Each of the pressure test's 400 connections has a network thread, and their caches of buffers would take gigabytes. -->
            <io.grpc.netty.shaded.io.netty.allocator.smallCacheSize>0</io.grpc.netty.shaded.io.netty.allocator.smallCacheSize>
            <io.grpc.netty.shaded.io.netty.allocator.normalCacheSize>0</io.grpc.netty.shaded.io.netty.allocator.normalCacheSize>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
