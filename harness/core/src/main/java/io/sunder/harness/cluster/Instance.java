package io.sunder.harness.cluster;

/**
 * One instance of the application, across restarts, as selectors see it. Queries do not block, and may be one poll of
 * the supervisor old.
 */
public interface Instance {
    /** Returns the number, from 1. */
    int number();

    /** Returns the name in the trace and in messages, such as {@code instance-2}. */
    String name();

    /** Returns the machine on which it runs. */
    RunningProgram.Host host();

    /** Returns whether the instance has processes. */
    boolean isAlive();

    /** Returns whether it is alive, and neither paused nor stopping. */
    boolean isRunning();
}
