package io.sunder.harness.fault.node;

import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;

/** The extension that injects {@code kill}, {@code pause} and {@code stop} into the instances of an application. */
public interface InstanceFaults extends Extension {
    /** What is done to the instances. */
    enum Action {
        KILL,
        PAUSE,
        STOP
    }

    Injection injection(FaultContext context, Selector instances, Action action);

    /** Returns the extension. A scenario can select instances only if it is installed. */
    static InstanceFaults installed() {
        return Extensions.of(InstanceFaults.class).getFirst();
    }
}
