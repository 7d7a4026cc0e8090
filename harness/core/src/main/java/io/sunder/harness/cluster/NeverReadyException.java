package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;

/**
 * Thrown when nodes are running but not serving by the deadline. Unlike other cluster failures, this may be a bug in
 * the target. The message includes the end of the affected node's log.
 */
public final class NeverReadyException extends ClusterException {
    private static final long serialVersionUID = 1L;

    private final String summary;

    public NeverReadyException(String summary, String logs) {
        super(summary + "; " + logs);
        this.summary = summary;
    }

    /** Returns the unmet condition, in one line. */
    public String summary() {
        return summary;
    }
}
