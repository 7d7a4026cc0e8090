package io.sunder.histories.history;

import java.util.OptionalInt;

/**
 * The name of a partition, such as {@code orders-0}: its topic, which may itself contain dashes, and its number. Other
 * tools name a partition by any text. A name that does not end in a dash and at most nine digits is its own topic.
 */
public record PartitionName(String text) {
    private static final int MAX_DIGITS = 9;

    /** Returns the name of the partition of a topic that has this number. */
    public static PartitionName of(String topic, int number) {
        return new PartitionName(topic + "-" + number);
    }

    /** Returns the {@link #topic} of the partition with this name. */
    public static String topicOf(String partition) {
        return new PartitionName(partition).topic();
    }

    /**
     * Returns the topic, including the number of its {@linkplain TopicIncarnations incarnation} if the name has one.
     */
    public String topic() {
        return text.substring(0, topicLength());
    }

    /** Returns the partition's number within its topic, or empty if the name has none. */
    public OptionalInt number() {
        int start = topicLength() + 1;
        return start > text.length() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text.substring(start)));
    }

    /** Returns the name of this partition in an incarnation of its topic. The first has the number 1. */
    public PartitionName inIncarnation(int incarnation) {
        return incarnation == 1
                ? this
                : new PartitionName(TopicIncarnations.topic(topic(), incarnation) + text.substring(topicLength()));
    }

    private int topicLength() {
        int dash = text.lastIndexOf('-');
        int digits = text.length() - dash - 1;
        boolean numbered = dash >= 0 && digits > 0 && digits <= MAX_DIGITS;
        for (int i = dash + 1; numbered && i < text.length(); i++) {
            numbered = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return numbered ? dash : text.length();
    }

    @Override
    public String toString() {
        return text;
    }
}
