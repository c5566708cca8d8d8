<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="dev.kelpfs" level="DEBUG"/>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
