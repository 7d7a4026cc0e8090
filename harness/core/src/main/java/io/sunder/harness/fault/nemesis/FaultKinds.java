package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.admin.AddPartitionsFault;
import io.sunder.harness.fault.admin.CleanFault;
import io.sunder.harness.fault.admin.ConfigFault;
import io.sunder.harness.fault.admin.DeleteRecordsFault;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.admin.RaiseMetadataVersionFault;
import io.sunder.harness.fault.admin.ReassignFault;
import io.sunder.harness.fault.admin.RecreateTopicFault;
import io.sunder.harness.fault.admin.RemoveVoterFault;
import io.sunder.harness.fault.admin.ShuffleLeadersFault;
import io.sunder.harness.fault.admin.ShuffleReplicasFault;
import io.sunder.harness.fault.admin.ShuffleVotersFault;
import io.sunder.harness.fault.admin.ThrottleReplicationFault;
import io.sunder.harness.fault.disk.CorruptFault;
import io.sunder.harness.fault.disk.DataLossFault;
import io.sunder.harness.fault.disk.DiskErrorFault;
import io.sunder.harness.fault.disk.DiskFullFault;
import io.sunder.harness.fault.disk.FailLogDirFault;
import io.sunder.harness.fault.disk.MoveReplicasFault;
import io.sunder.harness.fault.disk.PowerLossFault;
import io.sunder.harness.fault.disk.RemoteStoreFault;
import io.sunder.harness.fault.disk.SlowDiskFault;
import io.sunder.harness.fault.disk.TearFilesFault;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkEffects;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.node.ClockSkewFault;
import io.sunder.harness.fault.node.CommandFault;
import io.sunder.harness.fault.node.CrashFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.PreemptFault;
import io.sunder.harness.fault.node.RollingFault;
import io.sunder.harness.fault.node.StallThreadsFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.io.yaml.Suggestion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The registry of all faults. The schedule parser, {@code sunder list faults} and the tests of the documentation and of
 * random schedules all use it.
 */
public final class FaultKinds {
    /** All kinds, in the order of the documentation. */
    public static final List<FaultKind> ALL = Stream.of(
                    LinkEffects.KINDS,
                    NetworkPartitionFault.KINDS,
                    List.of(BridgeFault.KIND, MajorityRingFault.KIND),
                    List.of(KillFault.KIND, StopFault.KIND, CorruptFault.KIND, RollingFault.RESTART),
                    List.of(DiskFullFault.KIND, ClockSkewFault.KIND, RollingFault.UPGRADE),
                    DataLossFault.KINDS,
                    List.of(TearFilesFault.KIND, FailLogDirFault.KIND, MoveReplicasFault.KIND),
                    List.of(ElectFault.KIND, ShuffleLeadersFault.KIND),
                    List.of(ReassignFault.KIND, ThrottleReplicationFault.KIND, ConfigFault.KIND),
                    List.of(RemoveVoterFault.KIND, ShuffleVotersFault.KIND, RaiseMetadataVersionFault.KIND),
                    List.of(
                            ShuffleReplicasFault.KIND,
                            AddPartitionsFault.KIND,
                            DeleteRecordsFault.KIND,
                            RecreateTopicFault.KIND),
                    List.of(CleanFault.KIND),
                    List.of(RemoteStoreFault.ERROR, RemoteStoreFault.SLOW),
                    List.of(PauseFault.KIND, CommandFault.KIND),
                    List.of(PowerLossFault.KIND, SlowDiskFault.KIND, DiskErrorFault.KIND),
                    List.of(PreemptFault.KIND, StallThreadsFault.KIND, CrashFault.KIND))
            .flatMap(List::stream)
            .toList();

    private FaultKinds() {}

    /** Returns the kind with this name. */
    public static Optional<FaultKind> find(String name) {
        return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst();
    }

    /** Returns the kinds that a user probably meant by an unknown name. */
    public static List<FaultKind> resembling(String name) {
        List<FaultKind> synonymous = ALL.stream()
                .filter(kind -> kind.key().synonyms().contains(name))
                .toList();
        return synonymous.isEmpty() ? misspelledAs(name).stream().toList() : synonymous;
    }

    /** Returns the kind whose name is the given one, or differs from it by a typo. */
    public static Optional<FaultKind> misspelledAs(String name) {
        return Suggestion.nearest(name, ALL.stream().map(FaultKind::name).toList())
                .flatMap(FaultKinds::find);
    }
}
