package io.sunder.workloads.workload;

import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.client.InputStamp;
import io.sunder.workloads.client.LeaderEndOffsets;
import io.sunder.workloads.client.RecordedClients;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.Recording.WorkloadStats;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The running clients of a run. They record every operation and check nothing.
 *
 * <p>The lifecycle is {@link #start()}, then faults are injected and healed, then {@link #stopProducing},
 * {@link #finalRead} and {@link #close()}. Readers continue until {@code close}, which any thread may call at any time.
 *
 * <p>The seed determines the first value and the choice of partitions. It does not determine the history, which also
 * depends on thread timing.
 */
public final class RunningWorkload implements AutoCloseable {
    /** Keeps values short enough to read easily. */
    private static final int FIRST_VALUE_BELOW = 1_000_000;

    /** Small enough that each record key gets many values within a few seconds. */
    private static final int COMPACTED_TOPIC_KEYS = 50;

    private static final int VALUE_STREAM = -1;

    private static final Duration REPLICA_FETCH_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(1);

    private final Recording recording;
    private final RecordedClients clients;
    private final Clock clock;
    private final List<SendingWorker> senders = new CopyOnWriteArrayList<>();
    private final List<ReaderWorker<?>> readers = new CopyOnWriteArrayList<>();
    private final List<ReplicaReader> replicaReaders = new CopyOnWriteArrayList<>();
    private final List<Thread> sending = new CopyOnWriteArrayList<>();
    private final List<Thread> reading = new CopyOnWriteArrayList<>();
    private final InputStamp stamps = new InputStamp();
    private final LeaderEndOffsets leaderEndOffsets;
    private final Pacer pacer;
    private final Workload.Context run;
    private final List<BrokerAddress> brokers;
    private volatile Optional<FinalReader> finalReader = Optional.empty();
    private volatile boolean closing;

    /**
     * The cluster as the clients see it.
     *
     * @param bootstrapServers a list of the form {@code host:port,...}
     * @param partitions all partitions of the workload's topics, grouped by topic, including those that a fault may add
     * @param brokers the brokers whose local logs are read during the run and in full at the end
     * @param firstOffsets the end offset of each partition before the run
     * @param compactedTopics the topics that are compacted at some time in the run, and so reject records without a key
     * @param clientGroups the bootstrap servers of each client group
     */
    public record ClusterAddresses(
            String bootstrapServers,
            List<TopicPartition> partitions,
            List<BrokerAddress> brokers,
            Map<String, Long> firstOffsets,
            Set<String> compactedTopics,
            Map<String, String> clientGroups) {
        public ClusterAddresses from(Map<String, Long> offsets, Map<String, String> groups) {
            return new ClusterAddresses(bootstrapServers, partitions, brokers, offsets, compactedTopics, groups);
        }

        public ClusterAddresses {
            partitions = List.copyOf(partitions);
            brokers = List.copyOf(brokers);
            compactedTopics = Set.copyOf(compactedTopics);
        }

        /** Returns the number of distinct record keys in a topic: as configured, or none unless it needs them. */
        public int recordKeys(String topic, WorkloadSettings settings) {
            int configured = settings.get(Workload.RECORD_KEYS);
            return configured == 0 && compactedTopics.contains(topic) ? COMPACTED_TOPIC_KEYS : configured;
        }
    }

    /** The direct address of a broker. {@code rack} is an empty string if it has none. */
    public record BrokerAddress(int id, BrokerEndpoint address, String rack) {}

    /** Creates the workload. No client is opened before {@link #start()}. */
    public RunningWorkload(
            WorkloadSettings settings,
            ClusterAddresses cluster,
            CurrentPartitions current,
            HistoryRecorder history,
            long seed,
            KafkaClients kafka,
            Clock clock) {
        this.clock = clock;
        WorkloadRecords records = new WorkloadRecords(
                        cluster.partitions(), topic -> cluster.recordKeys(topic, settings), settings.payloads())
                .withTombstones(settings.get(Workload.TOMBSTONE_PERCENT))
                .from(cluster.firstOffsets())
                .shared(settings.application().map(any -> stamps))
                .following(current);
        this.recording = new Recording(history, records);
        this.clients = new RecordedClients(
                        kafka,
                        cluster.bootstrapServers(),
                        settings.get(Workload.PRODUCER),
                        settings.consumerOverrides(),
                        settings.names(),
                        recording)
                .withGroups(cluster.clientGroups());
        this.leaderEndOffsets = new LeaderEndOffsets(
                cluster.brokers().stream().map(BrokerAddress::address).toList(), clients.isolation());
        this.pacer = new Pacer(settings.get(Workload.RATE), settings.isOpenLoop(), clock);
        this.brokers = cluster.brokers();
        this.run = new Workload.Context(
                settings,
                clients,
                records,
                cluster.brokers().stream().map(BrokerAddress::rack).toList(),
                pacer,
                recording.progress(),
                new AtomicLong(clock.random(seed, VALUE_STREAM).nextInt(FIRST_VALUE_BELOW)),
                clock,
                seed);
        createWorkers();
    }

    private void createWorkers() {
        WorkloadSettings settings = run.settings();
        Workload workload = settings.kind();
        for (int i = 0; i < settings.get(Workload.PRODUCERS); i++) {
            senders.add(new LogWorkload.ProducerWorker(run.of(Workload.PRODUCERS, i), i));
        }
        senders.addAll(workload.transactors(run));
        var pace = new ReaderWorker.Pace(
                settings.get(Workload.CONSUMER_START),
                settings.get(Workload.CONSUMER_RATE),
                run.progress()::isTracking);
        for (int i = 0; i < settings.get(Workload.CONSUMERS); i++) {
            readers.add(workload.consumer(run.of(Workload.CONSUMERS, i), i).pacedBy(pace));
        }
        for (int i = 0; i < settings.get(Workload.END_OFFSET_READERS); i++) {
            RecordedClients placed = run.of(Workload.END_OFFSET_READERS, i).clients();
            readers.add(new ReaderWorker<>(
                    () -> placed.consumer(
                            ClientRole.END_OFFSETS,
                            Optional.empty(),
                            run.records().existing()),
                    new LogWorkload.EndOffsetPolling(),
                    clock));
        }
        for (BrokerAddress broker : brokers) {
            replicaReaders.add(new ReplicaReader(
                    broker.id(),
                    new ReplicaConnection(broker.address(), broker.rack(), REPLICA_FETCH_TIMEOUT),
                    recording,
                    run.records().pollRate().interval(workload.replicaInterval()),
                    clock));
        }
    }

    /**
     * Adds a producer that writes the input of an application. Call this before {@link #start}.
     *
     * @param writtenByApplication returns whether the application has itself written to a topic so far
     */
    public void feed(InputWorker.Feed input, Predicate<String> writtenByApplication) {
        stamps.follow(writtenByApplication);
        senders.add(new InputWorker(run, input, stamps, recording.history()));
    }

    /** Starts the client threads; call it once. Clients connect lazily, so the cluster need not be available yet. */
    public void start() {
        start(sending, "sender", senders);
        start(reading, "reader", readers);
        start(reading, "replica-reader", replicaReaders);
    }

    /**
     * Closes all clients until {@link #reopenClients}. Sends in flight complete with an unknown outcome. Idempotent.
     *
     * @return whether all their threads have exited
     */
    public boolean closeClients() {
        stopWorkers(RESTART_TIMEOUT);
        return Stream.concat(sending.stream(), reading.stream()).noneMatch(Thread::isAlive);
    }

    /** Starts new clients, after {@link #closeClients} has returned true and a topic was created again. */
    public synchronized void reopenClients(String recreatedTopic) {
        if (!closing) {
            Stream.of(senders, readers, replicaReaders, sending, reading).forEach(List::clear);
            recording.forget(recreatedTopic);
            pacer.restart();
            createWorkers();
            start();
        }
    }

    private void start(List<Thread> group, String role, List<? extends Runnable> workers) {
        for (int i = 0; i < workers.size(); i++) {
            Runnable work = workers.get(i);
            String name = "workload-" + role + "-" + (i + 1);
            Thread thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> runGuarded(name, work));
            group.add(thread);
            thread.start();
        }
    }

    private void runGuarded(String name, Runnable work) {
        try {
            work.run();
        } catch (Throwable e) {
            recording.failed(new IllegalStateException(
                    "thread " + name + " of the workload failed: " + ClientErrors.text(e), e));
        }
    }

    /** Returns the current counts; cheap. */
    public WorkloadStats stats() {
        return recording.stats();
    }

    /**
     * Returns the workload's own failure, if any: a client could not be opened, or the history could not be written. A
     * failing or hanging cluster is not such a failure.
     */
    public Optional<Throwable> failure() {
        return recording.failure();
    }

    /** Starts no further sends or transactions until {@link #trackProgress}. Those in flight continue. */
    public void pauseSending() {
        pacer.setPaused(true);
    }

    /** Drops the sends that became due while the harness was suspended. */
    public void restartSchedule() {
        pacer.restart();
    }

    /** Resumes sending if it was paused, and returns the clients' progress from now on. Call it after recovery. */
    public ClientProgress trackProgress() {
        List<String> absent = new ArrayList<>(recording.records().names());
        absent.removeAll(Set.copyOf(recording.records().existing().names()));
        recording.progress().start(absent);
        pacer.setPaused(false);
        return recording.progress();
    }

    /** Returns a new process number, for operations that the caller records itself. */
    public int newProcess() {
        return recording.newProcess();
    }

    /**
     * Stops sending and waits for sends in flight. After the timeout, the rest complete with an unknown outcome.
     *
     * @return whether the producer threads have exited, in which case every send is completed in the history; this
     *     takes up to two seconds beyond the timeout, unless a client hangs
     * @throws InterruptedException if interrupted while waiting; the producers still stop
     */
    public boolean stopProducing(Duration timeout) throws InterruptedException {
        long deadline = clock.nanoTime() + timeout.toNanos();
        senders.forEach(sender -> sender.stop(deadline));
        if (await(sending, deadline + Duration.ofSeconds(1).toNanos())) {
            return true;
        }
        sending.forEach(Thread::interrupt);
        return await(sending, clock.nanoTime() + Duration.ofSeconds(1).toNanos());
    }

    /** Waits for threads to exit, and returns whether all did by {@code deadline}. */
    private boolean await(List<Thread> threads, long deadline) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join(
                    Math.max(1, Duration.ofNanos(deadline - clock.nanoTime()).toMillis()));
        }
        return threads.stream().noneMatch(Thread::isAlive);
    }

    /**
     * Performs and records the final read on the calling thread, then reads the replicas' logs in full. Call it after
     * healing and {@link #stopProducing}. The result is incomplete if the workload is closed or the thread is
     * interrupted; the interrupt flag stays set.
     *
     * @param timeout the maximum duration without progress, including retries
     * @param deleted partitions that no longer exist; including one would fail the requests for all partitions
     */
    public FinalReader.Extent finalRead(Duration timeout, Set<String> deleted) {
        FinalReader reader = new FinalReader(
                clients::finalReader,
                recording.records().existing().without(deleted),
                recording::lastAcknowledged,
                clock,
                () -> closing);
        finalReader = Optional.of(reader);
        if (!closing) {
            leaderEndOffsets.request(recording, recording.records().existing().without(deleted));
        }
        FinalReader.Extent read = reader.read(timeout);
        if (!closing) {
            replicaReaders.forEach(ReplicaReader::readFully);
        }
        return read;
    }

    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    /**
     * Stops all clients within the timeout, even if the brokers hang: it signals them, then wakes readers, then
     * interrupts threads. Sends without a response complete with an unknown outcome. Idempotent.
     */
    void close(Duration timeout) {
        synchronized (this) {
            closing = true;
        }
        finalReader.ifPresent(FinalReader::wakeup);
        stopWorkers(timeout);
    }

    private void stopWorkers(Duration timeout) {
        readers.forEach(ReaderWorker::stop);
        replicaReaders.forEach(ReplicaReader::stop);
        long start = clock.nanoTime();
        long nanos = timeout.toNanos();
        senders.forEach(sender -> sender.stop(start + nanos / 2));
        boolean interrupted = Thread.interrupted();
        interrupted |= !awaitUninterrupted(
                start + Math.min(nanos / 2, 2 * ReaderWorker.Polling.POLL_TIMEOUT.toNanos()), reading);
        readers.forEach(ReaderWorker::wakeup);
        interrupted |= !awaitUninterrupted(start + nanos * 4 / 5, reading, sending);
        sending.forEach(Thread::interrupt);
        reading.forEach(Thread::interrupt);
        interrupted |= !awaitUninterrupted(start + nanos, reading, sending);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until {@code deadline} for threads to exit. Returns false if interrupted. */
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
