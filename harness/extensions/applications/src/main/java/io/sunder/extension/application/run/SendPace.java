package io.sunder.extension.application.run;

import java.time.Duration;
import java.util.Optional;

/** Judges whether input that is sent one record at a time has kept its rate without faults. Thread-safe. */
final class SendPace {
    private static final double REQUIRED_SHARE = 0.9;

    private final int rate;
    private long measured;
    private long slow;

    /** Takes the inputs per second; 0 if no rate was requested. */
    SendPace(int rate) {
        this.rate = rate;
    }

    /** Adds the time until an input was acknowledged. */
    synchronized void add(Duration latency) {
        measured++;
        if (latency.toNanos() / 1e9 * REQUIRED_SHARE * rate > 1) {
            slow++;
        }
    }

    /** Says that most inputs took too long for the rate, if they did. A few are slow while the application starts. */
    synchronized Optional<String> shortfall() {
        return 2 * slow > measured
                ? Optional.of("the requested " + rate + " inputs per second were not offered, since " + slow + " of "
                        + measured + " took too long without faults; lower 'rate'")
                : Optional.empty();
    }
}
