package io.sunder.broker.group;

import io.sunder.broker.group.ConsumerMember.PartitionId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** Who of a {@link ConsumerGroup} is to have which partitions: the two ways that {@code group.remote.assignor} can name. */
enum Assignor {
    /** As evenly as the subscriptions allow; a partition moves only to a member that has two less. */
    UNIFORM {
        @Override
        void assign(Collection<ConsumerMember> members, Map<Uuid, Integer> partitions) {
            Map<PartitionId, ConsumerMember> owners = new HashMap<>();
            for (ConsumerMember member : members) {
                member.target.removeIf(
                        id -> !member.topics.contains(id.topic()) || owners.putIfAbsent(id, member) != null);
            }
            List<PartitionId> all = new ArrayList<>();
            partitions.forEach((topic, count) ->
                    IntStream.range(0, count).forEach(number -> all.add(new PartitionId(topic, number))));
            all.sort(Comparator.comparing(owners::containsKey));
            // Each move makes the sum of the squares of the shares smaller, so this ends.
            boolean moved = true;
            while (moved) {
                moved = false;
                for (PartitionId id : all) {
                    ConsumerMember poorest = Collections.min(
                            subscribers(members, id.topic()), Comparator.comparingInt(member -> member.target.size()));
                    Optional<ConsumerMember> owner = Optional.ofNullable(owners.get(id));
                    if (owner.isEmpty() || owner.get().target.size() > poorest.target.size() + 1) {
                        owner.ifPresent(member -> member.target.remove(id));
                        poorest.target.add(id);
                        owners.put(id, poorest);
                        moved = true;
                    }
                }
            }
        }
    },

    /** Each topic in ranges, so that partitions of the same number go to the same member. */
    RANGE {
        @Override
        void assign(Collection<ConsumerMember> members, Map<Uuid, Integer> partitions) {
            members.forEach(member -> member.target.clear());
            partitions.forEach((topic, count) -> {
                List<ConsumerMember> readers = subscribers(members, topic);
                for (int number = 0; number < count; number++) {
                    readers.get(number * readers.size() / count).target.add(new PartitionId(topic, number));
                }
            });
        }
    };

    /**
     * Sets the members' targets.
     *
     * @param partitions how many each topic has to which somebody subscribes
     */
    abstract void assign(Collection<ConsumerMember> members, Map<Uuid, Integer> partitions);

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Assignor named(String word) {
        return Arrays.stream(values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> Errors.UNSUPPORTED_ASSIGNOR.exception(
                        "there is no assignor " + word + "; expected uniform or range"));
    }

    private static List<ConsumerMember> subscribers(Collection<ConsumerMember> members, Uuid topic) {
        return members.stream().filter(member -> member.topics.contains(topic)).toList();
    }
}
