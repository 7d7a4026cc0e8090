package io.sunder.harness.run;

import io.sunder.harness.fault.CombinedNodes;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.EventCondition;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.BootstrapTarget;
import io.sunder.harness.target.LogDirs;
import io.sunder.harness.target.Node.Role;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.TargetFile;
import io.sunder.harness.target.Topology;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Compares a scenario's requirements with the target's capabilities. An unsupported scenario is rejected with the
 * missing capabilities, or adapted if the user requests that.
 */
public final class TargetFit {
    static final String SHARE_GROUPS = "share groups";

    private static final Map<String, ApiKeys> API_BY_FEATURE = Map.of(
            "transactions",
            ApiKeys.END_TXN,
            SHARE_GROUPS,
            ApiKeys.SHARE_FETCH,
            "the consumer group protocol",
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            "groups",
            ApiKeys.OFFSET_COMMIT,
            "idempotent producers",
            ApiKeys.INIT_PRODUCER_ID);

    private static final String ID_EXPIRATION = "transactional.id.expiration.ms";

    private final Scenario scenario;
    private final Target target;
    private final Topology topology;

    public TargetFit(Scenario scenario) {
        this.scenario = scenario;
        this.target = Target.parse(scenario.target());
        this.topology =
                target.topology(scenario.cluster().brokers(), scenario.cluster().controllers());
    }

    /**
     * Validates the scenario against the target's declared capabilities, without starting anything.
     *
     * @throws ScenarioException with one line for each missing capability
     */
    void require() {
        if (target.existingCluster().isEmpty() && scenario.topics().stream().anyMatch(TopicSpec::existing)) {
            rejectIfAny(List.of("topics with 'existing: true' require an existing cluster"));
        }
        List<String> missing = new ArrayList<>();
        if (scenario.cluster().brokers() > maxBrokers()) {
            missing.add("it has " + scenario.cluster().brokers() + " brokers, but the target supports at most "
                    + maxBrokers());
        }
        unsupportedProperties().forEach(name -> missing.add("the target does not support the property " + name));
        if (!acceptsMetadataWorkload()) {
            missing.add("its 'metadata-rate' needs Apache Kafka, started by Sunder");
        }
        if (!acceptsAgedIds()) {
            missing.add("its 'epochs-left' needs two brokers of Apache Kafka, started by Sunder, with the default "
                    + ID_EXPIRATION);
        }
        if (!acceptsFeatures()) {
            missing.add("its 'features' would modify an existing cluster");
        }
        scenario.faults()
                .forEach(spec -> missingCapability(spec)
                        .ifPresent(capability -> missing.add(describe(spec) + " needs " + capability)));
        if (!missing.isEmpty()) {
            missing.add("change the scenario, or use --adapt");
        }
        missing.addAll(MetadataVersionFit.problems(scenario, target));
        missing.addAll(KafkaFit.problems(scenario, target));
        missing.addAll(TieringFit.problems(scenario, target));
        scenario.faults()
                .forEach(spec -> spec.anchor()
                        .event()
                        .flatMap(this::whyNeverFires)
                        .ifPresent(reason -> missing.add(describe(spec) + " waits in vain, because " + reason)));
        rejectIfAny(missing);
    }

    /**
     * Validates the scenario against the APIs of the running cluster, before the workload starts.
     *
     * @throws ScenarioException with one line for each unsupported API
     */
    void requireApis(Predicate<ApiKeys> supported, boolean idempotence) {
        Workload workload = scenario.workload().kind();
        List<String> missing = new ArrayList<>();
        Stream.of(
                        workload.feature(),
                        workload.coordinatorTopics().stream().findFirst().map(any -> "groups"),
                        Optional.of("the consumer group protocol")
                                .filter(any ->
                                        scenario.workload().groupProtocols().contains(GroupProtocol.CONSUMER)),
                        Optional.of("idempotent producers").filter(any -> idempotence))
                .flatMap(Optional::stream)
                .filter(feature -> !supported.test(API_BY_FEATURE.get(feature)))
                .forEach(feature -> missing.add("the workload " + workload.name() + " needs " + feature
                        + ", but the target does not support " + API_BY_FEATURE.get(feature).name));
        scenario.faults()
                .forEach(spec -> spec.fault().apis().stream()
                        .filter(supported.negate())
                        .forEach(api -> missing.add(
                                describe(spec) + " needs " + api.name + ", which the target does not support")));
        rejectIfAny(missing);
    }

    /**
     * Returns the scenario with the replication factors that the cluster actually used, which determine the contract.
     *
     * @throws ScenarioException if a required fault targets a follower of an unreplicated topic
     */
    Scenario replicated(Function<String, List<Integer>> replicas, Consumer<String> notes) {
        List<TopicSpec> topics = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            int actual = Math.max(1, replicas.apply(topic.name() + "-0").size());
            topics.add(actual == topic.replicationFactor() ? topic : topic.withReplicationFactor(actual));
            if (actual != topic.replicationFactor()) {
                notes.accept(topic.name() + " has replication factor " + actual + ", not " + topic.replicationFactor());
                rejectIfAny(scenario.faults().stream()
                        .filter(spec -> actual == 1
                                && !spec.optional()
                                && spec.fault().selectors().stream().anyMatch(Selector::isFollower))
                        .map(spec -> describe(spec) + " needs replication")
                        .toList());
            }
        }
        return scenario.withTopics(topics);
    }

    /**
     * Returns the offset at which this run's records start in each non-empty existing partition.
     *
     * @throws ScenarioException if a consumer group would read older records, because its commits could not be checked
     */
    Map<String, Long> firstOffsets(Function<String, OptionalLong> end) {
        Map<String, Long> offsets = new TreeMap<>();
        scenario.topics().stream()
                .filter(TopicSpec::existing)
                .flatMap(TopicSpec::partitionNames)
                .forEach(partition -> offsets.put(
                        partition,
                        end.apply(partition)
                                .orElseThrow(
                                        () -> new RunException("no broker reported the end offset of " + partition))));
        offsets.values().removeIf(offset -> offset == 0);
        if (!offsets.isEmpty()
                && !scenario.workload().kind().coordinatorTopics().isEmpty()) {
            rejectIfAny(List.of("the workload " + scenario.workload().kind().name() + " needs empty topics, but "
                    + offsets.keySet() + " already contain records"));
        }
        return offsets;
    }

    /** Returns the scenario without the random faults that the target does not support, unless none would remain. */
    Scenario withoutUnsupportedRandomFaults(Scenario written) {
        List<FaultSpec> fit = scenario.faults().stream()
                .filter(spec -> written.faults().contains(spec)
                        || missingCapability(spec).isEmpty())
                .toList();
        return fit.size() == written.faults().size() ? scenario : scenario.withFaults(fit);
    }

    /**
     * Returns the closest scenario that the target can run. For an existing cluster, queries the number of brokers.
     *
     * @param notes receives a description of each change
     * @throws ScenarioException if no fault would remain
     */
    public Scenario adapted(Consumer<String> notes) {
        ClusterSettings cluster = scenario.cluster();
        Map<String, String> properties = new HashMap<>(cluster.properties());
        unsupportedProperties().forEach(properties::remove);
        int brokers = target.existingCluster()
                .map(running -> running.brokers(properties).size())
                .orElse(Math.min(cluster.brokers(), maxBrokers()));
        IntStream.rangeClosed(brokers + 1, cluster.brokers())
                .forEach(removed -> properties.keySet().removeIf(name -> name.endsWith("@" + removed)));
        unsupportedProperties().forEach(name -> notes.accept("without the property " + name));
        if (!acceptsFeatures()) {
            notes.accept("without its features");
        }
        if (brokers != cluster.brokers()) {
            notes.accept("brokers: " + brokers + ", not " + cluster.brokers());
        }
        Map<String, Integer> features = acceptsFeatures() ? cluster.features() : Map.of();
        var adapted = new ClusterSettings(
                brokers,
                cluster.controllers(),
                properties,
                cluster.images(),
                features,
                cluster.defaults(),
                cluster.security());
        List<TopicSpec> topics = new ArrayList<>(scenario.topics());
        if (brokers < cluster.brokers()) {
            topics.replaceAll(topic -> topic.withReplicationFactor(Math.min(brokers, topic.replicationFactor())));
        }
        WorkloadSettings workload = scenario.workload();
        if (!acceptsMetadataWorkload()) {
            notes.accept("without its metadata-rate");
            workload = workload.with(Workload.METADATA_RATE, 0);
        }
        if (!acceptsAgedIds()) {
            notes.accept("without its epochs-left");
            workload = workload.with(TxnWorkload.EPOCHS_LEFT, 0);
        }
        return new TargetFit(scenario.withCluster(adapted).withTopics(topics).withWorkload(workload))
                .withSupportedFaults(notes);
    }

    /** Returns whether the target has the capabilities that the scenario's faults need. */
    public boolean supportsFaults() {
        return scenario.faults().stream()
                .allMatch(spec -> missingCapability(spec).isEmpty());
    }

    private Scenario withSupportedFaults(Consumer<String> notes) {
        List<FaultSpec> faults = new ArrayList<>();
        Duration limit = scenario.limits().time();
        for (FaultSpec spec : scenario.faults()) {
            Optional<Fault> fitting = Stream.concat(Stream.of(spec.fault()), spec.fault().onClientLinks().stream())
                    .filter(fault -> missingCapability(spec.withFault(fault)).isEmpty())
                    .findFirst();
            missingCapability(spec)
                    .ifPresent(capability -> notes.accept(
                            spec.id() + (fitting.isPresent() ? " is applied to client links" : " is omitted")
                                    + ": it needs " + capability));
            // Postponing an unsupported fault to the time limit also drops the faults that wait for it.
            faults.add(fitting.map(spec::withFault).orElse(spec.withAnchor(new Anchor.At(limit))));
        }
        List<FaultSpec> dropped = FaultSpec.tooLate(faults, limit);
        dropped.forEach(spec -> spec.anchor()
                .awaitedFault()
                .ifPresent(other -> notes.accept(spec.id() + " is omitted: it waits for " + other)));
        faults.removeAll(dropped);
        if (faults.isEmpty() && !dropped.isEmpty()) {
            rejectIfAny(List.of("the target supports none of its faults; use faults of the kind 'run'"));
        }
        return scenario.withFaults(faults);
    }

    private int maxBrokers() {
        return target.file().map(TargetFile::maxBrokers).orElse(Integer.MAX_VALUE);
    }

    private boolean acceptsMetadataWorkload() {
        return target instanceof ApacheKafka || scenario.workload().get(Workload.METADATA_RATE) == 0;
    }

    /** A second broker loads the aged state. An id that expires would lose it. */
    private boolean acceptsAgedIds() {
        return scenario.workload().get(TxnWorkload.EPOCHS_LEFT) == 0
                || (target instanceof ApacheKafka
                        && scenario.cluster().brokers() > 1
                        && scenario.cluster().properties().keySet().stream()
                                .noneMatch(name -> name.startsWith(ID_EXPIRATION)));
    }

    private boolean acceptsFeatures() {
        return target.existingCluster().isEmpty()
                || scenario.cluster().features().isEmpty();
    }

    private List<String> unsupportedProperties() {
        return scenario.cluster().properties().keySet().stream()
                .filter(name -> name.equals(LogDirs.PROPERTY)
                        ? !target.supportsLogDirs()
                        : !target.supportsProperty(name.replaceFirst("@\\d+$", "")))
                .sorted()
                .toList();
    }

    private Optional<String> missingCapability(FaultSpec spec) {
        boolean unobservable = spec.untilRecovered() && target.recoveryCriterion() != Target.RecoveryCriterion.ISR;
        return missingCapability(spec.withInstancesOfEvent())
                .or(() -> Optional.of("a target that reports its ISRs, for 'until: recovered'")
                        .filter(any -> unobservable));
    }

    /** Returns the capability that a fault needs and the target lacks, if any. */
    private Optional<String> missingCapability(Fault fault) {
        if (!fault.isOnInstances() && !target.supportsFault(fault.family())) {
            return Optional.of(
                    target.existingCluster().isPresent()
                            ? "a cluster started by Sunder"
                            : "'" + fault.family() + "' among the target's faults");
        }
        if (fault.changesVoters() && !(target instanceof ApacheKafka)) {
            return Optional.of("the dynamic quorum of Apache Kafka");
        }
        Optional<String> storage =
                fault.missingStorage(target, LogDirs.of(scenario.cluster().properties()));
        if (storage.isPresent()) {
            return storage;
        }
        if (fault instanceof LinkFault onLinks
                && onLinks.isBlindedBy(scenario.cluster().security())) {
            return Optional.of("links without TLS; use a fault on bytes, such as 'stall'");
        }
        if (fault.linkEffect().isPresent()) {
            if (target.existingCluster().isPresent()
                    && !BootstrapTarget.allowsLinks(scenario.cluster().properties())) {
                return Optional.of("links, which do not support TLS or Kerberos");
            }
            boolean onClients = fault.onClientLinks().equals(Optional.of(fault));
            if (!onClients
                    && fault.selectors().stream().noneMatch(Selector::isService)
                    && !topology.hasLinksTo(Role.BROKER, Role.CONTROLLER)) {
                return Optional.of("links between brokers");
            }
        }
        return fault.selectors().stream()
                .filter(selector -> !has(selector))
                .findFirst()
                .map(selector -> "the node " + selector)
                .or(() -> Topology.isCombined(scenario.cluster().properties())
                        ? CombinedNodes.missingCapability(
                                fault, scenario.cluster().controllers())
                        : Optional.empty());
    }

    /** The trace lacks the changes of the metadata unless it can follow the metadata log on the links. */
    private Optional<String> whyNeverFires(EventCondition event) {
        if (event.filters().stream().noneMatch(filter -> filter.kind().needsMetadata())) {
            return Optional.empty();
        }
        if (target.jvm().isEmpty()) {
            return Optional.of("Sunder cannot read this target's metadata log; wait for a request or a response");
        }
        return Topology.isCombined(scenario.cluster().properties())
                        && event.maxWait().isEmpty()
                ? Optional.of("the trace has no changes of the metadata on combined nodes; wait for a request")
                : Optional.empty();
    }

    private boolean has(Selector selector) {
        if (selector instanceof Selector.ByService service) {
            return topology.nodes().stream().anyMatch(node -> node.name().equals(service.name()));
        }
        if (selector instanceof Selector.ByRack rack) {
            return Racks.of(scenario).contains(rack.name());
        }
        if (selector instanceof Selector.ById byId) {
            return topology.nodes().stream().anyMatch(node -> node.id() == byId.id());
        }
        return !selector.isFollower() || scenario.cluster().brokers() > 1;
    }

    static String describe(FaultSpec spec) {
        return "the fault '" + spec.id() + "' (" + spec.fault().name() + ")";
    }

    private void rejectIfAny(List<String> missing) {
        if (!missing.isEmpty()) {
            throw new ScenarioException(
                    scenario.name(), "cannot be run on " + target + ":\n        " + String.join("\n        ", missing));
        }
    }
}
