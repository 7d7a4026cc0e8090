package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.convert.ImportFormats;
import io.sunder.histories.convert.ImportResult;
import io.sunder.histories.history.ContractJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code sunder import}: converts the output of another tool to a history. */
@Command(
        name = "import",
        footer = {
            "",
            "Examples:",
            "  sunder import store/latest/history.edn -o history.jsonl.zst",
            "  sunder import producer.log consumer-1.log consumer-2.log -o history.jsonl --contract acks=1",
            "  sunder import --acknowledged sent.txt --read-back received.txt -o history.jsonl",
            "  sunder import --acknowledged sent.csv --fields value=id,outcome=ok --read-back ids.txt -o history.jsonl",
            "  kcat -C -J -b localhost:9092 -t orders -e | sunder import - -o history.jsonl",
            "",
            "Assumptions are reported on standard error, and explained in docs/contributing/contract/imports.md."
        })
public final class ImportCommand implements Runnable {
    @Parameters(paramLabel = "FILE", description = "The files to import; - is standard input.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private ValueListOptions lists = new ValueListOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            required = true,
            description = "The history to write: .jsonl, .jsonl.gz or .jsonl.zst; - is standard output.")
    private Path output = Path.of("-");

    @Option(
            names = "--contract",
            paramLabel = "FIELD=VALUE",
            description = "A guarantee of the target's configuration, such as acks=1, or of one topic, such as"
                    + " totals:cleanup-policy=compact; may be repeated.")
    private List<NameValue> contract = new ArrayList<>();

    /** Builds the description, which lists the registered import formats. */
    @Spec
    void describe(CommandSpec spec) {
        List<String> description = new ArrayList<>();
        description.add("Converts another tool's history or logs to a Sunder history.");
        description.add("Lists, and other logs with --fields or --pattern, need options. Supported formats:");
        ImportFormats.ALL.forEach(format -> description.add("  - " + format.description()));
        description.add("");
        spec.usageMessage().description(description.toArray(String[]::new));
    }

    @Override
    public void run() {
        if (files.isEmpty() && lists.all().isEmpty()) {
            throw new UsageException("nothing to import; give a FILE, or --acknowledged and --read-back");
        }
        lists.validate(files.stream());
        OutputFile.requireJsonLinesName(output);
        OutputFile.requireReplaceable(
                output,
                Stream.concat(files.stream(), lists.all().stream())
                        .map(InputFiles::existingPart)
                        .toList(),
                Set.of(FileKind.HISTORY));
        ObjectNode contractFields = UsageException.wrapInvalid(() -> ContractJson.parseFields(NameValue.map(contract)));
        write(lists.with(files.stream().map(InputFiles::one).toList()), contractFields, output);
    }

    /** Imports files, and prints the assumptions to standard error. */
    static void write(HistoryImport.Sources sources, ObjectNode contractFields, Path output) {
        OutputFile.write(output, out -> {
            ImportResult result = HistoryImport.run(sources, contractFields, out);
            result.notes().forEach(note -> System.err.println("sunder: note: " + note));
            System.err.println("sunder: " + result.events() + " events imported");
        });
    }
}
