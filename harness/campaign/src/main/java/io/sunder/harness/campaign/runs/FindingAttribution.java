package io.sunder.harness.campaign.runs;

import io.sunder.harness.decision.ReferenceAnswer;

/**
 * The result of comparing the violations that have one cause with a reference build.
 *
 * @param cause the name of their {@link FindingCause}
 * @param evidence a clause such as {@code 6 of 6 on your build (9 lost-write), 0 of 7 on kafka:4.4.0}
 */
public record FindingAttribution(ReferenceAnswer kind, String cause, String evidence) {

    /** Returns the kind, the cause and the evidence. */
    @Override
    public String toString() {
        return kind.json() + ": " + cause + ": " + evidence;
    }
}
