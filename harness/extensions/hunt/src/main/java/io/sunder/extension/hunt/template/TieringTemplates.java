package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.COMBINED;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplates.BROKERS;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.ShuffleLeadersFault;
import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.kafka.disk.RemoteStoreFault;
import io.sunder.extension.kafka.disk.RemoteStoreFault.Operation;
import io.sunder.harness.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The faults of episodes with tiered storage. */
final class TieringTemplates {
    static final String METADATA_TOPIC = "__remote_log_metadata";

    /** Kafka accepts a read-only remote log only if the local retention is that of the whole log. */
    private static final Map<String, String> NO_UPLOADS =
            Map.of("remote.log.copy.disable", "true", "local.retention.ms", "-2");

    static final List<FaultTemplate> ALL = List.of(
            hunt("remote-errors", 20, TIERED, d -> remoteStore(d, 0)),
            hunt("remote-latency", 20, TIERED, d -> remoteStore(d, d.oneOf(100, 400, 1_200))),
            // An empty follower must take its leader epochs and its producer state from the remote store.
            hunt("rebuild-follower", 20, TIERED, d -> new DataLossFault(DataLossFault.Scope.EVERYTHING, d.broker))
                    .excluding(FaultTemplates.VOTER_DISK, COMBINED),
            hunt("remote-metadata-leader", 15, TIERED, TieringTemplates::metadataElections),
            hunt("suspend-uploads", 10, TIERED, d -> ConfigFault.ofTopic(d.topic(), NO_UPLOADS)));

    private TieringTemplates() {}

    private static Fault remoteStore(EpisodeDraw d, int latencyMs) {
        List<Operation> operations = d.elementOf(
                List.of(List.of(Operation.UPLOAD), List.of(Operation.values()), List.of(Operation.values())));
        return new RemoteStoreFault(d.oneOf(d.broker, BROKERS), operations, Duration.ofMillis(latencyMs));
    }

    private static Fault metadataElections(EpisodeDraw d) {
        return new ShuffleLeadersFault(METADATA_TOPIC, Duration.ofMillis(d.oneOf(100, 300)));
    }
}
