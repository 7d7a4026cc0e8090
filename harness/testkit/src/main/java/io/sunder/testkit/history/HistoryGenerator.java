package io.sunder.testkit.history;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.testkit.history.SimulatedBrokers.SimulatedClient;
import io.sunder.testkit.history.SimulatedConsumer.ConsumerGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates the history of random clients against a correct system. The history satisfies its contract, its faults have
 * witnesses and are healed, and it ends with a complete final read. The result is determined by the shape.
 */
public final class HistoryGenerator {
    static final String TOPIC = "orders";
    private static final int SENDERS = 3;
    private static final int TRANSACTIONAL_SENDERS = 2;
    private static final int CONSUMERS = 2;

    private final HistoryShape shape;
    private final Random random;
    private final Journal journal;
    private final SimulatedBrokers cluster;
    private final List<SimulatedClient> clients = new ArrayList<>();

    private HistoryGenerator(HistoryShape shape) {
        this.shape = shape;
        this.random = new Random(shape.seed());
        this.journal = new Journal(random);
        this.cluster = new SimulatedBrokers(shape, random, journal);
    }

    /** Generates a history of the given shape. */
    public static GeneratedHistory generate(HistoryShape shape) {
        HistoryGenerator generator = new HistoryGenerator(shape);
        generator.run();
        HistoryHeader header = new HistoryHeader(
                "drawn/" + shape.seed(),
                shape.seed(),
                "generator",
                shape.contract(),
                List.of(new HeaderTopic(
                        TOPIC, shape.partitions(), shape.contract().replicationFactor())),
                Expectations.none());
        return new GeneratedHistory(header, generator.journal.events());
    }

    private void run() {
        cluster.observe();
        for (int i = 0; i < SENDERS; i++) {
            clients.add(new SimulatedProducer(cluster));
        }
        for (int i = 0; shape.transactions() && i < TRANSACTIONAL_SENDERS; i++) {
            clients.add(new SimulatedTransactionalProducer(cluster));
        }
        ConsumerGroup group = new ConsumerGroup(cluster);
        for (int i = 0; i < CONSUMERS; i++) {
            clients.add(
                    shape.contract().assignment() == Assignment.SUBSCRIBE
                            ? SimulatedConsumer.of(group, cluster)
                            : SimulatedConsumer.standalone(cluster, journal.newProcess()));
        }
        EndOffsetClient endOffsetClient = new EndOffsetClient(cluster);
        for (int i = 0; i < shape.steps(); i++) {
            step(endOffsetClient);
        }
        endOffsetClient.stop();
        clients.forEach(SimulatedClient::stop);
        cluster.settle();
        SimulatedConsumer finalReader = SimulatedConsumer.standalone(cluster, journal.newProcess());
        cluster.readReplicas(true);
        finalReader.readEverything();
        cluster.readReplicas(false);
    }

    private void step(EndOffsetClient endOffsetClient) {
        int percent = random.nextInt(100);
        if (percent < 30) {
            cluster.step();
        } else if (percent < 34) {
            endOffsetClient.step();
        } else {
            clients.get(random.nextInt(clients.size())).step();
        }
    }

    /** A client that requests the end offsets of all partitions. */
    static final class EndOffsetClient extends SimulatedClient {
        private List<String> requested = List.of();

        EndOffsetClient(SimulatedBrokers cluster) {
            super(cluster, cluster.journal().newProcess());
        }

        @Override
        void step() {
            if (requested.isEmpty()) {
                requested = cluster.partitions();
                journal.endOffsets(process, EventType.INVOKE, requested, Map.of());
            } else if (random.nextInt(12) == 0) {
                EventType type = random.nextBoolean() ? EventType.FAIL : EventType.INFO;
                journal.endOffsets(process, type, requested, Map.of());
                requested = List.of();
                process = type == EventType.INFO ? journal.newProcess() : process;
            } else {
                Map<String, Long> ends = new LinkedHashMap<>();
                for (String partition : requested) {
                    ends.put(
                            partition,
                            cluster.log(partition).visibleEnd(shape.contract().isolation()));
                }
                journal.endOffsets(process, EventType.OK, requested, ends);
                requested = List.of();
            }
        }

        @Override
        void stop() {
            requested = List.of();
        }
    }

    /**
     * The parameters of a generated history.
     *
     * @param seed determines all random choices
     * @param contract the guarantees that the simulated system provides
     * @param partitions the number of partitions, at least 1
     * @param steps the number of simulation steps, each of which produces about 1.5 events
     * @param transactions whether some producers use transactions
     * @param faults whether faults are injected and leaders change
     */
    public record HistoryShape(
            long seed, Contract contract, int partitions, int steps, boolean transactions, boolean faults) {
        public HistoryShape {
            if (partitions < 1 || steps < 1) {
                throw new IllegalArgumentException("a history needs at least one partition and one step");
            }
        }

        /** Returns a random shape, including its contract. About half of the shapes have the strictest contract. */
        public static HistoryShape generate(long seed, int steps) {
            Random random = new Random(seed ^ 0x5DEECE66DL);
            Contract contract = random.nextBoolean() ? Contract.strictest() : contract(random);
            boolean transactions = contract.acks() == Acks.ALL && contract.idempotence() && random.nextInt(3) == 0;
            return new HistoryShape(seed, contract, 1 + random.nextInt(3), steps, transactions, random.nextInt(4) > 0);
        }

        private static Contract contract(Random random) {
            Acks acks = random.nextInt(3) > 0 ? Acks.ALL : random.nextInt(3) > 0 ? Acks.LEADER : Acks.NONE;
            return new Contract(
                    acks,
                    acks == Acks.ALL && random.nextInt(3) > 0,
                    random.nextBoolean() ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED,
                    random.nextInt(4) == 0,
                    2,
                    3,
                    random.nextInt(8) == 0 ? CleanupPolicy.COMPACT : CleanupPolicy.DELETE,
                    random.nextInt(6) == 0 ? RecordRetention.LIMITED : RecordRetention.UNLIMITED,
                    random.nextBoolean() ? Assignment.ASSIGN : Assignment.SUBSCRIBE,
                    random.nextInt(4) == 0,
                    true,
                    true);
        }

        /**
         * Returns whether each acknowledged record is kept exactly once: acks=all, idempotence, no unclean election or
         * deletion.
         */
        public boolean keepsEverything() {
            return contract.acks() == Acks.ALL
                    && contract.idempotence()
                    && !contract.uncleanLeaderElection()
                    && contract.cleanupPolicy() == CleanupPolicy.DELETE
                    && contract.retention() == RecordRetention.UNLIMITED;
        }
    }
}
