package io.sunder.extension.kafka.part;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.metadata.MetadataKeys;
import io.sunder.harness.broker.metadata.QuorumClient;
import io.sunder.harness.broker.metadata.QuorumDescription;
import io.sunder.harness.broker.metadata.QuorumView;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.QuorumEvent.MetadataRead;
import io.sunder.histories.history.event.QuorumEvent.MetadataRecovery;
import io.sunder.histories.history.event.QuorumEvent.MetadataWrite;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes {@link MetadataKeys} through the active controller, and reads them from every broker. The
 * requests bypass the links, so they also reach a leader that is cut off from its quorum.
 */
public final class MetadataWorkload implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataWorkload.class);
    private static final Duration MIN_WRITE_INTERVAL = Duration.ofMillis(100);
    private static final Duration READ_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** The number of keys at which deletions are as frequent as creations. */
    private static final int STEADY_KEYS = 40;

    private final RunContext run;
    private final BrokerCluster cluster;
    private final ControllerObserver controllers;
    private final RunJournal journal;
    private final int rate;
    private final MetadataKeys keys;
    private final RandomGenerator random;
    private final Map<Integer, QuorumClient> writers = new HashMap<>();
    private final List<BrokerConnection> readers = new ArrayList<>();
    private final ScheduledExecutorService threads;
    private final List<Future<?>> tasks = new ArrayList<>();

    /** The last response of each broker. */
    private final Map<Integer, List<Integer>> reads = new ConcurrentHashMap<>();

    private final AtomicInteger nextKey = new AtomicInteger();
    private volatile int acknowledgedKey = -1;

    /** The keys whose deletion was acknowledged. Only the writing thread uses this and the following fields. */
    private final BitSet deleted = new BitSet();

    private int lastLeader = -1;
    private long lastWriteNanos;

    /**
     * Runs the workload if the scenario has a {@code metadata-rate}, and from the outage of a controller on. Only a
     * write shows that the other voters have elected a leader, and that the brokers follow it.
     */
    public static final class Part implements RunPart {
        private static final int RATE_IN_OUTAGE = 10;

        private Optional<ActiveRun> active = Optional.empty();
        private Optional<MetadataWorkload> running = Optional.empty();

        @Override
        public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
            return cluster.has(Capability.MANAGED_KAFKA) || scenario.workload().get(Workload.METADATA_RATE) == 0
                    ? List.of()
                    : List.of(new Mismatch(
                            "its 'metadata-rate' needs " + Capability.MANAGED_KAFKA.description(),
                            "without its metadata-rate",
                            one -> one.without("workload." + Workload.METADATA_RATE.key())));
        }

        @Override
        public void workloadStarted(ActiveRun run) {
            active = Optional.of(run);
            int rate = run.context().scenario().workload().get(Workload.METADATA_RATE);
            if (rate > 0) {
                start(run, rate);
            }
        }

        private void start(ActiveRun run, int rate) {
            running = Optional.of(
                    new MetadataWorkload(run.context(), run.bed().cluster(), run.controllers(), run.journal(), rate));
            running.get().start();
        }

        @Override
        public void duringOutage(Set<Integer> down) throws InterruptedException {
            if (running.isEmpty() && down.stream().anyMatch(node -> Node.Role.of(node) == Node.Role.CONTROLLER)) {
                active.filter(run -> run.bed().cluster().target() instanceof ApacheKafka)
                        .ifPresent(run -> start(run, RATE_IN_OUTAGE));
            }
            if (running.isPresent()) {
                running.get().awaitReplication(down);
            }
        }

        /**
         * Ends the workload once every node has a new write. The last read of each broker then covers all earlier
         * writes.
         */
        @Override
        public void afterHeal(ActiveRun run) throws InterruptedException {
            duringOutage(Set.of());
            running.ifPresent(workload -> workload.threads.shutdownNow());
        }

        @Override
        public void close() {
            running.ifPresent(MetadataWorkload::close);
        }
    }

    MetadataWorkload(
            RunContext run, BrokerCluster cluster, ControllerObserver controllers, RunJournal journal, int rate) {
        this.run = run;
        this.cluster = cluster;
        this.controllers = controllers;
        this.journal = journal;
        this.rate = rate;
        this.keys = new MetadataKeys("sunder-" + Long.toHexString(journal.originNanos()) + "-");
        this.random = run.clock()
                .random(run.scenario().seed(), Workload.METADATA_RATE.key().hashCode());
        this.threads = Executors.newScheduledThreadPool(
                1 + Brokers.of(cluster).numbers().size(),
                Thread.ofPlatform().daemon().name("metadata-workload").factory());
    }

    void start() {

        cluster.controllerAddresses().forEach((id, address) -> writers.put(id, new QuorumClient(address, TIMEOUT)));
        int keysPerWrite = (int) Math.ceil(rate * MIN_WRITE_INTERVAL.toMillis() / 1000.0);
        repeat(
                Duration.ofSeconds(keysPerWrite).dividedBy(rate),
                () -> leader().ifPresent(id -> write(id, Math.max(keysPerWrite, dueKeys(id)))));
        Brokers brokers = Brokers.of(cluster);
        for (int broker : brokers.numbers()) {
            BrokerConnection connection = brokers.connect(broker, TIMEOUT);
            readers.add(connection);
            repeat(READ_INTERVAL, () -> read(broker, connection));
        }
    }

    private void repeat(Duration interval, Runnable task) {
        tasks.add(threads.scheduleWithFixedDelay(task, 0, interval.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** A task ends only with an exception. Its broker would then seem to have stalled. */
    private void requireRunningTasks() throws InterruptedException {
        for (Future<?> task : tasks) {
            try {
                if (task.isDone()) {
                    task.get();
                }
            } catch (ExecutionException e) {
                throw new RunException("the metadata workload failed: " + e.getCause(), e);
            }
        }
    }

    private OptionalInt leader() {
        return controllers.quorum().map(QuorumView::leader).orElseGet(OptionalInt::empty);
    }

    /** Returns the keys that became due while the last write to this leader was pending, so that the rate holds. */
    private int dueKeys(int leader) {
        long nowNanos = journal.nanos();
        long elapsedNanos = leader == lastLeader ? Math.min(nowNanos - lastWriteNanos, TIMEOUT.toNanos() * 2) : 0;
        lastLeader = leader;
        lastWriteNanos = nowNanos;
        return (int) (rate * elapsedNanos / TimeUnit.SECONDS.toNanos(1));
    }

    /**
     * Every write creates a key. A controller acknowledges a request that changes nothing without a commit, so a
     * deposed leader would acknowledge the deletion of a key that it has not heard of.
     */
    private void write(int leader, int count) {
        int first = nextKey.getAndAdd(count);
        List<Integer> created = IntStream.range(first, first + count).boxed().toList();
        MetadataWrite write =
                new MetadataWrite(EventType.INVOKE, Node.controllerOf(leader), created, drawDeletions(count));
        journal.observed(write);
        boolean acknowledged = false;
        try {
            acknowledged = Objects.requireNonNull(writers.get(leader)).write(keys, created, write.deleted());
        } catch (IOException e) {
            LOG.debug("the outcome of a metadata write is unknown", e);
        }
        journal.observed(write.completed(acknowledged ? EventType.OK : EventType.INFO));
        if (acknowledged) {
            write.deleted().forEach(deleted::set);
            acknowledgedKey = first;
        }
    }

    /** Deletes only keys that a broker has, so that a deletion neither overtakes the creation nor hides its loss. */
    private List<Integer> drawDeletions(int created) {
        return reads.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .filter(key -> !deleted.get(key) && random.nextInt(STEADY_KEYS) < created)
                .toList();
    }

    private void read(int broker, BrokerConnection connection) {
        try {
            List<Integer> found = keys.read(connection);
            if (!found.equals(reads.get(broker))) {
                journal.observed(new MetadataRead(broker, found));
                reads.put(broker, found);
            }
        } catch (IOException e) {
            LOG.debug("the metadata of broker {} cannot be read", broker, e);
        }
    }

    /**
     * Waits until every node that is not {@code down} has a write that is invoked from now on, and records the result.
     * The quorum and the nodes each get the scenario's recovery limit.
     */
    void awaitReplication(Set<Integer> down) throws InterruptedException {

        int marker = nextKey.get();
        Duration limit = run.scenario().limits().recovery();
        List<Integer> all = cluster.nodes().stream()
                .map(Node::id)
                .filter(id -> !down.contains(id))
                .toList();
        Set<Integer> current = new TreeSet<>();
        boolean committed = await(limit, () -> acknowledgedKey >= marker);
        long startNanos = journal.nanos();
        if (committed) {
            AtomicLong committedOffset = new AtomicLong(-1);
            await(limit, () -> {
                current.addAll(brokersWith(marker));
                current.addAll(controllersAt(committedOffset));
                return all.stream().allMatch(id -> current.contains(id) || cluster.state(id) != NodeState.RUNNING);
            });
        }
        requireRunningTasks();
        if (!run.stop().isRequested()) {
            List<Integer> behind =
                    all.stream().filter(id -> !current.contains(id)).toList();
            journal.observed(new MetadataRecovery(
                    TimeUnit.NANOSECONDS.toMillis(journal.nanos() - startNanos), List.copyOf(current), behind));
        }
    }

    private boolean await(Duration limit, BooleanSupplier condition) throws InterruptedException {
        return Deadline.after(limit)
                .await(() -> run.stop().isRequested() || condition.getAsBoolean(), MIN_WRITE_INTERVAL);
    }

    private List<Integer> brokersWith(int marker) {
        return reads.entrySet().stream()
                .filter(read -> read.getValue().stream().anyMatch(key -> key >= marker))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the controllers whose logs have reached an offset. The first high watermark that is seen sets it. */
    private List<Integer> controllersAt(AtomicLong offset) {
        return describe().filter(quorum -> quorum.highWatermark() >= 0).stream()
                .flatMap(quorum -> {
                    offset.compareAndSet(-1, quorum.highWatermark());
                    return writers.keySet().stream()
                            .filter(id -> quorum.logEndOffsets().getOrDefault(id, -1L) >= offset.get());
                })
                .map(Node::controllerOf)
                .toList();
    }

    private Optional<QuorumDescription> describe() {
        OptionalInt leader = leader();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try (QuorumClient client = new QuorumClient(
                Objects.requireNonNull(cluster.controllerAddresses().get(leader.getAsInt())), TIMEOUT)) {
            return client.describe();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        writers.values().forEach(QuorumClient::close);
        readers.forEach(BrokerConnection::close);
    }
}
