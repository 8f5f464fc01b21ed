<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>shop.log</file>
    <encoder><pattern>%msg%n</pattern></encoder>
  </appender>
  <logger name="shop" level="info"><appender-ref ref="file"/></logger>
</configuration>
