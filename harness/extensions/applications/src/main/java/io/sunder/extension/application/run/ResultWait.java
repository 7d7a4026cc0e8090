package io.sunder.extension.application.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Decides when the results of an application that has consumed all of its input are final. */
final class ResultWait {
    /**
     * The time for which a result may follow its input. It exceeds the 60 s after which Kafka Connect flushes, and two
     * request timeouts of a producer.
     */
    private static final Duration LONG = Duration.ofSeconds(75);

    /** The time for which results that nobody misses may still change the verdict. Every healthy run spends it. */
    private static final Duration MEDIUM = Duration.ofSeconds(15);

    /** The time for which duplicates are awaited only to be counted. */
    private static final Duration SHORT = Duration.ofSeconds(3);

    private final boolean forbidsDuplicates;
    private final Optional<Duration> settle;
    private final IntSupplier suspensions;
    private int knownSuspensions;
    private Optional<?> last = Optional.empty();
    private Optional<Duration> changed = Optional.empty();
    private Optional<Duration> completed = Optional.empty();

    /** The longest time for which incomplete results were unchanged before they changed again. */
    private Duration longestPause = Duration.ZERO;

    /** Whether the expected results are present. */
    enum Presence {
        ALL,
        /** None is known to be missing, but only a fault-free run can tell. */
        UNKNOWN,
        SOME_MISSING
    }

    /** How certainly the application has finished its input. */
    enum Commitment {
        COMMITTED,
        /** Only its last records are not committed. Either it never commits them, or it is about to. */
        ALMOST,
        NONE
    }

    /**
     * Starts a wait.
     *
     * @param settle the scenario's time, which replaces all others
     * @param forbidsDuplicates whether a duplicate can be a violation
     * @param suspensions how often the harness has been suspended
     */
    ResultWait(Optional<Duration> settle, boolean forbidsDuplicates, IntSupplier suspensions) {
        this.forbidsDuplicates = forbidsDuplicates;
        this.suspensions = suspensions;
        this.settle = settle;
    }

    /**
     * Takes the next listing. If it is the last, returns for how long further results have been awaited.
     *
     * @param now when the listing began
     * @param listed empty if the results could not be listed
     */
    Optional<Duration> end(Duration now, Optional<?> listed, Presence presence, Commitment commitment) {
        int suspended = suspensions.getAsInt();
        if (suspended != knownSuspensions) {
            // The application's links run in the harness, so it could write no results meanwhile.
            knownSuspensions = suspended;
            changed = Optional.empty();
            completed = Optional.empty();
            return Optional.empty();
        }
        if (changed.isEmpty() || !last.equals(listed)) {
            if (completed.isEmpty()) {
                longestPause = Collections.max(List.of(longestPause, now.minus(changed.orElse(now))));
            }
            last = listed;
            changed = Optional.of(now);
        }
        completed = presence == Presence.ALL ? completed.or(() -> Optional.of(now)) : Optional.empty();
        Duration wait = settle.orElseGet(() -> byDefault(presence, commitment));
        return hasPassed(wait, presence == Presence.ALL ? completed : changed, now)
                ? Optional.of(wait)
                : Optional.empty();
    }

    private Duration byDefault(Presence presence, Commitment commitment) {
        return switch (presence) {
            case ALL -> forbidsDuplicates ? extended() : commitment == Commitment.NONE ? MEDIUM : SHORT;
            case UNKNOWN -> commitment == Commitment.COMMITTED ? extended() : LONG;
            case SOME_MISSING -> LONG;
        };
    }

    /** An application that has paused between its results, as a periodic relay does, may pause again. */
    private Duration extended() {
        return Collections.max(List.of(MEDIUM, Collections.min(List.of(LONG, longestPause.multipliedBy(2)))));
    }

    private static boolean hasPassed(Duration time, Optional<Duration> since, Duration now) {
        return since.filter(start -> now.minus(start).compareTo(time) >= 0).isPresent();
    }
}
