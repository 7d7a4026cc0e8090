<!-- Nothing on the console: it belongs to the live line and the verdict. A run adds a file of its own. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- At INFO, every client writes its whole configuration. ClientLogLimit bounds the warnings. -->
  <logger name="org.apache.kafka" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <root level="OFF"/>
</configuration>
