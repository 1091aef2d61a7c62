<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.vt</groupId><artifactId>vt-parent</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>eventlog-raft</artifactId>
  <name>vt eventlog raft</name>
  <description>the event log, replicated across servers with Raft</description>

  <properties>
    <!-- These tests mostly wait, so several JVMs can share the cores. -->
    <vt.testForks>2</vt.testForks>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>eventlog</artifactId></dependency>
    <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
