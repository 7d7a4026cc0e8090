package io.sunder.harness.cli.option;

import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.run.Adaptation;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWarnings;
import io.sunder.histories.verdict.Printable;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that override parts of a scenario. */
public final class ScenarioOverrides {
    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description =
                    "The system under test: kafka, kafka:VERSION (3.3 or later), target-broker, a target file (FILE.yaml, kfake, tansu,"
                            + " tansu-s3, redpanda, automq), or an existing cluster (bootstrap:HOST:PORT).")
    private Optional<String> target = Optional.empty();

    @Option(
            names = "--adapt",
            description =
                    "Adapt the scenario to the target's capabilities, and print the changes: use fewer brokers, move faults from broker links to client links, skip unsupported faults.")
    private boolean adapt;

    @Option(
            names = "--kafka-home",
            paramLabel = "DIR",
            description = "Run this build of Kafka (a directory that contains libs/).")
    private Optional<Path> kafkaHome = Optional.empty();

    @Option(names = "--brokers", paramLabel = "N", description = "Number of brokers.")
    private Optional<Integer> brokers = Optional.empty();

    @Option(names = "--controllers", paramLabel = "N", description = "Number of controllers.")
    private Optional<Integer> controllers = Optional.empty();

    @Option(
            names = "--property",
            paramLabel = "KEY=VALUE",
            description =
                    "Set a node property, overriding the scenario; may be repeated. For an existing cluster: a client property for TLS or SASL.")
    private List<NameValue> properties = new ArrayList<>();

    @Option(
            names = "--defect",
            paramLabel = "DEFECT",
            description =
                    "Run the built-in broker with this planted defect (see 'sunder list defects'), or Kafka with this mutant; may be repeated.")
    private List<String> defects = new ArrayList<>();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "How long clients and faults run, such as 45s; faults that would start later are skipped.")
    private Optional<Duration> timeLimit = Optional.empty();

    @Option(
            names = "--client",
            paramLabel = "CLIENT",
            description = "The client under test: java, java:VERSION, or the command of a client program.")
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
            description = "Mean time between random faults (default: 5s).")
    private Optional<Duration> nemesisInterval = Optional.empty();

    @Mixin
    private SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

    @Mixin
    public TrustOption trust = new TrustOption();

    /**
     * Parses a scenario with the cluster options applied, since its faults are validated against the cluster.
     *
     * @param source the scenario's file, or its name
     * @throws ScenarioException if it is invalid, or lacks the user's consent
     */
    public Scenario parse(String source, String text) {
        AtomicReference<ClusterSettings> written = new AtomicReference<>();
        Scenario scenario = ScenarioFile.parse(source, text, settings -> {
            written.set(settings);
            return cluster(settings);
        });
        trust.require(source, text, Privileges.of(scenario.withCluster(Objects.requireNonNull(written.get()))));
        return scenario;
    }

    private ClusterSettings cluster(ClusterSettings settings) {
        Map<String, String> merged = new LinkedHashMap<>(settings.properties());
        merged.putAll(NameValue.map(properties));
        return DefectCatalogue.plant(
                new ClusterSettings(
                        atLeast(1, "--brokers", brokers).orElse(settings.brokers()),
                        atLeast(1, "--controllers", controllers).orElse(settings.controllers()),
                        merged,
                        settings.images(),
                        settings.features(),
                        settings.defaults(),
                        settings.security(),
                        settings.jvm()),
                knownDefects());
    }

    /** Returns the ids of the requested defects in their canonical spelling. */
    private List<String> knownDefects() {
        return UsageException.wrapInvalid(
                () -> defects.stream().map(DefectCatalogue::canonicalId).toList());
    }

    /** Applies all options other than the cluster options. */
    public Scenario applyTo(Scenario scenario) {
        Scenario changed = changed(scenario).requiring(requirements.requirements());
        printWarnings(changed);
        return adapt
                ? UsageException.wrapInvalid(
                        () -> Adaptation.of(changed, change -> System.err.println("adapted   " + change)))
                : changed;
    }

    /**
     * Prints the {@link ScenarioWarnings}. They go to standard error, so that no option for quiet output hides them.
     */
    public static void printWarnings(Scenario scenario) {
        Target tested;
        try {
            tested = Target.parse(scenario.target());
        } catch (IllegalArgumentException e) {
            return; // reported together with the other settings of the cluster
        }
        ScenarioWarnings.of(scenario, tested)
                .forEach(warning -> System.err.println(Printable.line("sunder: warning: " + warning)));
    }

    private Scenario changed(Scenario scenario) {
        if (target.isPresent() && kafkaHome.isPresent()) {
            throw new UsageException("--target cannot be combined with --kafka-home");
        }
        Scenario changed = scenario.withWorkload(UsageException.wrapInvalid(() -> workload(scenario.workload())));
        if (timeLimit.isPresent()) {
            List<FaultSpec> late = tooLate(scenario);
            changed = changed.withFaults(changed.faults().stream()
                            .filter(fault -> !late.contains(fault))
                            .toList())
                    .withTimeLimit(timeLimit.get());
            if (changed.faults().isEmpty() && !scenario.faults().isEmpty()) {
                throw new UsageException("--time-limit is too short for any of the scenario's faults to start");
            }
        }
        changed = withNemesis(changed);
        requireTimeForNemesis(changed);
        if (!defects.isEmpty()) {
            return changed.withTarget(targetWithDefects());
        }
        if (target.isPresent()) {
            return changed.withTarget(target.get());
        }
        return kafkaHome.isPresent() ? changed.withTarget("kafka-home:" + kafkaHome.get()) : changed;
    }

    /** Applies {@code --nemesis} and {@code --nemesis-interval}. */
    private Scenario withNemesis(Scenario scenario) {
        Optional<NemesisSpec> current = scenario.nemesis();
        if (nemesis.isEmpty() && nemesisInterval.isEmpty()) {
            return scenario;
        }
        if (nemesis.isEmpty() && current.isEmpty()) {
            throw new UsageException("--nemesis-interval requires --nemesis, since the scenario has no random faults");
        }
        Duration interval =
                nemesisInterval.orElse(current.map(NemesisSpec::interval).orElse(NemesisSpec.DEFAULT_INTERVAL));
        return UsageException.wrapInvalid(() -> nemesis.isEmpty()
                ? scenario.withNemesis(new NemesisSpec(current.orElseThrow().kinds(), interval))
                : scenario.withFaults(List.of()).withNemesis(new NemesisSpec(nemesis, interval)));
    }

    private void requireTimeForNemesis(Scenario scenario) {
        scenario.nemesis()
                .flatMap(random -> random.timeLimitProblem(scenario.limits().time()))
                .ifPresent(problem -> {
                    throw new UsageException(problem);
                });
    }

    /** Returns the build that has the defects, whatever target the scenario names. */
    private String targetWithDefects() {
        String build = DefectCatalogue.targetWith(defects);
        if (kafkaHome.isPresent() || !target.orElse(build).equals(build)) {
            throw new UsageException(
                    "--defect needs --target " + build + ": no other target has " + String.join(", ", defects));
        }
        return build;
    }

    /** Returns the faults that would start after {@code --time-limit}. */
    public List<FaultSpec> tooLate(Scenario scenario) {
        return timeLimit
                .map(limit -> FaultSpec.tooLate(scenario.faults(), limit))
                .orElse(List.of());
    }

    private WorkloadSettings workload(WorkloadSettings load) {
        return atLeast(0, "--rate", rate)
                .map(written -> load.with(Workload.RATE, written))
                .orElse(load)
                .with(Workload.CLIENT, client.orElse(load.get(Workload.CLIENT)))
                .with(Workload.PRODUCERS, atLeast(1, "--producers", producers).orElse(load.get(Workload.PRODUCERS)));
    }

    private static Optional<Integer> atLeast(int min, String option, Optional<Integer> value) {
        return value.map(number -> UsageException.requireAtLeast(min, option, number));
    }

    /** The nemesis names for help and completion. */
    static final class NemesisNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return NemesisKinds.labels().iterator();
        }
    }
}
