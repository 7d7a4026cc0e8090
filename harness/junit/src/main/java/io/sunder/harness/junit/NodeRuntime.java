package io.sunder.harness.junit;

import java.util.Locale;

/** Where the nodes of a test run. */
public enum NodeRuntime {
    /** Processes where they work, and otherwise containers. */
    DEFAULT,
    /** Processes on this machine, which must run Linux. */
    PROCESS,
    /** Containers, which need Testcontainers among the dependencies. */
    DOCKER,
    /**
     * A deterministic simulation. It runs the scenario or the settings in full before the test method, whose only
     * parameter from Sunder may be {@link Run}. It needs the system property {@code sunder.home}.
     */
    SIMULATION;

    /** Returns the value of the option {@code --runtime}, or an empty text for the default. */
    String optionName() {
        return this == DEFAULT ? "" : name().toLowerCase(Locale.ROOT);
    }
}
