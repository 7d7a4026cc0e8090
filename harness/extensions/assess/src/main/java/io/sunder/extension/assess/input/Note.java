package io.sunder.extension.assess.input;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Printable;

/** One way in which the tested cluster differs from the user's files. The text is one printable line. */
public record Note(Kind kind, String text) {

    /** What was done to the configuration. */
    public enum Kind {
        /**
         * A setting that can lose data was not tested, or settings of Kafka could not be read. The assessment then does
         * not pass. The text begins with what is missing, and says after a semicolon how to state it.
         */
        UNTESTED,
        ASSUMED,
        SCALED,
        IGNORED
    }

    public Note {
        text = Printable.line(text);
    }

    /** Returns the kind in lower case. */
    public String label() {
        return YamlValue.keyword(kind);
    }
}
