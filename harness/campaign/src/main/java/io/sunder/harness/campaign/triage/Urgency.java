package io.sunder.harness.campaign.triage;

/** How soon a finding needs its next run for the comparison with a reference, the soonest first. */
public enum Urgency {
    /** A regression is likely. */
    LIKELY(Triage.SHARE),
    /** So far, its scenario has shown the finding often on the build under test, and never on the reference. */
    AHEAD(Triage.SHARE),
    /** The first runs, which show whether the finding repeats. */
    FIRST(Triage.SHARE),
    /** Nothing hints at a regression. The smaller share saves time for later findings. */
    PENDING(0.15),
    /** It is a recognized bug, whose rate is still being compared. A hunt finds about a dozen such bugs. */
    PRESUMED(0.05),
    /**
     * It is an outage, and the reference has had a longer one in another scenario. A third of a hunt's episodes have
     * such an outage, because a failover waits for a timeout.
     */
    COMMON_OUTAGE(0.03);

    /** A run with this urgency starts only while all such runs have used less than this fraction of the time so far. */
    final double share;

    Urgency(double share) {
        this.share = share;
    }

    /** Returns whether the run comes before any shrinking, because it may decide the job's result. */
    boolean isHighPriority() {
        return compareTo(FIRST) <= 0;
    }
}
