package io.sunder.harness.cluster;

import io.sunder.histories.history.event.ExitCause;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The exit of a node's process.
 *
 * @param status the exit status, which is 128 plus the signal number after a signal; empty if unknown
 * @param exception the last error in the node's log; empty if Sunder terminated the node
 */
public record NodeExit(ExitCause cause, OptionalInt status, Optional<String> exception) {
    /**
     * The statuses after SIGHUP, SIGINT, SIGKILL, SIGTERM, SIGXCPU and SIGXFSZ. Other signals, such as SIGABRT and
     * SIGSEGV, result from the program's own failure.
     */
    private static final Set<Integer> EXTERNAL_SIGNALS = Set.of(129, 130, 137, 143, 152, 153);

    /** The statuses of a shell that cannot run the command. */
    private static final Set<Integer> SHELL_FAILURES = Set.of(126, 127);

    /** The statuses of {@link io.sunder.harness.node.NodeMain} itself. */
    private static final Set<Integer> LAUNCHER_FAILURES = Set.of(85, 86);

    /** The status after {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private static final String TRACE_SEPARATOR = " | ";
    private static final Pattern ERROR = Pattern.compile("\\b(?:ERROR|FATAL)\\b");
    private static final Pattern TIMESTAMP = Pattern.compile("^\\[[^\\]]*\\]\\s*");
    private static final Pattern EXCEPTION =
            Pattern.compile("^(?:Caused by: |Exception in thread |panic: |[\\w.$]+(?:Exception|Error)\\b)");
    private static final int MAX_LINE_CHARS = 300;

    /**
     * The exceptions with which a server rejects its settings, its files, its classes or its machine. A plain
     * {@code KafkaException} counts only as the root cause.
     */
    private static final Pattern REJECTION = Pattern.compile("\\b(?:java\\.(?:io|net|nio\\.file|security)|javax)\\."
            + "|(?:Config|InvalidConfiguration|IllegalArgument|NumberFormat|ClassNotFound|NoSuchMethod|Security"
            + "|Authentication|Authorization|UnsupportedVersion|UnresolvedAddress)Exception"
            + "|ClassCastException|KafkaException[^|]*$"
            + "|(?:OutOfMemory|NoClassDefFound|NoSuchMethod|UnsatisfiedLink|UnsupportedClassVersion)Error");

    /** The exceptions that indicate a programming error, whatever the settings and the machine. */
    private static final Pattern DEFECT = Pattern.compile(
            "(?:NullPointer|IllegalState|IndexOutOfBounds|Arithmetic|NoSuchElement|ConcurrentModification"
                    + "|BufferUnderflow|BufferOverflow)Exception|(?:Assertion|Match|StackOverflow)Error");

    /** The texts of EMFILE and ENFILE in glibc, musl and Go, and of the JVM and Go without a thread or a mapping. */
    private static final Pattern RESOURCE_LIMIT = Pattern.compile(
            "too many open files|no file descriptors available|unable to create (?:new )?native thread"
                    + "|failed to create new OS thread|OutOfMemoryError: Map failed",
            Pattern.CASE_INSENSITIVE);

    /**
     * Returns whether a JVM server that was starting for the first time logged an exception of its own and exited, as
     * opposed to rejecting its input or its machine.
     */
    boolean isOwnFailure() {
        return cause == ExitCause.SELF
                && exception
                        .filter(text -> ERROR.matcher(text).find() && text.contains(TRACE_SEPARATOR))
                        .filter(text -> !REJECTION.matcher(text).find())
                        .isPresent();
    }

    /** Returns whether the exception is a programming error. Others, such as a timeout, may be due to a fault. */
    boolean showsDefect() {
        return exception.filter(text -> DEFECT.matcher(text).find()).isPresent();
    }

    /**
     * Returns the cause that an exit status proves, if any.
     *
     * @param jvm whether the node is a JVM that Sunder's launcher started
     */
    static Optional<ExitCause> causeOf(OptionalInt status, boolean jvm) {
        if (status.isEmpty()
                || SHELL_FAILURES.contains(status.getAsInt())
                || (jvm && LAUNCHER_FAILURES.contains(status.getAsInt()))) {
            return Optional.of(ExitCause.RUNTIME);
        }
        if (jvm && status.getAsInt() == OUT_OF_MEMORY) {
            return Optional.of(ExitCause.OUT_OF_MEMORY);
        }
        return EXTERNAL_SIGNALS.contains(status.getAsInt()) ? Optional.of(ExitCause.SIGNAL) : Optional.empty();
    }

    /**
     * Returns the last error message of a log, with the exception and the root cause that follow it. Without an error
     * message, returns the last exception, if there is one.
     *
     * @param lines the end of the log, without stack frames
     */
    static Optional<String> lastError(List<String> lines) {
        int error = lastMatch(lines, ERROR);
        if (error < 0) {
            int exception = lastMatch(lines, EXCEPTION);
            return exception < 0 ? Optional.empty() : Optional.of(abbreviate(lines.get(exception)));
        }
        List<String> trace = lines.subList(error + 1, lines.size()).stream()
                .takeWhile(line -> !TIMESTAMP.matcher(line).find())
                .filter(line -> EXCEPTION.matcher(line).find())
                .toList();
        String first = trace.isEmpty() ? "" : TRACE_SEPARATOR + abbreviate(trace.get(0));
        String root = trace.size() < 2 ? "" : TRACE_SEPARATOR + abbreviate(trace.getLast());
        return Optional.of(abbreviate(lines.get(error)) + first + root);
    }

    /**
     * Returns the cause that a log's last error proves, if any. An error without an exception, such as
     * Kafka's "all log dirs have failed", is due to the last exception before it.
     *
     * @param lines the end of the log, without stack frames
     */
    static Optional<ExitCause> causeOf(List<String> lines) {
        int from = Math.min(lastMatch(lines, ERROR), lastMatch(lines, EXCEPTION));
        return lines.subList(Math.max(0, from), lines.size()).stream().anyMatch(RESOURCE_LIMIT.asPredicate())
                ? Optional.of(ExitCause.RESOURCE_LIMIT)
                : Optional.empty();
    }

    private static int lastMatch(List<String> lines, Pattern pattern) {
        int line = lines.size() - 1;
        while (line >= 0 && !pattern.matcher(lines.get(line)).find()) {
            line--;
        }
        return line;
    }

    private static String abbreviate(String line) {
        String text = TIMESTAMP.matcher(line).replaceFirst("").strip();
        return text.length() <= MAX_LINE_CHARS ? text : text.substring(0, MAX_LINE_CHARS) + "...";
    }
}
