package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Note;
import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.kafka.disk.DataLossFault.Scope;
import io.sunder.extension.simulation.fault.PowerLossFault;
import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PossibleEffects.Trait;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.RollingFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.histories.history.Requirements;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moves the faults of a {@link Trial} to its cluster. */
final class FailureScenario {

    /** A replaced broker is down for longer than its session lasts by default, and then gets as long to catch up. */
    private static final Duration REPLACEMENT_TIME = Duration.ofSeconds(12);

    /** The longest time that a fault is extended, for a configuration with long timeouts. */
    static final Duration MAX_EXTENSION = Duration.ofMinutes(15);

    private final Trial trial;
    private final Failure failure;
    private final Configuration configuration;
    private final boolean simulated;
    private final Timeouts timeouts;
    private final Scenario base;

    /** The invalid scenario, if the failure's own clients conflict with the configuration. */
    private final Optional<ScenarioDocument> conflict;

    /** The topic with its replicas. The roles of the failure refer to its first partition. */
    private final TopicSpec subject;

    FailureScenario(Trial trial, boolean simulated) {
        this.trial = trial;
        this.failure = trial.failure();
        this.configuration = trial.configuration();
        this.simulated = simulated;
        this.timeouts = failure.standard() ? Timeouts.of(new Settings(configuration.scenario())) : Timeouts.DEFAULT;
        Scenario cluster = separatesControllers() ? separated(configuration.scenario()) : configuration.scenario();
        ScenarioDocument aimed = failure.aim().isPresent() ? AimedClients.add(trial, cluster) : cluster.document();
        Optional<Scenario> valid = aimed.compileIfValid();
        this.conflict = valid.isPresent() ? Optional.empty() : Optional.of(aimed);
        this.base = Placement.assign(
                valid.orElse(cluster),
                trial.zone().map(new ZoneLayout(configuration)::brokersIn).orElse(List.of()));
        this.subject = base.topics().getLast();
    }

    Trial trial() {
        return trial;
    }

    /**
     * Returns the outage after which a cluster with these timeouts serves again, unless it has to wait for the heal.
     */
    Optional<Duration> usualOutage() {
        return failure.usualOutage().map(timeouts.failover()::plus);
    }

    /** Returns whether the configuration's timeouts are so long that the failure cannot wait for them. */
    boolean takesTooLong() {
        return extension().compareTo(MAX_EXTENSION) > 0;
    }

    private Duration extension() {
        return failure.written().faults().stream()
                .map(timeouts::extension)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Returns why the configuration cannot have this failure, if it cannot. */
    Optional<String> whyNotApplicable() {
        List<Selector> needed = failure.written().faults().stream()
                .filter(spec -> !spec.optional())
                .flatMap(spec -> spec.fault().selectors().stream())
                .toList();
        if (subject.replicationFactor() == 1
                && (needed.stream().anyMatch(Selector::isFollower) || failure.aimsAt(Weakness.UNCLEAN_ELECTIONS))) {
            return Optional.of("no partition has a follower");
        } else if (failure.failsZone() && trial.zone().isEmpty()) {
            return Optional.of("neither the files nor --zones spread the nodes over zones");
        } else if (conflict.isEmpty()
                && base.workload().kind().coordinatorTopics().isEmpty()
                && needed.stream().anyMatch(Selector.ByCoordinator.class::isInstance)) {
            return Optional.of("the workload has no consumer group");
        } else if (base.cluster().brokers() == 1
                && isCombined(base)
                && failure.aim().isEmpty()
                && !terminatesNodes()
                && !fillsDisk()) {
            return Optional.of("a single node has no link to another");
        }
        return Optional.empty();
    }

    private boolean terminatesNodes() {
        return failure.written().faults().stream()
                .anyMatch(spec -> spec.fault().kind().terminatesNodes() || isRolling(spec.fault()));
    }

    private static boolean isRolling(Fault fault) {
        return List.of(RollingFault.RESTART, RollingFault.UPGRADE).contains(fault.kind());
    }

    private boolean fillsDisk() {
        return failure.written().faultSupport().diskBytes().isPresent();
    }

    /** Returns how the run differs from the configuration or from the failure. */
    List<Note> remarks() {
        List<Note> remarks = new ArrayList<>();
        if (sparesOnlyMetadataLog()) {
            remarks.add(new Note(
                    Note.Kind.UNTESTED,
                    "the loss of the metadata log, which the run spares; without it,"
                            + " fewer than three controllers lose all topics"));
        } else if (stopsEphemeralQuorum()) {
            remarks.add(new Note(
                    Note.Kind.UNTESTED,
                    "the loss of the controllers' ephemeral disks, which the run spares; it would"
                            + " lose all topics, so give them persistent storage"));
        } else if (emptiesVoter()) {
            remarks.add(new Note(
                    Note.Kind.ASSUMED,
                    "the controllers have their own processes and keep their disks, as a voter must"));
        } else if (separatesControllers()) {
            remarks.add(new Note(
                    Note.Kind.ASSUMED, "the controllers have their own processes, so that they can elect a leader"));
        }
        if (!simulated && failure.written().needsSimulation()) {
            remarks.add(new Note(
                    Note.Kind.ASSUMED,
                    "outside a simulation, a power loss removes all records after the last checkpoint"));
        }
        return remarks;
    }

    /** Returns whether a broker loses its disk only because its storage is ephemeral. */
    boolean losesEphemeralDisk() {
        return configuration.has(Configuration.Property.EPHEMERAL_BROKERS)
                && failure.written().faults().stream().map(FaultSpec::fault).anyMatch(FailureScenario::replacesBroker);
    }

    private static boolean replacesBroker(Fault fault) {
        boolean restarts = isRolling(fault)
                || List.of(KillFault.KIND, StopFault.KIND, PowerLossFault.KIND).contains(fault.kind());
        return restarts && !fault.selectors().stream().allMatch(Selector::isController);
    }

    /**
     * Returns whether the run keeps a metadata log that the failure would destroy, and that no quorum could restore.
     */
    boolean sparesOnlyMetadataLog() {
        return emptiesVoter() && base.cluster().controllers() < Settings.SOUND_COUNT;
    }

    /** Returns whether the failure would lose the cluster's metadata, which the run keeps. */
    boolean sparesMetadata() {
        return sparesOnlyMetadataLog() || stopsEphemeralQuorum();
    }

    private boolean stopsEphemeralQuorum() {
        long stopped = failure.written().faults().stream()
                .map(FaultSpec::fault)
                .filter(fault -> fault.kind().terminatesNodes() && !isRolling(fault))
                .flatMap(fault -> fault.mapSelectors(this::moved).selectors().stream())
                .filter(Selector::isController)
                .distinct()
                .count();
        return configuration.has(Configuration.Property.EPHEMERAL_CONTROLLERS)
                && 2 * stopped > base.cluster().controllers();
    }

    private boolean separatesControllers() {
        return emptiesVoter() || (isCombined(configuration.scenario()) && failure.aimsAt(Weakness.UNCLEAN_ELECTIONS));
    }

    private boolean emptiesVoter() {
        return isCombined(configuration.scenario())
                && (losesEphemeralDisk()
                        || failure.written().faults().stream()
                                .anyMatch(spec -> spec.effects().has(Trait.EMPTY_LOG_DIR)));
    }

    private static boolean isCombined(Scenario scenario) {
        return new Settings(scenario).isCombined();
    }

    static Scenario separated(Scenario combined) {
        ClusterSettings cluster = combined.cluster();
        Map<String, String> properties = cluster.propertiesFor(cluster.brokers(), cluster.controllers(), true);
        return combined.inFull().with("properties", properties).compile();
    }

    /** Returns the YAML of the scenario, under a name and with a seed. */
    String text(String name, long seed) {
        // The assessment itself decides which failures may lose what the settings allow.
        return text(file -> file.adding("require", Requirements.CONTRACT.written())
                .with("name", name)
                .with("seed", seed));
    }

    /** Returns the YAML of the scenario, after a last change. It is invalid if the failure does not fit the cluster. */
    String text(UnaryOperator<ScenarioDocument> change) {
        ScenarioDocument complete = document(change, true);
        // Whoever runs an invalid file reports the error, with its position.
        return "# " + failure.written().about().replaceAll("\\s+", " ") + "\n"
                + complete.compileIfValid().map(ScenarioWriter::text).orElseGet(complete::text);
    }

    /** Returns the scenario for a suite, whose faults end as soon as the cluster has reacted to them. */
    ScenarioDocument withConditions() {
        return document(file -> file.with("about", failure.written().about()), false);
    }

    private ScenarioDocument document(UnaryOperator<ScenarioDocument> change, boolean timed) {
        Scenario written = failure.written();
        // The extension counts twice: a fault may wait that much longer for the effect of another, and then last that
        // much longer itself.
        Duration time = written.limits().time().plus(extension().multipliedBy(2));

        ScenarioDocument file = conflict.orElseGet(() ->
                        base.inFull().withSchedule(schedule(time, timed), time).with("time-limit", time))
                .adding(UncheckedSettings.KEY, unchecked());
        ScenarioDocument ending = written.limits()
                .afterLastHeal()
                .map(end -> file.with("after-last-heal", end))
                .orElse(file);
        Map<String, String> moved = Map.of(
                written.topics()
                                .get(
                                        failure.aim().isPresent()
                                                ? written.topics().size() - 1
                                                : 0)
                                .name() + "-0",
                subject.name() + "-0");
        return change.apply(ending).renamingPartitions(moved);
    }

    /** A wait for a time is extended as the fault before it would be. See {@link Failure} for {@code timed}. */
    private Schedule schedule(Duration limit, boolean timed) {
        List<ScheduleEntry> entries = new ArrayList<>();
        Duration extension = Duration.ZERO;
        for (ScheduleEntry entry : failure.written().schedule().entries()) {
            switch (entry) {
                case FaultSpec spec -> {
                    extension = timeouts.extension(spec);
                    entries.addAll(onCluster(spec, limit));
                }
                case ScheduleEntry.Wait wait ->
                    entries.add(
                            timed && wait.within().isPresent()
                                    ? new ScheduleEntry.Sleep(
                                            wait.within().get().plus(extension))
                                    : new ScheduleEntry.Wait(wait.condition(), wait.delay(), Optional.of(limit)));
                case ScheduleEntry.Sleep sleep ->
                    entries.add(new ScheduleEntry.Sleep(sleep.time().plus(extension)));
                case ScheduleEntry.Heal heal -> entries.add(heal);
            }
        }
        return Schedule.of(entries);
    }

    private List<FaultSpec> onCluster(FaultSpec written, Duration limit) {
        if (subject.replicationFactor() == 1
                && written.fault().selectors().stream().anyMatch(Selector::isFollower)) {
            return List.of();
        }
        return onStorage(extended(written, limit).withFault(written.fault().mapSelectors(this::moved)))
                .map(spec -> afterFirstCommit(spec, limit).withoutSecrets())
                .toList();
    }

    /** A failure with clients of its own leaves the check of all settings to the other failures. */
    private List<String> unchecked() {
        return failure.aim().isPresent() ? UncheckedSettings.ALL.patterns() : replacedDefaults(base);
    }

    /** Returns the settings that have no effect because of the run itself: the defaults that its topics replace. */
    static List<String> replacedDefaults(Scenario base) {
        return base.cluster().properties().keySet().stream()
                .map(ClusterSpec::name)
                .filter(name -> List.of(TopicSpec.DEFAULT_REPLICAS, TopicSpec.DEFAULT_PARTITIONS)
                                .contains(name)
                        || InheritedSetting.from(name)
                                .filter(setting -> base.topics().stream()
                                        .allMatch(topic -> topic.config().containsKey(setting.name())))
                                .isPresent())
                .toList();
    }

    private FaultSpec extended(FaultSpec spec, Duration limit) {
        FaultSpec longer =
                spec.lastsToTheEnd() ? spec : spec.withDuration(spec.duration().plus(timeouts.extension(spec)));
        return failure.standard() && spec.anchor() instanceof Anchor.On on
                ? longer.withAnchor(new Anchor.On(on.condition(), on.notBefore(), on.delay(), limit))
                : longer;
    }

    /**
     * On real nodes, a group can take long to join, and a failure that comes earlier delays no read. A group that
     * starts at the end of the log has no position to lose before it has committed one. In both cases, the time of a
     * fault counts from the group's first commit.
     */
    private FaultSpec afterFirstCommit(FaultSpec spec, Duration limit) {
        boolean hasGroup = base.workload().kind() instanceof GroupWorkload
                && base.workload().get(Workload.CONSUMERS) > 0;
        boolean readsAtOnce =
                simulated && ClientDefaults.resetsToEarliest(base.workload().get(Workload.CONSUMER));
        if (readsAtOnce || !hasGroup || !(spec.anchor() instanceof Anchor.At at)) {
            return spec;
        }
        var commit = new EventCondition(EventFilter.request("OffsetCommit"), 1, Optional.empty(), Optional.empty());
        return spec.withAnchor(new Anchor.On(commit, at.time(), limit));
    }

    /** A rack stands for the trial's zone, and a list of all nodes or brokers for all of this cluster. */
    private Selector moved(Selector selector) {
        ClusterSettings own = failure.written().cluster();
        Set<Selector> parts = new HashSet<>(selector.parts());
        if (failure.aimsAt(Weakness.UNCLEAN_ELECTIONS)) {
            List<Integer> replicas = subject.replicas().get(0);
            int last = replicas.size() - 1;
            return Selector.of(parts.size() == 1 ? List.of(replicas.get(last)) : replicas.subList(0, last));
        } else if (selector instanceof Selector.ByRack) {
            return Selector.of(nodesIn(trial.zone().orElseThrow()));
        } else if (selector instanceof Selector.ByCoordinator group && group.role() == Selector.CoordinatorRole.GROUP) {
            return new Selector.ByCoordinator(
                    group.role(), base.workload().get(Workload.CONSUMER).getOrDefault("group.id", group.name()));
        } else if (own.brokers() > 1
                && brokers(own.brokers()).map(Selector.ById::new).allMatch(parts::contains)) {
            return Selector.of(Stream.concat(
                            controllers(
                                    selector.hasController() ? base.cluster().controllers() : 0),
                            brokers(base.cluster().brokers()))
                    .toList());
        }
        return selector;
    }

    /** A controller that the run has separated from its broker stays in the zone of that broker. */
    private List<Integer> nodesIn(String zone) {
        ZoneLayout zones = new ZoneLayout(configuration);
        int shift = separatesControllers() ? Node.FIRST_CONTROLLER - 1 : 0;
        return Stream.concat(zones.controllersIn(zone).stream().map(id -> id + shift), zones.brokersIn(zone).stream())
                .distinct()
                .toList();
    }

    private static Stream<Integer> brokers(int count) {
        return IntStream.rangeClosed(1, count).boxed();
    }

    /** Combined controllers fail with their brokers. */
    private Stream<Integer> controllers(int count) {
        return IntStream.range(0, isCombined(base) ? 0 : count).mapToObj(index -> Node.FIRST_CONTROLLER + index);
    }

    /** Returns the faults that have the effect of one on this storage and in this runtime. */
    private Stream<FaultSpec> onStorage(FaultSpec spec) {
        boolean replaced = configuration.has(Configuration.Property.EPHEMERAL_BROKERS) && replacesBroker(spec.fault());
        if (!replaced && (simulated || !spec.fault().kind().equals(PowerLossFault.KIND))) {
            return Stream.of(spec);
        }
        List<Selector> brokers = spec.fault().selectors().stream()
                .filter(node -> !node.isController())
                .toList();
        List<Selector> controllers =
                spec.fault().selectors().stream().filter(Selector::isController).toList();
        if (isRolling(spec.fault())) {
            Duration replacement = REPLACEMENT_TIME.plus(timeouts.failover());
            return IntStream.range(0, brokers.size())
                    .mapToObj(i -> new FaultSpec(
                            spec.id() + "-" + (i + 1),
                            new Anchor.At(spec.anchor().earliestTime().plus(replacement.multipliedBy(2L * i))),
                            replacement,
                            new DataLossFault(Scope.EVERYTHING, brokers.get(i))));
        }
        if (brokers.isEmpty()) {
            return Stream.of(spec);
        }
        FaultSpec loss = spec.withFault(
                new DataLossFault(replaced ? Scope.EVERYTHING : Scope.UNFLUSHED, new Selector.All(brokers)));
        return controllers.isEmpty()
                ? Stream.of(loss)
                : Stream.of(
                        loss,
                        new FaultSpec(
                                spec.id() + "-controllers",
                                spec.anchor(),
                                spec.duration(),
                                new KillFault(new Selector.All(controllers))));
    }
}
