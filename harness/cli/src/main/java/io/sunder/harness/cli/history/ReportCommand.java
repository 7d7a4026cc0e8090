package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.cluster.evidence.BrokerLogs;
import io.sunder.harness.cluster.evidence.LoggedRemoval;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.runner.ReportFile;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
            "Prints the report's path. With logs alone, it also prints which offsets were removed.",
            "Exit code: 0 for any verdict on a history; 2 for logs alone, which prove no guarantee; 254 if a file is unreadable, or no log has a known line."
        })
public final class ReportCommand implements Callable<Integer> {
    private static final int MAX_REMOVALS = 20;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "HISTORY",
            description = "A history file, or a run (default: latest). It may be omitted if there are logs.")
    private String name = "latest";

    @Parameters(
            index = "1..*",
            paramLabel = "LOG",
            description =
                    "Log files of Kafka's brokers, whose elections, ISR changes and truncations are added to the timeline. They do not change the verdict.")
    private List<Path> logs = new ArrayList<>();

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "The file to write (default: report.html in the run directory, or HISTORY.html; for logs alone, broker-logs.html; with --require, --contract or --allow-missing-evidence, HISTORY.require.html).")
    private Optional<Path> output = Optional.empty();

    @Mixin
    private SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

    @Override
    public Integer call() {
        Path history = store.history(name);
        if (Files.isRegularFile(history) && BrokerLogs.isLog(HistorySource.of(history))) {
            return reportLogs(Stream.concat(Stream.of(history), logs.stream()).toList());
        }
        // The report of a run stays that of its own verdict.
        Path usual = requirements.requirements().equals(Requirements.DEFAULT)
                ? ReportFile.of(history)
                : Path.of(history + ".require.html");
        System.out.println(ReportFile.write(history, requirements.requirements(), logs, output.orElse(usual)));
        return ExitCode.VALID;
    }

    private int reportLogs(List<Path> files) {
        Path target = output.orElse(Path.of("broker-logs.html"));
        if (!requirements.requirements().equals(Requirements.DEFAULT)) {
            throw new UsageException("--require, --contract and --allow-missing-evidence need a history, but " + name
                    + " is a broker's log");
        } else if (Files.isRegularFile(target) && files.stream().anyMatch(file -> isSameFile(file, target))) {
            throw new UsageException(target + " is one of the logs; choose another file with -o");
        }
        BrokerLogs read = BrokerLogs.read(
                files.stream().map(HistorySource::of).toList(), Optional.empty(), ZoneId.systemDefault());
        Path report = ReportFile.write(read, target);
        List<LoggedRemoval> removals = read.removals();
        TerminalSummary summary = new TerminalSummary(Colour.YELLOW, Outcome.UNKNOWN.name(), read.headline());
        removals.stream()
                .limit(MAX_REMOVALS)
                .forEach(removal ->
                        summary.addInFull("removed", removal.describe() + "; " + removal.describeCircumstances()));
        if (removals.size() > MAX_REMOVALS) {
            summary.addInFull("removed", "... and " + (removals.size() - MAX_REMOVALS) + " more");
        }
        summary.addInFull(
                        "because",
                        "logs do not show what clients sent and received, or which losses the settings allow")
                .addAll(Rank.IMPORTANT, "note", read.notes(), 1)
                .addPath("report", report);
        try (Console console = StandardOutput.console()) {
            console.verbatim(console.render(summary));
        }
        return Outcome.UNKNOWN.exitCode();
    }

    private static boolean isSameFile(Path log, Path existing) {
        return RunException.wrapIo(log + " cannot be read", () -> Files.exists(log) && Files.isSameFile(log, existing));
    }
}
