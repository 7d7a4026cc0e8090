package io.sunder.harness.cli;

import io.sunder.harness.cli.Converters.NameValue;
import io.sunder.histories.convert.HistoryImport;
import io.sunder.histories.convert.ImportFormats;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.HistorySource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code sunder import}: converts the output of another tool to a history. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  sunder import store/latest/history.edn -o history.jsonl.zst",
            "  sunder import producer.log consumer-1.log consumer-2.log -o history.jsonl --contract acks=1",
            "  sunder import --acknowledged sent.txt --read-back received.txt -o history.jsonl",
            "  kcat -C -J -b localhost:9092 -t orders -e | sunder import - -o history.jsonl",
            "",
            "Assumptions are reported on standard error, and explained in docs/reference/import-export.md."
        })
final class ImportCommand implements Callable<Integer> {
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The files to import; - is standard input.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--acknowledged",
            paramLabel = "LIST",
            description = "A file of values that were sent and acknowledged, one per line; may be repeated.")
    private List<Path> acknowledged = new ArrayList<>();

    @Option(
            names = "--read-back",
            paramLabel = "LIST",
            description = "A file of values that were read back, one per line; may be repeated.")
    private List<Path> readBack = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "HISTORY",
            required = true,
            description = "The history to write: .jsonl, .jsonl.gz or .jsonl.zst; - is standard output.")
    private Path output = Path.of("-");

    @Option(
            names = "--contract",
            paramLabel = "FIELD=VALUE",
            description = "A guarantee of the target's configuration, such as acks=1; may be repeated.")
    private List<NameValue> contract = new ArrayList<>();

    /** Builds the description, which lists the registered import formats. */
    @Spec
    void setCommand(CommandSpec spec) {
        command = spec;
        List<String> description = new ArrayList<>();
        description.add("Converts another tool's history or logs to a Sunder history.");
        description.add("The format is detected from the content. Supported formats:");
        ImportFormats.ALL.forEach(format -> description.add("  - " + format.description()));
        description.add("");
        spec.usageMessage().description(description.toArray(String[]::new));
    }

    @Override
    public Integer call() {
        if (files.isEmpty() && acknowledged.isEmpty() && readBack.isEmpty()) {
            throw new ParameterException(
                    command.commandLine(), "nothing to import; give a FILE, or --acknowledged and --read-back");
        }
        if (Stream.of(files, acknowledged, readBack)
                        .flatMap(List::stream)
                        .filter(Path.of("-")::equals)
                        .count()
                > 1) {
            throw new ParameterException(command.commandLine(), "standard input can be read only once");
        }
        HistoryImport.Sources sources =
                new HistoryImport.Sources(sources(files), sources(acknowledged), sources(readBack));
        ObjectNode contractFields = contractFields();
        OutputFile.write(output, out -> {
            HistoryImport.Result result = HistoryImport.run(sources, contractFields, out);
            result.notes().forEach(note -> System.err.println("sunder: note: " + note));
            System.err.println("sunder: " + result.events() + " events imported");
        });
        return ExitCode.VALID;
    }

    private static List<HistorySource> sources(List<Path> paths) {
        return paths.stream().map(StoreOption::source).toList();
    }

    private ObjectNode contractFields() {
        try {
            return contract(NameValue.map(contract));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** Returns the given contract fields as JSON, after validating them. */
    private static ObjectNode contract(Map<String, String> fields) {
        ObjectNode known = ContractJson.write(Contract.strictest());
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        fields.forEach((field, value) -> {
            if (!known.has(field)) {
                throw new IllegalArgumentException(
                        "a contract has no field '" + field + "'; it has " + String.join(", ", known.propertyNames()));
            }
            if (known.get(field).isBoolean() && (value.equals("true") || value.equals("false"))) {
                node.put(field, value.equals("true"));
            } else if (known.get(field).isNumber() && value.matches("\\d{1,9}")) {
                node.put(field, Integer.parseInt(value));
            } else {
                node.put(field, value);
            }
        });
        ContractJson.read(node, Contract.strictest());
        return node;
    }
}
