<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <!-- Programs import this to have all modules in one version. Our own poms begin with it, too: what a repository wants to know is here once. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.grapevine</groupId>
  <artifactId>grapevine-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Grapevine BOM</name>
  <description>The modules of Grapevine in versions that belong together</description>
  <url>${home}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <developers>
    <developer><name>The maintainers of Grapevine</name><url>${home}</url></developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${home}</connection>
    <developerConnection>scm:git:${home}</developerConnection>
    <url>${home}</url>
  </scm>

  <properties>
    <!-- Where the repository with the sources is. Nobody is there yet; config/release puts in the real address. -->
    <home>https://grapevine.example</home>

    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <fabric-protos.version>0.3.7</fabric-protos.version>
    <grpc.version>1.86.0</grpc.version>
    <gson.version>2.15.0</gson.version>
    <!-- The ICU of CouchDB 3.4.2 on Debian 12. A newer one orders some characters differently, and so changes query results. -->
    <icu4j.version>72.1</icu4j.version>
    <jna.version>5.19.1</jna.version>
    <lz4.version>1.17.1</lz4.version>
    <milagro.version>0.4.0</milagro.version>
    <protobuf.version>4.37.1</protobuf.version>
    <re2j.version>1.9</re2j.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-proto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-crypto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-data</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-comm</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-discovery</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-channel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-election</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-transactions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-ledger</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-migration</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-chaincode</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-docker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-gossip-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-orderer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-peer-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-devnet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.grapevine</groupId><artifactId>grapevine-micrometer</artifactId><version>${project.version}</version></dependency>

      <!-- What they stand on, in the versions that they are tested with. -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><groupId>org.hyperledger.fabric</groupId><artifactId>fabric-protos</artifactId><version>${fabric-protos.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>${icu4j.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.miracl.milagro.amcl</groupId><artifactId>milagro-crypto-java</artifactId><version>${milagro.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
