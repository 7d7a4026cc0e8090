package io.sunder.harness.junit;

import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.fault.nemesis.InjectedFault;
import java.util.List;

/** A fault that the test injected. Closing it heals it. */
public final class ActiveFault implements AutoCloseable {
    private final FaultScheduler nemesis;
    private final InjectedFault fault;

    ActiveFault(FaultScheduler nemesis, InjectedFault fault) {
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

    /** Heals the fault and waits until it is healed. Further calls have no effect. */
    public void heal() {
        nemesis.heal(fault.id());
    }

    @Override
    public void close() {
        heal();
    }
}
