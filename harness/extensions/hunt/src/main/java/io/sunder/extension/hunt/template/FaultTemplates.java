package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROUPS;
import static io.sunder.extension.hunt.template.EpisodeProperty.PLAIN;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHARES;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_SEND_BUFFERS;
import static io.sunder.extension.hunt.template.EpisodeProperty.SPARE_BROKER;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.harness.link.FrameEffect.Action.CLOSE;
import static io.sunder.harness.link.FrameEffect.Action.DROP;
import static io.sunder.harness.link.FrameEffect.Action.HOLD;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.kafka.admin.ReassignFault.Move;
import io.sunder.extension.kafka.admin.ShuffleLeadersFault;
import io.sunder.extension.kafka.admin.ThrottleReplicationFault;
import io.sunder.extension.kafka.disk.CorruptFault;
import io.sunder.extension.kafka.disk.CorruptFault.How;
import io.sunder.extension.kafka.disk.CorruptFault.Where;
import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.simulation.fault.MachineTemplates;
import io.sunder.extension.simulation.fault.PreemptFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.LinkFault.Links;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.RollingFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Limit;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.PacketLoss;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.SlowClose;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The random faults of hunts. One line adds a fault. */
public final class FaultTemplates {
    private static final LinkEffect STALL = new Stall();
    private static final LinkEffect CUT = new Cut();
    private static final LinkEffect BLACKHOLE = new Blackhole();
    static final Selector BROKERS = Selector.of(List.of(1, 2, 3));
    private static final Links NODE_LINKS = new LinkFault.OfGroup(LinkGroup.NODES, Optional.empty());
    private static final Links FETCH_LINKS = new LinkFault.OfGroup(LinkGroup.FETCH, Optional.empty());
    static final Links CLIENT_LINKS = new LinkFault.OfGroup(LinkGroup.CLIENT, Optional.empty());
    static final String OFFSETS = "__consumer_offsets";
    static final String TXN_STATE = "__transaction_state";

    static final String MOVING_REPLICAS =
            "Elections would make every delayed AlterPartition request of `moving-replicas` stale.";
    static final String VOTER_DISK = "It can erase a disk, and a voter must keep its metadata log.";
    static final String LOST_SETTINGS = "A recreated topic would lose the settings of the fault.";
    private static final String TOO_DISRUPTIVE =
            "Groups and transactions would make no progress; they have a milder template.";
    private static final String MILDER = "It is the milder form of a template that these episodes have.";

    /** As a count of frames: all of them. */
    private static final int EVERY = 0;

    private static final List<FaultTemplate> GENERAL = List.of(
            // Background: elections and slow fetches put each partition into a different state.
            background("fast-elections", 75, ANY, d -> elections(d, d.oneOf(100, 200, 400), 0.9))
                    .excluding(TOO_DISRUPTIVE, COORDINATED, SHARES)
                    .excluding(MOVING_REPLICAS, SPARE_BROKER)
                    .excluding("Elections would move the load away from the narrow link.", SMALL_SEND_BUFFERS),
            background("slow-elections", 45, ANY, d -> elections(d, d.oneOf(200, 400, 800), 0.5))
                    .excluding(MILDER, PLAIN)
                    .excluding("`share-elections` takes its place.", SHARES)
                    .excluding(MOVING_REPLICAS, SPARE_BROKER),
            background("many-lags", 75, ANY, d -> d.oneOf(lag(d, 5, 800), lag(d, 15, 400), lag(d, 40, 150)))
                    .excluding(TOO_DISRUPTIVE, COORDINATED, SHARES),
            background("few-lags", 30, ANY, d -> d.oneOf(lag(d, 2, 800), lag(d, 20, 150)))
                    .excluding(MILDER, PLAIN),
            background("flapping-isr", 70, EpisodeProperty.SHORT_REPLICA_LAG, FaultTemplates::flappingIsr),
            background("stale-metadata", 30, ANY, FaultTemplates::staleMetadata),
            background("lost-acks", 15, ANY, d -> responses(frames(CLOSE, "Produce", d.oneOf(3, 15)), CLIENT_LINKS)),
            background("slow-isr-changes", 35, ANY, d -> slowBetweenNodes(d, "AlterPartition")),
            background("slow-markers", 45, TXNS, d -> slowBetweenNodes(d, "WriteTxnMarkers")),
            background("moving-group-coordinator", 35, COORDINATED, d -> shuffle(OFFSETS, d.oneOf(500, 1_000))),
            background("moving-txn-coordinator", 40, TXNS, d -> shuffle(TXN_STATE, d.oneOf(500, 1_000))),
            background("slow-group", 40, GROUPS, d -> slow(d, "OffsetCommit", "OffsetFetch", "JoinGroup", "SyncGroup")),
            background("slow-txn", 40, TXNS, d -> slow(d, "EndTxn", "TxnOffsetCommit", "Produce")),

            // Nodes
            hunt("kill", 7.2, ANY, d -> new KillFault(d.broker)),
            hunt("kill-two", 1.8, ANY, d -> new KillFault(pair(d.leader, d.follower))),
            hunt("kill-controller", 1, ANY, d -> new KillFault(d.controller)),
            hunt("stop", 4, ANY, d -> new StopFault(d.broker)),
            hunt("pause", 4.8, ANY, d -> new PauseFault(d.broker)),
            hunt("pause-two", 1.6, ANY, d -> new PauseFault(pair(d.leader, d.follower))),
            hunt("pause-controller", 1.6, ANY, d -> new PauseFault(d.controller)),
            hunt("restart", 1, ANY, d -> new RollingFault(d.broker, RollingFault.EACH_WITHIN, Optional.empty())),
            hunt("lose-unflushed", 3, ANY, d -> new DataLossFault(DataLossFault.Scope.UNFLUSHED, d.broker)),
            hunt("wipe", 2, ANY, d -> new DataLossFault(DataLossFault.Scope.EVERYTHING, d.broker))
                    .excluding(VOTER_DISK, COMBINED),
            hunt("corrupt", 1, ANY, d -> new CorruptFault(d.replica, d.partition, d.oneOf(How.values()), Where.TAIL)),

            // Links
            hunt("block-followers", 8, ANY, d -> link(d.oneOf(STALL, CUT, BLACKHOLE), toLeader(d))),
            hunt("block-responses", 4, ANY, d -> responses(d.oneOf(STALL, BLACKHOLE), toLeader(d))),
            hunt("block-controller", 8, ANY, d -> link(d.oneOf(STALL, CUT), toController(d))),
            hunt("block-clients", 2, ANY, d -> link(d.oneOf(STALL, CUT, BLACKHOLE), clients(d.broker))),
            hunt("delay-followers", 4, ANY, d -> link(delay(d, 50, 150, 400), between(oneOrBoth(d), oneOrAll(d)))),
            hunt("delay-clients", 2, ANY, d -> link(delay(d, 50, 150), clients(oneOrAll(d)))),
            hunt("jitter", 4, ANY, d -> link(d.oneOf(jitter(50, 50), jitter(150, 150), jitter(400, 200)), FETCH_LINKS)),
            hunt("degrade-link", 1, ANY, FaultTemplates::degradedLink),

            // Network partitions
            hunt(
                    "isolate",
                    6,
                    ANY,
                    d -> NetworkPartitionFault.isolate(d.broker, d.oneOf(STALL, CUT), d.happens(1.0 / 3))),
            hunt("halves", 2, ANY, d -> NemesisKinds.halves(pair(d.broker, d.controller), d.oneOf(STALL, CUT))),
            hunt("bridge", 1, ANY, d -> new BridgeFault(d.broker, Optional.empty(), STALL, LinkGroup.NODES)),
            hunt("majority-ring", 1, ANY, d -> new MajorityRingFault(List.of(), STALL, LinkGroup.NODES)),

            // Requests and responses
            hunt("fetch", 12, ANY, d -> eitherWay(d, frames(d.oneOf(HOLD, DROP), "Fetch", 100), anyFetchLinks(d))),
            hunt("metadata", 8, ANY, d -> responses(intercept(d, "Fetch", EVERY), toController(d))),
            hunt("metadata-lag", 4, ANY, d -> responses(late("Fetch", 100, delay(d, 200, 500, 1000)), toController(d))),
            hunt("heartbeat", 4, ANY, FaultTemplates::blockedHeartbeats),
            hunt("alter-partition", 3, ANY, FaultTemplates::blockedIsrChange),
            hunt("produce", 6, ANY, FaultTemplates::blockedProduce),
            hunt("not-leader", 1, ANY, FaultTemplates::notLeaderErrors),

            // Admin operations
            hunt("elect", 2, ANY, d -> new ElectFault(d.partition, d.candidate)),
            hunt("rotate", 1, ANY, d -> new ReassignFault(d.partition, Move.ROTATE)),
            hunt("throttle-hard", 1, ANY, d -> new ThrottleReplicationFault(d.partition, 500)),
            hunt("flush", 1, ANY, d -> ConfigFault.ofTopic(d.topic(), Map.of("flush.messages", "1"))),

            // Coordinators
            hunt("offset-commit", 20, GROUPS, d -> blockedCommits(d, "OffsetCommit")),
            hunt("group-coordinator", 10, COORDINATED, d -> shuffle(OFFSETS, d.oneOf(100, 300))),
            hunt("txn-coordinator", 15, TXNS, d -> shuffle(d.oneOf(TXN_STATE, TXN_STATE, OFFSETS), d.oneOf(100, 300))),
            hunt("end-txn", 30, TXNS, d -> blockedCommits(d, "EndTxn", "EndTxn", "TxnOffsetCommit")),
            hunt("txn-markers", 10, TXNS, FaultTemplates::blockedMarkers));

    /** The templates for all runtimes. */
    public static final List<FaultTemplate> ALL = Stream.of(
                    GENERAL, // one line for each area
                    ClientTemplates.ALL,
                    NetworkTemplates.ALL,
                    TopicChangeTemplates.ALL, //
                    DiskTemplates.ALL,
                    EventTemplates.ALL, //
                    ElectionTemplates.ALL,
                    LastReplicaTemplates.ALL,
                    CleanupTemplates.ALL,
                    TieringTemplates.ALL,
                    OutageTemplates.ALL,
                    MetadataTemplates.ALL,
                    SettingsTemplates.ALL,
                    QuorumTemplates.ALL)
            .flatMap(List::stream)
            .toList();

    private static final List<FaultTemplate> OF_MACHINES = List.of(
            background("busy-machine", 25, ANY, d -> new PreemptFault(BROKERS, d.oneOf(2, 5), Duration.ofMillis(20))),
            hunt("power-loss", 3, ANY, MachineTemplates::powerLoss),
            hunt("slow-disk", 3, ANY, MachineTemplates::slowDisk),
            hunt("disk-error", 2, ANY, MachineTemplates::diskError),
            hunt("preempt", 4, ANY, MachineTemplates::preemption),
            hunt("stall-threads", 4, ANY, MachineTemplates::stalledThreads));

    /** The additional templates of a simulation. */
    public static final List<FaultTemplate> SIMULATED = Stream.of(
                    OF_MACHINES,
                    ThreadTemplates.SIMULATED,
                    DiskTemplates.SIMULATED,
                    MetadataTemplates.SIMULATED,
                    SettingsTemplates.SIMULATED)
            .flatMap(List::stream)
            .toList();

    private FaultTemplates() {}

    private static Fault degradedLink(EpisodeDraw d) {
        LinkEffect effect = d.oneOf(
                new Throttle(2),
                new SmallSegments(32, 8, Duration.ofMillis(5)),
                new Limit(2_000),
                new PacketLoss(20),
                new Reset(Duration.ofMillis(100)),
                new SlowClose(Duration.ofSeconds(1)));
        return link(effect, d.oneOf(between(d.follower, d.leader), clients(d.leader)));
    }

    private static Fault blockedHeartbeats(EpisodeDraw d) {
        return eitherWay(d, frames(d.oneOf(HOLD, DROP), "BrokerHeartbeat", 100), toController(d));
    }

    private static Fault blockedIsrChange(EpisodeDraw d) {
        FrameFilter firstOrSecond = new FrameFilter("AlterPartition", d.oneOf(1, 2), 1, "", "");
        LinkEffect effect = new FrameEffect(d.oneOf(HOLD, DROP), firstOrSecond, Duration.ZERO);
        return eitherWay(d, effect, between(oneOrAll(d), d.controller));
    }

    private static Fault blockedProduce(EpisodeDraw d) {
        Direction direction = d.happens(1.0 / 3) ? Direction.REQUEST : Direction.RESPONSE;
        return new LinkFault(intercept(d, "Produce", d.oneOf(1, 3, EVERY)), direction, clients(oneOrAll(d)));
    }

    private static Fault notLeaderErrors(EpisodeDraw d) {
        FrameFilter firstThree = new FrameFilter(d.oneOf("Produce", "Fetch"), 1, 3, "", "");
        return LinkFault.fromClients(
                FrameEffect.errorResponse(firstThree, "NOT_LEADER_OR_FOLLOWER"), Direction.REQUEST, d.broker);
    }

    private static Fault blockedCommits(EpisodeDraw d, String... apis) {
        return eitherWay(d, intercept(d, d.oneOf(apis), d.oneOf(1, 3)), clients(BROKERS));
    }

    private static Fault blockedMarkers(EpisodeDraw d) {
        LinkEffect effect = intercept(d, d.oneOf("WriteTxnMarkers", "AddPartitionsToTxn"), d.oneOf(1, EVERY));
        return eitherWay(d, effect, between(BROKERS, d.broker));
    }

    /** Makes a broker unresponsive in one of three ways. None of them loses data. */
    static Fault failure(EpisodeDraw d, Selector broker) {
        return d.oneOf(
                new KillFault(broker), new PauseFault(broker), NetworkPartitionFault.isolate(broker, STALL, false));
    }

    static Fault shuffle(String topic, int intervalMs) {
        return new ShuffleLeadersFault(topic, Duration.ofMillis(intervalMs));
    }

    /** An election makes every pending request of a partition stale, so some partitions often have none. */
    private static Fault elections(EpisodeDraw d, int intervalMs, double sparingProbability) {
        List<String> quiet = EpisodeDraw.QUIET_PARTITIONS.stream()
                .map(number -> d.topic() + "-" + number)
                .toList();
        return new ShuffleLeadersFault(
                d.topic(), Duration.ofMillis(intervalMs), d.happens(sparingProbability) ? quiet : List.of());
    }

    /** Delays a percentage of the fetches between nodes. Only a late response can carry outdated records. */
    private static Fault lag(EpisodeDraw d, int percent, int latencyMs) {
        Direction direction = d.happens(0.65) ? Direction.RESPONSE : Direction.REQUEST;
        return new LinkFault(late("Fetch", percent, jitter(latencyMs, latencyMs)), direction, NODE_LINKS);
    }

    /** Lets one follower leave its ISRs and return, again and again. */
    private static Fault flappingIsr(EpisodeDraw d) {
        return responses(late("Fetch", d.oneOf(15, 40), jitter(800, 200)), between(d.follower, BROKERS));
    }

    /** Lets one broker learn of several changes of the metadata at once, but before its followers leave the ISR. */
    private static Fault staleMetadata(EpisodeDraw d) {
        return responses(late("Fetch", d.oneOf(50, 100), d.oneOf(jitter(200, 100), jitter(400, 200))), toController(d));
    }

    /** Delays some client requests of one of the APIs. */
    private static Fault slow(EpisodeDraw d, String... apis) {
        return new LinkFault(late(d.oneOf(apis), 30, jitter(1_200, 800)), Direction.REQUEST, CLIENT_LINKS);
    }

    /** Delays requests between nodes, so that other steps overtake them. Some arrive after their own retry. */
    private static Fault slowBetweenNodes(EpisodeDraw d, String api) {
        LinkEffect effect = d.happens(0.35)
                ? late(api, 40, jitter(1_800, 700))
                : late(api, d.oneOf(30, 100), d.oneOf(jitter(150, 150), jitter(600, 300)));
        return new LinkFault(effect, Direction.REQUEST, NODE_LINKS);
    }

    private static Fault link(LinkEffect effect, Links links) {
        return new LinkFault(effect, Direction.BOTH, links);
    }

    private static Fault responses(LinkEffect effect, Links links) {
        return new LinkFault(effect, Direction.RESPONSE, links);
    }

    static Fault eitherWay(EpisodeDraw d, LinkEffect effect, Links links) {
        return new LinkFault(effect, d.oneOf(Direction.REQUEST, Direction.RESPONSE), links);
    }

    /** Holds or drops the first {@code count} frames of an API, or closes their connections. */
    static LinkEffect intercept(EpisodeDraw d, String api, int count) {
        return new FrameEffect(d.oneOf(HOLD, DROP, CLOSE), new FrameFilter(api, 1, count, "", ""), Duration.ZERO);
    }

    private static LinkEffect frames(FrameEffect.Action action, String api, int percent) {
        return new FrameEffect(action, new FrameFilter(api, 1, EVERY, "", "", "", percent), Duration.ZERO);
    }

    private static LinkEffect late(String api, int percent, Delay delay) {
        return FrameEffect.delay(new FrameFilter(api, 1, EVERY, "", "", "", percent), delay);
    }

    private static Delay delay(EpisodeDraw d, Integer... latenciesMs) {
        return jitter(d.oneOf(latenciesMs), 0);
    }

    private static Delay jitter(int latencyMs, int jitterMs) {
        return new Delay(Duration.ofMillis(latencyMs), Duration.ofMillis(jitterMs));
    }

    static Links between(Selector from, Selector to) {
        return new LinkFault.Between(Optional.of(from), to);
    }

    private static Links clients(Selector to) {
        return new LinkFault.Between(Optional.empty(), to);
    }

    private static Links toLeader(EpisodeDraw d) {
        return between(oneOrBoth(d), d.leader);
    }

    private static Links toController(EpisodeDraw d) {
        return between(d.broker, d.controller);
    }

    private static Links anyFetchLinks(EpisodeDraw d) {
        return d.oneOf(toLeader(d), toLeader(d), between(d.follower, BROKERS), FETCH_LINKS, FETCH_LINKS);
    }

    private static Selector oneOrBoth(EpisodeDraw d) {
        return d.oneOf(d.follower, d.followers);
    }

    private static Selector oneOrAll(EpisodeDraw d) {
        return d.oneOf(d.broker, BROKERS);
    }

    private static Selector pair(Selector first, Selector second) {
        return new Selector.All(List.of(first, second));
    }
}
