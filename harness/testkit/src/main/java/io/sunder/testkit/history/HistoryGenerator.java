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
import io.sunder.testkit.history.Consumer.ConsumerGroup;
import io.sunder.testkit.history.SimulatedCluster.SimulatedClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Draws the history that random clients make with a correct system: it breaks no promise of its contract, its faults have
 * witnesses and are healed, and it ends with a complete final read. The same shape gives the same history.
 */
public final class HistoryGenerator {
    static final String TOPIC = "orders";
    private static final int SENDERS = 3;
    private static final int TRANSACTIONAL_SENDERS = 2;
    private static final int CONSUMERS = 2;

    private final HistoryShape shape;
    private final Random random;
    private final Journal journal;
    private final SimulatedCluster cluster;
    private final List<SimulatedClient> clients = new ArrayList<>();

    private HistoryGenerator(HistoryShape shape) {
        this.shape = shape;
        this.random = new Random(shape.seed());
        this.journal = new Journal(random);
        this.cluster = new SimulatedCluster(shape, random, journal);
    }

    /** Draws a history of that shape. */
    public static DrawnHistory draw(HistoryShape shape) {
        HistoryGenerator generator = new HistoryGenerator(shape);
        generator.run();
        HistoryHeader header = new HistoryHeader(
                "drawn/" + shape.seed(),
                shape.seed(),
                "generator",
                shape.contract(),
                Optional.empty(),
                List.of(new HeaderTopic(TOPIC, shape.keys(), shape.contract().replicationFactor())),
                Expectations.none());
        return new DrawnHistory(header, generator.journal.rows());
    }

    private void run() {
        cluster.observe();
        for (int i = 0; i < SENDERS; i++) {
            clients.add(new Sender(cluster));
        }
        for (int i = 0; shape.transactions() && i < TRANSACTIONAL_SENDERS; i++) {
            clients.add(new TransactionalSender(cluster));
        }
        ConsumerGroup group = new ConsumerGroup(cluster);
        for (int i = 0; i < CONSUMERS; i++) {
            clients.add(
                    shape.contract().assignment() == Assignment.SUBSCRIBE
                            ? Consumer.of(group, cluster)
                            : Consumer.alone(cluster, journal.newProcess()));
        }
        Asker asker = new Asker(cluster);
        for (int i = 0; i < shape.steps(); i++) {
            step(asker);
        }
        asker.stop();
        clients.forEach(SimulatedClient::stop);
        cluster.settle();
        Consumer finalReader = Consumer.alone(cluster, journal.newProcess());
        cluster.showReplicas(true);
        finalReader.readEverything();
        cluster.showReplicas(false);
    }

    private void step(Asker asker) {
        int percent = random.nextInt(100);
        if (percent < 30) {
            cluster.step();
        } else if (percent < 34) {
            asker.step();
        } else {
            clients.get(random.nextInt(clients.size())).step();
        }
    }

    /** A client that asks for end offsets without regard to open transactions, so that it is told the high watermark. */
    static final class Asker extends SimulatedClient {
        private List<String> asked = List.of();

        Asker(SimulatedCluster cluster) {
            super(cluster, cluster.journal().newProcess());
        }

        @Override
        void step() {
            if (asked.isEmpty()) {
                asked = cluster.keys();
                journal.endOffsets(process, EventType.INVOKE, asked, Map.of());
            } else if (random.nextInt(12) == 0) {
                EventType type = random.nextBoolean() ? EventType.FAIL : EventType.INFO;
                journal.endOffsets(process, type, asked, Map.of());
                asked = List.of();
                process = type == EventType.INFO ? journal.newProcess() : process;
            } else {
                Map<String, Long> ends = new LinkedHashMap<>();
                for (String key : asked) {
                    ends.put(key, cluster.log(key).visibleEnd(Isolation.READ_UNCOMMITTED));
                }
                journal.endOffsets(process, EventType.OK, asked, ends);
                asked = List.of();
            }
        }

        @Override
        void stop() {
            asked = List.of();
        }
    }

    /**
     * What kind of history to draw.
     *
     * @param seed decides everything else that is left to chance
     * @param contract what the system promises, and keeps
     * @param keys number of partitions, at least 1
     * @param steps length: moments at which somebody does something, about one and a half events each
     * @param transactions whether some producers write transactions
     * @param faults whether faults strike and leaders change
     */
    public record HistoryShape(
            long seed, Contract contract, int keys, int steps, boolean transactions, boolean faults) {
        public HistoryShape {
            if (keys < 1 || steps < 1) {
                throw new IllegalArgumentException("a history needs at least one key and one step");
            }
        }

        /** Draws the kind too, the contract included; about half of them promise all that Kafka can promise. */
        public static HistoryShape draw(long seed, int steps) {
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

        /** Whether every acknowledged record stays, once: acks=all, idempotent, no unclean election, nothing deleted. */
        public boolean keepsEverything() {
            return contract.acks() == Acks.ALL
                    && contract.idempotence()
                    && !contract.uncleanLeaderElection()
                    && contract.cleanupPolicy() == CleanupPolicy.DELETE
                    && contract.retention() == RecordRetention.UNLIMITED;
        }
    }
}
