<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>target/team-${vt.team.seed:-1}.log</file>
    <append>false</append>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%ex{20}</pattern></encoder>
  </appender>
  <logger name="dev.vt" level="INFO"/>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>
