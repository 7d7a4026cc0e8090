package io.sunder.broker.group;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** Reads the subscriptions and assignments of a classic group of consumers, which are otherwise opaque. */
final class Subscriptions {
    private static final String CONSUMER = "consumer";

    /** All versions start with the fields of this one. */
    private static final short FIRST_VERSION = 0;

    private Subscriptions() {}

    /** Returns the subscribed topics; empty if the subscription of any member is unknown. */
    static Optional<Set<String>> topics(Group group) {
        return ofAllMembers(
                group,
                member -> new ConsumerProtocolSubscription(
                                withoutVersion(
                                        member.metadata(group.protocolName().orElse(""))),
                                FIRST_VERSION)
                        .topics());
    }

    /** Returns whether a partition of a subscribed topic is known to be assigned to no member. */
    static boolean hasUnassignedPartition(Group group, ToIntFunction<String> partitionCounts) {
        Set<String> topics = topics(group).orElse(Set.of());
        return ofAllMembers(group, Subscriptions::assignment)
                .filter(assigned -> topics.stream()
                        .anyMatch(topic -> IntStream.range(0, partitionCounts.applyAsInt(topic))
                                .anyMatch(number -> !assigned.contains(new TopicPartition(topic, number)))))
                .isPresent();
    }

    private static List<TopicPartition> assignment(Member member) {
        return new ConsumerProtocolAssignment(withoutVersion(member.assignment()), FIRST_VERSION)
                .assignedPartitions().stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(number -> new TopicPartition(topic.topic(), number)))
                        .toList();
    }

    private static <T> Optional<Set<T>> ofAllMembers(Group group, Function<Member, List<T>> read) {
        if (!group.protocolType().equals(Optional.of(CONSUMER))) {
            return Optional.empty();
        }
        Set<T> all = new HashSet<>();
        try {
            group.members().forEach(member -> all.addAll(read.apply(member)));
        } catch (RuntimeException e) {
            return Optional.empty(); // an assignor may use any format
        }
        return Optional.of(all);
    }

    private static ByteBufferAccessor withoutVersion(byte[] bytes) {
        return new ByteBufferAccessor(ByteBuffer.wrap(bytes).position(Short.BYTES));
    }
}
