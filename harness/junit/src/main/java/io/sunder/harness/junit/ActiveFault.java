package io.sunder.harness.junit;

import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.fault.nemesis.InjectedFault;
import java.util.List;

/** A fault that the test injected. Closing it heals it. */
public final class ActiveFault implements AutoCloseable {
    private final FaultScheduler nemesis;
    private final InjectedFault fault;
    private final Waits waits;

    ActiveFault(FaultScheduler nemesis, InjectedFault fault, Waits waits) {
        this.waits = waits;
        this.nemesis = nemesis;
        this.fault = fault;
    }

    /** Returns the fault's id, as used in the history and the verdict. */
    public String id() {
        return fault.id();
    }

    /** Returns the affected nodes or links, such as {@code broker-2} or {@code 2>1}. */
    public List<String> targets() {
        return fault.targets();
    }

    /**
     * Waits until the fault has demonstrably had an effect, such as a reset connection, and returns this fault.
     *
     * @throws org.opentest4j.AssertionFailedError if it has had none after two minutes
     */
    public ActiveFault awaitEffect() {
        waits.until(
                "an effect of " + id(),
                Waits.TIMEOUT,
                () -> nemesis.injected().stream()
                        .filter(one -> one.id().equals(id()))
                        .findFirst()
                        .orElseThrow(),
                now -> now.witness().isPresent(),
                Waits::describe);
        return this;
    }

    /** Heals the fault and waits until it is healed. Further calls have no effect. */
    public void heal() {
        nemesis.heal(fault.id());
    }

    @Override
    public void close() {
        heal();
    }
}
