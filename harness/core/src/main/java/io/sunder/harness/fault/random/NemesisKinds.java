package io.sunder.harness.fault.random;

import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.link.NetworkPartitionFault.Flow;
import io.sunder.harness.fault.link.NetworkPartitionFault.Shape;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.NemesisKind.Trait;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Reset;
import io.sunder.harness.link.Silence;
import io.sunder.harness.link.SmallSegments;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.histories.history.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The registry of the kinds of random faults, with the templates of the core's own. */
public final class NemesisKinds {
    private static final LinkEffect STALL = new Stall();
    private static final LinkEffect CUT = new Cut();
    private static final LinkEffect BLACKHOLE = new Blackhole();

    private static final List<NemesisKind> OWN = List.of(
            NemesisKind.of(
                            "kill",
                            "kills brokers (SIGKILL), most often the leader, and restarts them",
                            List.of(d -> new KillFault(d.broker)),
                            Trait.DISABLES_BROKERS)
                    .aimedWith(KillFault::new),
            NemesisKind.of(
                            "stop",
                            "stops brokers with a controlled shutdown (SIGTERM), most often the leader, and restarts them",
                            List.of(d -> new StopFault(d.broker)),
                            Trait.DISABLES_BROKERS)
                    .aimedWith(StopFault::new),
            NemesisKind.of(
                            "pause",
                            "pauses brokers (SIGSTOP), most often the leader; they resume with stale state",
                            List.of(d -> new PauseFault(d.broker)),
                            Trait.DISABLES_BROKERS)
                    .aimedWith(PauseFault::new),
            NemesisKind.of(
                    "partition",
                    "isolates a leader, a follower or a minority from the other nodes",
                    List.of(NemesisKinds::anyPartition),
                    Trait.DISABLES_BROKERS),
            NemesisKind.of(
                    "link",
                    "disrupts single links, mostly for replication: blackhole, stall, delay, reset, throttle, slice or silence",
                    List.of(NemesisKinds::anyLinkFault)),
            NemesisKind.of(
                    "flap",
                    "blocks and restores a link of a follower, or of the clients, several times in quick succession",
                    List.of(NemesisKinds::anyBlockedLink),
                    Trait.REPEATS),
            NemesisKind.of(
                    "controller",
                    "kills, pauses or isolates the active controller",
                    List.of(
                            d -> new KillFault(d.controller),
                            d -> new PauseFault(d.controller),
                            d -> NetworkPartitionFault.isolate(d.controller, STALL, false))),
            NemesisKind.of(
                    "elect",
                    "makes an in-sync follower the leader in a clean election",
                    List.of(d -> new ElectFault(d.partition, d.candidate))),
            NemesisKind.of(
                    "topology",
                    "creates partial network partitions: bridges, majority rings, one-way isolation of a node",
                    List.of(NemesisKinds::anyPartialPartition),
                    Trait.DISABLES_BROKERS));

    /** The kinds of the core, and then those of the extensions. */
    public static final List<NemesisKind> ALL =
            Extensions.extend("nemesis", OWN, NemesisProvider.class, NemesisProvider::nemeses, NemesisKind::label);

    private NemesisKinds() {}

    /** Returns the labels of all kinds. */
    public static List<String> labels() {
        return ALL.stream().map(NemesisKind::label).toList();
    }

    /** Returns the kind with a label, or throws an {@link IllegalArgumentException} with a message for the user. */
    public static NemesisKind named(String label) {
        return ALL.stream()
                .filter(kind -> kind.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(BundledExtensions.whyMissing(Term.NEMESIS, label)
                        .orElse("'" + label + "' is not a kind of random faults; "
                                + Suggestion.orAll(label, labels()))));
    }

    /** Prefers responses: a lost fetch response holds records that the leader has sent and the follower lacks. */
    public static Fault anyLinkFault(FaultDraw d) {
        Duration latency = d.logUniform(Duration.ofMillis(20), Duration.ofSeconds(2));
        if (!d.clientGroups.isEmpty() && d.happens(0.25)) {
            return LinkFault.fromClientGroup(
                    d.oneOf(new Delay(latency), STALL, CUT), d.elementOf(d.clientGroups), d.leader);
        }
        if (d.happens(0.1)) {
            return silence(d);
        }
        List<LinkEffect> effects = List.of(
                BLACKHOLE,
                STALL,
                new Delay(latency, latency.dividedBy(4)),
                new Reset(Duration.ZERO),
                new Throttle(d.oneOf(5, 20, 100), d.oneOf(Throttle.Scope.values())),
                new SmallSegments(64, 32, Duration.ofMillis(1)));
        return new LinkFault(
                effects.get(d.index(4, 3, 2, 1, 1, 0.5)),
                List.of(Direction.RESPONSE, Direction.BOTH, Direction.REQUEST).get(d.index(5, 3, 2)),
                toLeader(d));
    }

    private static LinkFault.Links toLeader(FaultDraw d) {
        return new LinkFault.Between(d.happens(0.15) ? Optional.empty() : Optional.of(d.follower), d.leader);
    }

    private static Fault anyBlockedLink(FaultDraw d) {
        return new LinkFault(d.oneOf(CUT, STALL, BLACKHOLE), Direction.BOTH, toLeader(d));
    }

    /** Only some connections are ever idle, such as those for heartbeats, so that variant takes all links of a node. */
    private static Fault silence(FaultDraw d) {
        return d.happens(0.6) ? new LinkFault(new Silence(Duration.ZERO), Direction.BOTH, toLeader(d)) : idleSilence(d);
    }

    /** Silences the connections of a broker that have been idle for a moment. */
    public static Fault idleSilence(FaultDraw d) {
        LinkFault.Links links =
                new LinkFault.OfGroup(d.oneOf(LinkGroup.NODES, LinkGroup.CLIENT), Optional.of(d.broker));
        return new LinkFault(new Silence(Duration.ofMillis(d.oneOf(50, 150))), Direction.BOTH, links);
    }

    /** Isolates one broker, or a minority of the nodes. A client group may be on the side of the broker. */
    public static Fault anyPartition(FaultDraw d) {
        LinkEffect effect = List.of(STALL, BLACKHOLE, CUT).get(d.index(5, 3, 2));
        if (!d.clientGroups.isEmpty() && d.happens(0.5)) {
            return NetworkPartitionFault.split(d.broker, List.of(d.elementOf(d.clientGroups)), effect);
        }
        return d.happens(0.25)
                ? halves(new Selector.ByClusterRole(Selector.ClusterRole.MINORITY), effect)
                : NetworkPartitionFault.isolate(d.broker, effect, d.happens(0.2));
    }

    private static Fault anyPartialPartition(FaultDraw d) {
        LinkEffect effect = d.happens(0.6) ? STALL : BLACKHOLE;
        LinkGroup links = d.oneOf(LinkGroup.FETCH, LinkGroup.NODES);
        return d.oneOf(
                new BridgeFault(d.broker, Optional.empty(), effect, links),
                new MajorityRingFault(List.of(), effect, links),
                new NetworkPartitionFault(Shape.ISOLATE, d.broker, effect, false, d.oneOf(Flow.IN, Flow.OUT), links));
    }

    /** Separates some nodes from all others. */
    public static Fault halves(Selector side, LinkEffect effect) {
        return new NetworkPartitionFault(Shape.HALVES, side, effect, false, Flow.BOTH, LinkGroup.NODES);
    }
}
