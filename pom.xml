<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.vt</groupId>
  <artifactId>vt-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>vt</name>

  <modules>
    <module>kernel</module>
    <module>native</module>
    <module>api</module>
    <module>telemetry</module>
    <module>manifest</module>
    <module>eventlog</module>
    <module>testkit</module>
    <module>eventlog-raft</module>
    <module>scheduler</module>
    <module>images</module>
    <module>runtime</module>
    <module>identity</module>
    <module>gossip</module>
    <module>overlay</module>
    <module>backup</module>
    <module>agent</module>
    <module>edge</module>
    <module>control</module>
    <module>cli</module>
    <module>simulation</module>
    <module>distribution</module>
    <module>bench</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <jackson.version>2.22.4</jackson.version>
    <jackson-annotations.version>2.22</jackson-annotations.version>
    <helidon.version>4.3.1</helidon.version>
    <grpc.version>1.85.1</grpc.version>
    <protobuf.version>4.36.2</protobuf.version>
    <protoc-gen-grpc.version>1.83.0</protoc-gen-grpc.version>
    <protoc.version>4.36.2</protoc.version>
    <ratis.version>3.3.0</ratis.version>
    <junit.version>6.1.3</junit.version>
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <vt.excludedGroups>slow,roles,matrix,cluster,kvm</vt.excludedGroups>
    <vt.groups></vt.groups>
    <vt.golden.write>false</vt.golden.write>
    <vt.testHeap>1g</vt.testHeap>
    <!-- The number of JVMs that run a module's tests in parallel. -->
    <vt.testForks>1</vt.testForks>
    <!-- The highest JIT tier. Most tests end before the optimizing compiler (4) pays off. -->
    <vt.testCompiler>1</vt.testCompiler>
    <vt.argLine>-XX:TieredStopAtLevel=${vt.testCompiler} -XX:+UseSerialGC -Xmx${vt.testHeap} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+EnableDynamicAgentLoading -XX:ReservedCodeCacheSize=160m -XX:MetaspaceSize=160m</vt.argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.vt</groupId><artifactId>kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>native</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>telemetry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>manifest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>eventlog</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>eventlog-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>scheduler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>images</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>identity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>gossip</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>overlay</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>edge</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>control</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vt</groupId><artifactId>distribution</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.0</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.helidon</groupId><artifactId>helidon-bom</artifactId><version>${helidon.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Provides health and reflection. Only its other services, which vt does not use, need protobuf-java-util. -->
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId><version>${grpc.version}</version>
        <exclusions><exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.14</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>13.12.0</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>13.12.0</version></dependency>
      <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId><version>3.54.0</version></dependency>
      <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-postgres</artifactId><version>3.54.0</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>77.1</version></dependency>
      <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId><version>1.1.1</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>9.2.1</version></dependency>
      <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId><version>1.24.0</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.86</version></dependency>
      <!-- Pinned, because acme4j depends on an older provider than bcpkix needs. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.86</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>4.0.0</version></dependency>
      <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId><version>2.1.5</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>2.0.5</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.5.7-28</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli-codegen</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>4.5.0</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><version>4.5.0</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.2.18.Final</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-cluster</artifactId><version>2.7.1</version></dependency>
      <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-cluster-api</artifactId><version>2.7.1</version></dependency>
      <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-transport-api</artifactId><version>2.7.1</version></dependency>
      <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>3.4.29</version></dependency>
      <dependency><groupId>org.reactivestreams</groupId><artifactId>reactive-streams</artifactId><version>1.0.4</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>3.6.3</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.17</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.6</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>1.68.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>1.17.2</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.0.1</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.10.1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId><version>0.6.1</version></plugin>
      </plugins>
    </pluginManagement>
    <extensions>
      <extension><groupId>kr.motd.maven</groupId><artifactId>os-maven-plugin</artifactId><version>1.7.1</version></extension>
    </extensions>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.6.2</version>
        <executions>
          <execution>
            <id>jdk</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>vt builds with JDK 25 or later: set JAVA_HOME to one, or run ./dev build, which finds it under /usr/lib/jvm.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
        <configuration>
          <compilerArgs>
            <!-- -path: the manifest of cron-utils names a jar that is missing from its directory. -->
            <arg>-Xlint:all,-path,-processing,-classfile,-serial,-requires-automatic,-requires-transitive-automatic,-options</arg>
            <arg>-Werror</arg>
            <arg>-parameters</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
        <configuration>
          <forkCount>${vt.testForks}</forkCount>
          <argLine>${vt.argLine}</argLine>
          <excludedGroups>${vt.excludedGroups}</excludedGroups>
          <groups>${vt.groups}</groups>
          <trimStackTrace>false</trimStackTrace>
          <failIfNoTests>false</failIfNoTests>
          <systemPropertyVariables>
            <vt.root>${maven.multiModuleProjectDirectory}</vt.root>
            <vt.golden.write>${vt.golden.write}</vt.golden.write>
            <java.awt.headless>true</java.awt.headless>
            <!-- Without it, every response of a stub built on the JDK's HTTP server waits 40 ms for a delayed ACK. -->
            <sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay>
            <!-- Netty passes each private key through an in-memory key store, which would stretch an empty password 10,000 times. -->
            <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
            <jqwik.database>${project.build.directory}/jqwik-database-${surefire.forkNumber}</jqwik.database>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
        <configuration>
          <java>
            <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./dev lint. Error Prone makes the compiler five times slower, so it compiles into a directory of its own. -->
    <profile>
      <id>lint</id>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated.*/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -Xep:MissingSummary:OFF -Xep:AvoidCommonTypeNames:OFF -Xep:JavaLangClash:OFF -Xep:EmptyBlockTag:OFF -Xep:InvalidParam:OFF -Xep:UnrecognisedJavadocTag:OFF -Xep:EscapedEntity:OFF -Xep:ImmutableEnumChecker:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:CanIgnoreReturnValueSuggester:OFF -Xep:UnnecessaryParentheses:OFF -Xep:OperatorPrecedence:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:ArrayRecordComponent:OFF -Xep:BadInstanceof:OFF -Xep:StringSplitter:OFF -Xep:InlineMeSuggester:OFF -Xep:AddressSelection:OFF -Xep:PatternMatchingInstanceof:OFF -Xep:EffectivelyPrivate:OFF -Xep:LabelledBreakTarget:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:IfChainToSwitch:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>declared</id>
                <phase>process-test-classes</phase>
                <goals><goal>analyze-only</goal></goals>
                <configuration>
                  <failOnWarning>true</failOnWarning>
                  <ignoreUnusedRuntime>true</ignoreUnusedRuntime>
                  <!-- A library that is split into many jars is declared by its main one; these are the other parts. -->
                  <ignoredUsedUndeclaredDependencies>
                    <part>com.fasterxml.jackson.core:jackson-core</part>
                    <part>com.fasterxml.jackson.core:jackson-annotations</part>
                    <part>io.helidon.common</part>
                    <part>io.helidon.http*</part>
                    <part>io.helidon.websocket</part>
                    <part>io.netty</part>
                    <part>io.prometheus</part>
                    <part>io.micrometer:micrometer-core</part>
                    <part>org.apache.ratis</part>
                    <part>ch.qos.logback:logback-core</part>
                    <part>org.junit.jupiter</part>
                    <part>net.jqwik:jqwik-api</part>
                    <!-- Part of the API of grpc-java. -->
                    <part>com.google.guava:guava</part>
                    <part>com.google.api.grpc:proto-google-common-protos</part>
                  </ignoredUsedUndeclaredDependencies>
                  <ignoredUnusedDeclaredDependencies>
                    <!-- Every module inherits these from this pom. -->
                    <dependency>org.jspecify:jspecify</dependency>
                    <dependency>com.google.errorprone:error_prone_annotations</dependency>
                    <dependency>org.junit.jupiter:junit-jupiter</dependency>
                    <dependency>org.assertj:assertj-core</dependency>
                    <dependency>net.jqwik:jqwik</dependency>
                    <!-- SLF4J loads it at run time. -->
                    <dependency>ch.qos.logback:logback-classic</dependency>
                    <!-- Annotations that only the compiler reads. -->
                    <dependency>org.checkerframework:checker-qual</dependency>
                    <!-- ModuleArrowsTest reads its class files. -->
                    <dependency>dev.vt:simulation</dependency>
                  </ignoredUnusedDeclaredDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
