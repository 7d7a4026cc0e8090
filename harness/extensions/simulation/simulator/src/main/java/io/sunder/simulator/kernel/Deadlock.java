package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.JdkInternals;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Finds a cycle of threads in which each waits, without a timeout, for a monitor or an exclusive lock of the next. */
final class Deadlock {
    private Deadlock() {}

    /** Describes the cycle that a thread has closed by starting to wait, if there is one. */
    static Optional<String> of(SimulatedThread waiting) {
        Optional<SimulatedThread> next = blockerOf(waiting);
        if (next.isEmpty()) {
            return Optional.empty();
        }
        Set<SimulatedThread> chain = new LinkedHashSet<>(List.of(waiting));
        while (next.isPresent() && chain.add(next.get())) {
            next = blockerOf(next.get());
        }
        return next.filter(waiting::equals)
                .map(first -> chain.stream()
                        .map(SimulatedThread::toString)
                        .collect(Collectors.joining(" waits for ", "deadlock: ", " waits for " + first)));
    }

    private static Optional<SimulatedThread> blockerOf(SimulatedThread thread) {
        if (!thread.isWaitingIndefinitely()) {
            return Optional.empty();
        }
        if (LockSupport.getBlocker(thread.thread()) instanceof AbstractOwnableSynchronizer lock) {
            return Optional.ofNullable(JdkInternals.owner(lock)).map(Fiber::of).map(SimulatedThread.class::cast);
        }
        return thread.process().simulation().monitors().blockerOf(thread);
    }
}
