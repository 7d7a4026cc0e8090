package io.sunder.harness.run.observe;

import io.sunder.harness.fault.nemesis.RunProgress;
import io.sunder.harness.link.trace.EventFeed;
import io.sunder.harness.link.trace.TraceRecorder;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.histories.history.PartitionName;
import io.sunder.workloads.workload.RunningWorkload;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Supplies the values that fault triggers wait for: acknowledged records, follower lag and protocol events.
 * Thread-safe.
 */
public final class RunSignals implements RunProgress, AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(300);

    private final RunningWorkload workload;
    private final TraceRecorder trace;
    private final Map<Integer, ObserverConnection> probes = new HashMap<>();
    private final Map<String, Long> lastEnds = new HashMap<>();
    private final Function<String, OptionalInt> leader;

    /** {@code leader} returns the current leader of a partition. */
    public RunSignals(
            RunningWorkload workload, Brokers brokers, Function<String, OptionalInt> leader, TraceRecorder trace) {
        this.trace = trace;
        this.workload = workload;
        this.leader = leader;
        brokers.numbers().forEach(id -> probes.put(id, new ObserverConnection(brokers, id, REQUEST_TIMEOUT)));
    }

    @Override
    public long acknowledged() {
        return workload.stats().acknowledged();
    }

    /**
     * Returns how many records a replica is behind the leader, or empty if unknown. The leader must respond now. For an
     * unresponsive follower the last known offset is used, since a broker that is down makes no progress.
     */
    @Override
    public synchronized OptionalLong lag(String partition, int replica) {
        OptionalInt leaderId = leader.apply(partition);
        if (leaderId.isEmpty()) {
            return OptionalLong.empty();
        }
        OptionalLong replicaEnd = end(partition, replica);
        OptionalLong leaderEnd = end(partition, leaderId.getAsInt());
        String name = partition + " " + replica;
        replicaEnd.ifPresent(end -> lastEnds.put(name, end));
        Long known = lastEnds.get(name);
        return leaderEnd.isEmpty() || known == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, leaderEnd.getAsLong() - known));
    }

    @Override
    public synchronized Optional<ReplicaReport> ask(int broker, String partition) {
        return Optional.ofNullable(probes.get(broker))
                .flatMap(probe -> probe.describe(List.of(PartitionName.topicOf(partition))))
                .map(views -> views.get(partition))
                .map(view -> new ReplicaReport(view.leader(), view.isr(), end(partition, broker)));
    }

    @Override
    public EventFeed.Subscription subscribe(EventFeed.Subscriber subscriber) {
        return trace.subscribe(subscriber);
    }

    private OptionalLong end(String partition, int broker) {
        ObserverConnection probe = probes.get(broker);
        return probe == null ? OptionalLong.empty() : probe.endOffset(partition);
    }

    /** Not synchronized, so that it does not wait for a request in progress. */
    @Override
    public void close() {
        probes.values().forEach(ObserverConnection::close);
    }
}
