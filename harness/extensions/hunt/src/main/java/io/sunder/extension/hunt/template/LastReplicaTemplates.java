package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.COORDINATED;
import static io.sunder.extension.hunt.template.EpisodeProperty.SMALL_ISR;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.FaultTemplate.chain;

import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.kafka.disk.DataLossFault.Scope;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Direction;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.util.List;

/** The faults of a hunt that shrink an ISR to its leader, and then crash that leader, mostly with a loss of data. */
final class LastReplicaTemplates {
    /** A leader removes its followers after one and a half times {@code replica.lag.time.max.ms} at most. */
    private static final int HOLD_MS = 2_500;

    static final List<FaultTemplate> ALL = List.of(
            chain("last-replica", 8, ANY, LastReplicaTemplates::ofAnyPartition)
                    .excluding(FaultTemplates.VOTER_DISK, COMBINED),
            chain("last-coordinator-replica", 8, COORDINATED, d -> ofPartition(d, coordinatorPartition(d)))
                    .excluding(FaultTemplates.VOTER_DISK, COMBINED),
            chain(
                            "last-remote-metadata-replica",
                            20,
                            TIERED,
                            d -> ofPartition(d, TieringTemplates.METADATA_TOPIC + "-0"))
                    .excluding(FaultTemplates.VOTER_DISK, COMBINED));

    private LastReplicaTemplates() {}

    private static String coordinatorPartition(EpisodeDraw d) {
        return d.has(TXNS) && d.happens(0.5) ? EventTemplates.TXN_STATE : EventTemplates.OFFSETS;
    }

    private static FaultChain ofAnyPartition(EpisodeDraw d) {
        EventFilter shrink = EventFilter.of(Kind.ISR_SHRINK).with(Role.LEADER, EventTemplates.id(d.leader));
        return crashAt(shrink, d, d.followers, d.leader);
    }

    private static FaultChain ofPartition(EpisodeDraw d, String partition) {
        return crashAt(
                EventFilter.of(Kind.ISR_SHRINK).on(partition),
                d,
                new Selector.ByPartitionRole(PartitionRole.FOLLOWERS, partition),
                new Selector.ByPartitionRole(PartitionRole.LEADER, partition));
    }

    /** The delay lets the leader accept writes on its own, if its settings allow that. */
    private static FaultChain crashAt(EventFilter shrink, EpisodeDraw d, Selector followers, Selector leader) {
        return FaultChain.of(EventTemplates.hold("Fetch", Direction.REQUEST, followers, leader))
                .lasting(HOLD_MS)
                .and(crash(d, leader))
                .at(shrink)
                .delayed(d.oneOf(100, 600))
                .lasting(d.oneOf(100, 1_200));
    }

    /** With {@code min.insync.replicas=1}, the contract allows the loss of the last replica's records. */
    private static Fault crash(EpisodeDraw d, Selector leader) {
        return d.has(SMALL_ISR) || d.happens(0.2)
                ? new KillFault(leader)
                : new DataLossFault(d.oneOf(Scope.values()), leader);
    }
}
