package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.OLD_METADATA;
import static io.sunder.extension.hunt.template.EpisodeProperty.SHORT_METADATA_LOG;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplate.last;

import io.sunder.extension.kafka.admin.RaiseMetadataVersionFault;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.kafka.clock.ClockSkewFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import java.time.Duration;
import java.util.List;

/** The faults of a hunt that make nodes load metadata of another version, or from a snapshot. */
final class MetadataTemplates {
    static final List<FaultTemplate> ALL = List.of(
            last("reload-old-metadata", 35, OLD_METADATA, MetadataTemplates::reloadAfterReassignment),
            last("snapshot-after-lag", 80, SHORT_METADATA_LOG, MetadataTemplates::snapshotAfterLag));

    /** Only simulated hunts draw these. */
    static final List<FaultTemplate> SIMULATED =
            List.of(hunt("raise-metadata-version", 20, OLD_METADATA, d -> new RaiseMetadataVersionFault()));

    /** Kafka cleans the metadata log once a minute, by the time of day. No setting changes that. */
    private static final Duration CLEANING_INTERVAL = Duration.ofMinutes(1);

    private MetadataTemplates() {}

    /** The heal of the reassignment adds a replica. A node that starts converts all its metadata to records again. */
    private static FaultChain reloadAfterReassignment(EpisodeDraw d) {
        List<Integer> replicas = d.elementOf(EpisodeDraw.BROKER_ORDERS).subList(0, 2);
        return FaultChain.of(new ReassignFault(d.partition, new ReassignFault.Replicas(replicas)))
                .lasting(300)
                .and(new KillFault(d.controller))
                .delayed(1_000)
                .lasting(100);
    }

    /**
     * The controller deletes what a disconnected broker still has to fetch, so that the broker loads a snapshot on top
     * of older metadata. The restart resets the controller's timers, which would otherwise wait for the skewed time.
     */
    private static FaultChain snapshotAfterLag(EpisodeDraw d) {
        return FaultChain.of(LinkFault.between(new Cut(), Direction.BOTH, d.broker, d.controller))
                .lasting(1_500)
                .and(new ClockSkewFault(d.controller, CLEANING_INTERVAL))
                .delayed(900)
                .lasting(400)
                .and(new KillFault(d.controller))
                .delayed(1_200)
                .lasting(200);
    }
}
