package io.sunder.harness.diagnosis;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Reads the exceptions in a node's server log. */
final class LoggedExceptions {
    private static final int MAX_MESSAGE_CHARS = 200;

    /** The first line of a stack trace, or of one of its causes. */
    private static final Pattern THROWABLE = Pattern.compile(
            "(?:Caused by: |Exception in thread \"[^\"]*\" )?[a-z][\\w.]*\\.([A-Z][\\w$]*(?:Exception|Error))(?:: (.*))?");

    /**
     * The root cause of one logged stack trace.
     *
     * @param nanos the time of its log entry, since the start of the run
     * @param type the simple name of the exception's class
     * @param message the first line of its message, shortened and without secrets; may be empty
     */
    record Logged(String node, long nanos, String type, String message) {}

    private LoggedExceptions() {}

    /** Passes on the exceptions of the node with a directory, in order. {@code start} is time 0 of the run. */
    static void read(Path directory, Instant start, Consumer<Logged> consumer) {
        String node = String.valueOf(directory.getFileName());
        try (TextLines log = TextLines.ofServers(HistorySource.of(new NodeFiles(directory).log()))) {
            String stamp = "";
            Optional<Logged> rootCause = Optional.empty();
            while (log.next()) {
                String line = log.text();
                Matcher entry = LogPatterns.KAFKA.timestamp().matcher(line);
                Matcher throwable = THROWABLE.matcher(line);
                if (entry.lookingAt()) {
                    rootCause.ifPresent(consumer);
                    rootCause = Optional.empty();
                    stamp = entry.group(1);
                } else if (throwable.matches()) {
                    String message = SecretSettings.maskedText(StringUtils.abbreviate(
                            Objects.requireNonNullElse(throwable.group(2), ""), MAX_MESSAGE_CHARS));
                    rootCause = nanos(start, stamp).map(nanos -> new Logged(node, nanos, throwable.group(1), message));
                }
            }
            rootCause.ifPresent(consumer);
        }
    }

    private static Optional<Long> nanos(Instant start, String stamp) {
        try {
            return Optional.of(Duration.between(start, Instant.parse(stamp)).toNanos());
        } catch (DateTimeParseException | ArithmeticException withoutTime) {
            return Optional.empty();
        }
    }
}
