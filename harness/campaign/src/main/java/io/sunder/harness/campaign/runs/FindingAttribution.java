package io.sunder.harness.campaign.runs;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.Arrays;

/**
 * The result of comparing the violations that have one cause with a reference build.
 *
 * @param cause a text such as {@code premature-commit in orders}
 * @param evidence a clause such as {@code 6 of 6 on your build (9 lost-write), 0 of 7 on kafka:4.4.0}
 */
public record FindingAttribution(Kind kind, String cause, String evidence) {

    /** Whether the build under test has introduced a finding, from the worst answer to the best. */
    public enum Kind {
        /** The finding is more frequent, or much larger, on the build under test. It fails the job. */
        REGRESSION,
        /** The reference cannot run the finding's scenario. It fails the job, as it would without a reference. */
        INCOMPARABLE,
        /** The runs so far do not decide. The job neither passes nor fails, and the next one continues. */
        UNDECIDED,
        /** The reference has the finding too, so it does not fail the job. */
        PRE_EXISTING;

        /** Returns the name in files and messages, such as {@code pre-existing}. */
        public String json() {
            return YamlValue.keyword(this);
        }

        static Kind of(String json) {
            return Arrays.stream(values())
                    .filter(kind -> kind.json().equals(json))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown result of a comparison '" + json + "'"));
        }
    }

    /** Returns the kind, the cause and the evidence. */
    @Override
    public String toString() {
        return kind.json() + ": " + cause + ": " + evidence;
    }
}
