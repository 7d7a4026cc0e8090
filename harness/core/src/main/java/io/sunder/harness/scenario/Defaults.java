package io.sunder.harness.scenario;

import io.sunder.harness.fault.Roles;
import java.time.Duration;

/** The settings of brokers and clients where a scenario sets none, and the waits of the harness that depend on them. */
public enum Defaults {
    /** Short timeouts, with which a fault takes effect within a second or two, and few threads. */
    SUNDER(Duration.ofSeconds(60), Roles.DEFAULT_CHANGE_TIMEOUT),

    /**
     * Kafka's own defaults, except for the few settings that every run needs. A client may keep stale metadata for five
     * minutes, and then needs a request of 30 s. The ISR shrinks within 45 s, and a broker is fenced after 9 s.
     */
    KAFKA(Duration.ofMinutes(6), Duration.ofSeconds(60));

    private final Duration recoveryLimit;
    private final Duration roleTimeout;

    Defaults(Duration recoveryLimit, Duration roleTimeout) {
        this.recoveryLimit = recoveryLimit;
        this.roleTimeout = roleTimeout;
    }

    /** Returns the default of the scenario's {@code recovery-limit}. */
    public Duration recoveryLimit() {
        return recoveryLimit;
    }

    /** Returns how long a fault waits for a node to have the role that it targets. */
    public Duration roleTimeout() {
        return roleTimeout;
    }
}
