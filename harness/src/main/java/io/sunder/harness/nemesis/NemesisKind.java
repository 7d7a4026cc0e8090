package io.sunder.harness.nemesis;

import io.sunder.harness.fault.BridgeFault;
import io.sunder.harness.fault.CorruptFault;
import io.sunder.harness.fault.DataLossFault;
import io.sunder.harness.fault.ElectFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.KillFault;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.MajorityRingFault;
import io.sunder.harness.fault.PartingFault;
import io.sunder.harness.fault.PauseFault;
import io.sunder.harness.fault.ReassignFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.StopFault;
import io.sunder.harness.fault.ThrottleReplicationFault;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.harness.nemesis.RandomDraws.Weighted;
import io.sunder.harness.yaml.Suggestion;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The families of faults that a random nemesis draws from, biased to what hurts replication most. */
public enum NemesisKind {
    /** Brokers die. */
    KILL("kill", "SIGKILL of brokers, the leader more often than others, and their restart"),
    /** Brokers end in good order. */
    STOP("stop", "SIGTERM of brokers, the leader more often than others, and their restart: a controlled shutdown"),
    /** Brokers stand still. */
    PAUSE("pause", "SIGSTOP of brokers, the leader more often than others: they continue later with outdated state"),
    /** Brokers lose what they wrote. */
    DISK(
            "disk",
            "SIGKILL of brokers, and their disks emptied, cut back to what had been fsynced, or damaged at a log's end"),
    /** Brokers are parted from each other. */
    PARTITION("partition", "a leader, a follower or a minority cut off from the other nodes"),
    /** Single links suffer. */
    LINK("link", "single links, mostly those of fetches: blackhole, stall, delay, reset, throttle or slice"),
    /** The controller suffers. */
    CONTROLLER("controller", "the active controller is killed, paused or isolated"),
    /** Leadership moves without a failure. */
    ELECT("elect", "an in-sync follower is made the leader by a clean election"),
    /** Brokers are parted in ways that are no clean cut. */
    TOPOLOGY("topology", "bridges, rings of majorities, traffic blocked only to or only from a node"),
    /** Partitions move. */
    REASSIGN("reassign", "a partition gets other replicas, and later the old ones again"),
    /** Replication is bounded. */
    THROTTLE("throttle-replication", "replication is throttled while a follower has to catch up");

    private final String word;
    private final String about;

    NemesisKind(String word, String about) {
        this.word = word;
        this.about = about;
    }

    /** Its name on the command line and in scenarios. */
    public String word() {
        return word;
    }

    /** What it does, in one line. */
    public String about() {
        return about;
    }

    /** Whether its faults take brokers away for a while. */
    boolean takesNodes() {
        return switch (this) {
            case KILL, STOP, PAUSE, DISK, PARTITION, TOPOLOGY -> true;
            case LINK, CONTROLLER, ELECT, REASSIGN, THROTTLE -> false;
        };
    }

    /** A fault of the family around one partition, {@code key} being {@code topic-partition}. */
    Fault draw(RandomDraws draws, String key) {
        return switch (this) {
            case KILL -> new KillFault(victim(draws, key));
            case STOP -> new StopFault(victim(draws, key));
            case PAUSE -> new PauseFault(victim(draws, key));
            case DISK -> disk(draws, key);
            case PARTITION -> partition(draws, key);
            case LINK -> link(draws, key);
            case CONTROLLER -> controller(draws);
            case ELECT -> new ElectFault(key, towards(PartitionRole.ISR_FOLLOWER, key));
            case TOPOLOGY -> topology(draws, key);
            case REASSIGN ->
                new ReassignFault(key, draws.happens(0.7) ? ReassignFault.Move.RANDOM : ReassignFault.Move.ROTATE);
            case THROTTLE -> new ThrottleReplicationFault(key, draws.one(List.of(500L, 2_000L, 10_000L)));
        };
    }

    /** The family of this name. */
    public static Optional<NemesisKind> of(String word) {
        return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
    }

    /** What to say of a word that names no family. */
    public static String unknown(String word) {
        return "'" + word + "' is not a kind of random faults; "
                + Suggestion.orAll(
                        word, Arrays.stream(values()).map(NemesisKind::word).toList());
    }

    /** All names, for messages and help. */
    public static String words() {
        return Arrays.stream(values()).map(NemesisKind::word).collect(Collectors.joining(", "));
    }

    private static Selector towards(PartitionRole role, String key) {
        return new Selector.ByPartitionRole(role, key);
    }

    private static Selector victim(RandomDraws draws, String key) {
        return Weighted.of(towards(PartitionRole.LEADER, key), 5)
                .or(towards(PartitionRole.ISR_FOLLOWER, key), 2.5)
                .or(new Selector.ByClusterRole(ClusterRole.ANY), 2.5)
                .draw(draws);
    }

    /** Damaged bytes have to be of the partition, so somebody is hit that certainly has it. */
    private static Fault disk(RandomDraws draws, String key) {
        return switch (draws.one(List.of("wipe", "lose-unflushed", "corrupt"))) {
            case "wipe" -> new DataLossFault(DataLossFault.Loses.EVERYTHING, victim(draws, key));
            case "lose-unflushed" -> new DataLossFault(DataLossFault.Loses.UNFLUSHED, victim(draws, key));
            default ->
                new CorruptFault(
                        towards(draws.one(List.of(PartitionRole.LEADER, PartitionRole.ISR_FOLLOWER)), key),
                        key,
                        draws.one(List.of(CorruptFault.How.values())),
                        CorruptFault.Where.TAIL);
        };
    }

    private static Fault partition(RandomDraws draws, String key) {
        LinkEffect effect = Weighted.<LinkEffect>of(new Stall(), 5)
                .or(new Blackhole(), 3)
                .or(new Cut(), 2)
                .draw(draws);
        return draws.happens(0.25)
                ? new PartingFault(
                        PartingFault.Shape.HALVES,
                        new Selector.ByClusterRole(ClusterRole.MINORITY),
                        effect,
                        false,
                        PartingFault.Flow.BOTH,
                        LinkGroup.NODES)
                : PartingFault.isolate(victim(draws, key), effect, draws.happens(0.2));
    }

    private static Fault topology(RandomDraws draws, String key) {
        LinkEffect effect = draws.happens(0.6) ? new Stall() : new Blackhole();
        LinkGroup links = draws.happens(0.5) ? LinkGroup.FETCH : LinkGroup.NODES;
        return switch (draws.one(List.of("bridge", "ring", "one way"))) {
            case "bridge" -> new BridgeFault(victim(draws, key), Optional.empty(), effect, links);
            case "ring" -> new MajorityRingFault(List.of(), effect, links);
            default ->
                new PartingFault(
                        PartingFault.Shape.ISOLATE,
                        victim(draws, key),
                        effect,
                        false,
                        draws.happens(0.5) ? PartingFault.Flow.IN : PartingFault.Flow.OUT,
                        links);
        };
    }

    /** What lets a follower fall behind, so that a throttle has somebody to hold back: those in sync are never throttled. */
    static Fault fallingBehind(String key) {
        return LinkFault.between(
                new Blackhole(),
                Direction.BOTH,
                towards(PartitionRole.ISR_FOLLOWER, key),
                towards(PartitionRole.LEADER, key));
    }

    private static Fault link(RandomDraws draws, String key) {
        Selector leader = towards(PartitionRole.LEADER, key);
        if (draws.happens(0.15)) {
            return LinkFault.fromClients(effect(draws), direction(draws), leader);
        }
        PartitionRole role = Weighted.of(PartitionRole.ISR_FOLLOWER, 5)
                .or(PartitionRole.FOLLOWER, 3)
                .or(PartitionRole.FOLLOWERS, 2)
                .draw(draws);
        return LinkFault.between(effect(draws), direction(draws), towards(role, key), leader);
    }

    private static LinkEffect effect(RandomDraws draws) {
        return Weighted.<LinkEffect>of(new Blackhole(), 4)
                .or(new Stall(), 3)
                .or(delay(draws), 2)
                .or(new Reset(Duration.ZERO), 1)
                .or(new Throttle(draws.one(List.of(5, 20, 100))), 1)
                .or(new SmallSegments(64, 32, Duration.ofMillis(1)), 0.5)
                .draw(draws);
    }

    private static LinkEffect delay(RandomDraws draws) {
        Duration latency = draws.spread(Duration.ofMillis(20), Duration.ofSeconds(2));
        return new Delay(latency, latency.dividedBy(4));
    }

    /** Answers of fetches matter most: what is lost with them is what a follower lacks and the leader believes sent. */
    private static Direction direction(RandomDraws draws) {
        return Weighted.of(Direction.RESPONSE, 5)
                .or(Direction.BOTH, 3)
                .or(Direction.REQUEST, 2)
                .draw(draws);
    }

    private static Fault controller(RandomDraws draws) {
        Selector controller = new Selector.ByClusterRole(ClusterRole.CONTROLLER);
        return switch (draws.one(List.of("kill", "pause", "isolate"))) {
            case "kill" -> new KillFault(controller);
            case "pause" -> new PauseFault(controller);
            default -> PartingFault.isolate(controller, new Stall(), false);
        };
    }
}
