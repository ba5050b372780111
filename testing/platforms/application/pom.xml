<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- A Spring Boot application that does not import Grapevine's BOM. ../check builds it against the installed jars, and sets the versions. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>application</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${boot}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.springframework.grpc</groupId><artifactId>spring-grpc-dependencies</artifactId><version>${springGrpc}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId></dependency>
    <dependency><groupId>org.springframework.grpc</groupId><artifactId>spring-grpc-core</artifactId></dependency>
    <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-junit</artifactId><version>${grapevine}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- These are minimum versions from docs/embed/embed.md. -->
      <id>oldest</id>
      <dependencyManagement>
        <dependencies>
          <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>32.0.1-android</version></dependency>
          <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>4.28.2</version></dependency>
          <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.2</version></dependency>
          <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>5.13.0</version></dependency>
          <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.10.1</version></dependency>
          <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.27.1</version></dependency>
          <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.16.1</version></dependency>
          <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.16.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-core</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf-lite</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>1.69.0</version></dependency>
          <dependency><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId><version>1.69.0</version></dependency>
        </dependencies>
      </dependencyManagement>
    </profile>
  </profiles>
</project>
