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
 * Leaders and their changes by key, from the observer's rows: {@code {"orders-0":{"leader":2,"epoch":5,"isr":[2,3]}}}, at
 * the top or in a {@code partitions} object. A row with an older epoch comes from a broker that is behind and is passed
 * over. No leader (null or -1) is no change; the next one is compared with the last there was. A row may carry a {@code
 * topic-id}: a new one says that the topic was created anew, so that its epochs begin again. {@code {"exists":false}} says that
 * the topic is gone.
 */
public final class ObservedLeaders {
    /**
     * One leader epoch of a partition for which the observer saw two leaders.
     *
     * @param leader the leader seen first, in {@code event}
     * @param otherLeader the other one, seen in {@code otherEvent}
     */
    public record EpochFork(int epoch, int leader, long event, int otherLeader, long otherEvent) {}

    /**
     * An election as the observer saw it.
     *
     * @param index the event that showed the new leader
     * @param time nanoseconds since start
     * @param from the leader before
     * @param to the leader after; the same as {@code from} where only the epochs tell that another led in between
     * @param isrBefore the ISR last seen before
     * @param unclean whether the new leader was not in it
     */
    public record LeaderChange(long index, long time, int from, int to, List<Integer> isrBefore, boolean unclean) {
        public LeaderChange {
            isrBefore = List.copyOf(isrBefore);
        }
    }

    /** What the observer shows happened up to this long before. */
    private static final long OBSERVER_LAG_NANOS = 1_000_000_000L;

    private static final int NOBODY = -1;

    private final Map<String, Partition> partitions = new HashMap<>();

    private static final class Partition {
        private int leader = NOBODY;
        private int epoch = -1;

        /** Since the last row with a leader: another may have led in it. */
        private boolean missedEpoch;

        private List<Integer> isr = List.of();
        private List<Integer> eligible = List.of();
        private String topicId = "";
        private final Int2ObjectOpenHashMap<Leader> leaders = new Int2ObjectOpenHashMap<>();
        private final List<EpochFork> forks = new ArrayList<>();
        private final List<LeaderChange> changes = new ArrayList<>();
        private final List<InSync> inSync = new ArrayList<>();
        private final LongArrayList createdAnew = new LongArrayList(0);
        private long goneSince = Records.NONE;

        private void createdAnew(long event) {
            createdAnew.add(event);
            leader = NOBODY;
            epoch = -1;
            isr = List.of();
            eligible = List.of();
            leaders.clear();
        }
    }

    /**
     * Leader and ISR as they were seen first at one time and last at another, nanoseconds since start.
     *
     * @param afterMissedEpoch whether nobody saw the epoch before
     */
    private record InSync(long since, long lastSeen, int leader, List<Integer> replicas, boolean afterMissedEpoch) {
        boolean isLike(int otherLeader, List<Integer> others) {
            return leader == otherLeader && replicas.equals(others);
        }
    }

    /** Who led in an epoch, and the event that showed it; {@code forked} once another was seen. */
    private record Leader(int node, long event, boolean forked) {}

    void row(Event event) {
        JsonNode value = event.value().orElse(null);
        if (value == null || !value.isObject()) {
            return;
        }
        JsonNode inner = value.get("partitions");
        JsonNode rows = inner != null && inner.isObject() ? inner : value;
        rows.properties().forEach(field -> {
            JsonNode exists = field.getValue().path("exists");
            if (exists.isBoolean() && !exists.asBoolean()) {
                partitions.computeIfAbsent(field.getKey(), k -> new Partition()).goneSince = event.index();
            } else if (field.getValue().has("leader")) {
                partition(field.getKey(), field.getValue(), event);
            }
        });
    }

    private void partition(String key, JsonNode row, Event event) {
        Partition known = partitions.computeIfAbsent(key, k -> new Partition());
        String topicId = row.path("topic-id").asString("");
        if (!topicId.isEmpty() && !topicId.equals(known.topicId)) {
            if (!known.topicId.isEmpty()) {
                known.createdAnew(event.index());
            }
            known.topicId = topicId;
        }
        int epoch = integer(row.path("epoch"), known.epoch);
        ledBy(known, epoch, integer(row.path("leader"), NOBODY), event.index());
        if (epoch < known.epoch) {
            return;
        }
        int leader = integer(row.path("leader"), NOBODY);
        List<Integer> isr = integers(row.path("isr"));
        known.missedEpoch |= known.epoch >= 0 && epoch - known.epoch > 1;
        inSync(known, event.time(), leader, isr);
        if (leader >= 0) {
            if (known.leader >= 0 && (leader != known.leader || known.missedEpoch)) {
                known.changes.add(change(known, leader, event));
            }
            known.leader = leader;
            known.missedEpoch = false;
        }
        known.epoch = epoch;
        if (!isr.isEmpty()) {
            known.isr = isr;
        }
        known.goneSince = leader >= 0 ? Records.NONE : known.goneSince;
        known.eligible = integers(row.path("elr"));
    }

    private static void inSync(Partition known, long time, int leader, List<Integer> isr) {
        int last = known.inSync.size() - 1;
        if (last >= 0 && known.inSync.get(last).isLike(leader, isr)) {
            InSync same = known.inSync.get(last);
            known.inSync.set(last, new InSync(same.since, time, leader, isr, same.afterMissedEpoch));
        } else {
            known.inSync.add(new InSync(time, time, leader, isr, known.missedEpoch));
        }
    }

    private static void ledBy(Partition known, int epoch, int node, long event) {
        if (epoch < 0 || node < 0) {
            return;
        }
        Leader leader = known.leaders.get(epoch);
        if (leader == null) {
            known.leaders.put(epoch, new Leader(node, event, false));
        } else if (leader.node != node && !leader.forked) {
            known.leaders.put(epoch, new Leader(leader.node, leader.event, true));
            known.forks.add(new EpochFork(epoch, leader.node, leader.event, node, event));
        }
    }

    private static LeaderChange change(Partition known, int leader, Event event) {
        boolean unclean = !known.isr.isEmpty() && !known.isr.contains(leader) && !known.eligible.contains(leader);
        return new LeaderChange(event.index(), event.time(), known.leader, leader, known.isr, unclean);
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

    /** The keys of which one epoch had two leaders, or that are gone: there is something to say of them whatever else came up. */
    Set<String> odd() {
        Set<String> odd = new TreeSet<>();
        partitions.forEach((key, partition) -> {
            if (!partition.forks.isEmpty() || partition.goneSince != Records.NONE) {
                odd.add(key);
            }
        });
        return odd;
    }

    /** The event that told that the key's topic does not exist any more, if none has shown it since. */
    public OptionalLong goneSince(String key) {
        Partition partition = partitions.get(key);
        return partition == null || partition.goneSince == Records.NONE
                ? OptionalLong.empty()
                : OptionalLong.of(partition.goneSince);
    }

    /** The events that showed that the key's topic had been deleted and created anew. */
    public LongList createdAnew(String key) {
        Partition partition = partitions.get(key);
        return partition == null ? LongList.of() : partition.createdAnew;
    }

    /** The partitions of a topic that the observer showed. */
    public List<String> partitionsOf(String topic) {
        return partitions.keySet().stream()
                .filter(key -> key.startsWith(topic + "-"))
                .sorted()
                .toList();
    }

    /** Whether the observer ever told who is in sync. */
    public boolean watched(String key) {
        return seen(key).stream().anyMatch(seen -> !seen.replicas.isEmpty());
    }

    private List<InSync> seen(String key) {
        Partition partition = partitions.get(key);
        return partition == null ? List.of() : partition.inSync;
    }

    /**
     * Whether a node was seen in the ISR at some time from one to another (that one excluded), nanoseconds since start:
     * then it had all that was committed before.
     */
    public boolean wasInSync(String key, int node, long from, long to) {
        return seen(key).stream()
                .anyMatch(seen -> seen.lastSeen >= from && seen.since < to && seen.replicas.contains(node));
    }

    /** The ISRs that were in force at some time from one to another, as far as they were seen; an empty one is none. */
    public List<List<Integer>> inSyncBetween(String key, long from, long to) {
        List<List<Integer>> found = new ArrayList<>();
        List<InSync> all = seen(key);
        for (int i = 0; i < all.size(); i++) {
            boolean over = i + 1 < all.size() && all.get(i + 1).since <= from;
            if (!over && all.get(i).since <= to && !all.get(i).replicas.isEmpty()) {
                found.add(all.get(i).replicas);
            }
        }
        return found;
    }

    /**
     * The node to which the ISR that was seen last by a time has shrunk unseen, as it does while no broker hears the controller. It shows
     * afterwards: that member leads after the ISR was empty, or is alone in it without a leader or after epochs that nobody saw.
     */
    public OptionalInt lastStandingUnseen(String key, long time) {
        List<Integer> before = List.of();
        boolean emptied = false;
        for (InSync seen : seen(key)) {
            if (seen.replicas.isEmpty()) {
                emptied = true;
            } else if (seen.since <= time || (seen.replicas.equals(before) && !emptied)) {
                before = seen.replicas;
                emptied = false;
            } else {
                boolean alone = seen.replicas.size() == 1;
                int node = alone ? seen.replicas.get(0) : seen.leader;
                return before.contains(node) && (emptied || (alone && (seen.afterMissedEpoch || seen.leader == NOBODY)))
                        ? OptionalInt.of(node)
                        : OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    /** Who led at a time, as the observer had last seen it; -1 if nobody had been seen. */
    public int leaderAt(String key, long time) {
        int leader = NOBODY;
        for (InSync seen : seen(key)) {
            leader = seen.since <= time && seen.leader >= 0 ? seen.leader : leader;
        }
        return leader;
    }

    /** The epochs of a key that had two leaders, each once. */
    public List<EpochFork> forksOf(String key) {
        Partition partition = partitions.get(key);
        return partition == null ? List.of() : List.copyOf(partition.forks);
    }

    /** The changes of a key's leader, in order. */
    public List<LeaderChange> of(String key) {
        Partition partition = partitions.get(key);
        return partition == null ? List.of() : List.copyOf(partition.changes);
    }

    /**
     * When a node was seen in the ISR of a key again, after it had been seen outside it since the given time, or was outside
     * then: it has fetched whatever it lacked, from the leader, which must be another one. Nanoseconds since start; empty if
     * nobody saw that.
     */
    public OptionalLong refilled(String key, int node, long since) {
        boolean outsideBefore = false;
        boolean outsideSince = false;
        for (InSync seen : seen(key)) {
            boolean in = seen.replicas.contains(node);
            if (seen.since < since) {
                outsideBefore = !in;
            } else if (!in) {
                outsideSince = true;
            } else if (seen.leader != node
                    && (outsideSince || (outsideBefore && seen.since >= since + OBSERVER_LAG_NANOS))) {
                return OptionalLong.of(seen.since);
            } else {
                outsideBefore = false; // it may have come back before that
            }
        }
        return OptionalLong.empty();
    }
}
