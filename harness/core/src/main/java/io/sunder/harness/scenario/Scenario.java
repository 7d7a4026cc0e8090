package io.sunder.harness.scenario;

import io.sunder.harness.broker.NamedTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.fault.random.RandomSchedule;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.history.Requirements;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The definition of one test, as it is compiled from a {@link ScenarioDocument}. It is read-only: to change it, edit
 * its {@link #document}, and compile that.
 *
 * @param name the name, which is also the scenario's directory in the store
 * @param about a one-paragraph description
 * @param namedTarget the name of the {@link #target}
 * @param seed the seed of all randomness in the run
 * @param requirements what must hold even though the configuration does not guarantee it
 * @param schedule the faults, the steps between them, and the names of their nodes
 * @param nemesis the generator of additional random faults, if any
 * @param expected the result with which a run passes
 * @param takenFrom how it differs from the files of its {@code from}, if it had any
 * @param compiledFrom empty for a scenario that a run has recorded or resolved
 */
public record Scenario(
        String name,
        String about,
        NamedTarget namedTarget,
        ClusterSettings cluster,
        List<TopicSpec> topics,
        WorkloadSettings workload,
        Limits limits,
        long seed,
        Requirements requirements,
        Schedule schedule,
        Optional<NemesisSpec> nemesis,
        ExpectedVerdict expected,
        Optional<TakenFrom> takenFrom,
        Optional<ScenarioDocument> compiledFrom) {
    public Scenario {
        topics = List.copyOf(topics);
    }

    /** Returns the document of this scenario. */
    public ScenarioDocument document() {
        return compiledFrom.orElseGet(this::inFull);
    }

    /** Returns a generated document in which every value is written out, so that an edit changes no other value. */
    public ScenarioDocument inFull() {
        String comments = compiledFrom.map(ScenarioDocument::comments).orElse("");
        return ScenarioDocument.generate(name, comments, ScenarioWriter.entries(this));
    }

    /** Returns the system under test, or throws as {@link Target#parse}. */
    public Target target() {
        return namedTarget.resolve();
    }

    /** Returns the faults of the schedule, without its waits and heals. */
    public List<FaultSpec> faults() {
        return schedule.faults();
    }

    /** Returns whether the steps decide how long the workload runs, and the time limit is only their upper bound. */
    public boolean endsWithSteps() {
        return schedule.hasSteps()
                && limits.afterLastHeal().isPresent()
                && limits.time()
                        .equals(boundOfSteps(
                                schedule,
                                cluster.defaults(),
                                limits.afterLastHeal().get()));
    }

    static Duration boundOfSteps(Schedule steps, Defaults defaults, Duration afterLastHeal) {
        return Limits.DEFAULT_TIME
                .plus(steps.longestTime(defaults.roleTimeout()))
                .plus(afterLastHeal);
    }

    /** Returns how long the workload is expected to run. Waits for conditions add to that. */
    public Duration expectedTime() {
        return limits.afterLastHeal()
                .filter(any -> schedule.hasSteps() && nemesis.isEmpty())
                .map(schedule.plannedTime()::plus)
                .filter(planned -> planned.compareTo(limits.time()) < 0)
                .orElse(limits.time());
    }

    /**
     * The time limits and thresholds of a run.
     *
     * @param time the duration of the workload and the faults
     * @param afterLastHeal the time after the last heal at which the workload ends, if that is before {@code time}
     * @param recovery the maximum time for which recovery may make no progress, and for the final read
     * @param minAcknowledged the number of acknowledged sends below which the verdict is unknown
     * @param unavailable the minimum gap between a partition's acknowledgements that is reported as unavailability
     * @param maxUnavailable the gap above which the run fails, if there is such a limit
     * @param maxSendLatency the latencies of sends above which the run fails
     * @param followers the limits on followers, by a broker's id, a name of the scenario or {@link FollowerLimit#ALL}
     * @param traceMb the compressed size in MiB at which the protocol trace ends; with 0, none is recorded
     * @param allowMissingEvidence whether the run can be valid although evidence is missing
     * @param unchecked the settings that need not have an effect for the run to be valid
     */
    public record Limits(
            Duration time,
            Optional<Duration> afterLastHeal,
            Duration recovery,
            int minAcknowledged,
            Duration unavailable,
            Optional<Duration> maxUnavailable,
            Map<Percentile, Duration> maxSendLatency,
            Map<FollowerLimit, Map<String, Duration>> followers,
            int traceMb,
            boolean allowMissingEvidence,
            UncheckedSettings unchecked) {
        /** The time limit of a scenario that has no steps and sets none. */
        static final Duration DEFAULT_TIME = Duration.ofSeconds(45);

        /** The {@code traceMb} of a trace that only the free disk limits. */
        public static final int UNLIMITED_TRACE = Integer.MAX_VALUE;

        /** Returns whether a limit on followers refers to a name of the scenario's {@code nodes}. */
        public boolean refersTo(NamedSelector name) {
            return followers.values().stream().anyMatch(byNode -> byNode.containsKey(name.name()));
        }
    }

    /** Returns whether a run needs a runtime for its nodes, as it does unless the target is an existing cluster. */
    public boolean startsNodes() {
        return !namedTarget.isExistingCluster();
    }

    /** Returns whether the scenario has or draws a fault that only a simulation can inject. */
    public boolean needsSimulation() {
        return faults().stream().anyMatch(spec -> spec.fault().kind().needsSimulation())
                || nemesis.stream()
                        .flatMap(spec -> spec.kinds().stream())
                        .anyMatch(kind -> kind.has(NemesisKind.Trait.NEEDS_SIMULATION));
    }

    /** Returns the partitions that the run starts with, as {@code topic-number}. */
    public List<String> partitions() {
        return topics.stream().flatMap(TopicSpec::partitionNames).toList();
    }

    /** Returns the partitions that the run starts with, and those that its faults may add. */
    public List<String> plannedPartitions() {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, maxPartitions(topic)).mapToObj(partition -> topic.name() + "-" + partition))
                .toList();
    }

    /** Returns the nodes and partitions that faults may refer to. */
    public ClusterNames names() {
        ClusterNames names = new ClusterNames(
                        partitions(), cluster.internalTopics(workload.kind()), cluster.brokers(), cluster.controllers())
                .with(schedule.nodes())
                .withClientGroups(clientGroups());
        return workload.application().map(names::with).orElse(names);
    }

    /** Returns the names of the workload's client groups. */
    public List<String> clientGroups() {
        return workload.get(Workload.CLIENT_GROUPS).names();
    }

    /** Returns the number of the application's instances; 0 for other workloads. */
    public int instances() {
        return workload.application()
                .map(application -> application.instances().size())
                .orElse(0);
    }

    /** Returns the most partitions that a topic can have after the faults, in whichever order they are injected. */
    private int maxPartitions(TopicSpec topic) {
        int absolute = topic.partitions();
        int added = 0;
        for (PossibleEffects.Growth growth :
                planned(PossibleEffects.Growth.class).toList()) {
            if (growth.topic().equals(topic.name())) {
                absolute = growth.relative() ? absolute : Math.max(absolute, growth.count());
                added += growth.relative() ? growth.count() : 0;
            }
        }
        return absolute + added;
    }

    /** Returns the details of one type among the possible effects of all faults. */
    public <T extends PossibleEffects.Detail> Stream<T> planned(Class<T> type) {
        return faults().stream().flatMap(spec -> spec.effects().details(type));
    }

    /** Returns how the nodes must be started for the faults. */
    public FaultSupport faultSupport() {
        return faults().stream()
                .flatMap(spec -> spec.fault().declaration().requirements(Requirement.Startup.class))
                .map(Requirement.Startup::support)
                .reduce(FaultSupport.none(), FaultSupport::and);
    }

    /** Returns the scenario with only the topics that Sunder's own clients write and read. */
    public Scenario withInputTopics() {
        return workload.application()
                .map(application -> inRun(topics.stream()
                        .filter(topic -> application.workloadTopics().contains(topic.name()))
                        .toList()))
                .orElse(this);
    }

    /**
     * Returns the scenario of a run, in which the random nemesis, if any, is replaced by the faults that it draws.
     *
     * @param random the same scenario and generator state yield the same faults
     */
    public Scenario withRandomFaults(RandomGenerator random) {
        if (nemesis.isEmpty()) {
            return this;
        }
        for (NemesisKind kind : nemesis.get().kinds()) {
            if (instances() == 0 && kind.has(NemesisKind.Trait.NEEDS_INSTANCES)) {
                throw new ScenarioException(
                        name, "random faults of the kind '" + kind.label() + "' need the workload 'application'");
            }
        }
        List<FaultSpec> all = new ArrayList<>(faults());
        all.addAll(RandomSchedule.draw(
                nemesis.get(), partitions(), clientGroups(), cluster.brokers(), limits.time(), random));
        return inRun(topics, workload, schedule.withFaults(all), Optional.empty());
    }

    /** Returns the scenario as a run sees it that uses other topics, or has given them other names or replicas. */
    public Scenario inRun(List<TopicSpec> used) {
        return inRun(used, workload, schedule, nemesis);
    }

    /**
     * Returns the scenario with what only its run determines, and a document cannot express: names that are unique to
     * the run, or random times that are finer than milliseconds. Any other change is an edit of the {@link #document}.
     */
    public Scenario inRun(
            List<TopicSpec> used, WorkloadSettings clients, Schedule faults, Optional<NemesisSpec> undrawn) {
        return new Scenario(
                name,
                about,
                namedTarget,
                cluster,
                used,
                clients,
                limits,
                seed,
                requirements,
                faults,
                undrawn,
                expected,
                takenFrom,
                Optional.empty());
    }

    /** Scenarios are equal if they mean the same, however their documents say it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Scenario that && meaning().equals(that.meaning());
    }

    @Override
    public int hashCode() {
        return meaning().hashCode();
    }

    private List<Object> meaning() {
        return List.of(
                name,
                about,
                namedTarget,
                cluster,
                topics,
                workload,
                limits,
                seed,
                requirements,
                schedule,
                nemesis,
                expected,
                takenFrom);
    }
}
