package io.sunder.extension.assess;

import io.sunder.extension.assess.input.ClusterSize;
import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.RuntimeOptions;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.VerbosityOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.histories.verdict.Warning.Advice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder assess}: shows what a configuration loses in each standard failure. */
@Command(
        name = "assess",
        description = {
            "Shows what your configuration loses when something fails.",
            "It runs standard failures on the Kafka release of your files, and tests advice for each loss.",
            "Nothing in the files is executed, no address in them is contacted, and no secret is saved.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder assess kafka.yaml topics.yaml producer.properties",
            "  sunder assess compose.yaml --must-survive leader-crash,zone-failure",
            "",
            "Exit code: 1 if a required failure was not survived, or Kafka broke a guarantee; else 255 after a harness",
            "error; else 2 if a failure or a setting was not tested, or a required failure may lose records; else 0."
        })
public final class AssessCommand implements Callable<Integer>, Subcommand {

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "Strimzi resources, a rendered chart, a Compose file, the settings of nodes and clients, or one scenario.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--must-survive",
            paramLabel = "FAILURE",
            split = ",",
            description =
                    "The failures to survive without a loss or a lasting outage (default: those of one node or disk,"
                            + " and those whose loss other settings prevent).")
    private List<String> required = new ArrayList<>();

    @Option(
            names = "--failure",
            paramLabel = "SCENARIO",
            description =
                    "Also try the faults of this file, in place of a standard failure of the same name; may be repeated.")
    private List<Path> ownFailures = new ArrayList<>();

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "The release to test, such as kafka:4.1.2 (default: that of the files).")
    private Optional<String> target = Optional.empty();

    @Option(
            names = "--brokers",
            paramLabel = "N",
            description = "The number of brokers for which the properties of a broker stand, as in a managed cluster.")
    private Optional<Integer> brokers = Optional.empty();

    @Option(
            names = "--zones",
            paramLabel = "N",
            description = "The number of zones over which the nodes are spread, if the files do not name them.")
    private Optional<Integer> zones = Optional.empty();

    @Option(names = "--seed", paramLabel = "N", description = "The seed of all runs (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The directory for scenarios, runs and summaries (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("store/assessment");

    @Option(names = "--json", description = "Print the result as JSON, and the progress on standard error.")
    private boolean json;

    @Mixin
    private SharedOptions.Jobs jobs = new SharedOptions.Jobs(1);

    @Mixin
    private RuntimeOptions runtime = new RuntimeOptions();

    @Mixin
    private VerbosityOptions verbosity = new VerbosityOptions();

    @Override
    public Integer call() throws InterruptedException {
        target.ifPresent(named -> UsageException.wrapInvalid(() -> Target.parse(named)));
        Configuration configuration = ConfigurationFiles.read(files, target, new ClusterSize(brokers, zones));
        Runtimes.all().forEach(ClusterRuntime::expectFewRuns);
        Map<String, Failure> failures = new LinkedHashMap<>();
        Failure.bundled().forEach(failure -> failures.put(failure.name(), failure));
        for (Failure own : ownFailures.stream().map(Failure::read).toList()) {
            Failure replaced = failures.put(own.name(), own);
            if (replaced != null && !replaced.standard()) {
                throw new UsageException("two files of --failure have the name " + own.name());
            }
        }
        try (Console console = verbosity.open(json);
                GracefulShutdown shutdown = new GracefulShutdown()) {
            RuntimeChoice choice = chooseRuntime(configuration, console);
            Assessment.Options options = new Assessment.Options(
                    List.copyOf(failures.values()),
                    Set.copyOf(required),
                    choice,
                    seed,
                    jobs.count(choice.orDefault()),
                    directory,
                    Stream.concat(files.stream(), ownFailures.stream()).toList());
            AssessmentReport report = new Assessment(configuration, options, shutdown.runs(), console).run();
            print(report, console);
            return shutdown.exitWith(ExitCode.of(report.decision()));
        }
    }

    private RuntimeChoice chooseRuntime(Configuration configuration, Console console) {
        RuntimeChoice choice = runtime.choice();
        if (choice.runtime().isPresent()) {
            return choice;
        }
        Optional<String> obstacle = choice.engine().isPresent()
                        || !configuration.scenario().cluster().security().equals(Security.NONE)
                ? Optional.of("a simulation has neither TLS, SASL nor a real Toxiproxy")
                : Runtimes.forExactReplay().whyUnavailable(console::progress);
        obstacle.ifPresent(reason -> console.note(Advice.METHOD.of(
                "using " + choice.orDefault().nodes() + ", which takes longer than simulation: " + reason)));
        return choice.on(obstacle.isEmpty() ? Runtimes.forExactReplay() : choice.orDefault());
    }

    private void print(AssessmentReport report, Console console) {
        console.conclude(report.decision().summary());
        report.lines().forEach(console::result);
        console.verbatim(console.render(TerminalSummary.sequel()
                .addPath("report", NextCommands.relative(directory.resolve(CampaignHtml.FILE)))
                .addNext(NextCommands.command("report open " + NextCommands.word(directory)), "the HTML report")));
        if (json) {
            System.out.println(report.toJson());
        }
    }
}
