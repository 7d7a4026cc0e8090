package io.sunder.harness.fault.random;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.Condition;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults that one random draw yields: a first one, and any number that follow its injection. Each can wait
 * for a protocol event. If that does not occur soon, the fault is injected without it, so that the episode stays short.
 *
 * @param isLast whether the chain starts when all other faults are healed, instead of at its planned time
 */
public record FaultChain(List<Step> steps, boolean isLast) {
    private static final Duration MAX_WAIT = Duration.ofMillis(1_200);

    /** The rest of a chain is pointless without its first event, and a group takes seconds until its first commit. */
    private static final Duration MAX_WAIT_OF_CHAIN = Duration.ofSeconds(3);

    /**
     * One fault of a chain.
     *
     * @param duration empty for the duration that the hunt has planned
     * @param delay the time from the event, or else from the injection of the first fault, to this one's injection
     * @param untilRecovered see {@link FaultSpec}
     */
    public record Step(
            Fault fault,
            Optional<EventFilter> event,
            Optional<Duration> duration,
            Duration delay,
            boolean untilRecovered) {}

    /**
     * The place of a chain in a schedule.
     *
     * @param id the id of the first fault, and the prefix of the others
     * @param start when the first fault is due, or starts to wait for its event
     */
    public record Slot(String id, Anchor.On start, Duration duration) {}

    public FaultChain {
        steps = List.copyOf(steps);
    }

    public static FaultChain of(Fault fault) {
        return new FaultChain(List.of(), false).and(fault);
    }

    /** Returns a chain that injects a fault several times, for {@code eachMillis} and then as long a pause. */
    public static FaultChain repeated(Fault fault, int times, int eachMillis) {
        FaultChain chain = new FaultChain(List.of(), false);
        for (int done = 0; done < times; done++) {
            chain = chain.and(fault).lasting(eachMillis).delayed(2 * done * eachMillis);
        }
        return chain;
    }

    /** Returns a copy with a further fault. */
    public FaultChain and(Fault fault) {
        Step step = new Step(fault, Optional.empty(), Optional.empty(), Duration.ZERO, false);
        return new FaultChain(Stream.concat(steps.stream(), Stream.of(step)).toList(), isLast);
    }

    /** Returns a copy whose last fault waits for an event. */
    public FaultChain at(EventFilter event) {
        return withLast(
                new Step(last().fault, Optional.of(event), last().duration, last().delay, last().untilRecovered));
    }

    /** Returns a copy whose last fault has a fixed duration. */
    public FaultChain lasting(int millis) {
        return withLast(new Step(
                last().fault,
                last().event,
                Optional.of(Duration.ofMillis(millis)),
                last().delay,
                last().untilRecovered));
    }

    /** Returns a copy whose last fault is injected later. A message then does not wait for the injection. */
    public FaultChain delayed(int millis) {
        return withLast(new Step(
                last().fault, last().event, last().duration, Duration.ofMillis(millis), last().untilRecovered));
    }

    /** Returns a copy whose last fault stays active until the rest of the cluster has recovered. */
    public FaultChain untilRecovered() {
        return withLast(new Step(last().fault, last().event, last().duration, last().delay, true));
    }

    /** Returns a copy that starts when all other faults are healed. */
    public FaultChain afterAllOthers() {
        return new FaultChain(steps, true);
    }

    private Step last() {
        return steps.getLast();
    }

    private FaultChain withLast(Step step) {
        List<Step> changed = new ArrayList<>(steps);
        changed.set(steps.size() - 1, step);
        return new FaultChain(changed, isLast);
    }

    /** Returns whether this is a single fault that waits for no event. */
    public boolean isPlain() {
        return !isLast && steps.size() == 1 && last().event.isEmpty();
    }

    /** Returns the faults of all steps. */
    public List<Fault> faults() {
        return steps.stream().map(Step::fault).toList();
    }

    /** Returns the entries of a schedule, all of them optional. */
    public List<FaultSpec> schedule(Slot slot) {
        Anchor.On start = isLast
                ? new Anchor.On(new Condition.AllHealed(), slot.start.notBefore(), Duration.ZERO, slot.start.within())
                : slot.start;
        Anchor.On afterFirst = new Anchor.On(
                new Condition.Reached(Condition.Stage.INJECTED, slot.id),
                slot.start.notBefore(),
                Duration.ZERO,
                slot.start.within());
        // The awaited event may be a consequence of the first fault's heal.
        Duration laterWait = MAX_WAIT.plus(steps.get(0).duration.orElse(Duration.ZERO));
        List<FaultSpec> specs = new ArrayList<>();
        for (Step step : steps) {
            boolean first = specs.isEmpty();
            specs.add(new FaultSpec(
                    first ? slot.id : slot.id + "-" + (specs.size() + 1),
                    first
                            ? anchor(step, start, steps.size() > 1 ? MAX_WAIT_OF_CHAIN : MAX_WAIT)
                            : anchor(step, afterFirst, laterWait),
                    step.duration.orElse(slot.duration),
                    step.fault,
                    true,
                    step.untilRecovered));
        }
        return specs;
    }

    private static Anchor anchor(Step step, Anchor.On start, Duration maxWait) {
        EventCondition.After after = new EventCondition.After(start.condition(), start.delay());
        return step.event
                .map(event -> new EventCondition(event, 1, Optional.of(after), Optional.of(maxWait)))
                .map(event -> new Anchor.On(event, start.notBefore(), step.delay, start.within()))
                .orElseGet(() -> new Anchor.On(
                        start.condition(), start.notBefore(), start.delay().plus(step.delay), start.within()));
    }
}
