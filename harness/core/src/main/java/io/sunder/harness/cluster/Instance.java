package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.util.OptionalInt;

/**
 * One instance of the application, across restarts, as faults see it. Changes are serialized, and throw {@link
 * ClusterException} if they fail. Queries do not block, and may be one poll of the supervisor old.
 */
public interface Instance {
    /** The state of an instance's processes. */
    enum State {
        RUNNING,
        PAUSED,
        /** It has received SIGTERM, and has not exited yet. */
        STOPPING,
        /** It has not been started, or was terminated by Sunder. */
        STOPPED,
        /** It has exited by itself. */
        EXITED
    }

    /** Returns the number, from 1. */
    int number();

    /** Returns the name in the trace and in messages, such as {@code instance-2}. */
    String name();

    /** Returns the name followed by that of its program, if the application has several. */
    String describe();

    /** Returns the machine on which it runs. */
    RunningProgram.Host host();

    State state();

    /** Returns whether the instance has processes. */
    boolean isAlive();

    /** Returns the exit status; empty while the instance is alive, and if it was killed. */
    OptionalInt exitStatus();

    /** Returns the number of connections on its links, whichever process holds them. Sunder's own do not count. */
    long connections();

    /** Returns the number of connections on its links that a signal to its processes does not reach. */
    long connectionsOfOtherProcesses();

    /** Starts the instance unless it is alive. */
    void start();

    /** Kills all processes of the instance (SIGKILL), and waits for them to exit. */
    void kill();

    /** Sends SIGTERM without waiting. */
    void terminate();

    /** Kills the instance if it has not exited after {@link #terminate}. */
    void killIfStopping();

    /** Suspends all processes of the instance, and returns once they are suspended. */
    void pause();

    /** Resumes the instance if it is paused. */
    void resume();
}
