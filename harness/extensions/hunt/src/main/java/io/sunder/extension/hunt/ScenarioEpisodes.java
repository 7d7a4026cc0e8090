package io.sunder.extension.hunt;

import io.sunder.extension.hunt.EpisodePlan.PlannedFault;
import io.sunder.extension.hunt.feature.FeatureSet;
import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.extension.hunt.template.ScenarioTemplates;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.Condition;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.random.FaultChain.Step;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.run.Validation;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Episodes that keep the cluster, the topics and the workload of a scenario, and replace its faults. Sequences of
 * faults run concurrently: on the cluster, on the instances of an application, and on simulated threads. Within a
 * sequence, a fault waits for the heal of the previous one. Kills at requests come last, because a killed member stalls
 * its group until its session expires.
 *
 * <p>An episode has the requirements of the scenario, so a loss that its settings permit is a violation. An episode
 * drops the default requirement only if a fault of {@code --fault} replaces those settings. For a loss that
 * faults alone explain, see {@link EpisodeExecutor#excusingFaults}.
 */
final class ScenarioEpisodes implements Episodes {
    private static final int MIN_DURATION_MS = 500;
    private static final int MAX_GAP_MS = 3_000;
    private static final int MAX_DRAWS = 20;

    /** Exceeds the default interval of a consumer's automatic commits. */
    private static final Duration MAX_EVENT_WAIT = Duration.ofSeconds(6);

    /** Allows for the restart of a node or an instance, which is part of its heal. */
    private static final Duration HEAL_TIME = Duration.ofSeconds(15);

    private static final Duration LOAD_AFTER_LAST_HEAL = Duration.ofSeconds(2);
    private static final Set<String> TRANSACTION_APIS = Set.of("TxnOffsetCommit", "EndTxn");

    private static final Set<String> DURABILITY_SETTINGS =
            Set.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG);

    private final Scenario base;
    private final Set<String> required;
    private final List<String> partitions;
    private final List<FaultTemplate> onCluster = new ArrayList<>(ScenarioTemplates.NODES);
    private final List<FaultTemplate> onInstances = new ArrayList<>();
    private final List<FaultTemplate> atRequests = new ArrayList<>();
    private final List<FaultTemplate> onThreads = new ArrayList<>();

    /** Throws as {@link Episodes#of}. */
    ScenarioEpisodes(Scenario scenario, HuntSettings settings) {
        base = settings.withoutFaults(scenario).compile();

        Validation.require(settings.episode(base));
        required = settings.features().required();
        List<String> replicated = base.topics().stream()
                .filter(topic -> topic.replicationFactor() > 1)
                .flatMap(TopicSpec::partitionNames)
                .toList();
        partitions = replicated.isEmpty() ? base.partitions() : replicated;
        if (!replicated.isEmpty()) {
            onCluster.addAll(ScenarioTemplates.REPLICAS);
        }
        base.workload().application().ifPresent(this::addInstanceTemplates);
        if (settings.runtime().has(Capability.SIMULATED_MACHINES)) {
            onThreads.addAll(ScenarioTemplates.NODE_THREADS);
            onThreads.addAll(base.instances() > 0 ? ScenarioTemplates.INSTANCE_THREADS : List.of());
        }
        List<CustomFault> custom =
                settings.faults().stream().map(CustomFault::new).toList();
        custom.forEach(fault -> onCluster.add(fault.template(topic -> base.names())));
        Stream.of(onCluster, onInstances, atRequests, onThreads)
                .forEach(templates -> templates.removeIf(
                        template -> settings.features().excluded().contains(template.name())));
        requireTemplates();
        for (CustomFault fault : custom) {
            fault.validate(planned -> Validation.require(settings.episode(scenario(plan(List.of(planned)), 1))));
        }
    }

    private void addInstanceTemplates(Application application) {
        for (FaultTemplate template : ScenarioTemplates.INSTANCES) {
            Optional<String> affected = LinkFault.of(steps(template, 0).get(0).fault())
                    .map(link -> link.effect() instanceof FrameEffect frames && link.direction() == Direction.REQUEST
                            ? frames.filter().api()
                            : "");
            if (maySend(application, api(template).or(() -> affected).orElse(""))) {
                (api(template).isEmpty() ? onInstances : atRequests).add(template);
            }
        }
        if (!application.services().isEmpty()) {
            onInstances.add(ScenarioTemplates.cutOffService(application.services().stream()
                    .map(Application.Service::name)
                    .toList()));
        }
    }

    private static boolean maySend(Application application, String api) {
        boolean produces = !application.writes().isEmpty();
        return TRANSACTION_APIS.contains(api)
                ? produces
                        && application.contract().outputs().stream()
                                .anyMatch(output ->
                                        output.guarantee() == ProcessingGuarantee.EXACTLY_ONCE && !output.isSink())
                : produces || !api.equals("Produce");
    }

    private void requireTemplates() {
        List<String> names = templates().map(FaultTemplate::name).toList();
        if (names.isEmpty()) {
            throw new UsageException("--without leaves no fault for the scenario " + base.name());
        }
        for (String name : required) {
            if (!names.contains(name)) {
                throw new UsageException("--with " + name + " does not apply to the scenario " + base.name()
                        + ", whose cluster, topics and workload are kept; expected one of: "
                        + String.join(", ", names));
            }
        }
    }

    private Stream<FaultTemplate> templates() {
        return Stream.of(onCluster, onInstances, atRequests, onThreads).flatMap(List::stream);
    }

    @Override
    public EpisodePlan draw(RandomDraws draws) {
        List<PlannedFault> faults = new ArrayList<>();
        for (int attempt = 0; faults.isEmpty(); attempt++) {
            if (attempt == MAX_DRAWS) {
                throw new ScenarioException(
                        base.name(), "the target supports none of the faults; add some with --fault");
            }
            int clusterFaults = base.instances() > 0 ? draws.oneOf(0, 1, 1, 2) : draws.oneOf(1, 2, 3, 4);
            faults.addAll(drawFaults(onCluster, clusterFaults, template -> 1, draws));
            faults.addAll(drawFaults(onInstances, draws.oneOf(0, 1, 2), FaultTemplate::huntWeight, draws));
            faults.addAll(drawFaults(atRequests, 1, template -> 1, draws));
            faults.addAll(drawFaults(atCertainRequests(), draws.oneOf(0, 1, 2), template -> 1, draws));
            if (!onThreads.isEmpty()) {
                faults.addAll(drawFaults(onThreads, draws.oneOf(0, 1, 2, 3), FaultTemplate::huntWeight, draws));
            }
        }
        return plan(faults);
    }

    /**
     * Returns the templates that may follow a kill. They wait long for their request, so the application must certainly
     * send it. One that claims exactly-once may commit its offsets in either of two ways.
     */
    private List<FaultTemplate> atCertainRequests() {
        boolean mayUseTransactions = base.workload()
                .application()
                .filter(application -> maySend(application, "EndTxn"))
                .isPresent();
        return atRequests.stream()
                .filter(template -> !mayUseTransactions || api(template).equals(Optional.of("Produce")))
                .filter(template -> !required.contains(template.name()))
                .toList();
    }

    private Optional<String> api(FaultTemplate template) {
        return steps(template, 0).get(0).event().map(EventFilter::api);
    }

    private static EpisodePlan plan(List<PlannedFault> faults) {
        return new EpisodePlan(new FeatureSet(List.of()), faults);
    }

    /** Returns the required templates, and random ones up to the count. */
    private List<PlannedFault> drawFaults(
            List<FaultTemplate> templates, int count, ToDoubleFunction<FaultTemplate> weight, RandomDraws draws) {
        List<FaultTemplate> chosen = new ArrayList<>(templates);
        chosen.removeIf(template -> !required.contains(template.name()));
        while (chosen.size() < count && !templates.isEmpty()) {
            chosen.add(draws.weighted(templates, weight));
        }
        return chosen.stream()
                .flatMap(template -> drawSupported(template, draws).stream())
                .toList();
    }

    /** An unsupported fault, such as one on the follower of a single broker, would drop the rest of its sequence. */
    private Optional<PlannedFault> drawSupported(FaultTemplate template, RandomDraws draws) {
        int durationMs =
                (int) draws.logUniform(Duration.ofMillis(MIN_DURATION_MS), Duration.ofMillis(EpisodePlan.MAX_END_MS))
                        .toMillis();
        for (int attempt = 0; attempt < MAX_DRAWS; attempt++) {
            PlannedFault fault = new PlannedFault(
                    0, durationMs, template.name(), draws.generator().nextLong());
            if (ScenarioCapabilities.supportFaults(scenario(plan(List.of(fault)), 1))) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }

    private List<Step> steps(FaultTemplate template, long seed) {
        RandomDraws draws = new RandomDraws(Clock.system().random(seed, 0));
        return template.chain()
                .apply(new EpisodeDraw(draws.elementOf(partitions), base.clientGroups(), draws))
                .steps();
    }

    @Override
    public Scenario scenario(EpisodePlan plan, long seed) {
        Sequence cluster = new Sequence("f");
        Sequence instances = new Sequence("i");
        Sequence threads = new Sequence("t");
        for (PlannedFault fault : plan.faults()) {
            FaultTemplate template = templates()
                    .filter(candidate -> candidate.name().equals(fault.template()))
                    .findFirst()
                    .orElseThrow();
            (onCluster.contains(template) ? cluster : onThreads.contains(template) ? threads : instances)
                    .add(steps(template, fault.seed()), fault);
        }
        Duration limit = Collections.max(List.of(cluster.latestEnd, instances.latestEnd, threads.latestEnd));
        List<FaultSpec> faults = Stream.of(cluster, instances, threads)
                .flatMap(sequence -> sequence.faults.stream())
                .toList();
        boolean replacesSettings = faults.stream()
                .flatMap(fault -> fault.effects().details(PossibleEffects.Settings.class))
                .anyMatch(change -> !Collections.disjoint(change.values().keySet(), DURABILITY_SETTINGS));
        boolean needsNames = base.schedule().nodes().stream().anyMatch(base.limits()::refersTo);
        return (needsNames ? base.inFull() : base.inFull().without("nodes"))
                .with("name", Hunt.NAME)
                .with("about", "An episode of the scenario " + base.name() + ".")
                .with("seed", seed)
                .withSchedule(Schedule.of(faults), limit)
                .with("time-limit", limit)
                .with("after-last-heal", LOAD_AFTER_LAST_HEAL)
                .adding("require", replacesSettings ? Requirements.CONTRACT.written() : List.of())
                .with("expect", ExpectedVerdict.VALID.describe())
                .compile();
    }

    /** Faults of which each waits for the heal of the previous one. */
    private static final class Sequence {
        /** Replaced by the time limit, once that is known. */
        private static final Duration UNBOUNDED = Duration.ofDays(1);

        private final String idPrefix;
        private final List<FaultSpec> faults = new ArrayList<>();
        private Duration latestEnd = Duration.ZERO;

        Sequence(String idPrefix) {
            this.idPrefix = idPrefix;
        }

        /** The later steps of a chain follow the injection of its first. */
        void add(List<Step> steps, PlannedFault planned) {
            Step step = steps.get(0);
            Duration gap =
                    Duration.ofMillis(Clock.system().random(planned.seed(), 1).nextInt(MIN_DURATION_MS, MAX_GAP_MS));
            Duration duration = step.duration().orElse(Duration.ofMillis(planned.durationMs()));
            Condition start = faults.isEmpty()
                    ? new Condition.Acked(1)
                    : new Condition.Reached(
                            Condition.Stage.HEALED, faults.getLast().id());
            boolean stalled =
                    faults.stream().anyMatch(earlier -> earlier.effects().include(Effect.CRASH));
            Duration maxWait = stalled ? ScenarioTemplates.SESSION_EXPIRY : MAX_EVENT_WAIT;
            Anchor anchor = step.event()
                    .map(event -> new EventCondition(
                            event, 1, Optional.of(new EventCondition.After(start, gap)), Optional.of(maxWait)))
                    .map(event -> new Anchor.On(event, Duration.ZERO, UNBOUNDED))
                    .orElseGet(() -> new Anchor.On(start, gap, UNBOUNDED));
            String id = idPrefix + (faults.size() + 1);
            faults.add(new FaultSpec(id, anchor, duration, step.fault(), true));
            for (Step later : steps.subList(1, steps.size())) {
                Anchor after =
                        new Anchor.On(new Condition.Reached(Condition.Stage.INJECTED, id), later.delay(), UNBOUNDED);
                faults.add(new FaultSpec(
                        idPrefix + (faults.size() + 1), after, later.duration().orElse(duration), later.fault(), true));
                latestEnd = latestEnd.plus(later.delay());
            }
            latestEnd = latestEnd
                    .plus(gap)
                    .plus(step.event().isPresent() ? maxWait : Duration.ZERO)
                    .plus(duration)
                    .plus(HEAL_TIME);
        }
    }
}
