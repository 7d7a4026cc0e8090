package io.sunder.extension.assess.input;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the ways in which the tested cluster differs from the files. Not thread-safe. */
final class Notes {

    private final Set<Note> notes = new LinkedHashSet<>();
    private final Map<String, Set<String>> ignoredByReason = new TreeMap<>();

    /** See {@link Note.Kind#UNTESTED} for the form of the text. */
    void untested(String text) {
        notes.add(new Note(Note.Kind.UNTESTED, text));
    }

    long countUntested() {
        return notes.stream().filter(note -> note.kind() == Note.Kind.UNTESTED).count();
    }

    /** Describes a source of settings that could not be read. Its value is its name. */
    static String unread(DeclaredSetting source) {
        return (source.isFromVariable() ? "a file" : source.value()) + ", named at " + source.origin()
                + ", could not be read; put it into that file's folder, or add it to the files as a ConfigMap";
    }

    void assumed(String text) {
        notes.add(new Note(Note.Kind.ASSUMED, text));
    }

    void ofOwnRuns(Note.Kind kind, String text) {
        notes.add(new Note(kind, text, true));
    }

    void scaled(String text) {
        notes.add(new Note(Note.Kind.SCALED, text));
    }

    /** Adds a name to the list of those that are ignored for one reason. */
    void ignored(String name, String reason) {
        ignoredByReason.computeIfAbsent(reason, _ -> new TreeSet<>()).add(name);
    }

    List<Note> list() {
        List<Note> all = new ArrayList<>(notes);
        ignoredByReason.forEach(
                (reason, names) -> all.add(new Note(Note.Kind.IGNORED, reason + ": " + String.join(", ", names))));
        all.sort(Comparator.comparing(Note::kind));
        return all;
    }
}
