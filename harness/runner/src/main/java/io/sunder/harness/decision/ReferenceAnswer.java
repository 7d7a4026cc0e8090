package io.sunder.harness.decision;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.Arrays;

/** What the comparison with a reference build has shown about a finding, from the worst answer to the best. */
public enum ReferenceAnswer {
    /** The finding is more frequent, or much larger, on the build under test. */
    REGRESSION,
    /** The reference cannot run the finding's scenario. */
    INCOMPARABLE,
    /** The runs so far do not decide. The next job continues. */
    PENDING,
    /** It is a recognized bug of the reference's release, but no run on the reference has shown it in this scenario. */
    PRESUMED,
    /** Runs on the reference have shown the finding too. */
    PRE_EXISTING;

    /** Returns the name in files and messages, such as {@code pre-existing}. */
    public String json() {
        return YamlValue.keyword(this);
    }

    /**
     * Returns the answer with this {@link #json} name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ReferenceAnswer of(String json) {
        return Arrays.stream(values())
                .filter(answer -> answer.json().equals(json))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown result of a comparison '" + json + "'"));
    }
}
