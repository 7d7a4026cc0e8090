package io.sunder.harness.fault;

import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All faults that there are. The parser of schedules, {@code sunder list faults} and the tests of the documentation and of random
 * schedules read this list and have none of their own.
 */
public final class FaultKinds {
    /** In the order in which they are best read. */
    public static final List<FaultKind> ALL = Stream.of(
                    LinkEffects.KINDS,
                    PartingFault.KINDS,
                    List.of(BridgeFault.KIND, MajorityRingFault.KIND),
                    List.of(KillFault.KIND, StopFault.KIND, CorruptFault.KIND, RollingFault.RESTART),
                    List.of(DiskFullFault.KIND, ClockSkewFault.KIND, RollingFault.UPGRADE),
                    DataLossFault.KINDS,
                    List.of(ElectFault.KIND, ShuffleLeadersFault.KIND),
                    List.of(ReassignFault.KIND, ThrottleReplicationFault.KIND, ConfigFault.KIND),
                    List.of(PauseFault.KIND, CommandFault.KIND))
            .flatMap(List::stream)
            .toList();

    private FaultKinds() {}

    /** The kind of this name. */
    public static Optional<FaultKind> find(String word) {
        return ALL.stream().filter(kind -> kind.word().equals(word)).findFirst();
    }

    /** All names, sorted, for messages. */
    public static String words() {
        return String.join(", ", sortedWords());
    }

    private static List<String> sortedWords() {
        return ALL.stream().map(FaultKind::word).sorted().toList();
    }

    /** What stands at the name of a kind. */
    public static Fault read(String word, YamlValue value, ClusterNames names) {
        return find(word)
                .orElseThrow(() ->
                        value.error("unknown fault kind '" + word + "'; " + Suggestion.orAll(word, sortedWords())))
                .reader()
                .read(value, names);
    }
}
