package io.sunder.harness.run.observe;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.IncarnationEvents;
import io.sunder.harness.cluster.NodeExit;
import io.sunder.harness.error.ClusterException;
import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the start and the exit of every incarnation of the nodes that Sunder controls. The nodes of an existing
 * cluster have no events. Thread-safe.
 */
public final class NodeJournal implements AutoCloseable {
    /** The interval at which {@link #poll} should be called. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(NodeJournal.class);
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private final BrokerCluster cluster;
    private final Function<Node, Duration> registrationTimeout;
    private final BiPredicate<Integer, Long> respondedSince;
    private final LongSupplier nanoTime;
    private final Consumer<NodeEvent> events;
    private final List<ClusterNode> processes;

    /** The time of the last restart of each node that was restarted in this run. */
    private final Map<Integer, Long> restartNanos = new ConcurrentHashMap<>();

    /**
     * Records the nodes that are running now, and subscribes to their starts and exits.
     *
     * @param registrationTimeout returns a broker's {@code initial.broker.registration.timeout.ms}
     * @param respondedSince returns whether a broker has responded to a request since a time of {@code nanoTime}
     * @param events receives the events for the history
     */
    public NodeJournal(
            BrokerCluster cluster,
            Function<Node, Duration> registrationTimeout,
            BiPredicate<Integer, Long> respondedSince,
            LongSupplier nanoTime,
            Consumer<NodeEvent> events) {
        this.cluster = cluster;
        this.registrationTimeout = registrationTimeout;
        this.respondedSince = respondedSince;
        this.nanoTime = nanoTime;
        this.events = events;
        this.processes = cluster.target().existingCluster().isPresent()
                ? List.of()
                : cluster.nodes().stream()
                        .map(node -> cluster.node(node.id()))
                        .distinct()
                        .toList();
        processes.forEach(process -> process.events().subscribe(new ProcessListener(process.node())));
    }

    /** Records the exits that Sunder did not cause. */
    public void poll() {
        for (ClusterNode process : processes) {
            try {
                process.events().poll();
            } catch (ClusterException e) {
                LOG.warn("the state of {} is unknown", process.node(), e);
            }
        }
    }

    /** Returns whether a node was restarted in this run. */
    public boolean wasRestarted(int node) {
        return restartNanos.containsKey(node);
    }

    /** Returns whether a broker was restarted in this run, and has not responded since. */
    public boolean isStarting(int broker) {
        Long restarted = restartNanos.get(broker);
        return restarted != null && !respondedSince.test(broker, restarted);
    }

    @Override
    public void close() {
        poll();
        processes.forEach(process -> process.events().unsubscribe());
    }

    /** Returns whether the versions of both targets are known, and the first is older. */
    static boolean isOlder(Target target, Target other) {
        return target.expectedVersion()
                .flatMap(version -> other.expectedVersion()
                        .map(otherVersion -> Arrays.compare(numbers(version), numbers(otherVersion)) < 0))
                .orElse(false);
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }

    /** Records the events of one process for each of the nodes that run in it. Its calls are serialized. */
    private final class ProcessListener implements IncarnationEvents.Listener {
        private final Node host;
        private final List<Target> targets = new ArrayList<>();

        ProcessListener(Node host) {
            this.host = host;
        }

        @Override
        public void started(int incarnation, Target target) {
            for (int node : cluster.nodesInSameProcess(host.id())) {
                if (!targets.isEmpty()) {
                    restartNanos.put(node, nanoTime.getAsLong());
                }
                events.accept(new NodeEvent.Started(node, incarnation, role(node)));
            }
            targets.add(target);
        }

        @Override
        public void exited(int incarnation, NodeExit exit) {
            ExitCause cause = exit.cause() == ExitCause.SELF ? documentedCause() : exit.cause();
            for (int node : cluster.nodesInSameProcess(host.id())) {
                // The exit of a combined node is judged once, as that of its broker.
                boolean judged = Node.Role.of(node) == host.role();
                events.accept(new NodeEvent.Exited(
                        node,
                        incarnation,
                        role(node),
                        judged ? Optional.of(cause) : Optional.empty(),
                        judged ? exit.status() : OptionalInt.empty(),
                        judged ? exit.exception() : Optional.empty(),
                        judged && host.isBroker() && isStarting(node)));
            }
        }

        /** Returns the documented reason for which a correct node may have exited, or else {@code SELF}. */
        private ExitCause documentedCause() {
            Target current = targets.getLast();
            if (targets.stream().anyMatch(earlier -> isOlder(current, earlier))) {
                return ExitCause.DOWNGRADE;
            }
            boolean timedOut = host.isBroker()
                    && isStarting(host.id())
                    && nanoTime.getAsLong() - restartNanos.getOrDefault(host.id(), 0L)
                            >= registrationTimeout.apply(host).toNanos();
            return timedOut ? ExitCause.REGISTRATION_TIMEOUT : ExitCause.SELF;
        }

        private static NodeEvent.Role role(int node) {
            return NodeEvent.Role.valueOf(Node.Role.of(node).name());
        }
    }
}
