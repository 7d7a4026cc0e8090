package io.sunder.harness.run;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.report.Console;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.workload.FinalReader;
import io.sunder.workloads.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What comes after the faults: all is healed, the cluster becomes whole again, what is in flight is finished, and everything that is
 * left is read. Takes its time, unless somebody asks to stop.
 */
final class RunEnd {
    /** When somebody presses Ctrl-C, everything has to be over within 15 seconds. */
    private static final Duration HURRY = Duration.ofSeconds(3);

    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(25);

    private static final Duration LOOK = Duration.ofMillis(50);

    private final TestBed bed;
    private final FaultScheduler nemesis;
    private final RunningWorkload workload;
    private final Observer observer;
    private final GonePartitions gone;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private BooleanSupplier groupWaits = () -> false;

    /** @param missing asks the cluster which of some partitions it does not have; one that nobody can tell of is none of them */
    RunEnd(
            TestBed bed,
            FaultScheduler nemesis,
            RunningWorkload workload,
            Observer observer,
            Function<Collection<String>, Set<String>> missing,
            Console console,
            Interruption stop,
            Clock clock) {
        this.bed = bed;
        this.nemesis = nemesis;
        this.workload = workload;
        this.observer = observer;
        this.gone = new GonePartitions(missing);
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /**
     * Heals, and waits until every partition that is not gone has a leader and all of its replicas in sync, and a group is served again.
     *
     * @return what a person should know: nodes that ended by themselves or could not be brought back, partitions that did not become
     *     whole in time
     */
    List<String> heal(List<String> keys, Duration limit) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        nemesis.healAll();
        // What this undoes and brings back may be what a heal that failed was waiting for.
        bed.mesh().resetAll();
        BrokerCluster cluster = bed.cluster();
        for (Node node : cluster.nodes()) {
            NodeState state = cluster.state(node.id());
            if (state == NodeState.CRASHED) {
                problems.add(node.name() + " ended by itself; its log: "
                        + cluster.nodeDirectory(node.id()).resolve("server.log"));
            }
            bringBack(node, state).ifPresent(problems::add);
        }
        nemesis.close();
        awaitWhole(keys, limit).forEach(key -> problems.add("not whole again: " + describe(key)));
        if (problems.isEmpty()) {
            groupWaits = workload.groupWaits();
            awaitGroup();
        }
        return problems;
    }

    /** The checker counts a group's silence from the last heal; after a slow restart the group has had no chance yet. */
    private void awaitGroup() throws InterruptedException {
        long deadline = clock.nanoTime() + HistoryCheck.GROUP_RECOVERY.toNanos();
        while (groupWaits.getAsBoolean() && !stop.isAsked() && clock.nanoTime() - deadline < 0) {
            clock.sleep(LOOK.toNanos());
        }
    }

    private Optional<String> bringBack(Node node, NodeState state) {
        try {
            switch (state) {
                case RUNNING -> {}
                case PAUSED -> bed.cluster().resume(node.id());
                case STOPPED, CRASHED -> bed.cluster().start(node.id());
            }
            return Optional.empty();
        } catch (ClusterException e) {
            return Optional.of(node.name() + " could not be brought back: " + e.getMessage());
        }
    }

    /** The partitions that are not whole when the time is over. */
    private List<String> awaitWhole(List<String> keys, Duration limit) throws InterruptedException {
        long begun = clock.nanoTime();
        long hurrySince = begun;
        while (true) {
            long now = clock.nanoTime();
            if (!stop.isAsked()) {
                // A question to a cluster that is just coming back may take seconds.
                gone.look(
                        keys.stream()
                                .filter(key -> observer.partition(key).isEmpty())
                                .toList(),
                        now);
            }
            Set<String> lost = gone.certain();
            List<String> broken = keys.stream()
                    .filter(key -> !(observer.isWhole(key)
                                    && observer.silentInSync(key).isEmpty())
                            && !lost.contains(key))
                    .toList();
            hurrySince = stop.isAsked() ? hurrySince : now;
            if (broken.isEmpty() || now - begun >= limit.toNanos() || now - hurrySince >= HURRY.toNanos()) {
                return broken;
            }
            clock.sleep(LOOK.toNanos());
        }
    }

    private String describe(String key) {
        return observer.partition(key)
                .map(state -> key + " (leader "
                        + (state.leader().isPresent() ? state.leader().getAsInt() : "none") + ", ISR " + state.isr()
                        + " of " + state.replicas()
                        + observer.silentInSync(key).stream()
                                .map(id -> ", no answer from " + id)
                                .collect(Collectors.joining())
                        + ")")
                .orElse(key + " (no broker describes it)");
    }

    /** The partitions that the cluster does not have any more: nobody waits for them. */
    Set<String> gone() {
        return gone.certain();
    }

    /** Finishes what is in flight, then reads everything from the beginning. */
    void readAll(Duration limit) throws InterruptedException {
        Set<String> lost = gone.certain();
        console.working("healed; finishing what is in flight");
        // What was sent to a partition that is gone stays in flight until its producer gives up.
        workload.stopProducing(stop.isAsked() || !lost.isEmpty() ? HURRY : DRAIN_LIMIT);
        console.working("final read");
        FinalReader.Extent read = read(limit, lost);
        String progress = read.keys().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getKey() + " " + entry.getValue().reached() + " of "
                        + entry.getValue().wanted())
                .collect(Collectors.joining(", "));
        console.say("final     read " + (read.complete() ? "complete" : "INCOMPLETE")
                + (lost.isEmpty() ? "" : " but for what is gone") + ": " + progress
                + (read.complete()
                        ? ""
                        : read.lastError().map(error -> " (" + error + ")").orElse("")));
        if (read.complete()) {
            // Only this proves that the cluster serves: it looks whole without its controller, too.
            awaitGroup();
        }
    }

    private FinalReader.Extent read(Duration limit, Set<String> lost) {
        Thread hurry = new Thread(() -> hurry(limit), "hurry");
        hurry.setDaemon(true);
        hurry.start();
        try {
            return workload.finalRead(limit, lost);
        } finally {
            hurry.interrupt();
        }
    }

    private void hurry(Duration limit) {
        try {
            if (stop.await(limit)) {
                clock.sleep(HURRY.toNanos());
                workload.close();
            }
        } catch (InterruptedException e) {
            // The read is over; nothing has to be hurried.
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Partitions that the cluster says it does not have. One answer may be that of a broker which lags behind, so a
     * partition has to be denied several times over some seconds, with nobody who knows it in between.
     */
    static final class GonePartitions {
        static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(1);
        static final int DENIALS = 4;

        private final Function<Collection<String>, Set<String>> missing;
        private final Map<String, Integer> denials = new HashMap<>();
        private long lastAsked;

        /** @param missing asks the cluster which of some partitions it does not have; one that nobody can tell of is none of them */
        GonePartitions(Function<Collection<String>, Set<String>> missing) {
            this.missing = missing;
        }

        /**
         * Looks again, if it is time for that.
         *
         * @param undescribed all partitions that no broker describes now
         * @param now monotonic, in nanoseconds
         */
        void look(Collection<String> undescribed, long now) {
            denials.keySet().retainAll(undescribed);
            if (undescribed.isEmpty() || (!denials.isEmpty() && now - lastAsked < BETWEEN_QUESTIONS.toNanos())) {
                return;
            }
            lastAsked = now;
            Set<String> denied = missing.apply(undescribed);
            denials.keySet().retainAll(denied);
            denied.forEach(key -> denials.merge(key, 1, Integer::sum));
        }

        /** Those that are gone for certain, sorted. */
        Set<String> certain() {
            Set<String> certain = new TreeSet<>();
            denials.forEach((key, times) -> {
                if (times >= DENIALS) {
                    certain.add(key);
                }
            });
            return certain;
        }
    }
}
