package io.sunder.harness.junit;

import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.histories.history.LinkNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.opentest4j.AssertionFailedError;

/** Waits on the test's thread. An interruption becomes an unchecked exception, and the thread stays interrupted. */
final class Waits {

    /** Longer than Kafka's defaults for {@code session.timeout.ms} and {@code replica.lag.time.max.ms}. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Work that may block. */
    interface Blocking<T> {
        T get() throws InterruptedException;
    }

    private final Consumer<String> log;
    private final Supplier<List<InjectedFault>> faults;

    /** Creates the waits of a run that has these faults. Long waits are reported to the log. */
    Waits(Consumer<String> log, Supplier<List<InjectedFault>> faults) {
        this.log = log;
        this.faults = faults;
    }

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
     * @param goal completes the words "waiting for"
     * @param describe describes a state in the log and in the failure
     * @throws AssertionFailedError after the timeout, with the states that were seen and the active faults
     */
    <T> T until(
            String goal, Duration timeout, Supplier<T> state, Predicate<T> condition, Function<T, String> describe) {
        Wait wait = new Wait(goal, log, System::nanoTime);
        T last = poll(wait, timeout, state, condition, describe);
        if (condition.test(last)) {
            return last;
        }
        List<String> lines = new ArrayList<>(wait.timedOut(timeout));
        List<String> active = faults.get().stream()
                .filter(fault -> fault.ended().isEmpty())
                .map(fault -> "active fault: " + describe(fault))
                .toList();
        lines.addAll(active.isEmpty() ? List.of("no fault is active") : active);
        throw new AssertionFailedError(String.join("\n", lines));
    }

    /** Like {@link #until}, but returns the last state after the timeout. */
    <T> T lastState(
            String goal, Duration timeout, Supplier<T> state, Predicate<T> condition, Function<T, String> describe) {
        return poll(new Wait(goal, log, System::nanoTime), timeout, state, condition, describe);
    }

    private static <T> T poll(
            Wait wait, Duration timeout, Supplier<T> state, Predicate<T> condition, Function<T, String> describe) {
        Supplier<T> look = () -> {
            T now = state.get();
            wait.see(describe.apply(now), condition.test(now));
            return now;
        };
        try {
            return Awaitility.await()
                    .atMost(timeout.plus(POLL_INTERVAL))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .until(look::get, condition);
        } catch (ConditionTimeoutException e) {
            return look.get();
        }
    }

    /** Returns the kind, the targets and the effect of a fault. */
    static String describe(InjectedFault fault) {
        return fault.kind() + " on "
                + fault.targets().stream().map(LinkNames::printed).collect(Collectors.joining(", "))
                + fault.witness().map(effect -> " (" + effect + ")").orElse(" has had no effect");
    }
}
