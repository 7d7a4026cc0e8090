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

/** The server-side assignors of a {@link ConsumerGroup}, selected by {@code group.remote.assignor}. */
enum Assignor {
    /** Balances as evenly as the subscriptions allow. A partition moves only to a member with at least two fewer. */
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
            // The loop terminates because each move reduces the sum of the squared assignment sizes.
            boolean moved = true;
            while (moved) {
                moved = false;
                for (PartitionId id : all) {
                    ConsumerMember leastLoaded = Collections.min(
                            subscribers(members, id.topic()), Comparator.comparingInt(member -> member.target.size()));
                    Optional<ConsumerMember> owner = Optional.ofNullable(owners.get(id));
                    if (owner.isEmpty() || owner.get().target.size() > leastLoaded.target.size() + 1) {
                        owner.ifPresent(member -> member.target.remove(id));
                        leastLoaded.target.add(id);
                        owners.put(id, leastLoaded);
                        moved = true;
                    }
                }
            }
        }
    },

    /** Assigns each topic in ranges, so that partitions with the same number go to the same member. */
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

    /** Sets the target assignment of each member, given the partition count of each subscribed topic. */
    abstract void assign(Collection<ConsumerMember> members, Map<Uuid, Integer> partitions);

    String configName() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Assignor named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.configName().equals(name))
                .findFirst()
                .orElseThrow(() -> Errors.UNSUPPORTED_ASSIGNOR.exception(
                        "unknown assignor " + name + "; expected uniform or range"));
    }

    private static List<ConsumerMember> subscribers(Collection<ConsumerMember> members, Uuid topic) {
        return members.stream().filter(member -> member.topics.contains(topic)).toList();
    }
}
