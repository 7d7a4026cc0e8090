package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.testkit.history.GeneratedEvent.ReplicaView;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.history.SimulatedPartition.RecordWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/** Simulates partitions and their leaders, with replication, elections, faults and deletion. */
final class SimulatedBrokers {
    private static final int BROKERS = 3;
    private static final List<String> KINDS = List.of("cut", "blackhole", "stall", "isolate", "pause", "kill");
    private static final long HUGE = 1L << 40;

    private final HistoryShape shape;
    private final Random random;
    private final Journal journal;
    private final Map<String, SimulatedPartition> logs = new LinkedHashMap<>();
    private final Map<String, Integer> leaders = new HashMap<>();
    private final Map<String, Integer> epochs = new HashMap<>();
    /** Each partition's high watermark when all replicas were last reported in its ISR. They all have that prefix. */
    private final Map<String, Long> inSyncOffsets = new HashMap<>();

    /** The event that will end the active fault. */
    private Optional<FaultEvent> fault = Optional.empty();

    private int faults;

    SimulatedBrokers(HistoryShape shape, Random random, Journal journal) {
        this.shape = shape;
        this.random = random;
        this.journal = journal;
        for (int i = 0; i < shape.partitions(); i++) {
            String partition = HistoryGenerator.TOPIC + "-" + i;
            logs.put(
                    partition,
                    new SimulatedPartition(partition, shape.partitions() == 1 && random.nextInt(4) == 0 ? HUGE : 0));
            leaders.put(partition, 1 + i % BROKERS);
            epochs.put(partition, 0);
        }
    }

    Random random() {
        return random;
    }

    /** Returns the journal that records all events. */
    Journal journal() {
        return journal;
    }

    List<String> partitions() {
        return List.copyOf(logs.keySet());
    }

    SimulatedPartition log(String partition) {
        return Objects.requireNonNull(logs.get(partition));
    }

    private int leader(String partition) {
        return Objects.requireNonNull(leaders.get(partition));
    }

    private int epoch(String partition) {
        return Objects.requireNonNull(epochs.get(partition));
    }

    String anyPartition() {
        return partitions().get(random.nextInt(logs.size()));
    }

    boolean faulty() {
        return fault.isPresent();
    }

    void observe() {
        Map<PartitionName, PartitionReport> partitions = new LinkedHashMap<>();
        logs.keySet()
                .forEach(partition -> partitions.put(
                        new PartitionName(partition),
                        Leadership.of(leader(partition), epoch(partition), isr(leader(partition)))));
        journal.record(new PartitionReports(Source.CLUSTER, partitions));
        logs.forEach((partition, log) -> inSyncOffsets.put(partition, log.highWatermark()));
    }

    private void observe(String partition, int leader, List<Integer> isr) {
        PartitionReport state = Leadership.of(leader, epoch(partition), isr);
        journal.record(new PartitionReports(Source.CLUSTER, Map.of(new PartitionName(partition), state)));
    }

    private static List<Integer> isr(int first) {
        List<Integer> isr = new ArrayList<>();
        for (int i = 0; i < BROKERS; i++) {
            isr.add(1 + (first - 1 + i) % BROKERS);
        }
        return isr;
    }

    /** Performs one random broker action. */
    void step() {
        SimulatedPartition log = log(anyPartition());
        int percent = random.nextInt(100);
        if (percent < 60) {
            log.replicate(log.highWatermark() + 1 + random.nextInt(4));
        } else if (percent < 65) {
            observe();
        } else if (percent < 72 && shape.contract().retention() == RecordRetention.LIMITED) {
            retain(log);
        } else if (percent < 80 && shape.contract().cleanupPolicy() == CleanupPolicy.COMPACT) {
            compact(log);
        } else if (percent < 90 && shape.faults()) {
            faultStep();
        } else if (percent < 94 && faulty()) {
            elect(log);
        }
    }

    private void faultStep() {
        if (faulty()) {
            heal();
            return;
        }
        faults++;
        int victim = 1 + random.nextInt(BROKERS);
        String faultKind = KINDS.get(random.nextInt(KINDS.size()));
        boolean node = faultKind.equals("pause") || faultKind.equals("kill") || faultKind.equals("isolate");
        String target = node ? "broker-" + victim : victim + ">" + (1 + victim % BROKERS);
        List<String> targets = List.of(target);
        String id = "f" + faults;
        FaultEffects effects = FaultEffects.implied(faultKind, targets);
        Optional<String> none = Optional.empty();
        journal.record(new FaultEvent.Begun(
                faultKind, id, targets, false, effects, Optional.empty(), none, none, none, false));
        String witness = (1 + random.nextInt(90_000)) + " bytes were blocked";
        journal.record(new FaultEvent.Witnessed(faultKind, id, targets, false, witness, false));
        fault = Optional.of(new FaultEvent.Ended(
                faultKind,
                id,
                targets,
                false,
                none,
                none,
                none,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                false));
    }

    void heal() {
        fault.ifPresent(journal::record);
        fault = Optional.empty();
    }

    /** Elects an ISR member or, if unclean elections are allowed, a replica that may lack committed records. */
    private void elect(SimulatedPartition log) {
        int old = leader(log.name());
        int next = 1 + old % BROKERS;
        boolean unclean = shape.contract().uncleanLeaderElection() && random.nextBoolean();
        long kept = unclean
                ? Math.max(log.start(), Objects.requireNonNull(inSyncOffsets.get(log.name())))
                : log.highWatermark();
        List<Integer> before = unclean ? List.of(old) : isr(old);
        observe(log.name(), old, before);
        epochs.merge(log.name(), 1, Integer::sum);
        leaders.put(log.name(), next);
        long newEnd = kept + (log.end() == kept ? 0 : random.nextInt((int) (log.end() - kept) + 1));
        if (!unclean || !transactionsFrom(log, newEnd)) {
            log.truncate(newEnd);
        }
        log.startEpoch(epoch(log.name()));
        observe(log.name(), next, isr(next));
        inSyncOffsets.put(log.name(), log.highWatermark());
    }

    /**
     * Truncating transaction markers in an unclean election would leave transactions open forever, so it is avoided.
     */
    private boolean transactionsFrom(SimulatedPartition log, long offset) {
        return shape.transactions() && offset < log.end();
    }

    private void retain(SimulatedPartition log) {
        long newest = log.highWatermark() - 3;
        if (newest > log.start()) {
            log.deleteBefore(Math.min(newest, log.start() + 1 + random.nextInt(3)));
        }
    }

    private void compact(SimulatedPartition log) {
        List<MicroOp.Polled> visible = log.visible(log.start(), shape.contract().isolation());
        if (visible.size() > 3) {
            log.compactAway(visible.get(random.nextInt(visible.size() - 3)).offset());
        }
    }

    /** Returns whether a send can be acknowledged under the contract's acks setting. */
    boolean acknowledges(RecordWrite write) {
        return switch (shape.contract().acks()) {
            case NONE -> true;
            case LEADER -> write.written();
            case ALL -> log(write.name()).committed(write);
        };
    }

    boolean returnsOffsets() {
        return shape.contract().acks() != Acks.NONE;
    }

    /** Records a read of every replica's logs. With {@code mayLag}, a replica may report an older high watermark. */
    void readReplicas(boolean mayLag) {
        int process = journal.newProcess();
        for (int replica = 1; replica <= BROKERS; replica++) {
            Map<String, ReplicaView> views = new LinkedHashMap<>();
            for (SimulatedPartition log : logs.values()) {
                long known = log.highWatermark() - log.start();
                long lag = mayLag && random.nextInt(3) == 0 ? random.nextInt((int) known + 1) : 0;
                views.put(log.name(), log.view(log.highWatermark() - lag));
            }
            journal.replicaRead(process, replica, views);
        }
    }

    /** Heals any active fault and lets all replicas catch up. */
    void settle() {
        heal();
        logs.values().forEach(log -> log.replicate(log.end()));
        observe();
        journal.record(new NemesisEvent.Note(NemesisEvent.NoteKind.RECOVERY, List.of()));
    }

    /** A client of a simulated run. */
    abstract static class SimulatedClient {
        final SimulatedBrokers cluster;
        final HistoryShape shape;
        final Random random;
        final Journal journal;
        /** Changes after an operation with an unknown outcome. */
        int process;

        SimulatedClient(SimulatedBrokers cluster, int process) {
            this.cluster = cluster;
            this.shape = cluster.shape;
            this.random = cluster.random;
            this.journal = cluster.journal;
            this.process = process;
        }

        /** Performs the client's next action. */
        abstract void step();

        /** Stops the client in a state that is possible at the end of a real run. */
        abstract void stop();
    }
}
