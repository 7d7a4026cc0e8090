package io.sunder.histories.convert.merge;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import java.util.HashSet;
import java.util.Set;

/** The sends that the logs of an import record, by partition. Some logs omit the partition, or the outcome. */
public final class LoggedSends {
    private final ValueSets acknowledged = new ValueSets();
    private final ValueSets started = new ValueSets();
    private final ValueSets failedByTopic = new ValueSets();
    private final ValueCounts listed = new ValueCounts();
    private final Set<String> unacknowledged = new HashSet<>();
    private final Set<String> partitions = new HashSet<>();

    void acknowledged(String partition, String value) {
        partitions.add(partition);
        if (!acknowledged.add(partition, value)) {
            throw new MalformedEventException("value " + value + " was sent to " + partition
                    + " before, but values must be unique; give each verifiable producer its own --value-prefix, or join"
                    + " fields of another log, as in --fields value=producer+sequence");
        }
        if (hasFailures()) {
            requireOneSender(PartitionName.topicOf(partition), value);
        }
    }

    void failed(String topic, String value) {
        failedByTopic.add(topic, value);
        requireOneSender(topic, value);
    }

    /** Adds an attempt that was not acknowledged. Returns false if the value has had one before. */
    boolean unacknowledged(String value) {
        return unacknowledged.add(value);
    }

    /** Returns the values for which an attempt was not acknowledged. */
    Set<String> unacknowledged() {
        return unacknowledged;
    }

    /** Returns whether any send is logged with more than its value. */
    boolean hasTopics() {
        return !partitions.isEmpty() || hasFailures();
    }

    void started(String partition, String value) {
        partitions.add(partition);
        started.add(partition, value);
    }

    /** Adds a value of a plain list, and returns how often it has been listed. */
    int listed(String value) {
        return listed.add(value);
    }

    /** A value that both failed and was acknowledged comes from two producers, so a read of it is ambiguous. */
    private void requireOneSender(String topic, String value) {
        if (hasFailed(topic, value)
                && partitions.stream()
                        .anyMatch(partition -> PartitionName.topicOf(partition).equals(topic)
                                && acknowledged.contains(partition, value))) {
            throw new MalformedEventException("value " + value + " of topic " + topic
                    + " both failed and was acknowledged; give each verifiable producer its own --value-prefix");
        }
    }

    public boolean isEmpty() {
        return !omitsSendsInFlight() && started.isEmpty();
    }

    /** Returns whether a log records only completions, so that it lacks the sends that were in flight at its end. */
    boolean omitsSendsInFlight() {
        return !acknowledged.isEmpty() || !failedByTopic.isEmpty() || !listed.isEmpty() || !unacknowledged.isEmpty();
    }

    /** Returns whether a log names the partition for a send of the value. */
    boolean contains(String partition, String value) {
        return acknowledged.contains(partition, value) || started.contains(partition, value);
    }

    boolean hasFailures() {
        return !failedByTopic.isEmpty();
    }

    boolean hasFailed(String topic, String value) {
        return failedByTopic.contains(topic, value);
    }

    /** Returns how often plain lists contain the value. */
    int timesListed(String value) {
        return listed.count(value);
    }
}
