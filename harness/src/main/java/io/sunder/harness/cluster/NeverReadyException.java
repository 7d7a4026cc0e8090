package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;

/**
 * Nodes run, but did not serve by the deadline. Unlike other failures of a cluster, this may be a bug of the target. The message has the
 * end of the missing node's log.
 */
public final class NeverReadyException extends ClusterException {
    private static final long serialVersionUID = 1L;

    private final String summary;

    public NeverReadyException(String summary, String logs) {
        super(summary + "; " + logs);
        this.summary = summary;
    }

    /** What was missing, in one line. */
    public String summary() {
        return summary;
    }
}
