package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.SimulatedBrokers.SimulatedClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * A simulated consumer with a position in each of its partitions. It assigns itself all partitions or joins a group.
 */
final class SimulatedConsumer extends SimulatedClient {
    private static final int MAX_POLL_RECORDS = 6;

    private final Optional<ConsumerGroup> group;
    private final Map<String, Long> positions = new TreeMap<>();
    private final Map<String, Integer> truncationsKnown = new HashMap<>();
    private Map<String, Long> positionsBefore = Map.of();
    private Map<String, Integer> truncationsBefore = Map.of();
    private boolean open;

    private SimulatedConsumer(SimulatedBrokers cluster, int process, Optional<ConsumerGroup> group) {
        super(cluster, process);
        this.group = group;
        assignOrSubscribe(true);
    }

    /** Creates a consumer without a group that reads all partitions from the beginning. */
    static SimulatedConsumer standalone(SimulatedBrokers cluster, int process) {
        return new SimulatedConsumer(cluster, process, Optional.empty());
    }

    /** Creates a member of a group. */
    static SimulatedConsumer of(ConsumerGroup group, SimulatedBrokers cluster) {
        return new SimulatedConsumer(cluster, cluster.journal().newProcess(), Optional.of(group));
    }

    private void assignOrSubscribe(boolean toBeginning) {
        if (group.isPresent()) {
            journal.assigned(process, OperationKind.SUBSCRIBE, List.of(HistoryGenerator.TOPIC), false);
            group.get().joined(this);
            return;
        }
        journal.assigned(process, OperationKind.ASSIGN, cluster.partitions(), toBeginning);
        for (String partition : cluster.partitions()) {
            if (!toBeginning && positions.containsKey(partition)) {
                continue; // a partition that stays assigned keeps its position
            }
            SimulatedPartition log = cluster.log(partition);
            long ahead = Math.max(0, log.highWatermark() - log.start());
            start(partition, log.start() + (toBeginning || ahead == 0 ? 0 : random.nextInt((int) ahead + 1)));
        }
    }

    private void start(String partition, long position) {
        positions.put(partition, position);
        truncationsKnown.put(partition, cluster.log(partition).truncations());
    }

    int process() {
        return process;
    }

    /** Replaces the assignment with the group's new assignment. */
    void onAssigned(Map<String, Long> assigned) {
        positions.clear();
        assigned.forEach(this::start);
    }

    @Override
    void step() {
        int percent = random.nextInt(100);
        int failurePercent = cluster.faulty() ? 8 : 2;
        if (!open) {
            if (percent < 3) {
                assignOrSubscribe(random.nextInt(3) > 0);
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
        } else if (percent < failurePercent) {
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
        assignOrSubscribe(random.nextBoolean());
    }

    /** Continues from the current positions under a new process number. */
    void continueAs(int newProcess) {
        process = newProcess;
        journal.assigned(process, OperationKind.ASSIGN, cluster.partitions(), false);
    }

    /** Returns the offset ranges of the last fetch, as a transaction commits them for a group. */
    GeneratedEvent.Consumed consumed(String name, MicroOp.Poll fetched) {
        Map<String, Long> from = new TreeMap<>();
        fetched.records()
                .forEach((partition, records) -> from.put(
                        // the log may have been truncated
                        partition,
                        Math.min(
                                Objects.requireNonNull(positionsBefore.get(partition)),
                                records.get(0).offset())));
        return new GeneratedEvent.Consumed(name, from, positions);
    }

    /** Commits the current positions. An unknown outcome retires the process. */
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

    /** Rewinds to before the last fetch, as a client may do after an aborted transaction. */
    void rewind() {
        positions.putAll(positionsBefore);
        truncationsKnown.putAll(truncationsBefore);
    }

    /** Fetches records from the current positions. */
    MicroOp.Poll fetch() {
        positionsBefore = Map.copyOf(positions);
        truncationsBefore = Map.copyOf(truncationsKnown);
        Map<String, List<MicroOp.Polled>> polled = new LinkedHashMap<>();
        for (String partition : group.isPresent() ? List.copyOf(positions.keySet()) : cluster.partitions()) {
            SimulatedPartition log = cluster.log(partition);
            long position = Math.max(position(log), log.start());
            List<MicroOp.Polled> visible =
                    log.visible(position, shape.contract().isolation());
            List<MicroOp.Polled> fetched =
                    visible.subList(0, Math.min(visible.size(), random.nextInt(MAX_POLL_RECORDS + 1)));
            if (!fetched.isEmpty()) {
                polled.put(partition, fetched);
                position = fetched.getLast().offset() + 1;
            }
            positions.put(partition, position);
        }
        return new MicroOp.Poll(polled);
    }

    /** Returns the position after truncation detection, which a real consumer does with leader epochs. */
    private long position(SimulatedPartition log) {
        int known = truncationsKnown.getOrDefault(log.name(), 0);
        truncationsKnown.put(log.name(), log.truncations());
        return log.positionAfter(known, positions.getOrDefault(log.name(), 0L));
    }

    /** Requests the end offsets, seeks to the beginning, and reads to the end. */
    void readEverything() {
        Map<String, Long> ends = new LinkedHashMap<>();
        cluster.partitions()
                .forEach(partition -> ends.put(
                        partition,
                        cluster.log(partition).visibleEnd(shape.contract().isolation())));
        journal.endOffsets(process, EventType.INVOKE, cluster.partitions(), Map.of());
        journal.endOffsets(process, EventType.OK, cluster.partitions(), ends);
        assignOrSubscribe(true);
        while (ends.keySet().stream().anyMatch(this::hasMore)) {
            journal.records(process, EventType.INVOKE, OperationKind.POLL, List.of(new MicroOp.Poll()));
            journal.records(process, EventType.OK, OperationKind.POLL, List.of(fetch()));
        }
    }

    private boolean hasMore(String partition) {
        return !cluster.log(partition)
                .visible(
                        Objects.requireNonNull(positions.get(partition)),
                        shape.contract().isolation())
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

    /**
     * A consumer group. Each partition is assigned to one member, which starts at the committed offset. Only some
     * histories record the rebalances.
     */
    static final class ConsumerGroup {
        private final Random random;
        private final SimulatedBrokers cluster;
        private final boolean recordsRebalances;
        private final List<SimulatedConsumer> members = new ArrayList<>();
        private final Map<String, Long> committed = new HashMap<>();
        private final Map<String, Integer> truncationsKnown = new HashMap<>();

        ConsumerGroup(SimulatedBrokers cluster) {
            this.cluster = cluster;
            this.random = cluster.random();
            this.recordsRebalances = random.nextBoolean();
        }

        /** Handles a subscription by a new member, an existing member, or the successor of a retired process. */
        void joined(SimulatedConsumer member) {
            if (!members.contains(member)) {
                members.add(member);
            }
            rebalance();
        }

        void committed(Map<String, Long> offsets) {
            offsets.forEach((partition, offset) -> {
                committed.put(partition, offset);
                truncationsKnown.put(partition, cluster.log(partition).truncations());
            });
        }

        void rebalance() {
            Map<SimulatedConsumer, Map<String, Long>> assigned = new LinkedHashMap<>();
            members.forEach(member -> assigned.put(member, new LinkedHashMap<>()));
            for (String partition : cluster.partitions()) {
                Objects.requireNonNull(assigned.get(members.get(random.nextInt(members.size()))))
                        .put(partition, start(cluster.log(partition)));
            }
            assigned.forEach((member, partitions) -> {
                member.onAssigned(partitions);
                if (recordsRebalances) {
                    List<String> others = cluster.partitions().stream()
                            .filter(partition -> !partitions.containsKey(partition))
                            .toList();
                    cluster.journal().rebalanced(member.process(), partitions, others);
                }
            });
        }

        private long start(SimulatedPartition log) {
            int known = truncationsKnown.getOrDefault(log.name(), 0);
            long position = log.positionAfter(known, committed.getOrDefault(log.name(), log.start()));
            return Math.max(position, log.start());
        }
    }
}
