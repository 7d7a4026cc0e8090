package io.sunder.harness.run.directory;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Bounds what Kafka's clients add to a run's log. Faults make them repeat a few warnings thousands of times, which must
 * not displace a rare one, so each kind of message has its own limit. Thread-safe.
 */
final class ClientLogLimit extends Filter<ILoggingEvent> {
    static final int MAX_PER_KIND = 20;
    static final int MAX_KINDS = 200;

    /** The client's name, such as {@code [Producer clientId=producer-1]}, and all numbers. */
    private static final Pattern VARIABLE_PARTS = Pattern.compile("^\\[[^\\]]*\\]|\\d+");

    private static final int KIND_CHARS = 80;

    private final Map<String, Integer> counts = new HashMap<>();
    private long omitted;

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        // In the JUnit jar, the package has a prefix.
        if (!event.getLoggerName().contains("apache.kafka.")) {
            return FilterReply.NEUTRAL;
        }
        String text = VARIABLE_PARTS.matcher(String.valueOf(event.getMessage())).replaceAll("");
        String kind = event.getLevel() + text.substring(0, Math.min(text.length(), KIND_CHARS));
        int count = counts.getOrDefault(kind, 0);
        if (count == MAX_PER_KIND || (count == 0 && counts.size() == MAX_KINDS)) {
            omitted++;
            return FilterReply.DENY;
        }
        counts.put(kind, count + 1);
        return FilterReply.NEUTRAL;
    }

    /** Returns the number of messages that were not written. */
    synchronized long omitted() {
        return omitted;
    }
}
