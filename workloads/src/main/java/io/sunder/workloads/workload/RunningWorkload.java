package io.sunder.workloads.workload;

import io.sunder.histories.history.HistoryRecorder;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.GroupDeliveries;
import io.sunder.workloads.client.RecordedClients;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.Recording.WorkloadStats;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.SendingWorker.Pacer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;

/**
 * The clients of a run at work: they write, read and ask, everything is recorded, nothing judged.
 *
 * <p>Life: {@link #start()}; faults strike and heal; {@link #stopProducing}; {@link #finalRead}; {@link #close()}.
 * Readers go on until {@code close}, which may come at any time and from any thread.
 *
 * <p>Values count up from a start that depends on the seed; keys are chosen by chance from the seed. What the threads
 * make of it depends on their timing, so the seed does not fix the history.
 */
public final class RunningWorkload implements AutoCloseable {
    /** Values start below this number, so that they stay short to read. */
    private static final int FIRST_VALUE_BELOW = 1_000_000;

    private static final int VALUE_STREAM = -1;

    /** Longest wait for a broker whose own log is read. */
    private static final Duration REPLICA_PATIENCE = Duration.ofSeconds(2);

    /** Longest that closing takes, whatever the brokers do. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    private final Recording recording;
    private final RecordedClients clients;
    private final Clock clock;
    private final List<SendingWorker> senders = new ArrayList<>();
    private final List<ReaderWorker<?>> readers = new ArrayList<>();
    private final List<ReplicaReader> replicaReaders = new ArrayList<>();
    private final List<Thread> sending = new CopyOnWriteArrayList<>();
    private final List<Thread> reading = new CopyOnWriteArrayList<>();
    private final boolean transactional;
    private volatile Optional<FinalReader> finalReader = Optional.empty();
    private volatile boolean closing;

    /**
     * The cluster as the clients know it.
     *
     * @param bootstrapServers {@code host:port,...} as clients take it
     * @param partitions all partitions of the topics that are written and read, which exist; topic by topic
     * @param brokers whose own logs are read while clients work, and whole at the end
     * @param firstOffsets by key, the end of what a partition had before the run
     */
    public record ClusterAddresses(
            String bootstrapServers,
            List<TopicPartition> partitions,
            List<BrokerAddress> brokers,
            Map<String, Long> firstOffsets) {
        /** With partitions that are new. */
        public ClusterAddresses(String bootstrapServers, List<TopicPartition> partitions, List<BrokerAddress> brokers) {
            this(bootstrapServers, partitions, brokers, Map.of());
        }

        public ClusterAddresses from(Map<String, Long> offsets) {
            return new ClusterAddresses(bootstrapServers, partitions, brokers, offsets);
        }

        public ClusterAddresses {
            partitions = List.copyOf(partitions);
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * Where one broker listens.
     *
     * @param rack its rack; empty for none
     */
    public record BrokerAddress(int id, BrokerEndpoint address, String rack) {}

    /** Opens no client before {@link #start()}. */
    public RunningWorkload(
            WorkloadSettings settings,
            ClusterAddresses cluster,
            HistoryRecorder history,
            long seed,
            KafkaClients kafka,
            Clock clock) {
        this.clock = clock;
        WorkloadRecords records = new WorkloadRecords(
                        cluster.partitions(), settings.get(Workload.RECORD_KEYS), settings.get(Workload.RECORD_SIZE))
                .from(cluster.firstOffsets());
        this.recording = new Recording(history, records);
        this.clients = new RecordedClients(
                kafka,
                cluster.bootstrapServers(),
                settings.get(Workload.PRODUCER),
                settings.get(Workload.CONSUMER),
                recording);
        Workload workload = settings.kind();
        Workload.Context run = new Workload.Context(
                settings,
                clients,
                records,
                cluster.brokers().stream().map(BrokerAddress::rack).toList(),
                new Pacer(settings.get(Workload.RATE), clock),
                new AtomicLong(clock.chance(seed, VALUE_STREAM).nextInt(FIRST_VALUE_BELOW)),
                clock,
                seed);
        for (int i = 0; i < settings.get(Workload.PRODUCERS); i++) {
            senders.add(new LogWorkload.ProducerWorker(run, i));
        }
        transactional = senders.addAll(workload.transactors(run));
        for (int i = 0; i < settings.get(Workload.CONSUMERS); i++) {
            readers.add(workload.consumer(run, i));
        }
        for (int i = 0; i < settings.get(Workload.END_OFFSET_READERS); i++) {
            readers.add(new ReaderWorker<>(
                    () -> clients.consumer("end-offsets", Optional.empty(), records),
                    new LogWorkload.AskingForEnds(),
                    clock));
        }
        for (BrokerAddress broker : cluster.brokers()) {
            replicaReaders.add(new ReplicaReader(
                    broker.id(),
                    new ReplicaConnection(broker.address(), broker.rack(), REPLICA_PATIENCE),
                    recording,
                    workload.replicaInterval(),
                    clock));
        }
    }

    /** Starts the client threads, once. Clients connect on their own; a cluster that is not there yet is no error. */
    public void start() {
        start(sending, "sender", senders);
        start(reading, "reader", readers);
        start(reading, "replica-reader", replicaReaders);
    }

    private void start(List<Thread> group, String role, List<? extends Runnable> workers) {
        for (int i = 0; i < workers.size(); i++) {
            Runnable work = workers.get(i);
            String name = "workload-" + role + "-" + (i + 1);
            Thread thread = new Thread(() -> runGuarded(name, work), name);
            thread.setDaemon(true);
            group.add(thread);
            thread.start();
        }
    }

    private void runGuarded(String name, Runnable work) {
        try {
            work.run();
        } catch (Throwable e) {
            recording.failed(
                    new IllegalStateException("thread " + name + " of the workload ended: " + ClientErrors.text(e), e));
        }
    }

    /** Counts so far; cheap. */
    public WorkloadStats stats() {
        return recording.stats();
    }

    /**
     * Why the workload no longer does what it should, where that is so: a client could not be opened, or the history
     * could not be written. A cluster that fails or hangs is no such reason.
     */
    public Optional<Throwable> failure() {
        return recording.failure();
    }

    /**
     * Tells, whenever it is asked, whether the group still waits to be served: it has received nothing since this call, though it has
     * members and has not come to all that is acknowledged. Never true for a workload without a group.
     */
    public BooleanSupplier groupWaits() {
        GroupDeliveries group = recording.group();
        long before = group.count();
        // Transactors are the members of their group, and end with the sending.
        return () -> group.count() == before
                && group.isBehind(stats().lastAcknowledged())
                && (!transactional || sending.stream().anyMatch(Thread::isAlive));
    }

    /**
     * Sends no more and waits for what is in flight; after {@code limit} the rest completes as of unknown outcome. When
     * this returns true every send is completed in the history.
     *
     * @return whether the producers' threads ended (they do, up to two seconds after the limit, unless a client hangs)
     * @throws InterruptedException if interrupted while waiting; the producers stop all the same
     */
    public boolean stopProducing(Duration limit) throws InterruptedException {
        long deadline = sendNoMore(limit);
        if (await(sending, deadline + Duration.ofSeconds(1).toNanos())) {
            return true;
        }
        sending.forEach(Thread::interrupt);
        return await(sending, clock.nanoTime() + Duration.ofSeconds(1).toNanos());
    }

    /** The same without waiting; returns when the limit will have passed, by the workload's clock. */
    public long sendNoMore(Duration limit) {
        long deadline = clock.nanoTime() + limit.toNanos();
        senders.forEach(sender -> sender.stop(deadline));
        return deadline;
    }

    /** Waits for threads to end; whether they did until {@code deadline}. */
    private boolean await(List<Thread> threads, long deadline) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join(
                    Math.max(1, Duration.ofNanos(deadline - clock.nanoTime()).toMillis()));
        }
        return threads.stream().noneMatch(Thread::isAlive);
    }

    /**
     * The final complete read, in the caller's thread: end offsets asked anew, then all keys from the beginning up to
     * them with a fresh consumer, all of it recorded. To be called after healing and {@link #stopProducing}. Ends early,
     * incomplete, when the workload is closed or the thread interrupted (its flag stays set). Replicas' logs are read whole
     * after it.
     *
     * @param limit longest time to spend, retries included
     * @param gone keys that the cluster no longer has: a consumer that is asked for one of them tells nothing of the others
     */
    public FinalReader.Extent finalRead(Duration limit, Set<String> gone) {
        FinalReader reader = new FinalReader(
                clients::finalReader,
                recording.records().without(gone),
                () -> stats().lastAcknowledged(),
                clock,
                () -> closing);
        finalReader = Optional.of(reader);
        FinalReader.Extent read = reader.read(limit);
        if (!closing) {
            replicaReaders.forEach(ReplicaReader::readWhole);
        }
        return read;
    }

    @Override
    public void close() {
        close(CLOSE_LIMIT);
    }

    /**
     * Stops everything within a limit, whatever the brokers do: first by asking, then by waking readers, at
     * last by interrupting threads. Sends without an answer complete as of unknown outcome. Idempotent.
     */
    void close(Duration longest) {
        closing = true;
        finalReader.ifPresent(FinalReader::wakeup);
        readers.forEach(ReaderWorker::stop);
        replicaReaders.forEach(ReplicaReader::stop);
        long start = clock.nanoTime();
        long limit = longest.toNanos();
        senders.forEach(sender -> sender.stop(start + limit / 2));
        boolean interrupted = Thread.interrupted();
        interrupted |=
                !awaitUninterrupted(start + Math.min(limit / 2, 2 * ReaderWorker.Polling.POLL.toNanos()), reading);
        readers.forEach(ReaderWorker::wakeup);
        interrupted |= !awaitUninterrupted(start + limit * 4 / 5, reading, sending);
        sending.forEach(Thread::interrupt);
        reading.forEach(Thread::interrupt);
        interrupted |= !awaitUninterrupted(start + limit, reading, sending);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for threads to end, no longer than until {@code deadline}; false if interrupted meanwhile. */
    @SafeVarargs
    private boolean awaitUninterrupted(long deadline, List<Thread>... groups) {
        try {
            for (List<Thread> group : groups) {
                await(group, deadline);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }
}
