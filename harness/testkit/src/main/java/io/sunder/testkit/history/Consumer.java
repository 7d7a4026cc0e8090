package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedCluster.SimulatedClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** A reader with a position in each of its keys: one that assigns itself all keys, or a member of a group. */
final class Consumer extends SimulatedClient {
    private static final int MOST_RECORDS = 6;

    private final Optional<ConsumerGroup> group;
    private final Map<String, Long> positions = new TreeMap<>();
    private final Map<String, Integer> truncationsKnown = new HashMap<>();
    private Map<String, Long> positionsBefore = Map.of();
    private Map<String, Integer> truncationsBefore = Map.of();
    private boolean open;

    private Consumer(SimulatedCluster cluster, int process, Optional<ConsumerGroup> group) {
        super(cluster, process);
        this.group = group;
        place(true);
    }

    /** A reader of all keys from the beginning, whatever the others do. */
    static Consumer alone(SimulatedCluster cluster, int process) {
        return new Consumer(cluster, process, Optional.empty());
    }

    /** A member of a group, which gives it its keys. */
    static Consumer of(ConsumerGroup group, SimulatedCluster cluster) {
        return new Consumer(cluster, cluster.journal().newProcess(), Optional.of(group));
    }

    private void place(boolean toBeginning) {
        if (group.isPresent()) {
            journal.assigned(process, OperationKind.SUBSCRIBE, List.of(HistoryGenerator.TOPIC), false);
            group.get().joined(this);
            return;
        }
        journal.assigned(process, OperationKind.ASSIGN, cluster.keys(), toBeginning);
        for (String key : cluster.keys()) {
            if (!toBeginning && positions.containsKey(key)) {
                continue; // what stays assigned keeps its position
            }
            SimulatedPartition log = cluster.log(key);
            long ahead = Math.max(0, log.highWatermark() - log.start());
            start(key, log.start() + (toBeginning || ahead == 0 ? 0 : random.nextInt((int) ahead + 1)));
        }
    }

    private void start(String key, long position) {
        positions.put(key, position);
        truncationsKnown.put(key, cluster.log(key).truncations());
    }

    int process() {
        return process;
    }

    /** The group gives it these keys, and no others. */
    void given(Map<String, Long> assigned) {
        positions.clear();
        assigned.forEach(this::start);
    }

    @Override
    void step() {
        int percent = random.nextInt(100);
        int trouble = cluster.faulty() ? 8 : 2;
        if (!open) {
            if (percent < 3) {
                place(random.nextInt(3) > 0);
            } else if (percent < 5 && group.isPresent()) {
                group.get().rebalance();
            } else if (percent < 20 && group.isPresent()) {
                commit();
            } else if (percent > 98) {
                journal.crashed(process);
                successor(journal.newProcess());
            } else {
                open = true;
                journal.records(process, EventType.INVOKE, OperationKind.POLL, List.of(new MicroOp.Poll()));
            }
        } else if (percent < trouble) {
            open = false;
            EventType type = random.nextBoolean() ? EventType.FAIL : EventType.INFO;
            journal.records(process, type, OperationKind.POLL, List.of(new MicroOp.Poll()));
            if (type == EventType.INFO) {
                successor(journal.newProcess());
            }
        } else {
            open = false;
            journal.records(process, EventType.OK, OperationKind.POLL, List.of(fetch()));
        }
    }

    void successor(int newProcess) {
        process = newProcess;
        positions.clear();
        place(random.nextBoolean());
    }

    /** Another process goes on where this one stands. */
    void goOnAs(int newProcess) {
        process = newProcess;
        journal.assigned(process, OperationKind.ASSIGN, cluster.keys(), false);
    }

    /** What the latest fetch handed out, as a transaction of a group commits it. */
    Row.Consumed consumed(String name, MicroOp.Poll fetched) {
        Map<String, Long> from = new TreeMap<>();
        fetched.records()
                .forEach((key, records) -> from.put(
                        key, Math.min(positionsBefore.get(key), records.get(0).offset()))); // the log may have been cut
        return new Row.Consumed(name, from, positions);
    }

    /** Commits how far it has come; a commit of unknown outcome ends the process. */
    private void commit() {
        EventType outcome =
                random.nextInt(8) > 0 ? EventType.OK : random.nextBoolean() ? EventType.FAIL : EventType.INFO;
        Map<String, Long> offsets = new LinkedHashMap<>(positions);
        journal.committed(process, outcome, offsets);
        if (outcome == EventType.OK || (outcome == EventType.INFO && random.nextBoolean())) {
            group.orElseThrow().committed(offsets);
        }
        if (outcome == EventType.INFO) {
            successor(journal.newProcess());
        }
    }

    /** What was fetched last is to be fetched again: an aborted transaction may or may not do so. */
    void takeBack() {
        positions.putAll(positionsBefore);
        truncationsKnown.putAll(truncationsBefore);
    }

    /** Reads on from the positions. */
    MicroOp.Poll fetch() {
        positionsBefore = Map.copyOf(positions);
        truncationsBefore = Map.copyOf(truncationsKnown);
        Map<String, List<MicroOp.Polled>> polled = new LinkedHashMap<>();
        for (String key : group.isPresent() ? List.copyOf(positions.keySet()) : cluster.keys()) {
            SimulatedPartition log = cluster.log(key);
            long position = Math.max(position(log), log.start());
            List<MicroOp.Polled> visible =
                    log.visible(position, shape.contract().isolation());
            List<MicroOp.Polled> taken = visible.subList(0, Math.min(visible.size(), random.nextInt(MOST_RECORDS + 1)));
            if (!taken.isEmpty()) {
                polled.put(key, taken);
                position = taken.get(taken.size() - 1).offset() + 1;
            }
            positions.put(key, position);
        }
        return new MicroOp.Poll(polled);
    }

    /** Leader epochs tell a consumer where the log that it had read was cut off. */
    private long position(SimulatedPartition log) {
        int known = truncationsKnown.getOrDefault(log.key(), 0);
        truncationsKnown.put(log.key(), log.truncations());
        return log.positionAfter(known, positions.getOrDefault(log.key(), 0L));
    }

    /** Asks for the end offsets, goes to the beginning, and reads until it is there. */
    void readEverything() {
        Map<String, Long> ends = new LinkedHashMap<>();
        cluster.keys()
                .forEach(key -> ends.put(
                        key, cluster.log(key).visibleEnd(shape.contract().isolation())));
        journal.endOffsets(process, EventType.INVOKE, cluster.keys(), Map.of());
        journal.endOffsets(process, EventType.OK, cluster.keys(), ends);
        place(true);
        while (ends.keySet().stream().anyMatch(this::hasMore)) {
            journal.records(process, EventType.INVOKE, OperationKind.POLL, List.of(new MicroOp.Poll()));
            journal.records(process, EventType.OK, OperationKind.POLL, List.of(fetch()));
        }
    }

    private boolean hasMore(String key) {
        return !cluster.log(key)
                .visible(positions.get(key), shape.contract().isolation())
                .isEmpty();
    }

    @Override
    void stop() {
        boolean hangs = open && random.nextBoolean();
        if (open && !hangs) {
            journal.records(process, EventType.OK, OperationKind.POLL, List.of(fetch()));
        }
        open = false;
        if (group.isPresent() && !hangs) {
            journal.committed(process, EventType.OK, positions);
            group.get().committed(positions);
        }
    }

    /** A consumer group: gives each key to one member, who starts at what was committed. Some histories tell of its rebalances. */
    static final class ConsumerGroup {
        private final Random random;
        private final SimulatedCluster cluster;
        private final boolean tells;
        private final List<Consumer> members = new ArrayList<>();
        private final Map<String, Long> committed = new HashMap<>();
        private final Map<String, Integer> truncationsKnown = new HashMap<>();

        ConsumerGroup(SimulatedCluster cluster) {
            this.cluster = cluster;
            this.random = cluster.random();
            this.tells = random.nextBoolean();
        }

        /** A consumer subscribed, maybe once more, or in the place of a process that is gone. */
        void joined(Consumer member) {
            if (!members.contains(member)) {
                members.add(member);
            }
            rebalance();
        }

        void committed(Map<String, Long> offsets) {
            offsets.forEach((key, offset) -> {
                committed.put(key, offset);
                truncationsKnown.put(key, cluster.log(key).truncations());
            });
        }

        void rebalance() {
            Map<Consumer, Map<String, Long>> assigned = new LinkedHashMap<>();
            members.forEach(member -> assigned.put(member, new LinkedHashMap<>()));
            for (String key : cluster.keys()) {
                assigned.get(members.get(random.nextInt(members.size()))).put(key, start(cluster.log(key)));
            }
            assigned.forEach((member, keys) -> {
                member.given(keys);
                if (tells) {
                    List<String> others = cluster.keys().stream()
                            .filter(key -> !keys.containsKey(key))
                            .toList();
                    cluster.journal().rebalanced(member.process(), keys, others);
                }
            });
        }

        private long start(SimulatedPartition log) {
            int known = truncationsKnown.getOrDefault(log.key(), 0);
            long position = log.positionAfter(known, committed.getOrDefault(log.key(), log.start()));
            return Math.max(position, log.start());
        }
    }
}
