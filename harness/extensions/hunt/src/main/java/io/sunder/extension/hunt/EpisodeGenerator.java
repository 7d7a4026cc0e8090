package io.sunder.extension.hunt;

import io.sunder.extension.hunt.EpisodePlan.PlannedFault;
import io.sunder.extension.hunt.feature.EpisodeBuilder;
import io.sunder.extension.hunt.feature.FeatureSampler;
import io.sunder.extension.hunt.feature.FeatureSet;
import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.extension.hunt.template.EventTemplates;
import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.extension.hunt.template.FaultTemplates;
import io.sunder.extension.hunt.template.InitialSettings;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.Condition;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.run.Adaptation;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws the plans of a hunt, and builds their scenarios. A new plan has a random set of features, one to four short
 * faults, and background faults that last for the whole episode. Thread-safe.
 */
final class EpisodeGenerator implements Episodes {
    static final int MAX_FAULTS = 12;
    static final String DEFAULT_TOPIC = "orders";
    static final Duration LOAD_AFTER_LAST_HEAL = Duration.ofMillis(150);

    /** The faults of a plan at normal pace start before this time. */
    private static final int START_WINDOW_MS = EpisodePlan.MAX_START_MS / 2;

    /** The faults of a plan at normal pace end by this time. */
    private static final int END_MS = EpisodePlan.MAX_END_MS / 2;

    private static final Duration TIME_LIMIT = Duration.ofSeconds(18);
    private static final Duration RECOVERY = Duration.ofSeconds(45);

    /** Virtual time does not depend on the machine, so this limit only has to exceed the timeouts of the nodes. */
    private static final Duration SIMULATED_RECOVERY = Duration.ofSeconds(15);

    private static final Duration RECOVERY_WITH_LONG_TIMEOUTS = Duration.ofSeconds(75);

    /**
     * A broker that is unfenced before it has reported a new log directory is not elected, even as the last known
     * leader (scenario {@code kafka-last-leader-wiped}). Only the periodic election then ends the outage, so it must
     * occur within {@link #SIMULATED_RECOVERY}. Other episodes keep Kafka's interval, so that a missed election is
     * found.
     */
    private static final Map<String, String> PERIODIC_ELECTIONS =
            Map.of("leader.imbalance.check.interval.seconds", "5");

    /** Bounds the search for features that can be combined. */
    private static final int MAX_FEATURE_DRAWS = 20_000;

    /** Bounds the search for required faults that can be combined. */
    private static final int MAX_PLAN_DRAWS = 200;

    private static final int MAX_TEMPLATES_PER_EPISODE = 6;

    private final HuntSettings settings;
    private final FeatureSampler sampler;

    private final List<FaultTemplate> builtIn = new ArrayList<>(FaultTemplates.ALL);
    private final List<CustomFault> customFaults;

    /** Throws {@link UsageException} if a custom fault is invalid, or no episode can have the required features. */
    EpisodeGenerator(HuntSettings settings) {
        this.settings = settings;
        boolean simulatedMachines = settings.runtime().has(Capability.SIMULATED_MACHINES);
        sampler = new FeatureSampler(settings.target(), simulatedMachines, settings.features());
        if (simulatedMachines) {
            builtIn.addAll(FaultTemplates.SIMULATED);
        }
        builtIn.removeIf(template -> settings.features().excluded().contains(template.name()));

        customFaults = settings.faults().stream().map(CustomFault::new).toList();
        RandomDraws draws = new RandomDraws(Clock.system().random(0, 0));
        FeatureSet features = drawFeatures(draws);
        requireRunnable(new EpisodePlan(features, List.of()), settings);
        if (!settings.features().required().isEmpty()) {
            draw(draws);
        }
        for (CustomFault fault : customFaults) {
            fault.validate(planned -> requireRunnable(new EpisodePlan(features, List.of(planned)), settings));
        }
    }

    /**
     * A short metadata log may be deleted before any link has carried its records, and the invariants are then not
     * checked.
     */
    private ScenarioDocument withLimits(ScenarioDocument episode, FeatureSet features) {
        Set<EpisodeProperty> properties = sampler.properties(features);
        return episode.with("time-limit", TIME_LIMIT)
                .with("after-last-heal", LOAD_AFTER_LAST_HEAL)
                .with("recovery-limit", settings.runtime().runsInWorker() ? simulatedRecovery(properties) : RECOVERY)
                .with("min-acknowledged", 10)
                .with("unavailable-limit", Duration.ofSeconds(1))
                .with("allow-missing-evidence", properties.contains(EpisodeProperty.SHORT_METADATA_LOG));
    }

    private Duration simulatedRecovery(Set<EpisodeProperty> episode) {
        if (episode.contains(EpisodeProperty.LONG_TIMEOUTS)) {
            return RECOVERY_WITH_LONG_TIMEOUTS;
        }
        // Before 3.8, a broker deletes no local segment in its first 30 s, and a tiered episode must wait for that.
        boolean deletesLate =
                settings.target() instanceof ApacheKafka kafka && new KafkaValues(kafka).isOlderThan("3.8");
        return deletesLate && episode.contains(EpisodeProperty.TIERED) ? RECOVERY : SIMULATED_RECOVERY;
    }

    /** Refuses now what the runtime cannot do. Its episodes would otherwise be skipped as unsupported. */
    private void requireRunnable(EpisodePlan plan, HuntSettings settings) {
        Scenario scenario = scenario(plan, 1);
        if (settings.runtime().runsInWorker() || scenario.needsSimulation()) {
            Validation.require(settings.episode(scenario));
        }
    }

    private List<FaultTemplate> templates(FeatureSet features) {
        Set<EpisodeProperty> properties = sampler.properties(features);
        return Stream.concat(
                        builtIn.stream(),
                        customFaults.stream()
                                .map(fault -> fault.template(
                                        topic -> sampler.apply(features, topic).names())))
                .filter(template -> template.appliesTo(properties))
                .toList();
    }

    private Optional<FaultTemplate> template(PlannedFault fault, FeatureSet features) {
        return templates(features).stream()
                .filter(template -> template.name().equals(fault.template()))
                .findFirst();
    }

    private FaultChain chain(PlannedFault fault, FeatureSet features) {
        Set<EpisodeProperty> properties = sampler.properties(features);
        EpisodeDraw draw = new EpisodeDraw(
                DEFAULT_TOPIC,
                properties,
                () -> initialSettings(features),
                Clock.system().random(fault.seed(), 0));
        FaultTemplate template = template(fault, features).orElseThrow();
        FaultChain chain = template.chain().apply(draw);
        return properties.contains(EpisodeProperty.EVENT_TRIGGERS) && template.backgroundPercent() == 0
                ? EventTemplates.maybeAtEvent(chain, draw, properties)
                : chain;
    }

    private InitialSettings initialSettings(FeatureSet features) {
        EpisodeBuilder episode = sampler.apply(features, DEFAULT_TOPIC);
        return InitialSettings.of(
                settings.target(),
                episode.cluster().overriding(settings.properties()),
                episode.topic().inheriting(settings.properties()));
    }

    private FeatureSet drawFeatures(RandomDraws draws) {
        return Stream.generate(() -> sampler.draw(draws))
                .limit(MAX_FEATURE_DRAWS)
                .flatMap(Optional::stream)
                .filter(this::isComplete)
                .findFirst()
                .orElseThrow(() -> new UsageException("no episode on " + settings.target()
                        + " " + settings.runtime().qualifier().orElse("on real nodes")
                        + " satisfies --with and --without; the target or the runtime may lack a feature, or two"
                        + " features may exclude each other"));
    }

    /** Returns whether the features allow a short fault, and everything that the user has required. */
    private boolean isComplete(FeatureSet features) {
        List<FaultTemplate> templates = templates(features);
        Set<String> names = new HashSet<>(features.names());
        templates.forEach(template -> names.add(template.name()));
        return names.containsAll(settings.features().required())
                && templates.stream().anyMatch(template -> template.huntWeight() > 0);
    }

    /** Draws a plan that has all required templates, although some faults conflict. */
    @Override
    public EpisodePlan draw(RandomDraws draws) {
        return Stream.generate(() -> drawCandidate(draws))
                .limit(MAX_PLAN_DRAWS)
                .filter(plan -> plan.names().containsAll(settings.features().required()))
                .findFirst()
                .orElseThrow(
                        () -> new UsageException("no episode can have all fault templates of --with: a loss of data is"
                                + " never combined with another crash, and only one chain can end an episode"));
    }

    private EpisodePlan drawCandidate(RandomDraws draws) {
        FeatureSet features = drawFeatures(draws);
        // Some plans take twice as long, so that a fault can hit a node that was restarted. A group or a transaction
        // takes fewer steps per second than replication, at a lower cost.
        boolean coordinated = sampler.properties(features).contains(EpisodeProperty.COORDINATED);
        int slowdown = draws.happens(coordinated ? 0.5 : 0.2) ? 2 : 1;
        List<FaultTemplate> templates = templates(features);
        // Background faults disturb the steps of a chain. Some plans keep only those that their features almost
        // require.
        int exponent = draws.happens(0.3) ? 4 : 1;
        List<PlannedFault> faults = new ArrayList<>();
        for (FaultTemplate template : templates) {
            if (isRequired(template)) {
                faults.add(0, drawFault(template, slowdown, draws));
            } else if (draws.happens(Math.pow(template.backgroundPercent() / 100.0, exponent))) {
                faults.add(drawFault(template, slowdown, draws));
            }
        }
        // A few templates supply all short faults, so that some episodes have one kind of fault several times.
        List<FaultTemplate> subset = Stream.generate(() -> draws.weighted(templates, FaultTemplate::huntWeight))
                .limit(draws.generator().nextInt(MAX_TEMPLATES_PER_EPISODE) + 1L)
                .toList();
        int count = draws.oneOf(1, 2, 3, 4);
        for (int i = 0; i < count; i++) {
            faults.add(drawFault(subset.get(i % subset.size()), slowdown, draws));
        }
        return safePlan(features, faults);
    }

    private boolean isRequired(FaultTemplate template) {
        return settings.features().required().contains(template.name());
    }

    private static PlannedFault drawFault(FaultTemplate template, int slowdown, RandomDraws draws) {
        RandomGenerator random = draws.generator();
        if (template.backgroundPercent() > 0) {
            return new PlannedFault(0, slowdown * END_MS, template.name(), random.nextLong());
        }
        int firstDrawMs = random.nextInt(START_WINDOW_MS);
        int startMs = Math.min(firstDrawMs, random.nextInt(START_WINDOW_MS));
        int durationMs = Math.min(random.nextInt(300, 3_000), END_MS - startMs);
        return new PlannedFault(slowdown * startMs, slowdown * durationMs, template.name(), random.nextLong());
    }

    /** Returns a plan of the faults that may be combined, preferring earlier candidates. */
    private EpisodePlan safePlan(FeatureSet features, List<PlannedFault> candidates) {
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault fault : candidates) {
            if (faults.size() < MAX_FAULTS && faults.stream().noneMatch(other -> conflict(fault, other, features))) {
                faults.add(fault);
            }
        }
        return new EpisodePlan(features, faults);
    }

    /**
     * Rejects a disk fault with any other broker crash: the controller trusts no replica that crashed, and if none is
     * left, it elects the last leader even if that leader lost data (KIP-966). Every hunt would report that. Also
     * rejects two chains that end an episode: they would start together, and each needs an otherwise healthy cluster.
     */
    private boolean conflict(PlannedFault a, PlannedFault b, FeatureSet features) {
        FaultChain first = chain(a, features);
        FaultChain second = chain(b, features);
        List<Fault> ofSecond = faults(second, features);
        return (first.isLast() && second.isLast())
                || faults(first, features).stream()
                        .anyMatch(one -> ofSecond.stream().anyMatch(other -> conflict(List.of(one, other))));
    }

    /** On combined nodes, a fault on a controller also hits a broker. */
    private List<Fault> faults(FaultChain chain, FeatureSet features) {
        boolean combined = sampler.properties(features).contains(EpisodeProperty.COMBINED);
        Selector anyBroker = new Selector.ByClusterRole(Selector.ClusterRole.ANY);
        return chain.faults().stream()
                .map(fault -> fault.mapSelectors(nodes -> combined && nodes.isController() ? anyBroker : nodes))
                .toList();
    }

    private static boolean conflict(List<Fault> both) {
        return both.stream().allMatch(EpisodeGenerator::crashesBroker)
                && both.stream().anyMatch(EpisodeGenerator::losesData);
    }

    private static boolean losesData(Fault fault) {
        return fault.declaration().effects().include(Effect.DATA_LOSS, Effect.CORRUPTION);
    }

    private static boolean crashesBroker(Fault fault) {
        PossibleEffects effects = fault.declaration().effects();
        return effects.include(Effect.CRASH)
                && effects.details(PossibleEffects.Unreachable.class)
                        .anyMatch(down -> !down.nodes().isController());
    }

    /**
     * Builds the scenario of a plan, adapted to the target. Its faults wait for the first acknowledgements, so that
     * {@code sunder run} can also run it on a cold cluster.
     *
     * @throws ScenarioException if the target supports none of the faults
     */
    @Override
    public Scenario scenario(EpisodePlan plan, long seed) {
        List<FaultSpec> faults = schedule(plan);
        boolean electsPeriodically =
                faults.stream().anyMatch(spec -> spec.effects().has(PossibleEffects.Trait.EMPTY_LOG_DIR));
        EpisodeBuilder episode = sampler.apply(plan.features(), DEFAULT_TOPIC);
        ClusterSettings cluster = episode.cluster()
                .overriding(electsPeriodically ? PERIODIC_ELECTIONS : Map.of())
                .overriding(settings.properties());
        // An unreplicated topic must keep its minimum ISR of 1.
        List<TopicSpec> topics = episode.topics().stream()
                .map(one -> one.replicationFactor() == 1 ? one : one.inheriting(settings.properties()))
                .toList();
        ScenarioDocument document = ScenarioDocument.generate(
                        Hunt.NAME,
                        "",
                        YamlMapping.of(
                                "name",
                                Hunt.NAME,
                                "about",
                                "An episode with the features "
                                        + String.join(", ", plan.features().names()) + ".",
                                "target",
                                settings.target(),
                                "brokers",
                                cluster.brokers(),
                                "controllers",
                                cluster.controllers(),
                                "properties",
                                cluster.properties(),
                                "features",
                                cluster.features(),
                                "seed",
                                seed,
                                "require",
                                Requirements.CONTRACT.written(),
                                UncheckedSettings.KEY,
                                drawnSettings(cluster, topics, episode.workload())))
                .withTopics(topics)
                .withWorkload(
                        settings.target() instanceof ApacheKafka
                                ? episode.workload().with(Workload.CLIENT, ClientChoice.OF_TARGET)
                                : episode.workload())
                .withSchedule(Schedule.of(faults), TIME_LIMIT);
        return Adaptation.of(withLimits(document, plan.features()).compile(), change -> {});
    }

    /** The user has not asked for the settings that the hunt draws, so a target or an episode may leave them unused. */
    private List<String> drawnSettings(ClusterSettings cluster, List<TopicSpec> topics, WorkloadSettings workload) {
        if (settings.properties().isEmpty()) {
            return UncheckedSettings.ALL.patterns();
        }
        Set<String> written =
                settings.properties().keySet().stream().map(ClusterSpec::name).collect(Collectors.toSet());
        return Stream.concat(
                        topics.stream().map(TopicSpec::config),
                        Stream.of(
                                cluster.properties(),
                                workload.get(Workload.PRODUCER),
                                workload.get(Workload.CONSUMER),
                                Map.of(Workload.PRODUCER_ACKS.key(), "")))
                .flatMap(values -> values.keySet().stream())
                .map(ClusterSpec::name)
                .filter(name -> !written.contains(name))
                .toList();
    }

    private List<FaultSpec> schedule(EpisodePlan plan) {
        List<FaultSpec> specs = new ArrayList<>();
        for (int i = 0; i < plan.faults().size(); i++) {
            PlannedFault planned = plan.faults().get(i);
            Duration delay = Duration.ofMillis(planned.startMs());
            Anchor.On start = new Anchor.On(new Condition.Acked(12), Duration.ZERO, delay, TIME_LIMIT);
            var slot = new FaultChain.Slot("f" + (i + 1), start, Duration.ofMillis(planned.durationMs()));
            specs.addAll(chain(planned, plan.features()).schedule(slot));
        }
        return specs;
    }
}
