package io.sunder.harness.fault.random;

import io.sunder.harness.io.yaml.Suggestion;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of faults that a random nemesis can draw. {@link FaultTemplates} defines the faults of each kind. */
public enum NemesisKind {
    KILL("kill", "kills brokers (SIGKILL), most often the leader, and restarts them"),
    STOP("stop", "stops brokers with a controlled shutdown (SIGTERM), most often the leader, and restarts them"),
    PAUSE("pause", "pauses brokers (SIGSTOP), most often the leader; they resume with stale state"),
    DISK("disk", "kills brokers, then wipes their disks, discards unflushed data, or corrupts the end of a log"),
    PARTITION("partition", "isolates a leader, a follower or a minority from the other nodes"),
    LINK("link", "disrupts single links, mostly for replication: blackhole, stall, delay, reset, throttle or slice"),
    CONTROLLER("controller", "kills, pauses or isolates the active controller"),
    ELECT("elect", "makes an in-sync follower the leader in a clean election"),
    TOPOLOGY("topology", "creates partial network partitions: bridges, majority rings, one-way isolation of a node"),
    REASSIGN("reassign", "reassigns a partition to other replicas, and later back"),
    THROTTLE("throttle-replication", "throttles replication while a follower has to catch up"),
    INSTANCE("instance", "kills, pauses, stops or cuts off an instance of the application, also at a chosen request"),
    POWER_LOSS("power-loss", "cuts the power of a broker or the active controller (only in simulation)"),
    STORAGE("storage", "slows the disk of a node, or fails one of its writes or fsyncs (only in simulation)"),
    THREADS("threads", "preempts the threads of a node heavily, or stalls some of them (only in simulation)");

    private final String label;
    private final String description;

    NemesisKind(String label, String description) {
        this.label = label;
        this.description = description;
    }

    /** Returns the name used on the command line and in scenarios. */
    public String label() {
        return label;
    }

    /** Returns a one-line description. */
    public String description() {
        return description;
    }

    /** Returns whether faults of this kind make brokers unavailable. */
    boolean disablesBrokers() {
        return switch (this) {
            case KILL, STOP, PAUSE, DISK, PARTITION, TOPOLOGY, POWER_LOSS, STORAGE -> true;
            case LINK, CONTROLLER, ELECT, REASSIGN, THROTTLE, THREADS, INSTANCE -> false;
        };
    }

    /** Returns whether only a simulation can inject faults of this kind. */
    public boolean needsSimulation() {
        return this == POWER_LOSS || this == STORAGE || this == THREADS;
    }

    /** Returns the kind with this name. */
    public static Optional<NemesisKind> of(String name) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(name)).findFirst();
    }

    /** Returns the error message for a name that is not a kind. */
    public static String unknownKindMessage(String name) {
        return "'" + name + "' is not a kind of random faults; " + Suggestion.orAll(name, names());
    }

    /** Returns the names of all kinds. */
    static List<String> names() {
        return Arrays.stream(values()).map(NemesisKind::label).toList();
    }
}
