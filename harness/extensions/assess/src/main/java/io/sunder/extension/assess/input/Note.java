package io.sunder.extension.assess.input;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Printable;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/**
 * One way in which the tested cluster differs from the user's files. The text is one printable line.
 *
 * @param ofOwnRuns whether it describes the load or the faults of an assessment, and so not those of another scenario
 */
public record Note(Kind kind, String text, boolean ofOwnRuns) {

    /** What was done to the configuration. {@link Note#criterion} says for each kind whether it is only advice. */
    public enum Kind {
        /**
         * A setting that can lose data was not tested, or settings of Kafka could not be read. The assessment then does
         * not pass. The text begins with what is missing, and says after a semicolon how to state it.
         */
        UNTESTED,
        /** The files leave something open, and the text says what was tested. */
        ASSUMED,
        /** The test is smaller than the cluster, and has the same failure modes. */
        SCALED,
        /** It decides no guarantee, and creates no topic. */
        IGNORED
    }

    public Note {
        text = Printable.line(text);
    }

    public Note(Kind kind, String text) {
        this(kind, text, false);
    }

    /** Returns what the note contributes to the decision; empty if it is advice. */
    public Optional<Criterion> criterion() {
        return switch (kind) {
            case UNTESTED ->
                Optional.of(new Criterion.Untested("not assessed: " + StringUtils.substringBefore(text, ";")));
            case ASSUMED, SCALED, IGNORED -> Optional.empty();
        };
    }

    /** Returns the kind in lower case. */
    public String label() {
        return YamlValue.keyword(kind);
    }
}
