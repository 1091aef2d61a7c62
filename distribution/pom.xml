<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.vt</groupId><artifactId>vt-parent</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>distribution</artifactId>
  <name>vt distribution</name>
  <description>the program: one main for every role, packaging</description>

  <dependencies>
    <dependency><groupId>dev.vt</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>control</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>agent</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>edge</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>images</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>manifest</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>identity</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- Only tests name their types. The scope test would remove them from the program. -->
    <dependency><groupId>dev.vt</groupId><artifactId>telemetry</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>api</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>backup</artifactId></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>scheduler</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.vt</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Built by scripts/console.sh. -->
      <resource><directory>../console/dist</directory><targetPath>dev/vt/console</targetPath><excludes><exclude>.vite/**</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/dist/lib</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>
</project>
