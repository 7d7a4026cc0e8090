package io.sunder.harness.fault;

import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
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
                    List.of(ElectFault.KIND, ShuffleLeadersFault.KIND),
                    List.of(ReassignFault.KIND, ThrottleReplicationFault.KIND, ConfigFault.KIND),
                    List.of(PauseFault.KIND, CommandFault.KIND),
                    List.of(PowerLossFault.KIND, SlowDiskFault.KIND, DiskErrorFault.KIND),
                    List.of(PreemptFault.KIND, StallThreadsFault.KIND))
            .flatMap(List::stream)
            .toList();

    private FaultKinds() {}

    /** Returns the kind with this name. */
    public static Optional<FaultKind> find(String name) {
        return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst();
    }

    /** Returns all names, sorted and comma-separated, for messages. */
    public static String names() {
        return String.join(", ", sortedNames());
    }

    private static List<String> sortedNames() {
        return ALL.stream().map(FaultKind::name).sorted().toList();
    }

    /** Parses a fault of the named kind. */
    public static Fault read(String name, YamlValue value, ClusterNames names) {
        return find(name)
                .orElseThrow(() ->
                        value.error("unknown fault kind '" + name + "'; " + Suggestion.orAll(name, sortedNames())))
                .reader()
                .read(value, names);
    }
}
