package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.kafka.disk.DataLossFault;
import io.sunder.extension.kafka.disk.DataLossFault.Scope;
import io.sunder.extension.simulation.fault.PowerLossFault;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PossibleEffects.Trait;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.RollingFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Requirements;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moves the faults of a {@link Failure} to the cluster of a {@link Configuration}. */
final class FailureScenario {

    /** A replaced broker is down for longer than its session lasts by default, and then gets as long to catch up. */
    private static final Duration REPLACEMENT_TIME = Duration.ofSeconds(12);

    private final Failure failure;
    private final Configuration configuration;
    private final boolean simulated;
    private final Scenario base;

    /** The topic with the most replicas. The roles of the failure refer to its first partition. */
    private final TopicSpec subject;

    FailureScenario(Failure failure, Configuration configuration, boolean simulated) {
        this.failure = failure;
        this.configuration = configuration;
        this.simulated = simulated;
        this.base = Placement.assign(
                separatesControllers() ? separated(configuration.scenario()) : configuration.scenario());
        this.subject = Collections.max(base.topics(), Comparator.comparing(TopicSpec::replicationFactor));
    }

    Failure failure() {
        return failure;
    }

    Configuration configuration() {
        return configuration;
    }

    /** Returns why the configuration cannot have this failure, if it cannot. */
    Optional<String> whyNotApplicable() {
        List<Selector> needed = failure.written().faults().stream()
                .filter(spec -> !spec.optional())
                .flatMap(spec -> spec.fault().selectors().stream())
                .toList();
        if (subject.replicationFactor() == 1 && needed.stream().anyMatch(Selector::isFollower)) {
            return Optional.of("no partition has a follower");
        } else if (zones() < 2 && needed.stream().anyMatch(Selector.ByRack.class::isInstance)) {
            return Optional.of("the brokers are not in several racks");
        } else if (base.workload().kind().coordinatorTopics().isEmpty()
                && needed.stream().anyMatch(Selector.ByCoordinator.class::isInstance)) {
            return Optional.of("the workload has no consumer group");
        } else if (base.cluster().brokers() == 1 && isCombined(base) && !terminatesNodes() && !fillsDisk()) {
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
    List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (sparesOnlyMetadataLog()) {
            remarks.add("the run spares the metadata log; without it, fewer than three controllers lose all topics");
        } else if (stopsEphemeralQuorum()) {
            remarks.add(
                    "the run spares the controllers' disks; with their ephemeral storage, all topics would be lost");
        } else if (separatesControllers()) {
            remarks.add("the controllers have their own processes and keep their disks, as a voter must");
        }
        if (!simulated && failure.written().needsSimulation()) {
            remarks.add("outside a simulation, a power loss removes all records after the last checkpoint");
        }
        return remarks;
    }

    /** Returns whether a broker loses its disk only because its storage is ephemeral. */
    boolean losesEphemeralDisk() {
        return configuration.ephemeral()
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
        return separatesControllers() && base.cluster().controllers() < 3;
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
        return configuration.ephemeralControllers()
                && 2 * stopped > base.cluster().controllers();
    }

    private boolean separatesControllers() {
        return isCombined(configuration.scenario())
                && (losesEphemeralDisk()
                        || failure.written().faults().stream()
                                .anyMatch(spec -> spec.effects().has(Trait.EMPTY_LOG_DIR)));
    }

    static boolean isCombined(Scenario scenario) {
        return Topology.isCombined(scenario.cluster().properties());
    }

    private static Scenario separated(Scenario combined) {
        Map<String, String> properties = new HashMap<>(combined.cluster().properties());
        properties.remove(Topology.ROLES_PROPERTY);
        combined.cluster()
                .properties()
                .forEach((key, value) -> IntStream.rangeClosed(
                                1, combined.cluster().controllers())
                        .filter(id -> key.endsWith("@" + id))
                        .forEach(id -> properties.putIfAbsent(
                                ClusterSpec.name(key) + "@" + (Node.FIRST_CONTROLLER + id - 1), value)));
        return combined.withCluster(combined.cluster().withProperties(properties));
    }

    /** Returns the YAML of the scenario, under a name and with a seed. */
    String text(String name, long seed) {
        Scenario written = failure.written();
        Scenario.Limits limits = written.limits()
                .afterLastHeal()
                .map(base.limits()::endingAfterLastHeal)
                .orElse(base.limits());
        List<FaultSpec> faults = written.faults().stream()
                .filter(spec -> subject.replicationFactor() > 1
                        || spec.fault().selectors().stream().noneMatch(Selector::isFollower))
                .map(spec -> spec.withFault(spec.fault().mapSelectors(this::moved)))
                .flatMap(this::onStorage)
                .map(spec -> afterFirstCommit(spec, written.limits().time()))
                .toList();
        // The assessment itself decides which failures may lose what the settings allow.
        Scenario scenario = base.requiring(Requirements.CONTRACT)
                .withName(name)
                .withSeed(seed)
                .withLimits(limits.withTime(written.limits().time()))
                .withFaults(faults);
        Map<String, String> moved = Map.of(written.partitions().get(0), subject.name() + "-0");
        return "# " + written.about().replaceAll("\\s+", " ") + "\n"
                + ScenarioWriter.textWithSecrets(scenario.withoutSecrets(), moved);
    }

    /**
     * On real nodes, a group can take long to join. A failure that comes earlier delays no read, so its time counts
     * from the group's first commit.
     */
    private FaultSpec afterFirstCommit(FaultSpec spec, Duration limit) {
        boolean hasGroup = base.workload().kind() instanceof GroupWorkload
                && base.workload().get(Workload.CONSUMERS) > 0;
        if (simulated || !hasGroup || !(spec.anchor() instanceof Anchor.At at)) {
            return spec;
        }
        var commit = new EventCondition(EventFilter.request("OffsetCommit"), 1, Optional.empty(), Optional.empty());
        return spec.withAnchor(new Anchor.On(commit, at.time(), limit));
    }

    /** A rack stands for the leader's zone, and a list of all nodes or brokers for all of this cluster. */
    private Selector moved(Selector selector) {
        Scenario.ClusterSettings own = failure.written().cluster();
        Set<Selector> parts = new HashSet<>(selector.parts());
        if (selector instanceof Selector.ByRack) {
            List<String> racks = Racks.of(base);
            String zone = racks.get(subject.replicas().get(0).get(0) - 1);
            Stream<Integer> inZone = brokers(base.cluster().brokers())
                    .filter(id -> racks.get(id - 1).equals(zone));
            return Selector.of(
                    Stream.concat(controllers(-Math.floorDiv(-base.cluster().controllers(), zones())), inZone)
                            .toList());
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

    private int zones() {
        return Set.copyOf(Racks.of(base)).size();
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
        boolean replaced = configuration.ephemeral() && replacesBroker(spec.fault());
        if (!replaced && (simulated || !spec.fault().kind().equals(PowerLossFault.KIND))) {
            return Stream.of(spec);
        }
        List<Selector> brokers = spec.fault().selectors().stream()
                .filter(node -> !node.isController())
                .toList();
        List<Selector> controllers =
                spec.fault().selectors().stream().filter(Selector::isController).toList();
        if (isRolling(spec.fault())) {
            return IntStream.range(0, brokers.size())
                    .mapToObj(i -> new FaultSpec(
                            spec.id() + "-" + (i + 1),
                            new Anchor.At(spec.anchor().earliestTime().plus(REPLACEMENT_TIME.multipliedBy(2L * i))),
                            REPLACEMENT_TIME,
                            new DataLossFault(Scope.EVERYTHING, brokers.get(i))));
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
