<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.vt</groupId><artifactId>vt-parent</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>simulation</artifactId>
  <name>vt simulation</name>
  <description>fault injection against the real program, checkers for client histories, and a random test of the API</description>

  <properties>
    <!-- The team test restarts its server many times, and hashes whole volumes. -->
    <vt.testHeap>4g</vt.testHeap>
    <vt.testCompiler>4</vt.testCompiler>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>agent</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>backup</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>control</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>identity</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>images</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>telemetry</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
