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
                    "disrupts single links, mostly for replication: blackhole, stall, delay, reset, throttle or slice",
                    List.of(NemesisKinds::anyLinkFault)),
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
        List<LinkEffect> effects = List.of(
                BLACKHOLE,
                STALL,
                new Delay(latency, latency.dividedBy(4)),
                new Reset(Duration.ZERO),
                new Throttle(d.oneOf(5, 20, 100)),
                new SmallSegments(64, 32, Duration.ofMillis(1)));
        return new LinkFault(
                effects.get(d.index(4, 3, 2, 1, 1, 0.5)),
                List.of(Direction.RESPONSE, Direction.BOTH, Direction.REQUEST).get(d.index(5, 3, 2)),
                d.happens(0.15)
                        ? new LinkFault.Between(Optional.empty(), d.leader)
                        : new LinkFault.Between(Optional.of(d.follower), d.leader));
    }

    /** Isolates one broker, or a minority of the nodes. */
    public static Fault anyPartition(FaultDraw d) {
        LinkEffect effect = List.of(STALL, BLACKHOLE, CUT).get(d.index(5, 3, 2));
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
