package io.sunder.broker.sim;

import io.sunder.broker.controller.ControllerSettings;
import io.sunder.broker.controller.ControllerSettings.LeaderRebalance;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.ReplicaLog;
import io.sunder.broker.replica.ReplicaSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** A simulated cluster with one partition on all brokers, its network, its clients and its oracle. */
final class World {
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    static final int CONTROLLER = 100;
    static final long HEARTBEAT_MS = 100;

    static final int ALL_BYTES = 1 << 20;

    private final Behaviour behaviour;
    private final Options options;
    private final SimNetwork network;
    private final SimController controller;
    private final Map<Integer, SimBroker> brokers = new TreeMap<>();
    private final Oracle oracle;
    private int nextValue = 1;
    private long steps;

    /**
     * The parameters of a world.
     *
     * @param fetchBytes the fetch limit per partition; small values make catching up take several fetches
     */
    record Options(
            int brokers,
            int minInsync,
            boolean uncleanElection,
            long lagTimeMs,
            long sessionMs,
            int maxDelayMs,
            int fetchBytes) {}

    World(Behaviour behaviour, Options options, Random random) {
        this.behaviour = behaviour;
        this.options = options;
        this.network = new SimNetwork(random, options.maxDelayMs());
        this.controller = new SimController(
                new ControllerSettings(
                        options.sessionMs(), options.minInsync(), options.uncleanElection(), LeaderRebalance.OFF),
                behaviour,
                network::nowMs);
        for (int id = 1; id <= options.brokers(); id++) {
            brokers.put(id, new SimBroker(this, id));
        }
        this.oracle = new Oracle(this);
        brokers.values().forEach(SimBroker::start);
        controllerTick();
        run(800);
        controller.keep(controller
                .machine()
                .createTopic(PARTITION.topic(), Uuid.ZERO_UUID, List.of(new ArrayList<>(brokers.keySet())), Map.of()));
        run(400);
    }

    private void controllerTick() {
        controller.tick();
        network.after(50, this::controllerTick);
    }

    ReplicaSettings replicaSettings(int broker) {
        return new ReplicaSettings(
                broker,
                options.lagTimeMs(),
                200,
                1,
                options.fetchBytes(),
                ALL_BYTES,
                50,
                options.minInsync(),
                Map.of());
    }

    Behaviour behaviour() {
        return behaviour;
    }

    SimNetwork network() {
        return network;
    }

    SimController controller() {
        return controller;
    }

    SimBroker broker(int id) {
        return Optional.ofNullable(brokers.get(id)).orElseThrow();
    }

    Collection<SimBroker> brokers() {
        return brokers.values();
    }

    Oracle oracle() {
        return oracle;
    }

    long nowMs() {
        return network.nowMs();
    }

    long steps() {
        return steps;
    }

    MetadataImage image() {
        return controller.image();
    }

    /** Returns the controller's view of the partition. */
    Optional<PartitionRegistration> state() {
        return controller.image().partition(PARTITION);
    }

    int leaderEpoch() {
        return state().orElseThrow().leaderEpoch();
    }

    /** Runs for the given virtual time, or until the oracle finds an anomaly. */
    void run(long ms) {
        long until = nowMs() + ms;
        while (oracle.anomaly().isEmpty() && network.step(until)) {
            steps++;
            oracle.check();
        }
    }

    /** Returns the live replica that considers itself the leader in the newest epoch. */
    Optional<SimBroker> leader() {
        return brokers.values().stream()
                .filter(b -> b.partition().filter(LocalPartition::isLeader).isPresent())
                .max(Comparator.comparingInt(
                        b -> b.partition().orElseThrow().state().leaderEpoch()));
    }

    /** Writes to the leader. */
    void produce(int count, boolean acksAll) {
        leader().ifPresent(to -> produceTo(to, count, acksAll));
    }

    /** Writes one batch to a broker that the client assumes to be the leader. */
    void produceTo(SimBroker to, int count, boolean acksAll) {
        List<Integer> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(nextValue++);
        }
        if (!to.up()) {
            return;
        }
        long[] base = {-1};
        boolean[] early = {false};
        Optional<ReplicaLog.Appended> appended = to.node()
                .replicas()
                .produce(PARTITION, SimLog.Batches.produced(values), acksAll, 2000, error -> {
                    early[0] |= base[0] < 0 && error == Errors.NONE;
                    if (error == Errors.NONE && acksAll && base[0] >= 0) {
                        acknowledge(values, base[0]);
                    }
                });
        appended.ifPresent(a -> {
            base[0] = a.baseOffset();
            if (early[0] && acksAll) {
                acknowledge(values, a.baseOffset());
            }
        });
        oracle.check();
    }

    private void acknowledge(List<Integer> values, long base) {
        for (int i = 0; i < values.size(); i++) {
            oracle.acknowledged(values.get(i), base + i);
        }
    }

    /** Reads all records that a broker serves to consumers. */
    void read(SimBroker from) {
        if (!from.up() || from.partition().isEmpty()) {
            return;
        }
        FetchCall.Part all = new FetchCall.Part(PARTITION, -1, 0, -1, -1, ALL_BYTES);
        FetchCall call = new FetchCall(FetchCall.CONSUMER, -1, 0, 1, ALL_BYTES, List.of(all));
        from.node().replicas().fetch(call, reply -> {
            for (SimLog.Batch batch :
                    SimLog.Batches.in(reply.partitions().get(0).records())) {
                for (int i = 0; i < batch.values().size(); i++) {
                    oracle.read(from, batch.baseOffset() + i, batch.values().get(i));
                }
            }
        });
    }

    /** Requests the end offset from the newest leader. */
    void list() {
        leader().filter(b -> b.partition().orElseThrow().state().leaderEpoch() == leaderEpoch())
                .ifPresent(b -> {
                    LocalPartition.ListedOffset end =
                            b.partition().orElseThrow().latestOffset(-1);
                    if (end.error() == Errors.NONE) {
                        oracle.listed(b, end.offset());
                    }
                });
    }

    /** Cleanly elects the given ISR member, always with a new leader epoch. */
    boolean elect(int broker) {
        PartitionRegistration state = state().orElseThrow();
        boolean may = state.isr().contains(broker)
                && image().broker(broker).filter(b -> b.isActive()).isPresent();
        if (may && controller.up()) {
            controller.write(new MetadataRecord.Partition(state.withLeader(broker, state.isr(), state.eligible())));
        }
        return may;
    }

    /** Forces a leader and an ISR in the next leader epoch, as an outage elsewhere could. */
    void force(int leader, List<Integer> isr) {
        controller.write(new MetadataRecord.Partition(state().orElseThrow().withLeader(leader, isr, List.of())));
    }

    /** Commits an ISR change as if the leader had requested it. */
    void shrink(List<Integer> isr) {
        PartitionRegistration state = state().orElseThrow();
        controller.write(new MetadataRecord.Partition(state.withIsr(isr, List.of())));
    }

    /** Fences a broker at the controller. */
    void controllerFences(int broker) {
        controller.keep(controller.machine().fence(broker));
    }

    /** Returns whether a broker can lose data without exceeding the failures that the protocol tolerates. */
    boolean mayLoseData(int broker) {
        PartitionRegistration state = state().orElseThrow();
        return controller.up()
                && brokers.values().stream()
                        .allMatch(b -> known(b)
                                && (b.id() == broker
                                        || state.isr().contains(b.id())
                                        || state.eligible().contains(b.id())));
    }

    /**
     * Returns whether the controller has registered this incarnation. A pending unclean restart will shrink the ISR.
     */
    private boolean known(SimBroker broker) {
        return broker.up()
                && !broker.tainted()
                && image().broker(broker.id())
                        .filter(b -> b.isActive() && b.epoch() == broker.node().brokerEpoch())
                        .isPresent();
    }

    /** Returns whether a broker lost data and has not rejoined the ISR. No other broker may fail until it has. */
    boolean recovering() {
        return brokers.values().stream().anyMatch(b -> b.tainted());
    }
}
