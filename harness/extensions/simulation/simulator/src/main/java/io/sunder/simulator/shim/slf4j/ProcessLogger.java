package io.sunder.simulator.shim.slf4j;

import io.sunder.simulator.shim.ProcessLog;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import java.util.Optional;
import org.slf4j.helpers.MessageFormatter;

/** An SLF4J logger that writes to the {@link ProcessLog} of the calling thread. It works with SLF4J 1.7 and 2. */
@SuppressWarnings("deprecation") // the only base class that both versions have
public final class ProcessLogger extends org.slf4j.helpers.MarkerIgnoringBase {
    private static final long serialVersionUID = 1L;

    public ProcessLogger(String name) {
        this.name = name;
    }

    private void log(LogLevel level, String pattern, Object... arguments) {
        if (ProcessLog.isEnabled(level)) {
            Object last = arguments == null || arguments.length == 0 ? null : arguments[arguments.length - 1];
            ProcessLog.write(
                    level,
                    name,
                    () -> MessageFormatter.arrayFormat(pattern, arguments).getMessage(),
                    () -> last instanceof Throwable cause ? Optional.of(cause) : Optional.empty());
        }
    }

    @Override
    public boolean isTraceEnabled() {
        return ProcessLog.isEnabled(LogLevel.TRACE);
    }

    @Override
    public void trace(String message) {
        log(LogLevel.TRACE, message);
    }

    @Override
    public void trace(String pattern, Object argument) {
        log(LogLevel.TRACE, pattern, argument);
    }

    @Override
    public void trace(String pattern, Object first, Object second) {
        log(LogLevel.TRACE, pattern, first, second);
    }

    @Override
    public void trace(String pattern, Object... arguments) {
        log(LogLevel.TRACE, pattern, arguments);
    }

    @Override
    public void trace(String message, Throwable cause) {
        log(LogLevel.TRACE, message, cause);
    }

    @Override
    public boolean isDebugEnabled() {
        return ProcessLog.isEnabled(LogLevel.DEBUG);
    }

    @Override
    public void debug(String message) {
        log(LogLevel.DEBUG, message);
    }

    @Override
    public void debug(String pattern, Object argument) {
        log(LogLevel.DEBUG, pattern, argument);
    }

    @Override
    public void debug(String pattern, Object first, Object second) {
        log(LogLevel.DEBUG, pattern, first, second);
    }

    @Override
    public void debug(String pattern, Object... arguments) {
        log(LogLevel.DEBUG, pattern, arguments);
    }

    @Override
    public void debug(String message, Throwable cause) {
        log(LogLevel.DEBUG, message, cause);
    }

    @Override
    public boolean isInfoEnabled() {
        return ProcessLog.isEnabled(LogLevel.INFO);
    }

    @Override
    public void info(String message) {
        log(LogLevel.INFO, message);
    }

    @Override
    public void info(String pattern, Object argument) {
        log(LogLevel.INFO, pattern, argument);
    }

    @Override
    public void info(String pattern, Object first, Object second) {
        log(LogLevel.INFO, pattern, first, second);
    }

    @Override
    public void info(String pattern, Object... arguments) {
        log(LogLevel.INFO, pattern, arguments);
    }

    @Override
    public void info(String message, Throwable cause) {
        log(LogLevel.INFO, message, cause);
    }

    @Override
    public boolean isWarnEnabled() {
        return ProcessLog.isEnabled(LogLevel.WARN);
    }

    @Override
    public void warn(String message) {
        log(LogLevel.WARN, message);
    }

    @Override
    public void warn(String pattern, Object argument) {
        log(LogLevel.WARN, pattern, argument);
    }

    @Override
    public void warn(String pattern, Object first, Object second) {
        log(LogLevel.WARN, pattern, first, second);
    }

    @Override
    public void warn(String pattern, Object... arguments) {
        log(LogLevel.WARN, pattern, arguments);
    }

    @Override
    public void warn(String message, Throwable cause) {
        log(LogLevel.WARN, message, cause);
    }

    @Override
    public boolean isErrorEnabled() {
        return ProcessLog.isEnabled(LogLevel.ERROR);
    }

    @Override
    public void error(String message) {
        log(LogLevel.ERROR, message);
    }

    @Override
    public void error(String pattern, Object argument) {
        log(LogLevel.ERROR, pattern, argument);
    }

    @Override
    public void error(String pattern, Object first, Object second) {
        log(LogLevel.ERROR, pattern, first, second);
    }

    @Override
    public void error(String pattern, Object... arguments) {
        log(LogLevel.ERROR, pattern, arguments);
    }

    @Override
    public void error(String message, Throwable cause) {
        log(LogLevel.ERROR, message, cause);
    }
}
