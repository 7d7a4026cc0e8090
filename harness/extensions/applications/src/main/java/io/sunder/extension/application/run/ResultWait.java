package io.sunder.extension.application.run;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Decides when the results of an application that has consumed all of its input are final. */
final class ResultWait {
    /** The time for which results may follow the commit of their input. */
    private static final Duration AFTER_COMMIT = Duration.ofSeconds(15);

    /** The time for which results may follow the fetch or the send of their input. Kafka Connect flushes every 60 s. */
    private static final Duration AFTER_FETCH = Duration.ofSeconds(75);

    /**
     * By default, results must stay complete for this fraction of the time, because duplicates may still be on their
     * way.
     */
    private static final int COMPLETE_DIVISOR = 5;

    private final Optional<Duration> settle;
    private final IntSupplier suspensions;
    private int knownSuspensions;
    private Optional<?> last = Optional.empty();
    private Optional<Duration> changed = Optional.empty();
    private Optional<Duration> completed = Optional.empty();

    /** How certainly the application has finished its input. */
    enum Commitment {
        COMMITTED,
        /** Only its last records are not committed. Either it never commits them, or it is about to. */
        ALMOST,
        NONE
    }

    /** Takes the scenario's {@code settle}, and how often the harness has been suspended. */
    ResultWait(Optional<Duration> settle, IntSupplier suspensions) {
        this.suspensions = suspensions;
        this.settle = settle;
    }

    /**
     * Takes the next listing. If it is the last, returns for how long missing results have been awaited.
     *
     * @param now when the listing began
     * @param listed empty if the results could not be listed
     * @param complete whether every expected result is present
     */
    Optional<Duration> end(Duration now, Optional<?> listed, boolean complete, Commitment commitment) {
        int suspended = suspensions.getAsInt();
        if (suspended != knownSuspensions) {
            // The application's links run in the harness, so it could write no results meanwhile.
            knownSuspensions = suspended;
            changed = Optional.empty();
            completed = Optional.empty();
            return Optional.empty();
        }
        if (changed.isEmpty() || !last.equals(listed)) {
            last = listed;
            changed = Optional.of(now);
        }
        completed = complete ? completed.or(() -> Optional.of(now)) : Optional.empty();
        Duration forMissing = settle.orElse(commitment == Commitment.COMMITTED ? AFTER_COMMIT : AFTER_FETCH);
        Duration forDuplicates =
                settle.orElse((commitment == Commitment.NONE ? AFTER_FETCH : AFTER_COMMIT).dividedBy(COMPLETE_DIVISOR));
        return Optional.of(forMissing)
                .filter(any -> hasPassed(forMissing, changed, now) || hasPassed(forDuplicates, completed, now));
    }

    private static boolean hasPassed(Duration time, Optional<Duration> since, Duration now) {
        return since.filter(start -> now.minus(start).compareTo(time) >= 0).isPresent();
    }
}
