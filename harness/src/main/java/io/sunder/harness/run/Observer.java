package io.sunder.harness.run;

import io.sunder.harness.run.ClusterView.PartitionView;
import io.sunder.harness.target.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks every broker again and again, each with a deadline of its own so that a stopped one delays nobody, and
 * hands the merged view on at a steady pace.
 */
public final class Observer implements AutoCloseable {
    /** Between two questions to one broker, and between two views. */
    public static final Duration INTERVAL = Duration.ofMillis(150);

    private static final Duration OFFSETS_INTERVAL = Duration.ofMillis(400);
    private static final Duration DEADLINE = Duration.ofMillis(500);
    /** An answer older than this says nothing about now. */
    private static final long FRESH_NANOS = Duration.ofMillis(700).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

    private record Answer(long nanos, Map<String, PartitionView> states, Map<String, Long> served) {}

    private final List<ObserverConnection> probes = new ArrayList<>();
    private final Map<Integer, Answer> answers = new ConcurrentHashMap<>();
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService threads;
    private final LongSupplier nanoTime;
    private final Brokers brokers;
    private final Target.Whole whole;

    /**
     * @param whole when a partition counts as recovered
     * @param topics the topics to watch
     * @param nanoTime a monotonic clock in nanoseconds
     */
    Observer(Brokers brokers, Target.Whole whole, List<String> topics, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.brokers = brokers;
        this.whole = whole;
        watched.addAll(topics);
        this.threads = Executors.newScheduledThreadPool(2 * brokers.numbers().size() + 2, task -> {
            Thread thread = new Thread(task, "observer");
            thread.setDaemon(true);
            return thread;
        });
        brokers.numbers().forEach(id -> {
            ObserverConnection probe = new ObserverConnection(brokers, id, DEADLINE);
            probes.add(probe);
            repeat(
                    INTERVAL,
                    () -> probe.describe(List.copyOf(watched))
                            .ifPresent(states -> answers.put(
                                    id,
                                    new Answer(
                                            nanoTime.getAsLong(),
                                            states,
                                            whole == Target.Whole.SERVES ? probe.served(states.keySet()) : Map.of()))));
        });
    }

    /** Starts handing a view to {@code recorder} every {@link #INTERVAL}, the empty view too. */
    public void start(Consumer<ClusterView> recorder) {
        repeat(INTERVAL, () -> recorder.accept(view()));
    }

    /** Starts asking each broker for the log end offsets and high watermarks of its replicas, and hands on what has changed. */
    void watchOffsets(List<String> keys, Consumer<Map<String, ?>> recorder) {
        brokers.numbers().forEach(id -> {
            ObserverConnection probe = new ObserverConnection(brokers, id, DEADLINE);
            probes.add(probe);
            Map<String, Map<String, Number>> last = new HashMap<>();
            repeat(OFFSETS_INTERVAL, () -> {
                Map<String, Long> ends = probe.endOffsets(keys);
                Map<String, Long> marks = ends.isEmpty() ? Map.of() : probe.highWatermarks(ends);
                Map<String, Map<String, Number>> changed = new TreeMap<>();
                for (String key : keys) {
                    Map<String, Number> row = new LinkedHashMap<>(Map.of("replica", id));
                    Optional.ofNullable(ends.get(key))
                            .ifPresent(end -> row.put("leo", Math.max(end, marks.getOrDefault(key, end))));
                    Optional.ofNullable(marks.get(key)).ifPresent(mark -> row.put("hw", mark));
                    if ((ends.containsKey(key) || last.containsKey(key)) && !row.equals(last.put(key, row))) {
                        changed.put(key, row);
                    }
                }
                if (!changed.isEmpty()) {
                    recorder.accept(changed);
                }
            });
        });
    }

    /** Watches one more topic, which need not exist yet. */
    public void watch(String topic) {
        watched.add(topic);
    }

    /** The newest view. */
    public ClusterView view() {
        return ClusterView.merge(fresh());
    }

    /** The newest state of a partition that any broker described lately. */
    public Optional<PartitionView> partition(String key) {
        return ClusterView.merge(fresh(), key);
    }

    /** Whether a partition is known to have recovered, by the target's measure. */
    public boolean isWhole(String key) {
        return partition(key)
                .filter(state -> switch (whole) {
                    case ISR -> state.isWhole();
                    case LEADER -> state.leader().isPresent();
                    case SERVES ->
                        answers.values().stream()
                                .anyMatch(answer -> nanoTime.getAsLong() - answer.nanos() <= FRESH_NANOS
                                        && answer.served().containsKey(key));
                })
                .isPresent();
    }

    /**
     * The members of a partition's ISR that have answered in this run, but don't now. While the controller is away nobody leaves
     * an ISR, so a partition can look whole although a replica is not back.
     */
    List<Integer> silentInSync(String key) {
        long now = nanoTime.getAsLong();
        return partition(key).filter(state -> whole == Target.Whole.ISR).stream()
                .flatMap(state -> state.isr().stream())
                .filter(id -> Optional.ofNullable(answers.get(id))
                        .filter(answer -> now - answer.nanos() > FRESH_NANOS)
                        .isPresent())
                .toList();
    }

    /** The end offset that a broker last told a client; only asked for where that is the target's measure. */
    OptionalLong servedEnd(String key) {
        return answers.values().stream()
                .filter(answer -> answer.served().containsKey(key))
                .mapToLong(answer -> answer.served().get(key))
                .max();
    }

    private Map<Integer, Map<String, PartitionView>> fresh() {
        long now = nanoTime.getAsLong();
        Map<Integer, Map<String, PartitionView>> fresh = new HashMap<>();
        answers.forEach((id, answer) -> {
            if (now - answer.nanos() <= FRESH_NANOS) {
                fresh.put(id, answer.states());
            }
        });
        return fresh;
    }

    /** Runs a task again and again until this is closed. */
    void repeat(Duration interval, Runnable task) {
        // The result is kept by the pool, which close() ends. A task that throws would never be run again.
        var unused = threads.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException e) {
                        LOG.warn("observing failed", e);
                    }
                },
                0,
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        probes.forEach(ObserverConnection::close);
    }
}
