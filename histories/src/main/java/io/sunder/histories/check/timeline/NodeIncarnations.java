package io.sunder.histories.check.timeline;

import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.NodeEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the lifetimes of node processes from the observer's {@code node} events. */
public final class NodeIncarnations {
    /** How an incarnation ended. Whether its disk or page cache survived is an effect of the fault that ended it. */
    public enum Ending {
        /** It shut down, or it was ready and was asked to. It then had to flush and checkpoint its logs. */
        SHUTDOWN,
        /** It was killed, it halted, or it was still starting, when Kafka skips {@code BrokerServer.shutdown}. */
        CRASH,
        /** It has not ended, or the history has no exit status. */
        UNKNOWN
    }

    /**
     * One run of a node's process.
     *
     * @param startedEvent index of an event that precedes the start
     * @param exitedEvent index of an event that follows the exit, or {@link EventIndex#NEVER}
     * @param endedByHarness whether Sunder terminated it, which is assumed if its exit has no cause
     */
    public record Incarnation(int node, long startedEvent, long exitedEvent, Ending ending, boolean endedByHarness) {}

    /**
     * The end of an incarnation, with a recorded cause.
     *
     * @param name the node's role and id, such as {@code broker-2}
     * @param startedEvent index of an event that precedes the start, or {@link EventIndex#NONE}
     * @param details the exit status, cause and logged exception, for a message
     * @param error the last error in the node's log
     */
    public record Exit(
            int node,
            String name,
            long startedEvent,
            long exitedEvent,
            ExitCause cause,
            String details,
            Optional<String> error) {}

    /**
     * A log directory that a broker reported as offline.
     *
     * @param asOfEvent the next unused event index when the request was sent
     */
    public record OfflineLogDir(int broker, String name, long asOfEvent, long event) {}

    private static final int SIGKILL_STATUS = 137;
    private static final int SIGTERM_STATUS = 143;

    private final List<OfflineLogDir> offlineLogDirs = new ArrayList<>();
    private final List<Exit> exits = new ArrayList<>();
    private final Set<Integer> controllers = new TreeSet<>();
    private final Map<Integer, NavigableMap<Integer, Incarnation>> byNode = new TreeMap<>();

    void add(NodeEvent value, long event) {
        int node = value.node();
        Map<Integer, Incarnation> all = byNode.computeIfAbsent(node, _ -> new TreeMap<>());
        if (value.role() == NodeEvent.Role.CONTROLLER) {
            controllers.add(node);
        }
        switch (value) {
            case NodeEvent.Started start ->
                all.put(start.incarnation(), new Incarnation(node, event, EventIndex.NEVER, Ending.UNKNOWN, false));
            case NodeEvent.LogDirOffline offline ->
                offlineLogDirs.add(
                        new OfflineLogDir(node, offline.logDir(), offline.asOf().orElse(event), event));
            case NodeEvent.Exited exit -> {
                int number = exit.incarnation();
                long startedEvent = all.containsKey(number) ? all.get(number).startedEvent() : EventIndex.NONE;
                boolean byHarness = exit.cause().orElse(ExitCause.HARNESS) == ExitCause.HARNESS;
                all.put(number, new Incarnation(node, startedEvent, event, ending(exit, byHarness), byHarness));
                exit.cause()
                        .ifPresent(cause -> exits.add(new Exit(
                                node,
                                exit.name(),
                                startedEvent,
                                event,
                                cause,
                                details(exit, cause),
                                exit.exception())));
            }
        }
    }

    private static Ending ending(NodeEvent.Exited exit, boolean byHarness) {
        if (exit.starting()) {
            return Ending.CRASH;
        }
        if (exit.status().isEmpty()) {
            return Ending.UNKNOWN;
        }
        int status = exit.status().getAsInt();
        boolean orderly = byHarness ? status != SIGKILL_STATUS : status == 0 || status == SIGTERM_STATUS;
        return orderly ? Ending.SHUTDOWN : Ending.CRASH;
    }

    private static String details(NodeEvent.Exited exit, ExitCause cause) {
        return (exit.status().isPresent() ? " with status " + exit.status().getAsInt() : "")
                + (cause == ExitCause.SELF ? "" : ": " + cause.description())
                + exit.exception().map(text -> "; its log: " + text).orElse("");
    }

    /** Returns the exits of all nodes in event order. */
    public List<Exit> exits() {
        return Collections.unmodifiableList(exits);
    }

    /** Returns the reports of offline log directories in event order. */
    public List<OfflineLogDir> offlineLogDirs() {
        return Collections.unmodifiableList(offlineLogDirs);
    }

    /** Returns whether a node was not started again after an exit. */
    public boolean isLast(Exit exit) {
        return of(exit.node()).stream().noneMatch(later -> later.startedEvent() > exit.exitedEvent());
    }

    /** Returns the ids of the nodes whose role is controller. */
    public Set<Integer> controllers() {
        return Collections.unmodifiableSet(controllers);
    }

    /** Returns the ids of the nodes that have a recorded incarnation. */
    public Set<Integer> nodes() {
        return Collections.unmodifiableSet(byNode.keySet());
    }

    /** Returns a node's incarnations in order. */
    public List<Incarnation> of(int node) {
        return List.copyOf(
                byNode.getOrDefault(node, Collections.emptyNavigableMap()).values());
    }

    /** Returns a clause about the first node that ran out of memory. Its outage says nothing about the broker. */
    public Optional<String> outOfMemory() {
        return exits.stream()
                .filter(exit -> exit.cause() == ExitCause.OUT_OF_MEMORY)
                .map(exit -> exit.name() + " ran out of memory")
                .findFirst();
    }
}
