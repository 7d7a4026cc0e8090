package io.sunder.harness.cli;

import io.sunder.harness.campaign.Campaign;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.parallel.StarvationProbe;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.OptionGroup;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.Plurals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The form of {@code sunder run} that runs several scenarios or seeds, and prints a summary. */
final class CampaignRun {
    private static final DateTimeFormatter DIRECTORY_NAME = DateTimeFormatter.ofPattern(
                    "'campaign-'yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final RunOptions options;
    private final Duration budget;
    private final Path directory;
    private final Campaign campaign;

    /** The options that a single run does not have. */
    static final class Options implements OptionGroup {
        @Option(
                names = "--seeds",
                paramLabel = "SEEDS",
                description = "Run every scenario with each of these seeds, such as 1..50 or 1..3,17"
                        + " (default: once, with its own seed).")
        Optional<Seeds> seeds = Optional.empty();

        @Option(
                names = "--failed-in",
                paramLabel = "DIR",
                description =
                        "Repeat only the runs that did not pass in the campaign in this directory, with their seeds.")
        Optional<Path> failedIn = Optional.empty();

        @Option(
                names = "--jobs",
                paramLabel = "N",
                description = "Number of parallel runs (default: up to one for each core, depending on their load).")
        private Optional<Integer> jobs = Optional.empty();

        @Option(
                names = "--budget",
                paramLabel = "TIME",
                description = "Start no new run after this time, such as 2h, not even to compare or shrink a finding.")
        private Duration budget = TimeBudget.UNLIMITED;

        @Option(
                names = "--folder",
                paramLabel = "DIR",
                description =
                        "The directory for results, summaries and unexpected runs. If it has results of the same"
                                + " scenarios and build, only the missing runs are performed (default: a new one in the store).")
        private Optional<Path> directory = Optional.empty();

        @Option(
                names = "--shard",
                paramLabel = "K/N",
                description =
                        "Run the K-th of N shares of the runs, such as 3/10; 'sunder merge' joins the directories.")
        private WorkShard shard = WorkShard.ALL;

        @Mixin
        private SharedOptions.Fresh fresh = new SharedOptions.Fresh();

        @Option(names = "--keep-all", description = "Also keep the runs that ended as expected.")
        private boolean keepAll;

        @Option(
                names = "--keep-nodes",
                paramLabel = "N",
                description = "Keep the nodes' logs and data for the first N unexpected runs per scenario and cause."
                        + " Later runs keep only their history and reports (default: ${DEFAULT-VALUE}).")
        private int runsWithNodes = Campaign.DEFAULT_RUNS_WITH_NODES;

        @Mixin
        private SharedOptions.ReferenceOption reference = new SharedOptions.ReferenceOption();

        @Mixin
        private SharedOptions.Compare compare = new SharedOptions.Compare();

        @Override
        public String form() {
            return "a campaign";
        }
    }

    /** Prepares the campaign without touching its directory. Throws a {@link UsageException} for invalid options. */
    CampaignRun(
            CommandSpec command,
            List<String> sources,
            List<SuiteWork> suites,
            Function<String, List<MatrixCell>> reader,
            RunOptions options,
            Options own,
            Baseline known) {
        refuseBoth(command, "--seed", "--seeds");
        refuseBoth(command, "--seed", "--failed-in");
        refuseBoth(command, "--store", "--folder");
        this.options = options;
        this.budget = own.budget;
        this.directory = own.directory.orElseGet(() -> newDirectory(options.store.directory));
        this.campaign = new Campaign(sources, directory)
                .jobsByLoad()
                .budget(budget)
                .shard(own.shard)
                .baseline(known)
                .fresh(own.fresh.enabled)
                .keep(own.keepAll, UsageException.requireAtLeast(0, "--keep-nodes", own.runsWithNodes))
                .readWith(reader)
                .suites(suites)
                .configure(this::settings)
                .skipping(options::skipped);
        own.jobs.ifPresent(count -> campaign.jobs(UsageException.requireAtLeast(1, "--jobs", count)));
        own.seeds.ifPresent(campaign::seeds);
        own.failedIn.ifPresent(campaign::failedIn);
        own.reference.read().ifPresent(campaign::reference);
        own.compare.directory.ifPresent(campaign::compareWith);
    }

    private static void refuseBoth(CommandSpec command, String one, String other) {
        ParseResult parsed = command.commandLine().getParseResult();
        if (parsed.hasMatchedOption(one) && parsed.hasMatchedOption(other)) {
            throw new UsageException(one + " cannot be combined with " + other);
        }
    }

    /**
     * Returns an unused directory. Like a single run, a campaign neither reuses nor replaces earlier results unless it
     * is given their directory.
     */
    private static Path newDirectory(Path store) {
        Instant time = Instant.now();
        while (Files.exists(store.resolve(DIRECTORY_NAME.format(time)))) {
            time = time.plusMillis(1);
        }
        return store.resolve(DIRECTORY_NAME.format(time));
    }

    /** Performs the runs, prints their summary, and returns the exit code. */
    int run(VerbosityOptions verbosity) throws InterruptedException {
        try (Console console = verbosity.open();
                GracefulShutdown shutdown = new GracefulShutdown();
                StarvationProbe probe = new StarvationProbe()) {
            campaign.watchWith(probe).prepareWith(needed -> {
                needed.prepare(console);
                if (needed.hasRealNodes()) {
                    probe.start();
                }
            });
            CampaignReport report = campaign.run(
                    new ParallelRunner(shutdown.runs()),
                    new CampaignOutput(console, new TimeBudget(budget), shutdown::exitWith));
            CampaignOutput.print(directory, report, console);
            return shutdown.exitWith(ExitCode.of(report.decision()));
        }
    }

    /** Returns a text such as {@code 18 runs of 6 scenarios}. */
    String describeRuns(List<Scenario> scenarios) {
        return Plurals.counted(campaign.countRuns(scenarios), "run") + " of "
                + Plurals.counted(scenarios.size(), "scenario");
    }

    private RunSettings settings(MatrixCell cell, Path store) {
        Scenario scenario = options.parse(cell);
        try {
            RunSettings settings = options.runtime.settings(scenario, store);
            settings.cluster();
            return settings;
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(cell.source(), String.valueOf(e.getMessage()));
        }
    }
}
