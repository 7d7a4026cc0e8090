package io.sunder.harness.junit;

import io.sunder.harness.io.yaml.DurationText;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.opentest4j.AssertionFailedError;

/** Waits on the test's thread. An interruption becomes an unchecked exception, and the thread stays interrupted. */
final class Waits {

    /** Longer than Kafka's default session of a consumer, and than that of a follower in the ISR. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Work that may block. */
    interface Blocking<T> {
        T get() throws InterruptedException;
    }

    private Waits() {}

    static <T> T unchecked(Blocking<T> work) {
        try {
            return work.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    /**
     * Returns the first state that meets a condition.
     *
     * @param problem describes the last state, if none does
     * @throws AssertionFailedError after the timeout
     */
    static <T> T until(Duration timeout, Supplier<T> state, Predicate<T> condition, Function<T, String> problem) {
        T last = lastState(timeout, state, condition);
        if (condition.test(last)) {
            return last;
        }
        throw new AssertionFailedError("after " + DurationText.format(timeout) + ", " + problem.apply(last));
    }

    /** Returns the first state that meets a condition, or else the state after the timeout. */
    static <T> T lastState(Duration timeout, Supplier<T> state, Predicate<T> condition) {
        try {
            return Awaitility.await()
                    .atMost(timeout.plus(POLL_INTERVAL))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .until(state::get, condition);
        } catch (ConditionTimeoutException e) {
            return state.get();
        }
    }
}
