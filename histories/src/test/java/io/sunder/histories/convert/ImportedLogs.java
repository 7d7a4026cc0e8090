package io.sunder.histories.convert;

import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The result of importing small logs, with events in a short notation: {@code 0 ok poll [["poll",{"t-0":[[0,1]]}]]} is
 * an event of process 0. Additional fields follow as {@code group="g"}.
 */
record ImportedLogs(JsonNode header, List<String> events, List<String> notes, String text) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final List<String> SHOWN = List.of("index", "time", "process", "type", "f", "value", "client-id");

    /** Imports files, given as alternating names and contents, in order. */
    static ImportedLogs of(Path folder, String... namesAndTexts) throws IOException {
        List<HistorySource> files = new ArrayList<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            files.add(HistorySource.of(Files.writeString(folder.resolve(namesAndTexts[i]), namesAndTexts[i + 1])));
        }
        return of(new HistoryImport.Sources(files));
    }

    static ImportedLogs of(HistoryImport.Sources sources) throws IOException {
        StringWriter out = new StringWriter();
        ImportResult result = HistoryImport.run(sources, JsonNodeFactory.instance.objectNode(), out);
        List<JsonNode> lines =
                out.toString().lines().map(line -> JSON.readTree(line)).toList();
        return new ImportedLogs(
                lines.get(0),
                lines.subList(1, lines.size()).stream()
                        .map(ImportedLogs::row)
                        .filter(row -> !row.startsWith("nemesis info end-of-history"))
                        .toList(),
                result.notes(),
                out.toString());
    }

    private static String row(JsonNode row) {
        StringBuilder text = new StringBuilder();
        text.append(row.get("process").asString())
                .append(' ')
                .append(row.get("type").asString());
        text.append(' ').append(row.get("f").asString()).append(' ').append(row.get("value"));
        Map<String, JsonNode> others = new TreeMap<>();
        row.properties().stream()
                .filter(field -> !SHOWN.contains(field.getKey()))
                .forEach(field -> others.put(field.getKey(), field.getValue()));
        others.forEach(
                (name, value) -> text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }

    /** Returns a field of the contract. */
    String contractField(String field) {
        return header.get("contract").path(field).asString("");
    }

    /** Returns whether sends are recorded. */
    boolean hasSends() {
        return header.get("expect").path("sends").asBoolean(true);
    }

    /** Returns the time of the i-th event in milliseconds. */
    long millis(int i) {
        return JSON.readTree(text.lines().skip(i + 1L).findFirst().orElseThrow())
                        .get("time")
                        .asLong()
                / 1_000_000;
    }
}
