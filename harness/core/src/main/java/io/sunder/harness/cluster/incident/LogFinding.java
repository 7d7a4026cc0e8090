package io.sunder.harness.cluster.incident;

import java.time.Instant;
import java.util.OptionalLong;

/**
 * A loss or a failure that server logs show.
 *
 * @param subject a partition or a log directory; empty if the finding concerns the whole node
 * @param node the node's id, or -1 if its log does not name it
 * @param offset the first offset that is affected, if there is one
 * @param summary a clause that can be the first line of a report
 * @param circumstances what follows the time in the full description: empty, or a text with its leading punctuation
 */
public record LogFinding(
        Kind kind, String subject, int node, Instant time, OptionalLong offset, String summary, String circumstances) {

    /** The kinds of findings, the most serious first. */
    public enum Kind {
        /** Offsets below a logged high watermark were removed, or a new leader lacked them. */
        LOSS("lost"),
        /** A partition continued from a log that had lost writes in a crash. */
        PROBABLE_LOSS("probable"),
        UNCLEAN_ELECTION("election"),
        /** A partition continued from a recovered log, and nothing shows whether that had lost writes. */
        POSSIBLE_LOSS("possible"),
        FAILED_DISK("disk"),
        FATAL_EXIT("exit"),
        /** A thread had an uncaught exception or an error of the JVM, and its node may have continued without it. */
        FAILED_THREAD("thread"),
        /** A starting broker removed a damaged batch and all that followed, or had a shorter log than before. */
        RECOVERY_CUT("recovery"),
        /** A follower removed offsets that its leader did not have, and that may or may not have been committed. */
        TRUNCATION("removed"),
        UNCLEAN_SHUTDOWN("crash");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Returns the word that precedes the findings of this kind in a terminal. */
        public String label() {
            return label;
        }
    }

    /** Returns the summary, the time and the circumstances. */
    public String describe() {
        return summary + "; at " + time + circumstances;
    }
}
