package io.sunder.harness.junit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;

/**
 * Configures the relocated Logback in this jar to write only to each run's {@code sunder.log}. By default it would read
 * the user's {@code logback.xml} or log to the console. Public only so that Logback can load it; not a supported API.
 */
public final class PrivateLog extends ContextAwareBase implements Configurator {
    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        loggers.getStatusManager().add(new NopStatusListener());
        loggers.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        loggers.getLogger(RelocatingClassLoader.RELOCATION_PREFIX + "org.apache.kafka")
                .setLevel(Level.WARN);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
