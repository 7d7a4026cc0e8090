package io.sunder.histories.explain;

import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.Printable;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The entries of the protocol trace that an {@link Explanation} shows, and the summary of the whole trace. */
public record MessageList(TraceSummary trace, List<Row> rows) {
    /** A smaller omission is apparent only from the sequence numbers. */
    private static final int MIN_SHOWN_OMISSION = 10;

    public MessageList {
        rows = List.copyOf(rows);
    }

    /** Why an entry is shown. */
    public enum Role {
        /** It is near another entry that is shown. */
        CONTEXT(' '),
        /** It proves the finding, or carries, commits or truncates the record. */
        EVIDENCE('*'),
        /** It is the faulty step, or the entry that was requested. */
        STEP('>');

        private final char mark;

        Role(char mark) {
            this.mark = mark;
        }
    }

    /**
     * One entry.
     *
     * @param from the sender, with the client id for a client; empty for an entry that is not a message
     * @param omittedBefore the number of entries about the same partition between the previous row and this one
     */
    public record Row(
            long sequence, long timeNanos, Role role, String from, String to, String text, long omittedBefore) {}

    /** Returns the section of the text form. */
    String toText() {
        if (trace.status() == TraceSummary.Status.ABSENT) {
            return "Messages: " + Printable.line(trace.describe()) + "\n";
        }
        StringBuilder text = new StringBuilder("Messages (selected from " + Printable.line(trace.describe()) + ")\n");
        if (rows.isEmpty()) {
            return text.append("  none concerns this\n").toString();
        }
        int width = rows.stream().mapToInt(row -> route(row).length()).max().orElseThrow();
        text.append("  message        time  (> marks the step, * its evidence)\n");
        for (Row row : rows) {
            if (row.omittedBefore() >= MIN_SHOWN_OMISSION) {
                text.append(String.format(Locale.ROOT, "%23s... %,d more%n", "", row.omittedBefore()));
            }
            String line = String.format(
                    Locale.ROOT,
                    "%c%8d %9.3f s  %s  %s",
                    row.role().mark,
                    row.sequence(),
                    row.timeNanos() / 1e9,
                    route(row) + " ".repeat(width - route(row).length()),
                    row.text());
            text.append(Printable.line(line)).append('\n');
        }
        return text.toString();
    }

    private static String route(Row row) {
        return row.from().isEmpty() ? "metadata" : row.from() + " -> " + row.to();
    }

    void addTo(ObjectNode explanation) {
        explanation.put("trace", trace.describe());
        ArrayNode messages = explanation.putArray("messages");
        for (Row row : rows) {
            messages.addObject()
                    .put("sequence", row.sequence())
                    .put("time", row.timeNanos())
                    .put("role", row.role().name().toLowerCase(Locale.ROOT))
                    .put("from", row.from())
                    .put("to", row.to())
                    .put("text", row.text());
        }
    }
}
