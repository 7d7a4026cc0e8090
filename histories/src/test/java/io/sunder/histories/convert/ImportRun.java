package io.sunder.histories.convert;

import io.sunder.histories.Histories;
import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Imports texts as {@code sunder import} does, and checks the result. */
public final class ImportRun {
    /** The line with which a verifiable producer ends. */
    static final String TOOL_DATA = "{\"timestamp\":2000,\"name\":\"tool_data\"}\n";

    private final Path folder;
    private final List<HistorySource> files = new ArrayList<>();
    private final List<ListFile> lists = new ArrayList<>();
    private final ObjectNode contract = JsonNodeFactory.instance.objectNode();
    private Charset charset = StandardCharsets.UTF_8;
    private int count;
    private boolean waived;

    /** Starts an import of files whose contents are the objects' texts. */
    public ImportRun(Path folder, Object... texts) throws IOException {
        this.folder = folder;
        for (Object text : texts) {
            files.add(source(text.toString()));
        }
    }

    private HistorySource source(String text) throws IOException {
        return HistorySource.of(Files.writeString(folder.resolve("input-" + ++count), text, charset));
    }

    /** Sets the encoding of the lists that follow. */
    ImportRun inCharset(Charset next) {
        charset = next;
        return this;
    }

    ImportRun acknowledged(String... lines) throws IOException {
        lists.add(new ListFile(Kind.ACKNOWLEDGED, source(String.join("\n", lines)), Optional.empty()));
        return this;
    }

    ImportRun readBack(String... lines) throws IOException {
        lists.add(new ListFile(Kind.READ_BACK, source(String.join("\n", lines)), Optional.empty()));
        return this;
    }

    ImportRun partialReadBack(String... lines) throws IOException {
        lists.add(new ListFile(Kind.PARTIAL_READ_BACK, source(String.join("\n", lines)), Optional.empty()));
        return this;
    }

    /** Adds a file with options as on the command line, such as {@code "--fields", "value=id"}. */
    ImportRun described(Kind kind, String text, String... options) throws IOException {
        List<String> words = List.of(options);
        Function<String, Optional<String>> option =
                name -> words.contains(name) ? Optional.of(words.get(words.indexOf(name) + 1)) : Optional.empty();
        FieldLayout layout = FieldLayout.parse(
                option.apply("--fields"), option.apply("--pattern"), option.apply("--ok"), option.apply("--only"));
        lists.add(new ListFile(kind, source(text), Optional.of(layout)));
        return this;
    }

    ImportedLogs imported() throws IOException {
        return ImportedLogs.of(new HistoryImport.Sources(files, lists));
    }

    public ImportRun contract(String field, String value) {
        contract.put(field, value);
        return this;
    }

    public ImportRun idempotent() {
        contract.put("idempotence", true);
        return this;
    }

    /** Waives missing evidence. */
    public ImportRun waived() {
        waived = true;
        return this;
    }

    public Verdict verdict() throws IOException {
        StringWriter out = new StringWriter();
        HistoryImport.run(new HistoryImport.Sources(files, lists), contract, out);
        return Histories.check(
                Files.writeString(folder.resolve("imported.jsonl"), out.toString()),
                Requirements.DEFAULT.allowingMissingEvidence(waived));
    }

    /** Returns the outcome and the violations, such as {@code invalid, 2 lost-write}. */
    public String result() throws IOException {
        return summary(verdict());
    }

    static String summary(Verdict verdict) {
        return verdict.outcome().json()
                + verdict.violations().stream()
                        .map(found -> ", " + found.count() + " " + found.kind().json())
                        .collect(Collectors.joining());
    }

    /** Returns the output of the console consumer for records of partition 0 in the form {@code OFFSET=VALUE}. */
    static String console(String... records) {
        return Arrays.stream(records)
                .map(record -> "Partition:0\tOffset:" + record.replace('=', '\t') + "\n")
                .collect(Collectors.joining());
    }

    /** Returns a line of {@code kcat -J} for the topic {@code stock}. The value {@code null} is a tombstone. */
    public static String kcat(int partition, long offset, String key, String value) {
        return "{\"topic\":\"stock\",\"partition\":" + partition + ",\"offset\":" + offset + ",\"ts\":"
                + (1000 + offset) + ",\"key\":\"" + key + "\",\"payload\":"
                + (value.equals("null") ? value : '"' + value + '"') + "}\n";
    }

    /** Returns the verifiable producer's lines for the values {@code v0}, {@code v1} and so on, in rotation. */
    static String producer(int values, int partitions) {
        return IntStream.range(0, values)
                .mapToObj(n -> "{\"timestamp\":" + (1000 + n) + ",\"name\":\"producer_send_success\",\"key\":null,"
                        + "\"value\":\"v" + n + "\",\"topic\":\"stock\",\"partition\":" + n % partitions
                        + ",\"offset\":"
                        + n / partitions + "}\n")
                .collect(Collectors.joining("", "", TOOL_DATA));
    }
}
