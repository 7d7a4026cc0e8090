package io.sunder.harness.cli.history;

import io.sunder.harness.cli.history.InputFiles.InputFile;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.cluster.incident.BrokerLogFiles;
import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.report.ReportFile;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder report}: generates the HTML report of a run or a history. */
@Command(
        name = "report",
        subcommands = OpenCommand.class,
        description = {"Generates the HTML report of a run, a history or brokers' logs.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder report latest",
            "  sunder report history.edn -o report.html",
            "  sunder report incident.jsonl broker-1.log broker-2.log",
            "  sunder report broker-*/server.log* broker-*/state-change.log*",
            "",
            "Prints the report's path. With logs alone, it also prints the losses and failures that they show.",
            "Exit code: 0 for any verdict on a history; 2 for logs alone, which prove no guarantee; 254 if a file is unreadable, or no log has a known line."
        })
public final class ReportCommand implements Callable<Integer> {
    private static final int MAX_FINDINGS_OF_A_KIND = 5;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description =
                    HistoryInputs.ONE
                            + " Log files of Kafka's brokers add their elections, ISR changes and truncations to the timeline, and do not change the verdict. They need no history.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "The file to write (default: report.html in the run directory, or HISTORY.html; for logs alone, broker-logs.html; with --require, --contract or --allow-missing-evidence, HISTORY.require.html).")
    private Optional<Path> output = Optional.empty();

    @Override
    public Integer call() {
        inputs.lists.validate(names.stream().map(Path::of));
        List<InputFile> evidence = new ArrayList<>();
        List<HistoryInput> logs = new ArrayList<>();
        for (String name : names) {
            Path path = Path.of(name);
            List<InputFile> files = InputFiles.of(path, inputs.store);
            // A device may never end, so it is not copied.
            boolean isDevice = Path.of("/dev").equals(path.getParent()) && !path.endsWith("stdin");
            if (isDevice
                    || Files.isDirectory(path)
                    || files.stream().anyMatch(file -> file.kind() != FileKind.UNKNOWN)) {
                evidence.addAll(files);
                continue;
            }
            List<HistoryInput> unknown =
                    files.stream().map(file -> file.input().copied()).toList();
            // After the first argument, the reader of brokers' logs reports a file of no known kind.
            boolean first = evidence.isEmpty() && logs.isEmpty();
            if (!first || unknown.stream().allMatch(file -> BrokerLogFiles.isLog(file.inFile()))) {
                logs.addAll(unknown);
            } else {
                unknown.forEach(file -> evidence.add(new InputFile(FileKind.UNKNOWN, file, Optional.empty())));
            }
        }
        if (evidence.isEmpty() && inputs.lists.all().isEmpty() && !logs.isEmpty()) {
            return reportLogs(logs);
        }
        HistoryInput history = names.isEmpty() ? inputs.resolveOne(names) : inputs.oneOf(evidence);
        System.out.println(history.report(logs, output));
        return ExitCode.VALID;
    }

    private int reportLogs(List<HistoryInput> logs) {
        List<Path> files = logs.stream().flatMap(log -> log.files().stream()).toList();
        if (!inputs.requirements.requirements().equals(Requirements.DEFAULT)) {
            throw new UsageException("--require, --contract and --allow-missing-evidence need a history, but "
                    + files.get(0) + " is a broker's log");
        }
        output.ifPresent(file -> OutputFile.requireReplaceable(file, files, Set.of()));
        Path target = output.orElseGet(() -> ReportFile.requireOwn(Path.of("broker-logs.html")));
        BrokerLogs read = BrokerLogs.read(
                logs.stream().map(HistoryInput::inFile).toList(), Optional.empty(), ZoneId.systemDefault());
        Path report = ReportFile.write(read, target);
        TerminalSummary summary = new TerminalSummary(Colour.YELLOW, Outcome.UNKNOWN.name(), read.headline());
        read.describeFindings(MAX_FINDINGS_OF_A_KIND)
                .forEach((kind, texts) -> texts.forEach(text -> summary.addInFull(kind.label(), text)));
        List<String> notes = read.notes();
        if (!notes.isEmpty()) {
            summary.addInFull(
                    "note", notes.get(0) + (notes.size() == 1 ? "" : " (and " + (notes.size() - 1) + " more)"));
        }
        summary.addInFull(
                        "because",
                        "logs do not show what clients sent and received, or which losses the settings allow")
                .addPath("report", report);
        try (Console console = StandardOutput.console()) {
            console.verbatim(console.render(summary));
        }
        return ExitCode.UNKNOWN;
    }
}
