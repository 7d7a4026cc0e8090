package io.sunder.harness.run;

import io.sunder.harness.nemesis.RunProgress;
import io.sunder.workloads.workload.RunningWorkload;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/** What faults wait for: how much is acknowledged, and how far followers are behind. Thread-safe. */
final class RunSignals implements RunProgress, AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMillis(300);

    private final RunningWorkload workload;
    private final Map<Integer, ObserverConnection> probes = new HashMap<>();
    private final Map<String, Long> lastEnds = new HashMap<>();
    private final Function<String, OptionalInt> leader;

    /** @param leader who leads a partition */
    RunSignals(RunningWorkload workload, Brokers brokers, Function<String, OptionalInt> leader) {
        this.workload = workload;
        this.leader = leader;
        brokers.numbers().forEach(id -> probes.put(id, new ObserverConnection(brokers, id, DEADLINE)));
    }

    @Override
    public long acknowledged() {
        return workload.stats().acknowledged();
    }

    /**
     * How many of the leader's records a replica lacks; empty while nobody can tell. The leader has to answer at once; of a follower that
     * doesn't its last answer counts, since a broker that is down gets no further.
     */
    @Override
    public synchronized OptionalLong lag(String key, int replica) {
        OptionalInt leads = leader.apply(key);
        if (leads.isEmpty()) {
            return OptionalLong.empty();
        }
        OptionalLong has = end(key, replica);
        OptionalLong all = end(key, leads.getAsInt());
        String name = key + " " + replica;
        has.ifPresent(end -> lastEnds.put(name, end));
        Long known = lastEnds.get(name);
        return all.isEmpty() || known == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, all.getAsLong() - known));
    }

    private OptionalLong end(String key, int broker) {
        ObserverConnection probe = probes.get(broker);
        return probe == null ? OptionalLong.empty() : probe.endOffset(key);
    }

    /** Not synchronized: whoever is asking just then is not waited for. */
    @Override
    public void close() {
        probes.values().forEach(ObserverConnection::close);
    }
}
