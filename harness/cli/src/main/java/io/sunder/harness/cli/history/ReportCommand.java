package io.sunder.harness.cli.history;

import io.sunder.harness.ReportFile;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StoreOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder report}: generates the HTML report of a run or a history. */
@Command(
        name = "report",
        subcommands = {OpenCommand.class, ServeCommand.class},
        description = {"Generates the HTML report of a run or of any history.", ""},
        footer = {
            "",
            "Examples:",
            "  sunder report latest",
            "  sunder report history.edn -o report.html",
            "  sunder report incident.jsonl broker-1.log broker-2.log",
            "",
            "Prints the report's path. Exit code: 0 for any verdict; 254 if the history is unreadable, or a log has no known line."
        })
public final class ReportCommand implements Runnable {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "HISTORY",
            description = "A history file, or a run (default: latest).")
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
                    "The file to write (default: report.html in the run directory, or HISTORY.html; with --claim, HISTORY.claim.html).")
    private Optional<Path> output = Optional.empty();

    @Mixin
    private SharedOptions.ClaimOption claim = new SharedOptions.ClaimOption();

    @Override
    public void run() {
        Path history = store.history(name);
        // The report of a run stays that of its own verdict.
        Path usual = claim.claim().isEmpty() ? ReportFile.of(history) : Path.of(history + ".claim.html");
        System.out.println(ReportFile.write(history, claim.claim(), logs, output.orElse(usual)));
    }
}
