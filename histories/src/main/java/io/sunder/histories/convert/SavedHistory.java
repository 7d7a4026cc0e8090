package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportedEvents;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.SourceProfile;
import io.sunder.histories.history.read.BoundedTree;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.read.ValueIds;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Imports an existing history: one of Jepsen's Kafka workload in EDN, or one of Sunder. All fields are preserved. */
final class SavedHistory extends ImportFormat {
    /** Matches an EDN or JSON map with a {@code process} or {@code format} field, optionally after a bracket or tag. */
    private static final Pattern ROW = Pattern.compile(
            "[\\s,\\[(]*(#[\\w.]+\\s*)?\\{\\s*("
                    + ":.*:(process|format)[\\s,].*|:(process|format)[\\s,].*|(\".*)?\"(process|format)\"\\s*:.*)",
            Pattern.DOTALL);

    /** A map may span several lines. */
    private static final int MAX_LINES_PER_ROW = 10;

    SavedHistory() {
        super(
                "jepsen",
                "a history in EDN or JSON Lines, such as history.edn of Jepsen's Kafka workload",
                "a run of Jepsen: store/latest/history.edn");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        String row = firstLines.stream()
                .filter(line -> !line.startsWith(";"))
                .limit(MAX_LINES_PER_ROW)
                .collect(Collectors.joining("\n"));
        return ROW.matcher(row).matches();
    }

    /** Validates and copies a history. Throws {@link HistoryException} if it is malformed. */
    static ImportResult copy(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
        HistoryReader.read(source, new PartitionIds(), new ValueIds(), new HistoryVisitor() {});
        Copy copy = new Copy(source, contractOverrides, out);
        List<String> notes = new ArrayList<>();
        Rows.forEach(source, copy).ifPresent(reason -> notes.add("the history is truncated: " + reason));
        if (copy.events == 0) {
            notes.add("the history contains no events");
        }
        return new ImportResult(copy.events, notes);
    }

    private static final class Copy implements Rows.Handler {
        private final HistorySource source;
        private final ObjectNode contractOverrides;
        private final RowWriter out;
        private long events;

        Copy(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
            this.source = source;
            this.contractOverrides = contractOverrides;
            this.out = out;
        }

        @Override
        public void row(JsonParser parser, boolean first) {
            if (first) {
                first(BoundedTree.read(parser));
            } else {
                out.row(parser);
                events++;
            }
        }

        private void first(JsonNode node) {
            if (node.equals(SourceProfile.jepsenHeader())) {
                out.row(ImportedEvents.header(SourceProfile.JEPSEN, List.of(source), contractOverrides));
                return;
            }
            if (!node.has("format")) {
                out.row(ImportedEvents.header("history", List.of(source), contractOverrides));
                events++;
            } else if (!contractOverrides.isEmpty()) {
                throw new MalformedEventException(
                        "the header of the history already specifies a contract; another contract cannot be given");
            }
            out.row(node);
        }
    }
}
