package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys {@code repeat} and {@code every} of a fault. They turn one entry into several ordinary faults, whose ids
 * end in {@code .1}, {@code .2} and so on.
 *
 * @param times the number of injections
 * @param every the time from one injection to the next
 */
record Repetition(int times, Duration every) {
    static final String KEY = "repeat";

    static final List<KeySyntax> KEYS = List.of(
            key(KEY, ScalarSyntax.integer(1, 1_000), "How many times the fault is injected.")
                    .needing("every")
                    .withSynonyms("times"),
            key("every", ScalarSyntax.DURATION, "The time from one injection of a repeated fault to the next.")
                    .needing(KEY)
                    .withSynonyms("period", "interval"));

    /** Returns the entries that a fault stands for: itself, unless it is repeated. */
    static List<ScheduleEntry> expand(FaultSpec fault, Entries entries, Duration timeLimit) {
        Optional<YamlValue> repeat = entries.find(KEY);
        if (repeat.isEmpty()) {
            return List.of(fault);
        }
        Repetition repetition = new Repetition(entries.integer(KEY), entries.duration("every"));
        if (fault.atStart() || fault.untilRecovered()) {
            throw repeat.get().error("cannot be combined with 'at: start' or 'until'");
        } else if (fault.lastsToTheEnd()) {
            throw repeat.get().error("needs 'for', the duration of each injection");
        } else if (repetition.every.compareTo(fault.duration()) <= 0) {
            throw entries.required("every")
                    .error("must be longer than the fault's duration of " + DurationText.format(fault.duration()));
        } else if (!EventSelector.rolesIn(fault.fault().selectors()).isEmpty()) {
            throw repeat.get()
                    .error("cannot be combined with event(...), because only the first injection has an event");
        }
        Duration last = fault.anchor().earliestTime().plus(repetition.every.multipliedBy(repetition.times - 1L));
        if (last.compareTo(timeLimit) >= 0) {
            throw repeat.get()
                    .error("the last injection would be after the end of the run: the time limit is "
                            + DurationText.format(timeLimit));
        }
        return repetition.of(fault, timeLimit);
    }

    private List<ScheduleEntry> of(FaultSpec fault, Duration timeLimit) {
        Duration pause = every.minus(fault.duration());
        List<ScheduleEntry> all = new ArrayList<>(List.of(numbered(fault, 1, fault.anchor())));
        for (int done = 1; done < times; done++) {
            Anchor anchor = switch (fault.anchor()) {
                case Anchor.At at -> new Anchor.At(at.time().plus(every.multipliedBy(done)));
                case Anchor.On _ ->
                    new Anchor.On(new Condition.Reached(Condition.Stage.HEALED, id(fault, done)), pause, timeLimit);
                case Anchor.Step _, Anchor.Start _ -> fault.anchor();
            };
            if (fault.isStep()) {
                all.add(new ScheduleEntry.Sleep(pause));
            }
            all.add(numbered(fault, done + 1, anchor));
        }
        return all;
    }

    private static FaultSpec numbered(FaultSpec fault, int number, Anchor anchor) {
        return new FaultSpec(id(fault, number), anchor, fault.duration(), fault.fault(), fault.optional());
    }

    private static String id(FaultSpec fault, int number) {
        return fault.id() + "." + number;
    }
}
