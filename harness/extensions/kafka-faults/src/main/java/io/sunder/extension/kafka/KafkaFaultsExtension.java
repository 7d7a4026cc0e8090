package io.sunder.extension.kafka;

import io.sunder.extension.kafka.admin.AddPartitionsFault;
import io.sunder.extension.kafka.admin.CleanFault;
import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.DeleteRecordsFault;
import io.sunder.extension.kafka.admin.RaiseMetadataVersionFault;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.kafka.admin.ReassignFault.Move;
import io.sunder.extension.kafka.admin.RecreateTopicFault;
import io.sunder.extension.kafka.admin.RemoveVoterFault;
import io.sunder.extension.kafka.admin.ShuffleLeadersFault;
import io.sunder.extension.kafka.admin.ShuffleReplicasFault;
import io.sunder.extension.kafka.admin.ShuffleVotersFault;
import io.sunder.extension.kafka.admin.ThrottleReplicationFault;
import io.sunder.extension.kafka.clock.ClockSkewFault;
import io.sunder.extension.kafka.disk.CorruptFault;
import io.sunder.extension.kafka.disk.CorruptFault.How;
import io.sunder.extension.kafka.disk.CorruptFault.Where;
import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.kafka.disk.DiskFullFault;
import io.sunder.extension.kafka.disk.FailLogDirFault;
import io.sunder.extension.kafka.disk.MoveReplicasFault;
import io.sunder.extension.kafka.disk.RemoteStoreFault;
import io.sunder.extension.kafka.disk.TearFilesFault;
import io.sunder.extension.kafka.disk.TornFileRules;
import io.sunder.extension.kafka.part.MetadataWorkload;
import io.sunder.extension.kafka.part.RemotePrefixes;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKind.Trait;
import io.sunder.harness.fault.random.NemesisProvider;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.phase.RunPartProvider;
import java.util.List;
import java.util.stream.Stream;

/** Admin operations, disks, log directories, clocks, tiered storage and the quorum. */
public final class KafkaFaultsExtension implements FaultProvider, NemesisProvider, RunPartProvider {
    @Override
    public String name() {
        return "kafka-faults";
    }

    @Override
    public List<FaultKind> faults() {
        return Stream.of(
                        DataLossFault.KINDS,
                        List.of(CorruptFault.KIND, TearFilesFault.KIND, DiskFullFault.KIND),
                        List.of(FailLogDirFault.KIND, MoveReplicasFault.KIND),
                        List.of(ClockSkewFault.KIND),
                        List.of(ShuffleLeadersFault.KIND, ReassignFault.KIND, ShuffleReplicasFault.KIND),
                        List.of(ThrottleReplicationFault.KIND, ConfigFault.KIND, CleanFault.KIND),
                        List.of(AddPartitionsFault.KIND, DeleteRecordsFault.KIND, RecreateTopicFault.KIND),
                        List.of(RemoveVoterFault.KIND, ShuffleVotersFault.KIND, RaiseMetadataVersionFault.KIND),
                        List.of(RemoteStoreFault.ERROR, RemoteStoreFault.SLOW))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<NemesisKind> nemeses() {
        return List.of(
                NemesisKind.of(
                        "disk",
                        "kills brokers, then wipes their disks, discards unflushed data, or corrupts the end of a log",
                        List.of(
                                d -> new DataLossFault(DataLossFault.Scope.UNFLUSHED, d.broker),
                                d -> new DataLossFault(DataLossFault.Scope.EVERYTHING, d.broker),
                                d -> new CorruptFault(d.replica, d.partition, d.oneOf(How.values()), Where.TAIL)),
                        Trait.DISABLES_BROKERS,
                        Trait.LOSES_DATA),
                NemesisKind.of(
                        "reassign",
                        "reassigns a partition to other replicas, and later back",
                        List.of(d -> new ReassignFault(d.partition, d.happens(0.7) ? Move.RANDOM : Move.ROTATE))),
                NemesisKind.of(
                        "throttle-replication",
                        "throttles replication while a follower has to catch up",
                        List.of(d -> new ThrottleReplicationFault(d.partition, d.oneOf(500, 2_000, 10_000))),
                        Trait.NEEDS_LAGGING_FOLLOWER));
    }

    @Override
    public List<RunPart> newParts() {
        return List.of(new RemotePrefixes.Part(), new MetadataWorkload.Part(), new TornFileRules());
    }
}
