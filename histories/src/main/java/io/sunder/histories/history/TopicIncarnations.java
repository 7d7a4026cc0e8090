package io.sunder.histories.history;

import java.util.regex.Pattern;

/**
 * Names the incarnations of a topic that is deleted and created again. Each has its own topic id, logs, leader epochs
 * and committed offsets, so a history treats it as another topic: {@code orders}, then {@code orders~2} with the
 * partitions {@code orders~2-0} and so on. Kafka does not allow a tilde in a topic name.
 */
public final class TopicIncarnations {
    private static final Pattern NUMBER = Pattern.compile("~\\d+(?=(-\\d+)?$)");

    private TopicIncarnations() {}

    /** Returns the name of an incarnation of a topic. The first has the number 1. */
    public static String topic(String topic, int incarnation) {
        return incarnation == 1 ? topic : topic + "~" + incarnation;
    }

    /** Returns the name of a partition, such as {@code orders-0}, in an incarnation of its topic. */
    public static String partition(String partition, int incarnation) {
        return new PartitionName(partition).inIncarnation(incarnation).text();
    }

    /** Returns the name under which Kafka knows a topic or a partition of a history. */
    public static String kafkaName(String name) {
        return name.indexOf('~') < 0 ? name : NUMBER.matcher(name).replaceFirst("");
    }
}
