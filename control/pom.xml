<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.vt</groupId><artifactId>vt-parent</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>control</artifactId>
  <name>vt control</name>
  <description>the control plane</description>

  <properties>
    <!-- Helidon 4.5 and earlier leak a timer, which retains the whole server, after stop() (helidon issue 11939): 5 MB for each of
         the hundreds of servers that these tests start one after the other. In production a server stops only when its process exits. -->
    <vt.testHeap>5g</vt.testHeap>
    <!-- These tests mostly wait, so several JVMs can share the cores. -->
    <vt.testForks>2</vt.testForks>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>api</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>telemetry</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>manifest</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog-raft</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>scheduler</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>gossip</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>overlay</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>images</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>backup</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.helidon.webserver</groupId><artifactId>helidon-webserver</artifactId></dependency>
    <dependency><groupId>io.helidon.webserver</groupId><artifactId>helidon-webserver-websocket</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>../sites</directory><targetPath>dev/vt/sites</targetPath>
        <includes><include>ansible/**</include><include>host/**</include></includes>
        <excludes><exclude>**/__pycache__/**</exclude><exclude>**/.*_cache/**</exclude></excludes>
      </resource>
    </resources>
  </build>
</project>
