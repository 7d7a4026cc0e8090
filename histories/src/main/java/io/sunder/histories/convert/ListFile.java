package io.sunder.histories.convert;

import io.sunder.histories.history.read.HistorySource;
import java.util.Optional;

/**
 * A file of which the user says what it lists.
 *
 * @param layout where the fields of its lines are; empty for a plain list, whose lines are the values
 */
public record ListFile(Kind kind, HistorySource source, Optional<FieldLayout> layout) {
    /** What a file lists. */
    public enum Kind {
        ACKNOWLEDGED("acknowledged", "the values that were acknowledged"),
        /** All such files together are a complete read. */
        READ_BACK("read-back", "all values in the topic"),
        PARTIAL_READ_BACK("partial-read-back", "the values of an incomplete read");

        private final String format;
        private final String content;

        Kind(String format, String content) {
            this.format = format;
            this.content = content;
        }

        String format() {
            return format;
        }

        String content() {
            return content;
        }

        /** Returns the command-line option that names such a file. */
        public String option() {
            return "--" + format;
        }
    }
}
