package io.sunder.harness.run.plan;

import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ReplicaCondition;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the steps that test nothing: a wait that holds by definition, and a fault that is healed at once. */
public final class TrivialSteps {
    private TrivialSteps() {}

    /** Returns a message for each such step. */
    public static Stream<String> in(Schedule schedule) {
        List<ScheduleEntry> entries = schedule.entries();
        Stream<String> waits = IntStream.range(0, entries.size())
                .filter(index -> holdsByDefinition(entries, index))
                .mapToObj(index -> entries.get(index).describe() + " is the first use of this name, so it holds for"
                        + " whichever broker has the role by then; use the name in an earlier fault");
        if (!schedule.hasSteps() || !endsWithHealAtOnce(entries)) {
            return waits;
        }
        return Stream.concat(
                waits,
                Stream.of(entries.getLast().describe() + " is healed as soon as it"
                        + " is injected, because it is the last entry; add a step such as 'wait: 5s' after it"));
    }

    /** A wait before all faults is not reported: it binds the name to the node that has the role at the start. */
    private static boolean holdsByDefinition(List<ScheduleEntry> entries, int index) {
        List<ScheduleEntry> earlier = entries.subList(0, index);
        return entries.get(index) instanceof ScheduleEntry.Wait wait
                && wait.condition() instanceof ReplicaCondition replica
                && replica.followsFromRole()
                && earlier.stream().anyMatch(FaultSpec.class::isInstance)
                && earlier.stream().flatMap(ScheduleEntry::selectors).noneMatch(used -> binds(used, replica.node()));
    }

    private static boolean binds(Selector used, Selector name) {
        return used.parts().stream()
                .anyMatch(part -> part.equals(name)
                        || (part instanceof NamedSelector other && binds(other.role(), name))
                        || (part instanceof Selector.OtherThan not && binds(not.excluded(), name)));
    }

    /**
     * Returns whether the last entry is a fault that is healed as soon as it is injected. It is not if two faults with
     * triggers follow each other, because the final heal then waits for the earlier one.
     */
    private static boolean endsWithHealAtOnce(List<ScheduleEntry> entries) {
        return entries.getLast() instanceof FaultSpec last
                && last.isHealedAfterSteps()
                && !last.fault().kind().isInstantaneous()
                && IntStream.range(1, entries.size())
                        .allMatch(index -> entries.get(index - 1).isStep()
                                || entries.get(index).isStep());
    }
}
