package io.sunder.harness.run.directory;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.sunder.harness.io.yaml.SecretSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Copies the log output of the harness and its Kafka clients into the run directory. */
public final class RunLog implements AutoCloseable {
    /** The log of the run that has started a thread. */
    private static final ThreadLocal<RunLog> OWNER = new InheritableThreadLocal<>();

    private final Logger root;
    private final FileAppender<ILoggingEvent> appender = new FileAppender<>();
    private final ClientLogLimit limit = new ClientLogLimit();

    public RunLog(Path file) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        PatternLayoutEncoder encoder = new PatternLayoutEncoder() {
            @Override
            public byte[] encode(ILoggingEvent event) {
                return SecretSettings.maskedText(getLayout().doLayout(event)).getBytes(StandardCharsets.UTF_8);
            }
        };
        encoder.setContext(context);
        encoder.setPattern("%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{30} - %msg%n");
        encoder.start();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        OWNER.set(this);
        appender.addFilter(new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent event) {
                RunLog owner = OWNER.get();
                // A thread that outlives its run may work for any other.
                boolean ofAnother = owner != null && !RunLog.this.equals(owner) && owner.appender.isStarted();
                return ofAnother ? FilterReply.DENY : FilterReply.NEUTRAL;
            }
        });
        appender.addFilter(limit);
        appender.start();
        root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        // Keep the level if the application, such as a test suite, has configured logging itself.
        if (root.getLevel() == Level.OFF) {
            root.setLevel(Level.INFO);
        }
        root.addAppender(appender);
    }

    @Override
    public void close() {
        root.detachAppender(appender);
        if (limit.omitted() > 0) {
            String message = limit.omitted() + " repeated messages of Kafka's clients were omitted";
            appender.doAppend(new LoggingEvent(Logger.FQCN, root, Level.WARN, message, null, null));
        }
        appender.stop();
    }
}
