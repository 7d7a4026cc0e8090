package io.sunder.histories.check.progress;

import io.sunder.histories.history.ProgressLimits;
import io.sunder.histories.history.read.Event;

/** The part of a history in which progress is required: since the last fault event, recovery or harness pause. */
final class QuietPeriod {
    private long startEvent = -1;
    private long startNanos;
    private long limitNanos = ProgressLimits.NONE.stallNanos();

    private boolean simulated;

    void restart(Event event) {
        startEvent = event.index();
        startNanos = event.time();
    }

    void setLimit(ProgressLimits limits) {
        limitNanos = limits.stallNanos();
    }

    void setSimulated(boolean simulated) {
        this.simulated = simulated;
    }

    /** Returns whether the times are virtual, so that a slow machine cannot have caused a timeout. */
    boolean isSimulated() {
        return simulated;
    }

    boolean contains(long event) {
        return event > startEvent;
    }

    long startNanos() {
        return startNanos;
    }

    /** Returns the longest stall that the settings of the clients and brokers explain. */
    long limitNanos() {
        return limitNanos;
    }
}
