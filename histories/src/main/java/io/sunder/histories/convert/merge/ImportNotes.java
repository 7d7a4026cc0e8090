package io.sunder.histories.convert.merge;

import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent.Note;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The messages of an import. Missing evidence and alarms are also written to the history, so that the verdict has them.
 */
public final class ImportNotes {
    private static final int MAX_EXCERPT_LENGTH = 80;

    private static final int MAX_ALARMS = 10;
    private static final int MAX_ALARM_LENGTH = 300;

    private final Map<String, Long> notes = new TreeMap<>();
    private final Map<String, MissingEvidence> missing = new LinkedHashMap<>();
    private final List<String> alarms = new ArrayList<>();
    private long omittedAlarms;

    /** Adds a note. Repeated notes are printed once, with a count. */
    public void note(String note) {
        notes.merge(note, 1L, Long::sum);
    }

    /** Adds missing evidence, unless there is some for the same part. */
    public void missing(MissingEvidence evidence) {
        missing.putIfAbsent(evidence.what(), evidence);
    }

    /** Adds a problem that the tool which wrote a file found itself. */
    void alarm(String file, String text) {
        if (alarms.size() == MAX_ALARMS) {
            omittedAlarms++;
        } else {
            alarms.add(file + ": "
                    + (text.length() > MAX_ALARM_LENGTH ? text.substring(0, MAX_ALARM_LENGTH) + "..." : text));
        }
    }

    private List<String> alarms() {
        List<String> all = new ArrayList<>(alarms);
        if (omittedAlarms > 0) {
            all.add(omittedAlarms + " more of the same kind");
        }
        return all;
    }

    /** Writes the missing evidence and alarms as events. */
    public void write(ImportedEvents out) {
        missing.values().forEach(evidence -> out.fault(evidence.f(), EventJson.write(evidence)));
        if (!alarms.isEmpty()) {
            Note note = new Note(NoteKind.ALARM, alarms());
            out.fault(note.f(), EventJson.write(note));
        }
    }

    /** Returns all messages for the user. */
    public List<String> messages() {
        List<String> messages = new ArrayList<>();
        alarms().forEach(alarm ->
                messages.add("the tool itself reported a problem, so the history cannot be valid: " + alarm));
        missing.values().forEach(evidence -> messages.add("warning: " + evidence.describe()));
        notes.forEach((note, count) -> messages.add(count > 1 ? count + " times: " + note : note));
        return messages;
    }

    /** Shortens a text for a message. */
    public static String excerpt(String text) {
        return text.length() <= MAX_EXCERPT_LENGTH ? text : text.substring(0, MAX_EXCERPT_LENGTH) + "...";
    }
}
