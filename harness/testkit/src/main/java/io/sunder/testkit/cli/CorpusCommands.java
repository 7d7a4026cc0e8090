package io.sunder.testkit.cli;

import io.sunder.extension.simulation.runtime.WorkerTuning;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.testkit.corpus.Corpus;
import io.sunder.testkit.corpus.CorpusEntry;
import io.sunder.testkit.corpus.CorpusRow;
import io.sunder.testkit.corpus.CorpusTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder selftest save} and {@code recheck}, which work on the {@link Corpus}. */
final class CorpusCommands {
    private CorpusCommands() {}

    static final class Selection {
        @Parameters(
                paramLabel = "PREFIX",
                arity = "0..*",
                description = "Only the runs whose names start like this, such as kafka-, planted- or mutant-.")
        private List<String> prefixes = new ArrayList<>();

        @Option(
                names = "--folder",
                paramLabel = "DIR",
                description = "The directory of the runs (default: saved-runs in Sunder's cache).")
        private Optional<Path> directory = Optional.empty();

        Corpus corpus() {
            return new Corpus(directory.orElseGet(() -> CacheDirectory.find().resolve("saved-runs")));
        }

        List<CorpusEntry> entries() {
            List<CorpusEntry> all = CorpusEntry.all();
            for (String prefix : prefixes) {
                if (all.stream().noneMatch(one -> one.name().startsWith(prefix))) {
                    throw new UsageException("no run's name starts with '" + prefix + "'");
                }
            }
            return all.stream()
                    .filter(one -> prefixes.isEmpty() || prefixes.stream().anyMatch(one.name()::startsWith))
                    .toList();
        }
    }

    @Command(
            name = "save",
            description = {
                "Saves a run of each library scenario, planted defect and mutant.",
                "Runs are simulated where possible. A saved run is repeated only if its scenario has changed."
            })
    static final class Save implements Callable<Integer> {
        @Mixin
        private Selection selection = new Selection();

        @Mixin
        private SharedOptions.Jobs jobs = new SharedOptions.Jobs(1);

        @Option(names = "--fresh", description = "Repeat the saved runs too, after a change of what a run records.")
        private boolean fresh;

        @Override
        public Integer call() throws InterruptedException {
            List<CorpusEntry> entries = selection.entries();
            List<RunSummary> results = new ArrayList<>();
            try (Console console = StandardOutput.console();
                    GracefulShutdown shutdown = new GracefulShutdown()) {
                Runtimes.forExactReplay().prepare(console);
                selection
                        .corpus()
                        .save(
                                entries,
                                fresh,
                                jobs.countOr(WorkerTuning.parallelism()),
                                shutdown.runs(),
                                (planned, result) -> {
                                    results.add(result);
                                    console.print(describe(result));
                                });
                long saved = results.stream().filter(RunSummary::hasVerdict).count();
                boolean stopped = shutdown.runs().isStopped();
                console.print(saved + " runs saved, " + (results.size() - saved) + " failed"
                        + (stopped ? "; stopped" : "; 'sunder selftest recheck' compares all with the table"));
                return shutdown.exitWith(
                        saved < results.size() ? ExitCode.HARNESS : stopped ? ExitCode.UNKNOWN : ExitCode.VALID);
            }
        }

        private static String describe(RunSummary result) {
            return String.format(
                            Locale.ROOT,
                            "%-44s %3.0f s  %s %s",
                            result.key().scenario(),
                            result.seconds(),
                            result.status(),
                            result.violations().isEmpty() ? result.message() : result.anomalies())
                    .strip();
        }
    }

    @Command(
            name = "recheck",
            description = {
                "Checks the saved runs again, and prints each changed verdict, count or ticket.",
                "It fails if a result differs from the table, or a run is not saved."
            })
    static final class Recheck implements Callable<Integer> {
        @Mixin
        private Selection selection = new Selection();

        @Option(
                names = "--table",
                paramLabel = "FILE",
                description = "The accepted results (default: harness/testkit/saved-runs.tsv in the checkout).")
        private Path file = Path.of(System.getProperty("sunder.home", "."), "harness/testkit/saved-runs.tsv");

        @Option(names = "--accept", description = "Write the new results to the table.")
        private boolean accept;

        @Mixin
        private SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

        @Override
        public Integer call() {
            CorpusTable table = new CorpusTable(file);
            List<CorpusRow> rows = selection.corpus().check(selection.entries(), requirements.requirements());
            List<String> changes =
                    rows.stream().flatMap(row -> table.change(row).stream()).toList();
            changes.forEach(System.out::println);
            long unchecked = rows.stream().filter(row -> !row.hasVerdict()).count();
            System.out.println((rows.size() - unchecked) + " runs checked, " + (changes.size() - unchecked) + " changed"
                    + (unchecked == 0 ? "" : "; " + unchecked + " not checked, see 'sunder selftest save'"));
            if (accept) {
                table.accept(
                        rows, CorpusEntry.all().stream().map(CorpusEntry::name).toList());
                System.out.println("written to " + file);
            }
            return (accept ? unchecked == 0 : changes.isEmpty()) ? ExitCode.VALID : ExitCode.HARNESS;
        }
    }
}
