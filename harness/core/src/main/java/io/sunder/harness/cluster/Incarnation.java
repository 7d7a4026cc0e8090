package io.sunder.harness.cluster;

import io.sunder.harness.broker.Target;
import java.util.OptionalInt;

/**
 * One execution of a node, from start to exit.
 *
 * @param number how often the node has been started, including this time; 0 before the first start
 * @param target the program that the node runs or will run
 * @param process identifies the incarnation in messages, such as {@code process 4711}
 * @param status the exit status, which is 128 plus the signal number after a signal; empty if running or unknown
 */
public record Incarnation(int number, Target target, String process, OptionalInt status) {
    /** The exit status after SIGKILL. */
    public static final int KILLED = 137;

    /** Returns whether the process exited without being killed. */
    public boolean exitedWithoutKill() {
        return status.isPresent() && status.getAsInt() != KILLED;
    }
}
