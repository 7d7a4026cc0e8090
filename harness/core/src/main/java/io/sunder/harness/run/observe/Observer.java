package io.sunder.harness.run.observe;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.fault.LogDirState;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.workloads.client.PollRate;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the metadata of every broker and publishes the merged view at a fixed interval. Each broker has its own
 * connection and timeout, so an unresponsive broker does not delay the others.
 */
public final class Observer implements AutoCloseable {
    /** The interval between metadata requests to one broker, and between published views. */
    public static final Duration INTERVAL = Duration.ofMillis(150);

    private static final Duration END_OFFSET_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration OFFSETS_INTERVAL = Duration.ofMillis(400);
    private static final Duration LOG_DIRS_INTERVAL = Duration.ofMillis(500);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);
    /** Responses older than this are stale. */
    private static final Duration MAX_RESPONSE_AGE = Duration.ofMillis(700);

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

    /** {@code asOfEvent} is the next unused event index when the request was sent. */
    private record Response(long nanos, long asOfEvent, Map<String, PartitionView> states, Map<String, Long> served) {}

    private record Merged(Map<Integer, Map<String, PartitionView>> states, ClusterView view) {}

    private final List<ObserverConnection> connections = new CopyOnWriteArrayList<>();
    private final Map<Integer, Response> responses = new ConcurrentHashMap<>();
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService threads;
    private final LongSupplier nanoTime;
    private final Brokers brokers;
    private final PollRate rate;
    private final Target.RecoveryCriterion recoveryCriterion;
    /** Polling starts before the history is opened. */
    private volatile LongSupplier nextIndex = () -> 0;

    private volatile Consumer<String> onFailure = problem -> {};
    private volatile long outdatedUntilEvent = -1;
    private volatile Set<Integer> disregarded = Set.of();
    private volatile Merged merged = new Merged(Map.of(), ClusterView.merge(Map.of()));

    /** Starts polling the brokers for the metadata of {@code topics}. {@code nanoTime} is a monotonic clock. */
    public Observer(
            Brokers brokers,
            Target.RecoveryCriterion recoveryCriterion,
            List<String> topics,
            PollRate rate,
            LongSupplier nanoTime) {
        this.rate = rate;
        this.nanoTime = nanoTime;
        this.brokers = brokers;
        this.recoveryCriterion = recoveryCriterion;
        watched.addAll(topics);
        this.threads = Executors.newScheduledThreadPool(
                3 * brokers.numbers().size() + 4,
                Thread.ofPlatform().daemon().name("observer").factory());
        for (int broker : brokers.numbers()) {
            ObserverConnection connection = connect(broker);
            repeat(rate.interval(INTERVAL), () -> pollMetadata(broker, connection));
        }
    }

    private ObserverConnection connect(int broker) {
        ObserverConnection connection = new ObserverConnection(brokers, broker, rate.interval(REQUEST_TIMEOUT));
        connections.add(connection);
        return connection;
    }

    private void pollMetadata(int broker, ObserverConnection connection) {
        long asOfEvent = nextIndex.getAsLong();
        connection.describe(List.copyOf(watched)).ifPresent(states -> {
            long received = nanoTime.getAsLong();
            boolean needsOffsets = recoveryCriterion == Target.RecoveryCriterion.SERVES;
            Map<String, Long> served = needsOffsets ? connection.served(states.keySet()) : Map.of();
            responses.put(broker, new Response(received, asOfEvent, states, served));
        });
    }

    /** Starts recording the merged view every {@link #INTERVAL}. */
    public void recordMetadata(RunJournal journal) {
        nextIndex = journal::nextIndex;
        onFailure = journal::lostEvidence;
        repeat(rate.interval(INTERVAL), () -> {
            Map<Integer, Response> fresh = fresh();
            journal.observed(
                    Source.CLUSTER,
                    merge(fresh).toReports(broker -> Objects.requireNonNull(fresh.get(broker)).asOfEvent));
        });
    }

    /** Starts recording the leader epoch, log end offset and high watermark of each replica. */
    public void recordReplicas(List<String> partitions, RunJournal journal) {
        for (int broker : brokers.numbers()) {
            ReplicaPoller poller = new ReplicaPoller(broker, connect(broker), partitions);
            repeat(
                    rate.interval(OFFSETS_INTERVAL),
                    () -> journal.observed(Source.REPLICA, poller.poll(journal.nextIndex())));
        }
    }

    /** Starts asking each broker for the settings of the topics that {@code contracts} awaits. */
    void pollSettings(ContractObserver contracts) {
        for (int broker : brokers.numbers()) {
            ObserverConnection connection = connect(broker);
            repeat(INTERVAL, () -> {
                for (String topic : contracts.awaited(broker)) {
                    long asOfEvent = nextIndex.getAsLong();
                    connection
                            .settings(topic)
                            .ifPresent(report -> contracts.reported(broker, topic, report, asOfEvent));
                }
            });
        }
    }

    /** Starts recording the log directories that go offline. Each is recorded once until it is online again. */
    public void recordOfflineLogDirs(RunJournal journal) {
        for (int broker : brokers.numbers()) {
            ObserverConnection connection = connect(broker);
            Set<String> offline = new HashSet<>();
            repeat(rate.interval(LOG_DIRS_INTERVAL), () -> {
                long asOfEvent = journal.nextIndex();
                for (LogDirState directory : connection.logDirs().orElse(List.of())) {
                    if (directory.online()) {
                        offline.remove(directory.name());
                    } else if (offline.add(directory.name())) {
                        journal.observed(new NodeEvent.LogDirOffline(
                                broker, NodeEvent.Role.BROKER, directory.name(), OptionalLong.of(asOfEvent)));
                    }
                }
            });
        }
    }

    /** Adds a topic to watch. The topic need not exist yet. */
    public void watch(String topic) {
        watched.add(topic);
    }

    /** Ignores the responses to all requests so far, because they may describe a deleted topic. */
    public void discardView() {
        outdatedUntilEvent = nextIndex.getAsLong();
    }

    /**
     * Sets the brokers whose metadata is ignored. Otherwise, if many brokers are cut off, their stale metadata would
     * outvote that of the others.
     */
    public void disregard(Set<Integer> cutOff) {
        disregarded = Set.copyOf(cutOff);
    }

    public boolean watches(String topic) {
        return watched.contains(topic);
    }

    /** Returns the latest view. */
    public ClusterView view() {
        return merge(fresh());
    }

    /** A connection returns the same map while its broker's metadata is unchanged, so the comparison is cheap. */
    private ClusterView merge(Map<Integer, Response> fresh) {
        Map<Integer, Map<String, PartitionView>> states = states(fresh);
        Merged last = merged;
        if (last.states.equals(states)) {
            return last.view;
        }
        ClusterView view = ClusterView.merge(states);
        merged = new Merged(states, view);
        return view;
    }

    /** Returns the latest state of a partition, or empty if no broker described it recently. */
    public Optional<PartitionView> partition(String partition) {
        return ClusterView.merge(states(fresh()), partition);
    }

    /** Returns whether a partition is known to meet the target's recovery criterion. */
    public boolean isRecovered(String partition) {
        return partition(partition)
                .filter(state -> switch (recoveryCriterion) {
                    case ISR -> state.isFullyReplicated();
                    case LEADER -> state.leader().isPresent();
                    case SERVES ->
                        responses.values().stream()
                                .anyMatch(response -> isFresh(response) && response.served.containsKey(partition));
                })
                .isPresent();
    }

    /**
     * Returns the ISR members that responded earlier in this run but no longer do. The ISR cannot shrink while the
     * controller is down, so a partition can appear recovered although a replica is not back.
     */
    public List<Integer> unresponsiveIsrMembers(String partition) {
        return partition(partition).filter(state -> recoveryCriterion == Target.RecoveryCriterion.ISR).stream()
                .flatMap(state -> state.isr().stream())
                .filter(id -> responses.containsKey(id) && !isFresh(responses.get(id)))
                .toList();
    }

    /** Returns whether a broker has responded since the given time of the monotonic clock. */
    public boolean respondedSince(int broker, long nanos) {
        Response response = responses.get(broker);
        return response != null && response.nanos() - nanos >= 0;
    }

    /**
     * Returns the end offset last served to a client. It is polled if the recovery criterion needs it, and otherwise
     * requested.
     */
    public OptionalLong servedEndOffset(String partition) {
        if (recoveryCriterion != Target.RecoveryCriterion.SERVES) {
            Map<String, Long> served = new HashMap<>();
            Deadline.after(END_OFFSET_TIMEOUT)
                    .await(
                            () -> {
                                partition(partition)
                                        .map(PartitionView::leader)
                                        .orElse(OptionalInt.empty())
                                        .ifPresent(leader -> {
                                            try (ObserverConnection connection =
                                                    new ObserverConnection(brokers, leader, END_OFFSET_TIMEOUT)) {
                                                served.putAll(connection.served(List.of(partition)));
                                            }
                                        });
                                return !served.isEmpty();
                            },
                            INTERVAL,
                            "reading the end offset of " + partition);
            return served.values().stream().mapToLong(Long::longValue).max();
        }
        return responses.values().stream()
                .filter(response -> response.served().containsKey(partition))
                .mapToLong(response -> response.served().get(partition))
                .max();
    }

    /** Requests the log end offsets of partitions, and returns the highest of the replicas that respond. */
    public Map<String, Long> logEndOffsets(List<String> partitions) {
        Map<String, Long> ends = new HashMap<>();
        for (int broker : brokers.numbers()) {
            try (ObserverConnection connection = new ObserverConnection(brokers, broker, END_OFFSET_TIMEOUT)) {
                connection.endOffsets(partitions).forEach((partition, end) -> ends.merge(partition, end, Math::max));
            }
        }
        return ends;
    }

    private Map<Integer, Response> fresh() {
        Map<Integer, Response> fresh = new HashMap<>(responses);
        fresh.values().removeIf(response -> !isFresh(response));
        fresh.keySet().removeAll(disregarded);
        return fresh;
    }

    private static Map<Integer, Map<String, PartitionView>> states(Map<Integer, Response> responses) {
        Map<Integer, Map<String, PartitionView>> states = new HashMap<>();
        responses.forEach((broker, response) -> states.put(broker, response.states()));
        return states;
    }

    private boolean isFresh(Response response) {
        return response.asOfEvent() > outdatedUntilEvent
                && nanoTime.getAsLong() - response.nanos()
                        <= rate.interval(MAX_RESPONSE_AGE).toNanos();
    }

    /** Runs a task periodically until this observer is closed. */
    public void repeat(Duration interval, Runnable task) {
        Runnable guarded = guarded(task, problem -> onFailure.accept(problem));
        // close() cancels the task through the pool.
        var _ = threads.scheduleWithFixedDelay(guarded, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns a task that never throws, and reports a failure that its next execution does not make up for. */
    static Runnable guarded(Runnable task, Consumer<String> onFailure) {
        AtomicBoolean failing = new AtomicBoolean();
        return () -> {
            try {
                task.run();
                failing.set(false);
            } catch (RuntimeException | Error e) {
                // An uncaught exception would suppress all later executions.
                LOG.warn("observer task failed", e);
                if (failing.getAndSet(true)) {
                    onFailure.accept(
                            "an observer keeps failing with " + e.getClass().getSimpleName() + "; see sunder.log");
                }
            }
        };
    }

    @Override
    public void close() {
        threads.shutdownNow();
        connections.forEach(ObserverConnection::close);
    }
}
