package io.sunder.harness.cluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Distinguishes a slow start from one that is stuck, for any target. A node that advances logs messages that it has not
 * logged before. A node that retries repeats its messages, with other times, counters and ids.
 */
final class StartProgress {
    private static final Pattern WORD_WITH_DIGIT = Pattern.compile("(?<![\\w-])[A-Za-z_-]*+\\d[\\w-]*+");

    private final List<NodeFiles> nodes;
    private long messages;

    StartProgress(List<NodeFiles> nodes) {
        this.nodes = nodes;
    }

    /** Returns whether a node has logged a new kind of message since the previous call. */
    boolean hasAdvanced() {
        long before = messages;
        messages = nodes.stream()
                .mapToLong(node -> distinctMessages(node.logFrom(0)))
                .sum();
        return messages > before;
    }

    private static long distinctMessages(String log) {
        String completeLines = log.substring(0, log.lastIndexOf('\n') + 1);
        return completeLines
                .lines()
                .map(line -> WORD_WITH_DIGIT.matcher(line).replaceAll(""))
                .distinct()
                .count();
    }
}
