package io.sunder.harness.cli;

import io.sunder.harness.campaign.Campaign;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.RuntimeOptions;
import io.sunder.harness.cli.option.ScenarioOverrides;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder campaign}: runs many scenarios with many seeds. */
@Command(
        name = "campaign",
        description = {
            "Runs every scenario with every seed, and reports failure rates.",
            "Results are saved in --folder. Repeat the command to resume an interrupted campaign.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder campaign quickstart unclean-election --seeds 1..3",
            "  sunder campaign my-scenarios/ --seeds 1..50 --jobs 2 --budget 2h --folder nightly",
            "  sunder campaign my-scenarios/ --seeds 1..50 --folder tonight --compare nightly",
            "",
            "A run counts as expected if it has the verdict that its scenario expects, apart from known findings.",
            "Exit code: 1 if a verdict was not expected, else 255 after harness errors, else 2 if a verdict is unknown,",
            "runs are missing, or a comparison with the reference is undecided, else 0."
        })
final class CampaignCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            arity = "1..*",
            paramLabel = "SCENARIO",
            description = "Scenario files, directories of them, or names from the library.")
    private List<String> sources = new ArrayList<>();

    @Mixin
    private ScenarioOverrides overrides = new ScenarioOverrides();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "The seeds, such as 1..50 or 1..3,17 (default: 1..3).")
    private Seeds seeds = Seeds.parse("1..3");

    @Option(names = "--seed", hidden = true, description = "Rejected, because it is easily confused with --seeds.")
    private Optional<String> seed = Optional.empty();

    @Mixin
    private SharedOptions.Jobs jobs = new SharedOptions.Jobs(1);

    @Option(names = "--budget", paramLabel = "TIME", description = "Start no new run after this time, such as 2h.")
    private Duration budget = TimeBudget.UNLIMITED;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The directory for results, summaries and unexpected runs (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("store/campaign");

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Run the K-th of N shares of the runs, such as 3/10; 'sunder merge' joins the directories.")
    private WorkShard shard = WorkShard.ALL;

    @Mixin
    private SharedOptions.Fresh fresh = new SharedOptions.Fresh();

    @Option(names = "--keep-all", description = "Also keep the runs that ended as expected.")
    private boolean keepAll;

    @Option(
            names = "--keep-nodes",
            paramLabel = "N",
            description = "Keep the nodes' logs and data for the first N unexpected runs per scenario and verdict."
                    + " Later runs keep only their history and reports (default: ${DEFAULT-VALUE}).")
    private int runsWithNodes = Campaign.DEFAULT_RUNS_WITH_NODES;

    @Mixin
    private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

    @Mixin
    private SharedOptions.ReferenceOption reference = new SharedOptions.ReferenceOption();

    @Mixin
    private SharedOptions.Compare compare = new SharedOptions.Compare();

    @Mixin
    private RuntimeOptions runtime = new RuntimeOptions();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (seed.isPresent()) {
            throw new UsageException("--seed is for a single run; use --seeds in a campaign, such as --seeds 1..50");
        }
        CommandSpec run = Objects.requireNonNull(command.parent().subcommands().get("run"))
                .getCommandSpec();
        Campaign campaign = new Campaign(sources, seeds, directory)
                .jobs(jobs.count(runtime.orDefault()))
                .budget(budget)
                .shard(shard)
                .baseline(baseline.read())
                .fresh(fresh.enabled)
                .keep(keepAll, UsageException.requireAtLeast(0, "--keep-nodes", runsWithNodes))
                .configure(this::settings, sharedOptions(command, run));
        reference.read().ifPresent(campaign::reference);
        compare.directory.ifPresent(campaign::compareWith);

        try (Console console = verbosity.open();
                GracefulShutdown shutdown = new GracefulShutdown()) {
            campaign.prepareWith(needed -> needed.prepare(console));
            CampaignReport report = campaign.run(
                    new ParallelRunner(shutdown.runs()),
                    new CampaignOutput(console, new TimeBudget(budget), shutdown::exitWith));
            CampaignOutput.print(directory, report, console);
            return shutdown.exitWith(CampaignOutput.exitCode(report));
        }
    }

    private RunSettings settings(String source, String text, Path store) {
        Scenario scenario = overrides.applyTo(overrides.parse(source, text));
        try {
            RunSettings settings = runtime.settings(scenario, text, store);
            settings.cluster();
            return settings;
        } catch (IllegalArgumentException e) {
            throw new UsageException(source + ": " + e.getMessage());
        }
    }

    /** Returns the options given to one command that the other also has, with their values and without secrets. */
    static List<String> sharedOptions(CommandSpec command, CommandSpec other) {
        return command.commandLine().getParseResult().matchedOptions().stream()
                // A repeated option is matched once per occurrence, each time with all of its values.
                .distinct()
                .filter(option -> !option.inherited() && other.findOption(option.longestName()) != null)
                .filter(option -> !VerbosityOptions.NAMES.contains(option.longestName()))
                .flatMap(option -> option.originalStringValues().stream()
                        .flatMap(value -> Stream.of(option.names()[0], SecretSettings.masked(value))))
                .toList();
    }
}
