package io.sunder.harness.cli.history;

import io.sunder.harness.campaign.SavedCells;
import io.sunder.harness.campaign.summary.ResultRow;
import io.sunder.harness.campaign.summary.ResultTable;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.diagnosis.Clues;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.Console.Verbosity;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.report.TerminalTimeline;
import io.sunder.harness.report.TerminalVerdict;
import io.sunder.harness.runner.StoredVerdict;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.RunHeading;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code sunder check}: checks saved histories, without a cluster. */
@Command(
        name = "check",
        subcommands = CheckClientCommand.class,
        description = {
            "Checks saved histories, or the logs of other tools.",
            "Reads JSON Lines, Jepsen's EDN, the formats of 'sunder import', zip and tar, plain or compressed with gzip or zstd. The verdict depends only on the file and the trace next to it, so it equals that of the run, unless the rules have changed since.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder check latest --verbose",
            "  sunder check latest --require contract",
            "  sunder check nightly.zip",
            "  sunder check producer.log consumer.log --contract acks=1",
            "  sunder check --json *.jsonl | jq .verdict",
            "  ssh ci cat history.jsonl.zst | sunder check - --allow-missing-evidence   # without the trace",
            "",
            "Exit code: the most severe of all files; 0 valid, 1 invalid, 2 unknown, 254 unreadable."
        })
public final class CheckCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "HISTORY",
            arity = "0..*",
            description =
                    "History files; runs, such as latest; logs that 'sunder import' reads, which are merged into one history; or directories and archives of these. - is standard input.")
    private List<String> histories = new ArrayList<>();

    @Mixin
    private HistoryInputs inputs = new HistoryInputs();

    @Option(names = "--json", description = "Print one verdict.json object per line.")
    private boolean json;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show the details, with N findings of each kind; 0 shows all (default: 3, with --json 10).")
    private Optional<Integer> limit = Optional.empty();

    @Option(
            names = "--multi-pass",
            description =
                    "Check a few partitions at a time, for a history that does not fit in memory. The verdict is the same, except that replica reads do not count for the replication invariants. A file is checked this way automatically if memory runs out.")
    private boolean multiPass;

    @Mixin
    private SharedOptions.Scratch scratch = new SharedOptions.Scratch();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    private final List<ResultRow> rows = new ArrayList<>();
    private final SavedCells cells = new SavedCells();

    @Override
    public Integer call() throws InterruptedException {
        validateOptions();
        verbosity.validate();
        List<HistoryInput> files = inputs.resolve(histories);
        List<Integer> codes = new ArrayList<>();
        for (HistoryInput file : files) {
            codes.add(check(file, files.size() == 1 && !json));
            if (files.size() > 1 && !json) {
                System.out.println();
            }
        }
        if (files.size() > 1 && !json) {
            StandardOutput.console().verbatim(new ResultTable("history", rows).text());
            System.out.println(total(codes));
        }
        return codes.stream().reduce(ExitCode.VALID, ExitCode::worse);
    }

    private static String total(List<Integer> codes) {
        int valid = Collections.frequency(codes, ExitCode.VALID);
        int invalid = Collections.frequency(codes, ExitCode.INVALID);
        int unknown = Collections.frequency(codes, ExitCode.UNKNOWN);
        int errors = codes.size() - valid - invalid - unknown;
        return "Total: " + codes.size() + " histories, " + valid + " valid, " + invalid + " invalid, " + unknown
                + " unknown" + (errors == 0 ? "" : ", " + errors + " could not be checked");
    }

    private void validateOptions() {
        if (histories.isEmpty() && inputs.lists.all().isEmpty()) {
            throw new UsageException("no history given; name a file, or a run such as latest");
        } else if (limit.filter(requested -> requested < 0).isPresent()) {
            throw new UsageException("--limit must not be negative");
        }
    }

    /** Prints the verdict of one file, or its error, so that an unreadable file does not stop the others. */
    private int check(HistoryInput input, boolean withTimeline) throws InterruptedException {
        HistorySource source = StoreOption.source(input.origin());
        try {
            source = input.source().get();
            Optional<Path> run = source.file().map(file -> file.toAbsolutePath().getParent());
            List<String> clues = new ArrayList<>();
            Verdict verdict = verdict(source, checked -> {
                if (withTimeline) {
                    printTimeline(checked.history(), checked.verdict());
                }
                if (!json) {
                    clues.addAll(Clues.of(checked.verdict(), checked.history(), checked.trace(), run));
                }
            });
            StoredVerdict.difference(source, verdict).ifPresent(text -> System.err.println("sunder: note: " + text));
            print(verdict, clues, input.arguments());
            rows.add(ResultRow.of(source.where(), run.map(cells::valuesOf).orElse(Map.of()), verdict));
            return ExitCode.of(Decision.of(verdict));
        } catch (HistoryException e) {
            return failed(source, e.getMessage(), ExitCode.USAGE);
        } catch (IOException e) {
            return failed(
                    source,
                    "cannot write to " + scratch.directory + ": " + IoReason.of(e)
                            + "; choose another directory with --scratch",
                    ExitCode.HARNESS);
        } catch (RuntimeException e) {
            return failed(source, source.where() + ": unexpected error: " + e, ExitCode.HARNESS);
        } catch (OutOfMemoryError e) {
            return failed(
                    source,
                    source.where() + ": out of memory; increase the heap with SUNDER_JAVA_OPTIONS=-Xmx4g"
                            + (multiPass || source.file().isPresent() ? "" : ", or try --multi-pass"),
                    ExitCode.HARNESS);
        }
    }

    private Verdict verdict(HistorySource source, Consumer<CheckedHistory> afterOnePass)
            throws IOException, InterruptedException {
        // Progress must not mix with verdicts that another program reads.
        try (Console console = verbosity.open(!StandardOutput.isTerminal())) {
            console.progressIfSlow("checking " + source.where());
            Consumer<String> progress = line -> console.print("sunder: " + source.where() + ": " + line);
            return multiPass
                    ? MultiPassCheck.check(
                            source, maxExamples(), scratch.directory, MultiPassCheck.defaultPassBytes(), progress)
                    : MultiPassCheck.checkWithFallback(source, maxExamples(), scratch.directory, progress, checked -> {
                        console.endPhase();
                        afterOnePass.accept(checked);
                    });
        }
    }

    /** Prints the heading and the timeline as {@code sunder run} does, if Sunder has recorded the history. */
    private void printTimeline(HistoryIndex history, Verdict verdict) {
        verdict.provenance().ifPresent(tested -> {
            Console console = StandardOutput.console().withVerbosity(verbosity.level());
            NodeIncarnations nodes = history.cluster().incarnations();
            int brokers = nodes.nodes().size() - nodes.controllers().size();
            console.print(Printable.line(RunHeading.of(history.header().orElseThrow(), tested, brokers)));
            TerminalTimeline.print(history, verdict, console);
            console.print("");
        });
    }

    private int maxExamples() {
        return limit.map(requested -> requested == 0 ? Integer.MAX_VALUE : requested)
                .orElse(Findings.DEFAULT_EXAMPLES);
    }

    /** Prints a verdict. The {@code arguments} name its history in the suggested commands. */
    private void print(Verdict verdict, List<String> clues, Optional<String> arguments) {
        Console console = StandardOutput.console();
        if (json) {
            console.verbatim(verdict.toJson());
            return;
        }
        if (limit.isPresent() || verbosity.level() == Verbosity.VERBOSE) {
            int examples = limit.isPresent() ? maxExamples() : VerdictText.DEFAULT_EXAMPLES;
            console.result(VerdictText.details(verdict, StandardOutput.colours(), examples));
        }
        TerminalSummary summary = TerminalVerdict.of(
                        verdict, clues, Decision.of(verdict), verbosity.level() == Verbosity.VERBOSE)
                .addInFull("history", verdict.history());
        arguments.ifPresent(words -> NextCommands.add(summary, words, NextCommands.isExplainable(verdict)));
        console.verbatim(console.render(summary));
    }

    /** Reports an error. With {@code --json}, every file gets a line of output, including one that failed. */
    private int failed(HistorySource source, String message, int code) {
        System.err.println("sunder: " + message);
        rows.add(ResultRow.ofError(source.where()));
        if (json) {
            System.out.println(JsonNodeFactory.instance
                    .objectNode()
                    .put("format", "sunder-verdict/1")
                    .put("verdict", code == ExitCode.USAGE ? "refused" : "error")
                    .put("history", source.name())
                    .put("error", message));
        }
        return code;
    }
}
