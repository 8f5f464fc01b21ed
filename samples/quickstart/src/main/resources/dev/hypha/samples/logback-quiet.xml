<!-- What the samples show of the runtime's own log: warnings. `./hypha node` logs more, and by settings of its own. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${hypha.samples.log:-warn}">
    <appender-ref ref="console" />
  </root>
</configuration>
