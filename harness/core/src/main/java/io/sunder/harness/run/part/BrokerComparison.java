package io.sunder.harness.run.part;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.observe.CommittedTopics;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Waits at the end of a run until each broker agrees with the committed metadata log. A broker normally does at the
 * first request. One that cannot be compared is left to the checks of the recovery.
 *
 * @param limit the maximum wait
 * @param stopped whether the user has requested a stop
 */
public record BrokerComparison(Duration limit, Clock clock, BooleanSupplier stopped) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** The number of consecutive attempts without a response after which a broker is no longer compared. */
    private static final int MAX_FAILURES = 5;

    /** Compares the brokers at the end of a run. Does nothing if Sunder cannot read the metadata log. */
    public static final class Part implements RunPart {
        @Override
        public void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {
            if (run.controllers().quorum().isPresent()) {
                record(run.context(), run.bed().cluster(), run.controllers(), run.journal());
            }
        }
    }

    private static void record(
            RunContext run, BrokerCluster cluster, ControllerObserver controllers, RunJournal journal)
            throws InterruptedException {

        Brokers brokers = Brokers.of(cluster);
        Map<Integer, ObserverConnection> connections = new HashMap<>();
        brokers.numbers().forEach(id -> connections.put(id, new ObserverConnection(brokers, id, REQUEST_TIMEOUT)));
        boolean logDirs = cluster.logDirs().areSeveral();
        try {
            MetadataComparison result = new BrokerComparison(
                            run.scenario().limits().recovery(), run.clock(), run.stop()::isRequested)
                    .await(
                            brokers.numbers(),
                            broker -> controllers
                                    .committed()
                                    .flatMap(topics -> compare(
                                            topics, broker, Objects.requireNonNull(connections.get(broker)), logDirs)));
            if (!run.stop().isRequested()) {
                journal.observed(result);
            }
        } finally {
            connections.values().forEach(ObserverConnection::close);
        }
    }

    private static Optional<List<MetadataDifference>> compare(
            CommittedTopics topics, int broker, ObserverConnection connection, boolean logDirs) {
        Optional<List<MetadataDifference>> ofMetadata =
                connection.describeAll().map(all -> topics.compareMetadata(broker, all, connection::hasTopic));
        // A broker places its replicas according to its own metadata.
        return logDirs && ofMetadata.filter(List::isEmpty).isPresent()
                ? connection.logDirs().map(found -> topics.compareLogDirs(broker, found))
                : ofMetadata;
    }

    /**
     * Repeats the comparison of each broker until it has no differences.
     *
     * @param comparison returns the differences of a broker, or empty if it or the quorum did not respond
     */
    MetadataComparison await(List<Integer> brokers, IntFunction<Optional<List<MetadataDifference>>> comparison)
            throws InterruptedException {
        long deadlineNanos = clock.nanoTime() + limit.toNanos();
        Set<Integer> pending = new TreeSet<>(brokers);
        List<Integer> agreeing = new ArrayList<>();
        Map<Integer, Integer> failures = new HashMap<>();
        Map<MetadataDifference, Seen> seen = new LinkedHashMap<>();
        while (!stopped.getAsBoolean()) {
            for (int broker : List.copyOf(pending)) {
                Optional<List<MetadataDifference>> result = comparison.apply(broker);
                failures.put(broker, result.isPresent() ? 0 : failures.getOrDefault(broker, 0) + 1);
                if (result.isEmpty() && failures.get(broker) < MAX_FAILURES) {
                    continue;
                }
                List<MetadataDifference> differences = result.orElse(List.of());
                seen.keySet().removeIf(old -> old.broker() == broker && !differences.contains(old));
                long nowNanos = clock.nanoTime();
                differences.forEach(one -> seen.merge(one, new Seen(nowNanos, 0), (old, _) -> old.again(nowNanos)));
                if (differences.isEmpty()) {
                    pending.remove(broker);
                    result.ifPresent(none -> agreeing.add(broker));
                }
            }
            if (pending.isEmpty() || clock.nanoTime() - deadlineNanos >= 0) {
                break;
            }
            clock.sleep(POLL_INTERVAL.toNanos());
        }
        List<MetadataDifference> differences = new ArrayList<>();
        seen.forEach((one, time) -> differences.add(one.withIdleMs(TimeUnit.NANOSECONDS.toMillis(time.idleNanos))));
        return new MetadataComparison(agreeing, differences);
    }

    /** When a difference was last seen, and for how long in all. */
    private record Seen(long lastNanos, long idleNanos) {
        /** The maximum time that one interval counts. In a longer one, the machine may have been suspended. */
        private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

        Seen again(long nowNanos) {
            return new Seen(nowNanos, idleNanos + Math.min(nowNanos - lastNanos, MAX_INTERVAL.toNanos()));
        }
    }
}
