<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.vt</groupId><artifactId>vt-parent</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>bench</artifactId>
  <name>vt bench</name>
  <description>the benchmarks and comparisons for docs/performance.md</description>

  <dependencies>
    <dependency><groupId>dev.vt</groupId><artifactId>distribution</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>control</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog-raft</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>api</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>native</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>scheduler</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>images</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>edge</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>agent</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>identity</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>backup</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId></dependency>
  </dependencies>
</project>
