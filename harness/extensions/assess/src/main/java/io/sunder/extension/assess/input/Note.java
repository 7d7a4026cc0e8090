package io.sunder.extension.assess.input;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Printable;

/** One way in which the tested cluster differs from the user's files. The text is one printable line. */
public record Note(Kind kind, String text) {

    /** What was done to the configuration. */
    public enum Kind {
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
