package io.sunder.harness.search.trial;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.Arrays;

/**
 * The result of comparing one finding with a {@link Reference}.
 *
 * @param evidence a clause such as {@code 18 of 20 on your build, 0 of 20 on kafka:4.4.0}
 */
public record FindingAttribution(Kind kind, String evidence) {
    /** Whether the build under test has introduced a finding, from the worst answer to the best. */
    public enum Kind {
        /** The finding is more frequent on the build under test. */
        REGRESSION,
        /** The runs show neither. The finding fails the job. */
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

    static FindingAttribution undecided(String evidence) {
        return new FindingAttribution(Kind.UNDECIDED, evidence);
    }

    /** Returns a text such as {@code regression: 18 of 20 on your build, 0 of 20 on kafka:4.4.0}. */
    @Override
    public String toString() {
        return kind.json() + ": " + evidence;
    }
}
