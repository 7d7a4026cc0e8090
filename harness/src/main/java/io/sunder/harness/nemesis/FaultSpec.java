package io.sunder.harness.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.yaml.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One entry of a schedule.
 *
 * @param id the fault's name in events and reports
 * @param anchor when it begins
 * @param lasts how long until it is healed; whatever is still on at the time limit is healed then
 * @param fault what it does
 * @param optional whether the run may do without it: that it does not begin or shows no effect is no reason to call the
 *     verdict unknown, as long as half of all such faults have a witness, or it alone misses and another fault has one
 */
public record FaultSpec(String id, Anchor anchor, Duration lasts, Fault fault, boolean optional) {
    /** The length of a fault without one: it is healed when everything is, at the time limit. */
    static final Duration TO_THE_END = Duration.ofDays(365);

    /** A fault that the run can't do without. */
    public FaultSpec(String id, Anchor anchor, Duration lasts, Fault fault) {
        this(id, anchor, lasts, fault, false);
    }

    /** A fault that begins {@code at} a time, counted from the workload's start. */
    public FaultSpec(String id, Duration at, Duration lasts, Fault fault) {
        this(id, new Anchor.At(at), lasts, fault);
    }

    /** Whether it has no length of its own, and lasts until everything is healed. */
    public boolean lastsToTheEnd() {
        return lasts.equals(TO_THE_END);
    }

    /** Whether it begins with the nodes, before the workload. */
    public boolean atStart() {
        return anchor instanceof Anchor.Start;
    }

    /** The same with another beginning. */
    public FaultSpec withAnchor(Anchor newAnchor) {
        return new FaultSpec(id, newAnchor, lasts, fault, optional);
    }

    /** The same with another length. */
    public FaultSpec withLasts(Duration newLasts) {
        return new FaultSpec(id, anchor, newLasts, fault, optional);
    }

    /** The same without secrets, for files. */
    public FaultSpec withoutSecrets() {
        return new FaultSpec(id, anchor, lasts, fault.withoutSecrets(), optional);
    }

    /**
     * The entry as {@link ScheduleReader} reads it.
     *
     * @param timeLimit the run's, which is what {@code within} is where nothing is said
     */
    public Map<String, Object> yaml(Duration timeLimit) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("id", id);
        anchor.putInto(entry, timeLimit);
        entry.put(fault.kind().word(), fault.yaml());
        if (!lastsToTheEnd()) {
            entry.put(fault.kind().endsNodes() ? "restart-after" : "for", DurationText.format(lasts));
        }
        if (optional) {
            entry.put("optional", true);
        }
        return entry;
    }

    /**
     * The faults that can't begin before {@code limit}: those with a later time, and those that wait for such a
     * one. In the schedule's order.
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
                boolean byFault =
                        fault.anchor().awaitedFault().map(late::contains).orElse(false);
                if (byClock || byFault) {
                    late.add(fault.id());
                }
            }
        } while (late.size() > before);
        List<FaultSpec> faults = new ArrayList<>(schedule);
        faults.removeIf(fault -> !late.contains(fault.id()));
        return List.copyOf(faults);
    }
}
