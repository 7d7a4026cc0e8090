package io.sunder.simulator.shim;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.SimulatedThread;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The log of a simulated process. It replaces the logging library, whose configuration and files all processes would
 * share. Lines have the form {@code [2027-01-01T00:00:01.234Z] INFO message (Logger)}, in the time of the process.
 */
public final class ProcessLog {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("'['yyyy-MM-dd'T'HH:mm:ss.SSS'Z] '").withZone(ZoneOffset.UTC);

    /** The levels of SLF4J, from the most to the least verbose. */
    public enum LogLevel {
        TRACE,
        DEBUG,
        INFO,
        WARN,
        ERROR
    }

    /** The most verbose level of any log so far. It keeps the frequent tests for debug logging fast. */
    private static LogLevel mostVerbose = LogLevel.INFO;

    private final Set<String> quietLoggers;
    private final LogLevel detailLevel;
    private final PrintStream details;

    private ProcessLog(Set<String> quietLoggers, LogLevel detailLevel, PrintStream details) {
        this.quietLoggers = Set.copyOf(quietLoggers);
        this.detailLevel = detailLevel;
        this.details = details;
    }

    /**
     * Configures the log of a process. Its output gets the lines from INFO on, whatever the level of the details, so
     * that a program that reads the output behaves the same at every level.
     *
     * @param quietLoggers the names of the loggers that write only warnings and errors to the output
     * @param details gets all lines from {@code detailLevel} on, with the name of the thread
     */
    public static void configure(
            SimulatedProcess process, Set<String> quietLoggers, LogLevel detailLevel, PrintStream details) {
        process.local(ProcessLog.class, ProcessLog.class, () -> new ProcessLog(quietLoggers, detailLevel, details));
        mostVerbose = detailLevel.compareTo(mostVerbose) < 0 ? detailLevel : mostVerbose;
    }

    /** Returns a logger that implements the SLF4J of the calling program. */
    @Hook("org/slf4j/LoggerFactory.getLogger(Ljava/lang/String;)Lorg/slf4j/Logger;")
    public static Object logger(String name) throws ReflectiveOperationException {
        ClassLoader program = SimulatedProcess.current().spec().classLoader();
        return program.loadClass(ProcessLog.class.getPackageName() + ".slf4j.ProcessLogger")
                .getConstructor(String.class)
                .newInstance(name);
    }

    @Hook("org/slf4j/LoggerFactory.getLogger(Ljava/lang/Class;)Lorg/slf4j/Logger;")
    public static Object logger(Class<?> type) throws ReflectiveOperationException {
        return logger(type.getName());
    }

    private static ProcessLog of(SimulatedProcess process) {
        return process.local(
                ProcessLog.class,
                ProcessLog.class,
                () -> new ProcessLog(
                        Set.of(),
                        LogLevel.INFO,
                        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)));
    }

    /** Returns whether the current process logs a level. */
    public static boolean isEnabled(LogLevel level) {
        return level.compareTo(mostVerbose) >= 0
                && Fiber.running() instanceof SimulatedThread thread
                && (level.compareTo(LogLevel.INFO) >= 0 || level.compareTo(of(thread.process()).detailLevel) >= 0);
    }

    /** Writes a message of the current process. It is computed in {@link Isolation}, and may have several lines. */
    public static void write(
            LogLevel level, String logger, Supplier<String> message, Supplier<Optional<Throwable>> cause) {
        SimulatedProcess process = SimulatedProcess.current();
        ProcessLog log = of(process);
        boolean toOutput = level.compareTo(log.quietLoggers.contains(logger) ? LogLevel.WARN : LogLevel.INFO) >= 0;
        boolean toDetails = log.detailLevel.compareTo(LogLevel.INFO) < 0;
        if (!toOutput && !toDetails) {
            return;
        }
        Isolation.enterLogging(1);
        try {
            String head = TIME.format(Instant.now()) + level + " ";
            String rest = message.get() + " (" + logger.substring(logger.lastIndexOf('.') + 1) + ")\n"
                    + cause.get().map(ProcessLog::stackTrace).orElse("");
            if (level == LogLevel.ERROR) {
                cause.get().ifPresent(process::failIfCausedBySimulator); // Kafka catches every Throwable, and exits
            }
            if (toOutput) {
                process.spec().output().writeBytes((head + rest).getBytes(StandardCharsets.UTF_8));
            }
            if (toDetails) {
                String line = head + "[" + Thread.currentThread().getName() + "] " + rest;
                log.details.writeBytes(line.getBytes(StandardCharsets.UTF_8));
            }
        } finally {
            Isolation.exitLogging(1);
        }
    }

    private static String stackTrace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
