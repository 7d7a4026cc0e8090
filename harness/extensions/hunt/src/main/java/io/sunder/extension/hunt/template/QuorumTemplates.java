package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.QUORUM;
import static io.sunder.extension.hunt.template.EpisodeProperty.STATIC_QUORUM;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;

import io.sunder.extension.kafka.admin.RemoveVoterFault;
import io.sunder.extension.kafka.admin.ShuffleVotersFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.link.NetworkPartitionFault.Flow;
import io.sunder.harness.fault.link.NetworkPartitionFault.Shape;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Stall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The faults of hunts on a quorum of several controllers. */
final class QuorumTemplates {
    private static final Selector STANDBY = new Selector.ByClusterRole(ClusterRole.STANDBY_CONTROLLER);
    private static final Selector MAJORITY = new Selector.ByClusterRole(ClusterRole.CONTROLLER_MAJORITY);

    static final String FIXED_VOTERS = "The voters of a static quorum cannot change.";

    static final List<FaultTemplate> ALL = List.of(
            hunt("kill-voters", 12, QUORUM, d -> new KillFault(d.oneOf(d.controller, d.controller, STANDBY, MAJORITY))),
            hunt(
                    "kill-with-controller",
                    6,
                    QUORUM,
                    d -> new KillFault(new Selector.All(List.of(d.controller, d.broker)))),
            hunt("stop-voter", 5, QUORUM, d -> new StopFault(voter(d))),
            hunt("pause-voter", 10, QUORUM, d -> new PauseFault(voter(d))),
            hunt("isolate-voter", 25, QUORUM, d -> NetworkPartitionFault.isolate(voter(d), blocked(d), false)),
            hunt("remove-voter", 12, QUORUM, d -> new RemoveVoterFault(d.oneOf(d.controller, STANDBY)))
                    .excluding(FIXED_VOTERS, STATIC_QUORUM),
            FaultTemplate.background(
                            "voter-changes",
                            35,
                            QUORUM,
                            d -> new ShuffleVotersFault(Duration.ofMillis(d.oneOf(50, 150, 400))))
                    .excluding(FIXED_VOTERS, STATIC_QUORUM),
            hunt("one-way-voter", 6, QUORUM, QuorumTemplates::oneWayPartition),
            hunt("raft-messages", 6, QUORUM, QuorumTemplates::blockedRaftMessages)
                    .excluding("Combined nodes have no links that carry only the Raft protocol.", COMBINED),
            FaultTemplate.last("lagging-voter-returns", 30, QUORUM, QuorumTemplates::laggingVoterReturns));

    private QuorumTemplates() {}

    private static Selector voter(EpisodeDraw d) {
        return d.oneOf(d.controller, d.controller, d.controller, STANDBY);
    }

    private static LinkEffect blocked(EpisodeDraw d) {
        return d.oneOf(new Stall(), new Cut());
    }

    private static Fault oneWayPartition(EpisodeDraw d) {
        return new NetworkPartitionFault(
                Shape.ISOLATE, voter(d), new Stall(), false, d.oneOf(Flow.IN, Flow.OUT), LinkGroup.NODES);
    }

    /**
     * Lets a voter miss commits, fails the leader, and heals the voter once the others have noticed that. Without such
     * a gap, a voter with a complete log wins before the lagging one asks for a vote.
     */
    private static FaultChain laggingVoterReturns(EpisodeDraw d) {
        return FaultChain.of(NetworkPartitionFault.isolate(STANDBY, blocked(d), false))
                .lasting(1_600)
                .and(d.<Fault>oneOf(
                        new KillFault(d.controller), NetworkPartitionFault.isolate(d.controller, blocked(d), false)))
                .delayed(600)
                .lasting(1_600);
    }

    /** Holds or drops half of the messages of one Raft API, so that elections and replication proceed in part. */
    private static Fault blockedRaftMessages(EpisodeDraw d) {
        FrameFilter half = new FrameFilter(d.oneOf("Fetch", "Fetch", "Vote", "BeginQuorumEpoch"), 1, 0, "", "", "", 50);
        return new LinkFault(
                new FrameEffect(d.oneOf(FrameEffect.Action.HOLD, FrameEffect.Action.DROP), half, Duration.ZERO),
                d.oneOf(Direction.REQUEST, Direction.RESPONSE),
                new LinkFault.OfGroup(LinkGroup.QUORUM, Optional.empty()));
    }
}
