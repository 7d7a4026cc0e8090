package io.sunder.harness.cli;

import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.explain.Slicer.HistorySlice;
import io.sunder.histories.explain.Slicer.SliceException;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder explain slice}: extracts a small history that still shows one anomaly. */
@Command(
        name = "slice",
        mixinStandardHelpOptions = true,
        description = {
            "Extracts a small history that still shows one anomaly, such as for a bug report.",
            "The slice is verified to show the same anomaly for the same record. Events keep their indexes.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder explain slice latest --anomaly lost-write -o lost.jsonl",
            "  sunder explain slice history.jsonl --anomaly duplicate:3 > third-duplicate.jsonl",
            "  sunder explain slice history.jsonl --event 4711 -o slice.jsonl.zst",
            "",
            "Exit code: 0 success, 2 no small slice shows the anomaly, 254 no such finding or an unreadable file."
        })
final class SliceCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "HISTORY", description = "A history file, or a run such as latest.")
    private String history = "";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(names = "--event", paramLabel = "N", description = "The index of an event that a finding cites.")
    private Optional<Long> event = Optional.empty();

    @Option(
            names = "--anomaly",
            paramLabel = "ANOMALY[:I]",
            description = "The first finding of a kind, or the I-th; violations come first.")
    private Optional<String> anomaly = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The file to write, compressed if it ends in .gz or .zst (default: standard output).")
    private Optional<Path> output = Optional.empty();

    @Override
    public Integer call() throws IOException {
        FindingChoice choice = choice();
        Path directory = Files.createTempDirectory("sunder-slice");
        String name = output.map(path -> String.valueOf(path.getFileName())).orElse("slice.jsonl");
        Path slice = directory.resolve(name);
        try {
            HistorySlice cut = Slicer.cut(store.history(history), choice, slice);
            OutputFile.copy(slice, output.orElse(Path.of("-")));
            System.err.print(describe(cut));
            return ExitCode.VALID;
        } catch (SliceException e) {
            System.err.println("sunder: " + e.getMessage());
            return e.noSuchFinding() ? ExitCode.USAGE : ExitCode.UNKNOWN;
        } finally {
            Files.deleteIfExists(slice);
            Files.delete(directory);
        }
    }

    private String describe(HistorySlice cut) {
        return String.format(
                Locale.ROOT,
                "%s shows %s of %s%s in %,d of %,d events (%,d bytes, the whole file has %,d)%n  %s%n",
                output.map(Path::toString).orElse("the slice"),
                cut.reproduced().kind().json(),
                cut.reproduced().example().partition(),
                cut.reproduced().example().offset().isPresent()
                        ? " at offset " + cut.reproduced().example().offset().getAsLong()
                        : "",
                cut.verdict().events(),
                cut.originalEvents(),
                cut.bytes(),
                cut.originalBytes(),
                cut.reproduced().example().explanation());
    }

    private FindingChoice choice() {
        if (event.isPresent() == anomaly.isPresent()) {
            throw new ParameterException(
                    command.commandLine(), "select the finding with exactly one of --event and --anomaly");
        }
        return event.<FindingChoice>map(FindingChoice.Around::new).orElseGet(() -> ofKind(anomaly.orElseThrow()));
    }

    private FindingChoice ofKind(String word) {
        String[] parts = word.split(":", 2);
        AnomalyKind kind;
        try {
            kind = Converters.anomaly(parts[0]);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
        try {
            return new FindingChoice.OfKind(kind, parts.length == 1 ? 1 : Integer.parseInt(parts[1]));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    command.commandLine(),
                    "'" + word + "' does not select a finding; for example, lost-write:2 is the second lost write");
        }
    }
}
