package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.concurrent.TimeUnit;

/**
 * Measures the age of data against a Kafka setting that is a time, such as {@code retention.ms}. An age is an upper
 * bound, so a removal is forbidden only if it certainly came too early.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#retention-deletes-only-old-records} for a timeline.
 */
public final class Ages {
    private final HistoryIndex history;

    public Ages(HistoryIndex history) {
        this.history = history;
    }

    /** Returns whether the time between two events may have reached a limit. */
    boolean mayReach(long limitMs, long fromEvent, long toEvent) {
        EventTimes times = history.times();
        return times.latestNanos(toEvent) - times.earliestNanos(fromEvent) >= TimeUnit.MILLISECONDS.toNanos(limitMs);
    }

    /**
     * Rules on the removal of a record that a setting protects until it has a certain age.
     *
     * @param sendEvent index of the record's invocation, or {@link Records#NONE}
     * @param removedEvent index of an event by which the record was removed
     */
    public Ruling ofRemoval(String setting, long limitMs, long sendEvent, long removedEvent) {
        String limit = setting + "=" + limitMs;
        if (mayReach(limitMs, sendEvent, removedEvent)) {
            return Ruling.permitted(new Setting(setting, limitMs, "the record may have expired"));
        }
        if (!history.times().advances()) {
            return Ruling.undecided(limit + ", but the history has no times");
        }
        if (sendEvent == Records.NONE) {
            return Ruling.undecided(limit + ", but the history does not show when the record was sent");
        }
        return history.faults().all().stream()
                        .anyMatch(fault -> fault.effects().any(Effect.CLOCK_SKEW) && fault.beginIndex() < removedEvent)
                ? Ruling.undecided(limit + ", but the history does not show the record's age on a skewed clock")
                : Ruling.FORBIDDEN;
    }
}
