package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.explain.Slicer.HistorySlice;
import io.sunder.histories.explain.Slicer.SliceException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalySelector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder explain slice}: extracts a small history that still shows one anomaly. */
@Command(
        name = "slice",
        description = {
            "Extracts a small history that still shows one anomaly.",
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
    @Parameters(paramLabel = "HISTORY", description = HistoryInputs.ONE)
    private List<String> names = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

    @Option(names = "--event", paramLabel = "N", description = "The index of an event that a finding cites.")
    private Optional<Long> event = Optional.empty();

    @Option(
            names = "--anomaly",
            paramLabel = "ANOMALY[:I]",
            description = "The first finding of a guarantee or an anomaly, or the I-th; violations come first.")
    private Optional<String> anomaly = Optional.empty();

    @Mixin
    private SharedOptions.Output output = new SharedOptions.Output();

    @Override
    public Integer call() throws IOException {
        FindingChoice choice = choice();
        OutputFile.requireJsonLinesName(output.file);
        HistoryInput input = inputs.resolveOne(names);
        OutputFile.requireReplaceable(output.file, input.files(), Set.of(FileKind.HISTORY));
        HistorySource history = input.inFile();
        Path directory = Files.createTempDirectory("sunder-slice");
        Path slice = directory.resolve(isStandard() ? "slice.jsonl" : String.valueOf(output.file.getFileName()));
        try {
            HistorySlice cut = Slicer.cut(history.file().orElseThrow(), history.requirements(), choice, slice);
            OutputFile.copy(slice, output.file);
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

    private boolean isStandard() {
        return output.file.equals(OutputFile.STANDARD);
    }

    private String describe(HistorySlice cut) {
        OptionalLong offset = cut.reproduced().example().offset();
        return String.format(
                Locale.ROOT,
                "%s shows %s of %s%s in %,d of %,d events (%,d bytes, the whole file has %,d)%n  %s%n",
                isStandard() ? "the slice" : output.file,
                cut.reproduced().kind().json(),
                cut.reproduced().example().partition(),
                offset.isPresent() ? " at offset " + offset.getAsLong() : "",
                cut.verdict().events(),
                cut.originalEvents(),
                cut.bytes(),
                cut.originalBytes(),
                cut.reproduced().example().explanation());
    }

    private FindingChoice choice() {
        if (event.isPresent() == anomaly.isPresent()) {
            throw new UsageException("select the finding with exactly one of --event and --anomaly");
        }
        return event.<FindingChoice>map(FindingChoice.Around::new).orElseGet(() -> ofKind(anomaly.orElseThrow()));
    }

    /** Parses the argument of {@code --anomaly}. */
    static FindingChoice ofKind(String text) {
        String[] parts = text.split(":", 2);
        AnomalySelector kind = UsageException.wrapInvalid(() -> Converters.anomaly(parts[0]));
        try {
            return new FindingChoice.Named(kind, parts.length == 1 ? 1 : Integer.parseInt(parts[1]));
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    "'" + text + "' does not select a finding; for example, lost-write:2 is the second lost write");
        }
    }
}
