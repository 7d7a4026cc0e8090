package io.sunder.histories.check;

import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Tracks the leader of each partition from observer events: {@code {"orders-0":{"leader":2,"epoch":5,"isr":[2,3]}}},
 * either at the top level or in a {@code partitions} object. An entry with an older epoch comes from a stale broker and
 * is ignored. A missing leader (null or -1) is not a change; the next leader is compared with the previous one. A new
 * {@code topic-id} means that the topic was recreated and its epochs restart. {@code {"exists":false}} means that the
 * topic was deleted.
 */
public final class ObservedLeaders {
    /** A leader epoch with two leaders: {@code leader} was observed first, and {@code otherLeader} later. */
    public record EpochFork(int epoch, int leader, long event, int otherLeader, long otherEvent) {}

    /**
     * An observed election.
     *
     * @param index index of the event that reported the new leader
     * @param time nanoseconds since start
     * @param from the previous leader
     * @param to the new leader; equal to {@code from} if only a gap in the epochs indicates another leader in between
     * @param isrBefore the last ISR observed before the election
     * @param unclean whether the new leader was neither in that ISR nor an eligible leader replica
     */
    public record LeaderChange(long index, long time, int from, int to, List<Integer> isrBefore, boolean unclean) {
        public LeaderChange {
            isrBefore = List.copyOf(isrBefore);
        }
    }

    /** Maximum delay of an observation. */
    private static final long OBSERVER_LAG_NANOS = 1_000_000_000L;

    private static final int NO_LEADER = -1;

    private final Map<String, PartitionState> partitions = new HashMap<>();

    private static final class PartitionState {
        private int leader = NO_LEADER;
        private int epoch = -1;

        /** Whether an epoch was skipped since the last observed leader. Another broker may have led in it. */
        private boolean missedEpoch;

        private List<Integer> isr = List.of();
        private List<Integer> eligible = List.of();
        private String topicId = "";
        private final Int2ObjectOpenHashMap<Leader> leaders = new Int2ObjectOpenHashMap<>();
        private final List<EpochFork> forks = new ArrayList<>();
        private final List<LeaderChange> changes = new ArrayList<>();
        private final List<IsrObservation> inSync = new ArrayList<>();
        private final LongArrayList recreated = new LongArrayList(0);
        private long deletedSince = Records.NONE;

        private void recreated(long event) {
            recreated.add(event);
            leader = NO_LEADER;
            epoch = -1;
            isr = List.of();
            eligible = List.of();
            leaders.clear();
        }
    }

    /**
     * A leader and ISR, with the times of their first and last observation in nanoseconds since start.
     *
     * @param afterMissedEpoch whether the previous epoch was not observed
     */
    private record IsrObservation(
            long since, long lastSeen, int leader, List<Integer> replicas, boolean afterMissedEpoch) {
        boolean matches(int otherLeader, List<Integer> others) {
            return leader == otherLeader && replicas.equals(others);
        }
    }

    /**
     * The leader of an epoch and the event that reported it; {@code forked} is set once a second leader is observed.
     */
    private record Leader(int node, long event, boolean forked) {}

    void onEvent(Event event) {
        JsonNode value = event.value().orElse(null);
        if (value == null || !value.isObject()) {
            return;
        }
        JsonNode inner = value.get("partitions");
        JsonNode entries = inner != null && inner.isObject() ? inner : value;
        entries.properties().forEach(field -> {
            JsonNode exists = field.getValue().path("exists");
            if (exists.isBoolean() && !exists.asBoolean()) {
                partitions.computeIfAbsent(field.getKey(), k -> new PartitionState()).deletedSince = event.index();
            } else if (field.getValue().has("leader")) {
                update(field.getKey(), field.getValue(), event);
            }
        });
    }

    private void update(String partition, JsonNode entry, Event event) {
        PartitionState state = partitions.computeIfAbsent(partition, k -> new PartitionState());
        String topicId = entry.path("topic-id").asString("");
        if (!topicId.isEmpty() && !topicId.equals(state.topicId)) {
            if (!state.topicId.isEmpty()) {
                state.recreated(event.index());
            }
            state.topicId = topicId;
        }
        int epoch = integer(entry.path("epoch"), state.epoch);
        ledBy(state, epoch, integer(entry.path("leader"), NO_LEADER), event.index());
        if (epoch < state.epoch) {
            return;
        }
        int leader = integer(entry.path("leader"), NO_LEADER);
        List<Integer> isr = integers(entry.path("isr"));
        state.missedEpoch |= state.epoch >= 0 && epoch - state.epoch > 1;
        inSync(state, event.time(), leader, isr);
        if (leader >= 0) {
            if (state.leader >= 0 && (leader != state.leader || state.missedEpoch)) {
                state.changes.add(change(state, leader, event));
            }
            state.leader = leader;
            state.missedEpoch = false;
        }
        state.epoch = epoch;
        if (!isr.isEmpty()) {
            state.isr = isr;
        }
        state.deletedSince = leader >= 0 ? Records.NONE : state.deletedSince;
        state.eligible = integers(entry.path("elr"));
    }

    private static void inSync(PartitionState state, long time, int leader, List<Integer> isr) {
        int last = state.inSync.size() - 1;
        if (last >= 0 && state.inSync.get(last).matches(leader, isr)) {
            IsrObservation same = state.inSync.get(last);
            state.inSync.set(last, new IsrObservation(same.since, time, leader, isr, same.afterMissedEpoch));
        } else {
            state.inSync.add(new IsrObservation(time, time, leader, isr, state.missedEpoch));
        }
    }

    private static void ledBy(PartitionState state, int epoch, int node, long event) {
        if (epoch < 0 || node < 0) {
            return;
        }
        Leader leader = state.leaders.get(epoch);
        if (leader == null) {
            state.leaders.put(epoch, new Leader(node, event, false));
        } else if (leader.node != node && !leader.forked) {
            state.leaders.put(epoch, new Leader(leader.node, leader.event, true));
            state.forks.add(new EpochFork(epoch, leader.node, leader.event, node, event));
        }
    }

    private static LeaderChange change(PartitionState state, int leader, Event event) {
        boolean unclean = !state.isr.isEmpty() && !state.isr.contains(leader) && !state.eligible.contains(leader);
        return new LeaderChange(event.index(), event.time(), state.leader, leader, state.isr, unclean);
    }

    private static int integer(JsonNode node, int otherwise) {
        return node.isIntegralNumber() && node.canConvertToInt() ? node.asInt() : otherwise;
    }

    private static List<Integer> integers(JsonNode node) {
        List<Integer> integers = new ArrayList<>();
        if (node.isArray()) {
            node.forEach(element -> {
                if (element.isIntegralNumber() && element.canConvertToInt()) {
                    integers.add(element.asInt());
                }
            });
        }
        return integers;
    }

    /**
     * Returns the partitions that were deleted or have a forked epoch. They must be checked even if no client used
     * them.
     */
    Set<String> anomalousPartitions() {
        Set<String> anomalousPartitions = new TreeSet<>();
        partitions.forEach((partition, state) -> {
            if (!state.forks.isEmpty() || state.deletedSince != Records.NONE) {
                anomalousPartitions.add(partition);
            }
        });
        return anomalousPartitions;
    }

    /**
     * Returns the index of the event that reported the partition's topic as deleted, unless it has reappeared since.
     */
    public OptionalLong deletedSince(String partition) {
        PartitionState state = partitions.get(partition);
        return state == null || state.deletedSince == Records.NONE
                ? OptionalLong.empty()
                : OptionalLong.of(state.deletedSince);
    }

    /** Returns the indexes of the events that reported the partition's topic as recreated. */
    public LongList recreated(String partition) {
        PartitionState state = partitions.get(partition);
        return state == null ? LongList.of() : state.recreated;
    }

    /** Returns the observed partitions of a topic. */
    public List<String> partitionsOf(String topic) {
        return partitions.keySet().stream()
                .filter(partition -> partition.startsWith(topic + "-"))
                .sorted()
                .toList();
    }

    /** Returns whether the partition's ISR was ever observed. */
    public boolean isIsrObserved(String partition) {
        return observations(partition).stream().anyMatch(observation -> !observation.replicas.isEmpty());
    }

    private List<IsrObservation> observations(String partition) {
        PartitionState state = partitions.get(partition);
        return state == null ? List.of() : state.inSync;
    }

    /**
     * Returns whether a node was observed in the ISR from {@code from} (inclusive) to {@code to} (exclusive), in
     * nanoseconds since start. If so, it had all previously committed records.
     */
    public boolean wasInSync(String partition, int node, long from, long to) {
        return observations(partition).stream()
                .anyMatch(observation ->
                        observation.lastSeen >= from && observation.since < to && observation.replicas.contains(node));
    }

    /** Returns the observed non-empty ISRs that were in effect at any point between two times. */
    public List<List<Integer>> inSyncBetween(String partition, long from, long to) {
        List<List<Integer>> found = new ArrayList<>();
        List<IsrObservation> all = observations(partition);
        for (int i = 0; i < all.size(); i++) {
            boolean superseded = i + 1 < all.size() && all.get(i + 1).since <= from;
            if (!superseded && all.get(i).since <= to && !all.get(i).replicas.isEmpty()) {
                found.add(all.get(i).replicas);
            }
        }
        return found;
    }

    /**
     * Returns the single node to which the last ISR observed by the given time shrank without being observed, as
     * happens while no broker receives metadata. Later observations reveal that node: it leads after the ISR was empty,
     * or it is the only ISR member while there is no leader or after unobserved epochs.
     */
    public OptionalInt inferredLastIsrMember(String partition, long time) {
        List<Integer> before = List.of();
        boolean emptied = false;
        for (IsrObservation observation : observations(partition)) {
            if (observation.replicas.isEmpty()) {
                emptied = true;
            } else if (observation.since <= time || (observation.replicas.equals(before) && !emptied)) {
                before = observation.replicas;
                emptied = false;
            } else {
                boolean alone = observation.replicas.size() == 1;
                int node = alone ? observation.replicas.get(0) : observation.leader;
                return before.contains(node)
                                && (emptied
                                        || (alone && (observation.afterMissedEpoch || observation.leader == NO_LEADER)))
                        ? OptionalInt.of(node)
                        : OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the last leader observed by the given time, or -1. */
    public int leaderAt(String partition, long time) {
        int leader = NO_LEADER;
        for (IsrObservation observation : observations(partition)) {
            leader = observation.since <= time && observation.leader >= 0 ? observation.leader : leader;
        }
        return leader;
    }

    /** Returns the epochs of a partition that had two leaders, once each. */
    public List<EpochFork> forksOf(String partition) {
        PartitionState state = partitions.get(partition);
        return state == null ? List.of() : List.copyOf(state.forks);
    }

    /** Returns the leader changes of a partition, in order. */
    public List<LeaderChange> of(String partition) {
        PartitionState state = partitions.get(partition);
        return state == null ? List.of() : List.copyOf(state.changes);
    }

    /**
     * Returns when a node was observed to rejoin the ISR, after being outside it at or after the given time. The leader
     * must be another node, from which it has then fetched all missing records. Times are nanoseconds since start.
     * Returns empty if no rejoin was observed.
     */
    public OptionalLong rejoinedIsrAt(String partition, int node, long since) {
        boolean outsideBefore = false;
        boolean outsideSince = false;
        for (IsrObservation observation : observations(partition)) {
            boolean in = observation.replicas.contains(node);
            if (observation.since < since) {
                outsideBefore = !in;
            } else if (!in) {
                outsideSince = true;
            } else if (observation.leader != node
                    && (outsideSince || (outsideBefore && observation.since >= since + OBSERVER_LAG_NANOS))) {
                return OptionalLong.of(observation.since);
            } else {
                outsideBefore = false; // it may have rejoined before the given time
            }
        }
        return OptionalLong.empty();
    }
}
