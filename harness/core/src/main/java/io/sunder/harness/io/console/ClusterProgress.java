package io.sunder.harness.io.console;

/**
 * Receives progress messages from slow steps, such as "downloading 12/47 kafka-raft-4.4.0.jar". May be called from
 * several threads, but never concurrently.
 */
@FunctionalInterface
public interface ClusterProgress {
    /** Reports one step, as a single line in the present tense. */
    void step(String line);

    /** Returns an instance that discards all messages. */
    static ClusterProgress silent() {
        return line -> {};
    }
}
