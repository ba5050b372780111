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
  <artifactId>grapevine-crypto</artifactId>
  <name>Grapevine crypto</name>
  <description>Fabric's identities, policies and channel configurations, and the verification of blocks</description>

  <properties>
    <test.jvm.compiler>${test.jvm.computing}</test.jvm.compiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></dependency>
    <!-- Idemix needs only Milagro's curve, which uses none of the library's dependencies. -->
    <dependency>
      <groupId>org.miracl.milagro.amcl</groupId><artifactId>milagro-crypto-java</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
