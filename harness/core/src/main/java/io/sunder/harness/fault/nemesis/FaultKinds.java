package io.sunder.harness.fault.nemesis;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkEffects;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.node.CommandFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.RollingFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.histories.history.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The registry of all faults. The schedule parser, {@code sunder list faults} and the tests of the documentation and of
 * random schedules all use it.
 */
public final class FaultKinds {
    private static final List<FaultKind> OWN = Stream.of(
                    LinkEffects.KINDS,
                    NetworkPartitionFault.KINDS,
                    List.of(BridgeFault.KIND, MajorityRingFault.KIND),
                    List.of(KillFault.KIND, StopFault.KIND, PauseFault.KIND),
                    List.of(RollingFault.RESTART, RollingFault.UPGRADE),
                    List.of(ElectFault.KIND, CommandFault.KIND))
            .flatMap(List::stream)
            .toList();

    /** All kinds, in the order of the documentation: those of the core, and then those of each extension. */
    public static final List<FaultKind> ALL =
            Extensions.extend("fault", OWN, FaultProvider.class, FaultKinds::providedBy, FaultKind::name);

    private static final Map<String, FaultKind> BY_NAME =
            ALL.stream().collect(Collectors.toUnmodifiableMap(FaultKind::name, kind -> kind));

    private FaultKinds() {}

    /** A kind is a key of its entry in a schedule, so it must not hide another key. */
    static List<FaultKind> providedBy(FaultProvider extension) {
        List<FaultKind> kinds = extension.faults();
        for (FaultKind kind : kinds) {
            if (ScheduleReader.isReserved(kind.name())) {
                throw new ClusterException("the extension " + extension.name() + " defines a fault '" + kind.name()
                        + "', which is already a key of the entries in 'faults'; rename the fault");
            }
        }
        return kinds;
    }

    /** Returns the kind with this name. */
    public static Optional<FaultKind> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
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
