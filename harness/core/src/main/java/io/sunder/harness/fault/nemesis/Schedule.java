package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.NamedSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/**
 * The {@code nodes} and the {@code faults} of a scenario, each in the written order.
 *
 * @param nodes the names that the entries may use
 */
public record Schedule(List<NamedSelector> nodes, List<ScheduleEntry> entries) {
    public Schedule {
        nodes = List.copyOf(nodes);
        entries = List.copyOf(entries);
    }

    /** Returns a schedule without names. */
    public static Schedule of(List<? extends ScheduleEntry> entries) {
        return new Schedule(List.of(), List.copyOf(entries));
    }

    /** Returns the entries other than waits and heals. */
    public List<FaultSpec> faults() {
        return entries.stream()
                .filter(FaultSpec.class::isInstance)
                .map(FaultSpec.class::cast)
                .toList();
    }

    public boolean hasSteps() {
        return entries.stream().anyMatch(ScheduleEntry::isStep);
    }

    /**
     * Returns a copy with these faults. Among steps, a fault takes the place of the one with its id, and new faults
     * come last. The waits and heals that refer to a removed fault are removed too, and all of them if no fault is
     * kept.
     */
    public Schedule withFaults(List<FaultSpec> faults) {
        Map<String, FaultSpec> unplaced = new LinkedHashMap<>();
        faults.forEach(fault -> unplaced.put(fault.id(), fault));
        List<String> removed = faults().stream()
                .map(FaultSpec::id)
                .filter(id -> !unplaced.containsKey(id))
                .toList();
        if (!hasSteps() || (!removed.isEmpty() && removed.size() == faults().size())) {
            return new Schedule(nodes, List.copyOf(faults));
        }
        List<ScheduleEntry> kept = new ArrayList<>();
        for (ScheduleEntry entry : entries) {
            switch (entry) {
                case FaultSpec fault ->
                    Optional.ofNullable(unplaced.remove(fault.id())).ifPresent(kept::add);
                case ScheduleEntry.Heal heal -> {
                    List<String> ids = heal.faults().stream()
                            .filter(id -> !removed.contains(id))
                            .toList();
                    if (!ids.isEmpty()) {
                        kept.add(new ScheduleEntry.Heal(ids));
                    }
                }
                case ScheduleEntry.Wait _, ScheduleEntry.Sleep _ -> {
                    if (entry.awaitedFault().filter(removed::contains).isEmpty()) {
                        kept.add(entry);
                    }
                }
            }
        }
        kept.addAll(unplaced.values());
        return new Schedule(nodes, kept);
    }

    /** Returns a copy in which no trigger waits beyond a time limit. */
    public Schedule until(Duration limit) {
        return withFaults(faults().stream()
                .map(fault -> fault.withAnchor(fault.anchor().until(limit)))
                .toList());
    }

    /** Returns the entries as the {@code faults} of a scenario with this time limit. */
    public List<Map<String, Object>> yaml(Duration timeLimit) {
        return entries.stream().map(entry -> entry.yaml(timeLimit)).toList();
    }

    /** Returns when the last entry is over if no condition has to be waited for. */
    public Duration plannedTime() {
        Duration end = Duration.ZERO;
        Duration last = Duration.ZERO;
        for (ScheduleEntry entry : entries) {
            switch (entry) {
                case ScheduleEntry.Sleep sleep -> end = end.plus(sleep.time());
                case ScheduleEntry.Wait wait -> end = end.plus(wait.delay());
                case FaultSpec fault ->
                    end = (fault.isStep() ? end : fault.anchor().earliestTime())
                            .plus(fault.lastsToTheEnd() ? Duration.ZERO : fault.duration());
                case ScheduleEntry.Heal _ -> {}
            }
            last = ObjectUtils.max(last, end);
        }
        return last;
    }

    /**
     * Returns a time by which all steps are over: the sum of their times and limits. Each injection and each heal is
     * given as long as a wait.
     *
     * @param roleTimeout how long the cluster may take to change a role
     */
    public Duration longestTime(Duration roleTimeout) {
        Duration limit = ScheduleEntry.Wait.defaultLimit(roleTimeout);
        Duration end = Duration.ZERO;
        for (ScheduleEntry entry : entries) {
            switch (entry) {
                case ScheduleEntry.Sleep sleep -> end = end.plus(sleep.time());
                case ScheduleEntry.Wait wait ->
                    end = end.plus(wait.within().orElse(limit)).plus(wait.delay());
                case FaultSpec fault ->
                    end = end.plus(fault.anchor().earliestTime())
                            .plus(fault.anchor() instanceof Anchor.On on ? on.delay() : Duration.ZERO)
                            .plus(fault.lastsToTheEnd() ? Duration.ZERO : fault.duration())
                            .plus(limit.multipliedBy(
                                    fault.fault().endsByItself()
                                            ? fault.fault().selectors().size() + 1L
                                            : 1));
                case ScheduleEntry.Heal _ -> {}
            }
        }
        return end;
    }
}
