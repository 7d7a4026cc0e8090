package io.sunder.histories.convert;

import java.util.List;

/**
 * A file format that {@code sunder import} reads. Each format has one class, listed in {@link ImportFormats}. The
 * format is detected from a file's first lines, never from its name.
 */
public abstract sealed class ImportFormat permits SavedHistory, CsvImport, ClientLog {
    private final String name;
    private final String description;
    private final String source;

    ImportFormat(String name, String description, String source) {
        this.name = name;
        this.description = description;
        this.source = source;
    }

    /** Returns the format's name, as written to the header of an imported history. */
    public final String name() {
        return name;
    }

    /** Returns a short description of the format. */
    public final String description() {
        return description;
    }

    /** Returns the origin of such files, or the command line that produces the most checkable data. */
    public final String source() {
        return source;
    }

    /** Returns whether a file that starts with these non-blank lines has this format. */
    public abstract boolean matches(List<String> firstLines);
}
