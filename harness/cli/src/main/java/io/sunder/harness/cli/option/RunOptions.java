package io.sunder.harness.cli.option;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cli.warning.ScenarioWarnings;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.run.Adaptation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.VacuousParts;
import io.sunder.harness.scenario.FromFiles;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that run a scenario: what they override in it, and where and how it runs. */
public final class RunOptions {
    @Mixin
    private TargetOptions target = new TargetOptions();

    @Option(
            names = FromFiles.OPTION,
            arity = "1..*",
            paramLabel = "FILE",
            description = "Take the cluster, topics and client settings from your own files, as 'sunder assess' reads"
                    + " them. The scenario's own keys win. Name the scenario before this option.")
    private List<Path> from = new ArrayList<>();

    private Optional<FromFiles> fromFiles = Optional.empty();

    @Option(
            names = "--adapt",
            description =
                    "Adapt the scenario to the target's capabilities, and print the changes: use fewer brokers, move faults from broker links to client links, omit unsupported faults. A run cannot pass without a required fault; to accept the changes, save them with --print.")
    private boolean adapt;

    /** For each scenario that was parsed, by its cell, the required faults that {@code --adapt} has omitted. */
    private final Map<String, List<String>> omitted = new LinkedHashMap<>();

    private boolean ownClients;

    @Option(names = "--brokers", paramLabel = "N", description = "Number of brokers.")
    private Optional<Integer> brokers = Optional.empty();

    @Option(names = "--controllers", paramLabel = "N", description = "Number of controllers.")
    private Optional<Integer> controllers = Optional.empty();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "How long clients and faults run, such as 45s. Every fault must start before that.")
    private Optional<Duration> timeLimit = Optional.empty();

    @Option(
            names = "--client",
            paramLabel = "CLIENT",
            description = "The client under test: java, java:VERSION, java:target, or the command of a client program.")
    private Optional<String> client = Optional.empty();

    @Option(names = "--rate", paramLabel = "N", description = "Sends per second in total; 0 means no limit.")
    private Optional<Integer> rate = Optional.empty();

    @Option(names = "--producers", paramLabel = "N", description = "Number of producers.")
    private Optional<Integer> producers = Optional.empty();

    @Option(
            names = "--nemesis",
            paramLabel = "KIND",
            split = ",",
            description = "Random faults of these kinds, drawn from the seed, instead of the scenario's:"
                    + " ${COMPLETION-CANDIDATES}; separated by commas (see 'sunder list nemeses').",
            completionCandidates = NemesisNames.class)
    private List<NemesisKind> nemesis = new ArrayList<>();

    @Option(
            names = "--nemesis-interval",
            paramLabel = "TIME",
            description = "Mean time between random faults, of --nemesis or of the scenario (default: 5s).")
    private Optional<Duration> nemesisInterval = Optional.empty();

    @Mixin
    private SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

    @Mixin
    public TrustOption trust = new TrustOption();

    @Option(names = "--seed", paramLabel = "N", description = "The seed for all random choices of the run.")
    private Optional<Long> seed = Optional.empty();

    @Mixin
    public StoreOption store = new StoreOption();

    @Mixin
    public RuntimeOptions runtime = new RuntimeOptions();

    /** Returns whether the options ask for random faults. */
    public boolean hasNemesis() {
        return !nemesis.isEmpty() || nemesisInterval.isPresent();
    }

    /** Returns the files of {@code --from}. */
    public List<Path> files() {
        return List.copyOf(from);
    }

    /** Makes the next scenario read the files of {@code --from} again. */
    public void forgetFiles() {
        fromFiles = Optional.empty();
    }

    /** Returns what the options change in a scenario's YAML. */
    public Overrides overrides() {
        Requirements required = requirements.requirements();
        fromFiles = fromFiles.or(() -> from.isEmpty() ? Optional.empty() : Optional.of(new FromFiles(from)));
        Overrides all = fromFiles.map(target.overrides()::from).orElseGet(target::overrides);
        if (!nemesis.isEmpty()) {
            all = all.nemesis(
                    "--nemesis", nemesis.stream().map(NemesisKind::label).toList());
        }
        return all.setIfGiven("--brokers", "brokers", brokers)
                .setIfGiven("--controllers", "controllers", controllers)
                .setIfGiven("--time-limit", "time-limit", timeLimit)
                .setIfGiven("--client", "workload.client", client)
                .setIfGiven("--rate", "workload.rate", rate)
                .setIfGiven("--producers", "workload.producers", producers)
                .setIfGiven("--nemesis-interval", "nemesis.interval", nemesisInterval)
                .require("--require", required.written())
                .assume("--contract", required.assumed())
                .setIfGiven(
                        "--" + Requirements.WAIVER,
                        Requirements.WAIVER,
                        Optional.of(true).filter(given -> required.allowsMissingEvidence()))
                .setIfGiven("--seed", "seed", seed);
    }

    /**
     * Parses a scenario with the options applied, and prints its warnings.
     *
     * @param source the scenario's file, or its name
     * @throws ScenarioException if it is invalid, or lacks the user's consent
     */
    public Scenario parse(String source, String text) {
        return parse(MatrixCell.of(source, text));
    }

    /** Like {@link #parse(String, String)}, for one cell of a matrix. */
    public Scenario parse(MatrixCell cell) {
        Scenario scenario = trust.parse(cell, overrides());
        review(scenario, ownClients);
        if (!adapt) {
            return scenario;
        }
        Scenario adapted = UsageException.wrapInvalid(
                () -> Adaptation.of(scenario, change -> System.err.println("adapted   " + change)));
        Set<String> kept = adapted.faults().stream().map(FaultSpec::id).collect(Collectors.toSet());
        omitted.put(
                cell.describe(),
                scenario.faults().stream()
                        .filter(fault -> !fault.optional() && !kept.contains(fault.id()))
                        .map(fault -> "--adapt omitted the fault " + fault.id() + " of " + scenario.name())
                        .toList());
        return adapted;
    }

    /**
     * Returns one sentence for each required fault that was omitted from a {@linkplain #parse parsed} scenario.
     */
    public List<String> skipped() {
        return omitted.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the criteria of a job: its own, and one for each {@link #skipped} fault. */
    public List<Criterion> withSkipped(List<? extends Criterion> own) {
        return Stream.<Criterion>concat(own.stream(), skipped().stream().map(Criterion.Untested::new))
                .toList();
    }

    /** Declares that the user's own clients take part in the scenarios that are parsed from now on. */
    public void expectOwnClients() {
        ownClients = true;
    }

    /**
     * Refuses the {@link VacuousParts} of a scenario, and prints its {@link ScenarioWarnings}. They go to standard
     * error, so that no option for quiet output hides them.
     */
    public static void review(Scenario scenario, boolean ownClients) {
        Target tested;
        try {
            tested = scenario.target();
        } catch (IllegalArgumentException e) {
            return; // reported together with the other settings of the cluster
        }
        VacuousParts.refuse(scenario, tested, ownClients);
        ScenarioWarnings.of(scenario, tested)
                .forEach(warning -> System.err.println(Printable.line("sunder: warning: " + warning.text())));
    }

    /** Returns the settings of a run, or throws a usage error if its cluster or images are invalid. */
    public RunSettings settings(Scenario scenario) {
        return settings(scenario, runtime.choice());
    }

    /** Like {@link #settings(Scenario)}, with another choice of the runtime than that of the options. */
    public RunSettings settings(Scenario scenario, RuntimeChoice choice) {
        return UsageException.wrapInvalid(() -> {
            RunSettings settings = choice.settings(scenario, store.directory, RunSettings.DEFAULT_READY_TIMEOUT);
            settings.runtime().requireFits(settings.engine());
            settings.cluster();
            return settings;
        });
    }

    /** The nemesis names for help and completion. */
    static final class NemesisNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return NemesisKinds.labels().iterator();
        }
    }
}
