package io.sunder.harness.fault.nemesis;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.DurationText;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fault of a schedule.
 *
 * @param id the fault's name in events and reports
 * @param anchor when the fault is injected
 * @param duration the time until the heal; faults that are still active at the time limit are healed then
 * @param optional whether the fault may be skipped or have no effect without making the verdict unknown. This holds if
 *     half of all optional faults have a witness, or if this is the only one without a witness and another fault has
 *     one.
 * @param untilRecovered whether the fault is an outage: after its duration, it stays active until the workload has
 *     ended and the rest of the cluster has recovered around it
 */
public record FaultSpec(
        String id, Anchor anchor, Duration duration, Fault fault, boolean optional, boolean untilRecovered)
        implements ScheduleEntry {
    /** The duration of a fault that stays active until the time limit. */
    static final Duration TO_THE_END = Duration.ofDays(365);

    /** Creates a fault that is healed after its duration. */
    public FaultSpec(String id, Anchor anchor, Duration duration, Fault fault, boolean optional) {
        this(id, anchor, duration, fault, optional, false);
    }

    /** Creates a required fault. */
    public FaultSpec(String id, Anchor anchor, Duration duration, Fault fault) {
        this(id, anchor, duration, fault, false);
    }

    /** Creates a required fault that is injected at a fixed time after the start of the workload. */
    public FaultSpec(String id, Duration at, Duration duration, Fault fault) {
        this(id, new Anchor.At(at), duration, fault);
    }

    /** Returns whether the fault stays active until the time limit. */
    public boolean lastsToTheEnd() {
        return duration.equals(TO_THE_END);
    }

    /** Returns whether only a heal step or the end of the run ends the fault. */
    boolean isOpenEnded() {
        return lastsToTheEnd() && !fault.endsByItself();
    }

    /** Returns whether the end of the steps heals the fault, unless a step has healed it. */
    public boolean isHealedAfterSteps() {
        return isOpenEnded() && !untilRecovered;
    }

    @Override
    public boolean isStep() {
        return anchor instanceof Anchor.Step;
    }

    @Override
    public Optional<Condition> awaited() {
        return anchor instanceof Anchor.On on ? Optional.of(on.condition()) : Optional.empty();
    }

    @Override
    public Stream<Selector> selectors() {
        return Stream.concat(ScheduleEntry.super.selectors(), fault.selectors().stream());
    }

    /** Returns whether the fault is injected before the nodes start. */
    public boolean atStart() {
        return anchor instanceof Anchor.Start;
    }

    /** Returns the fault in which each {@code event(ROLE)} that must be an instance is replaced by that instance. */
    public Fault withInstancesOfEvent() {
        return fault.mapSelectors(selector -> selector.mapEventRoles(
                role -> event().flatMap(event -> event.filter().instance(role))
                        .<Selector>map(InstanceSelector::new)
                        .orElse(new EventSelector(role))));
    }

    /** Returns everything that the fault may do. */
    public PossibleEffects effects() {
        return fault.declaration().effects();
    }

    /** Returns the first thing that the entry requires and a cluster lacks, to complete "the fault needs ...". */
    public Optional<String> missingIn(Capabilities cluster) {
        return cluster.missingFor(withInstancesOfEvent())
                .or(() -> untilRecovered
                        ? new Requirement.Has(Capability.ISR_REPORTS).missingIn(cluster)
                        : Optional.empty());
    }

    @Override
    public String describe() {
        return "the fault '" + id + "' (" + fault.name() + ")";
    }

    /** Returns a copy with another anchor. */
    public FaultSpec withAnchor(Anchor newAnchor) {
        return new FaultSpec(id, newAnchor, duration, fault, optional, untilRecovered);
    }

    /** Returns a copy with another duration. */
    public FaultSpec withDuration(Duration newDuration) {
        return new FaultSpec(id, anchor, newDuration, fault, optional, untilRecovered);
    }

    /** Returns a copy with secrets masked, for writing to files. */
    public FaultSpec withoutSecrets() {
        return withFault(fault.withoutSecrets());
    }

    /** Returns a copy with another fault. */
    public FaultSpec withFault(Fault newFault) {
        return new FaultSpec(id, anchor, duration, newFault, optional, untilRecovered);
    }

    /** Returns a copy that is optional, or required. */
    public FaultSpec withOptional(boolean isOptional) {
        return new FaultSpec(id, anchor, duration, fault, isOptional, untilRecovered);
    }

    @Override
    public Map<String, Object> yaml(Duration timeLimit) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("id", id);
        anchor.putInto(entry, timeLimit);
        entry.put(fault.kind().name(), fault.yaml());
        if (!lastsToTheEnd()) {
            entry.put(
                    fault.kind().terminatesNodes() && !untilRecovered ? "restart-after" : "for",
                    DurationText.format(duration));
        }
        if (untilRecovered) {
            entry.put("until", "recovered");
        }
        if (optional) {
            entry.put("optional", true);
        }
        return entry;
    }

    /**
     * Returns the faults that cannot be injected before {@code limit}, in schedule order: those with a later time, and
     * those that wait for one of them.
     */
    public static List<FaultSpec> tooLate(List<FaultSpec> schedule, Duration limit) {
        Set<String> late = new HashSet<>();
        int before;
        do {
            before = late.size();
            for (FaultSpec fault : schedule) {
                boolean byClock =
                        (fault.anchor() instanceof Anchor.At at && at.time().compareTo(limit) >= 0)
                                || (fault.anchor() instanceof Anchor.On on
                                        && on.notBefore().compareTo(limit) >= 0);
                boolean byFault = fault.awaitedFault().map(late::contains).orElse(false);
                if (byClock || byFault) {
                    late.add(fault.id());
                }
            }
        } while (late.size() > before);
        return schedule.stream().filter(fault -> late.contains(fault.id())).toList();
    }
}
