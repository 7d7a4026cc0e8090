package io.sunder.harness.decision;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import java.util.Optional;

/** How a finding counts. */
public enum FindingStatus {
    /** Nothing accepts it, so it fails the job. */
    NEW,
    /** The reference may have it too, so the job does not pass. It fails only if the finding is a loss. */
    PENDING,
    /** It is known only because the reference's release has the bug that was recognized. The first line counts it. */
    PRESUMED,
    /** The baseline lists it, or the reference has shown it. */
    KNOWN,
    /** The scenario's {@code expect} names it. */
    EXPECTED;

    /**
     * Classifies a finding.
     *
     * @param finding it has a ticket if the baseline lists it
     * @param answer empty if it was not compared with a reference
     */
    public static FindingStatus of(ViolationGroup finding, ExpectedVerdict expected, Optional<ReferenceAnswer> answer) {
        if (expected.accepts(finding.signature().anomaly())) {
            return EXPECTED;
        }
        // A recognized bug that is more frequent than on the reference is a regression, whatever the baseline says.
        boolean baselineDecides = answer.isEmpty()
                || !isComparable(finding)
                || (finding.isKnown() && finding.signature().bugs().isEmpty());
        if (baselineDecides) {
            return finding.isKnown() ? KNOWN : NEW;
        }
        return switch (answer.get()) {
            case REGRESSION, INCOMPARABLE -> NEW;
            case PENDING -> PENDING;
            case PRESUMED -> PRESUMED;
            case PRE_EXISTING -> KNOWN;
        };
    }

    /**
     * Returns whether a reference can excuse a finding. It cannot excuse one that the settings allow, because it runs
     * with the same settings.
     */
    public static boolean isComparable(ViolationGroup finding) {
        return !finding.signature().isAllowedBySettings();
    }

    /** Returns whether a finding is known or presumed. */
    public boolean isKnown() {
        return this == KNOWN || this == PRESUMED;
    }

    /** Returns whether a job with such a finding can pass. */
    public boolean isAccepted() {
        return isKnown() || this == EXPECTED;
    }
}
