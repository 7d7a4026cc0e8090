package io.sunder.harness.run.phase;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.ClusterView;
import io.sunder.harness.run.observe.InternalTopics;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunHeader;
import io.sunder.harness.run.plan.RunProvenance.RunningNodes;
import io.sunder.harness.run.plan.RunWorkload;
import io.sunder.harness.run.plan.TopicContracts;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.workloads.adapter.AdapterHello;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.ApiKeys;

/** Creates the topics of a run on its started cluster, and finds out what that cluster really supports and uses. */
public record TopicSetup(RunContext run, TestBed bed, ClusterAdmin admin, RunTopics topics, Observer observer) {
    private static final String UNCLEAN = TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG;
    private static final Duration TOPIC_POLL_INTERVAL = Duration.ofMillis(25);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TOPIC_READY_TIMEOUT = Duration.ofSeconds(30);

    /** Creates the topics, and reads the cluster's capabilities and effective settings. */
    public TopicContracts prepare(RunPart parts, Optional<AdapterHello> hello) throws InterruptedException {
        Scenario scenario = run.scenario();
        Target target = bed.cluster().target();

        run.console().progress("creating the topics");

        requireApis(scenario, admin::supports, RunHeader.isIdempotent(scenario));
        boolean shared = target.existingCluster().isPresent();
        Map<String, String> topicIds = topics.ensureCreated(scenario.topics(), shared);
        bed.mesh().registerTopicIds(topicIds);
        bed.trace().registerTopicIds(topicIds);
        admin.configureGroup(
                scenario.workload().group(), scenario.workload().kind().groupSettings());
        parts.prepare(scenario, admin);
        ClusterView view = awaitTopics();
        if (target.jvm().isEmpty()) {
            // Some brokers connect to each other only once they have a topic to replicate.
            bed.cluster().checkMesh();
        }
        Scenario actual = replicated(scenario, view::replicas);
        Map<String, Map<String, String>> configurations = topics.configurations(scenario.topics());
        RequestComparison.uncleanElections(run.settings().cluster())
                .ifPresent(enabled -> scenario.topics()
                        .forEach(topic -> Objects.requireNonNull(configurations.get(topic.name()))
                                .put(UNCLEAN, topic.config().getOrDefault(UNCLEAN, enabled.toString()))));
        boolean eligibleLeaders = target.alwaysKeepsEligibleLeaders()
                || (admin.supports(ApiKeys.UPDATE_FEATURES) && admin.hasEligibleLeaderReplicas());
        List<TopicSpec> internal =
                InternalTopics.describe(scenario.workload().kind().coordinatorTopics(), view, topics);
        return new TopicContracts(
                actual,
                new RunHeader.EffectiveSettings(
                        configurations,
                        internal,
                        eligibleLeaders,
                        run.externalClients().isPresent(),
                        hello.map(AdapterHello::orderedSends).orElse(true)));
    }

    /** Throws a {@link ScenarioException} with one line for each API that the scenario needs and the cluster lacks. */
    public static void requireApis(Scenario scenario, Predicate<ApiKeys> supported, boolean idempotence) {
        Workload workload = scenario.workload().kind();
        List<Mismatch> missing = new ArrayList<>();
        BiConsumer<String, ApiKeys> need = (feature, api) -> {
            if (!supported.test(api)) {
                missing.add(new Mismatch("the workload " + workload.name() + " needs " + feature
                        + ", but the target does not support " + api.name));
            }
        };
        workload.requiredApi()
                .ifPresent(api -> need.accept(Capability.providing(api).description(), api));
        if (!workload.coordinatorTopics().isEmpty()) {
            need.accept("groups", ApiKeys.OFFSET_COMMIT);
        }
        if (scenario.workload().groupProtocols().contains(GroupProtocol.CONSUMER)) {
            need.accept("the consumer group protocol", ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        }
        if (idempotence) {
            need.accept("idempotent producers", ApiKeys.INIT_PRODUCER_ID);
        }
        Capabilities cluster = ScenarioCapabilities.of(scenario).withApis(supported);
        scenario.faults()
                .forEach(spec -> spec.missingIn(cluster)
                        .ifPresent(api -> missing.add(new Mismatch(spec.describe() + " needs " + api))));
        Mismatch.refuse(scenario, missing);
    }

    /**
     * Returns the scenario with the replication factors that the cluster actually used, which determine the contract.
     *
     * @throws ScenarioException if a required fault targets a follower of an unreplicated topic
     */
    public static Scenario replicated(Scenario scenario, Function<String, List<Integer>> replicas) {
        List<TopicSpec> topics = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            int actual = Math.max(1, replicas.apply(topic.name() + "-0").size());
            topics.add(actual == topic.replicationFactor() ? topic : topic.withReplicationFactor(actual));
            if (actual != topic.replicationFactor()) {
                Mismatch.refuse(
                        scenario,
                        scenario.faults().stream()
                                .filter(spec -> actual == 1
                                        && !spec.optional()
                                        && spec.fault().selectors().stream().anyMatch(Selector::isFollower))
                                .map(spec -> new Mismatch(spec.describe() + " needs replication"))
                                .toList());
            }
        }
        return scenario.inRun(topics);
    }

    /**
     * Returns the offset at which this run's records start in each non-empty existing partition.
     *
     * @throws ScenarioException if a consumer group would read older records, because its commits could not be checked
     */
    static Map<String, Long> firstOffsets(Scenario scenario, Function<String, OptionalLong> end) {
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
            Mismatch.refuse(
                    scenario,
                    List.of(new Mismatch(
                            "the workload " + scenario.workload().kind().name() + " needs empty topics, but "
                                    + offsets.keySet() + " already contain records")));
        }
        return offsets;
    }

    /** Reads a broker's release and configuration, and compares them and the topics with the scenario. */
    public RunningNodes describeNodes(TopicContracts actual) {
        Target target = bed.cluster().target();
        Collection<ConfigEntry> entries = target.jvm().isPresent() ? admin.brokerConfiguration() : List.of();
        Map<String, String> configuration = target.jvm().isPresent() ? Map.of() : topics.brokerConfiguration();
        String log = target.existingCluster().isPresent()
                ? ""
                : bed.cluster().node(1).files().logHead();
        Map<String, String> values = new TreeMap<>(configuration);
        entries.stream()
                .filter(entry -> entry.value() != null)
                .forEach(entry -> values.put(entry.name(), entry.value()));
        var comparison = new RequestComparison(run.settings(), actual, ClusterAdmin.defined(entries), values);
        List<NemesisEvent> differences = new ArrayList<>();
        comparison.compareRelease(log, bed.image()).ifPresent(differences::add);
        Stream.concat(comparison.ignoredSettings().stream(), RunClients.ignoredSettings(run).stream())
                .forEach(text -> differences.add(new NemesisEvent.Note(NoteKind.NOT_IN_EFFECT, List.of(text))));
        KafkaDefinitions defaults = target instanceof ApacheKafka
                ? KafkaDefinitions.BROKER.with(ClusterAdmin.defaults(entries))
                : KafkaDefinitions.BROKER;
        return new RunningNodes(log, bed.image(), defaults, configuration, differences);
    }

    /** Waits until all partitions are ready. The timeout starts again whenever a new number of them is. */
    private ClusterView awaitTopics() throws InterruptedException {
        long deadline = 0;
        Set<Integer> sizes = new HashSet<>();
        for (Set<String> pending = pendingPartitions(); !pending.isEmpty(); pending = pendingPartitions()) {
            if (sizes.add(pending.size())) {
                deadline = run.clock().nanoTime() + TOPIC_READY_TIMEOUT.toNanos();
            } else if (run.clock().nanoTime() - deadline >= 0) {
                String first = pending.iterator().next();
                throw new RunException("the topics were created, but after " + TOPIC_READY_TIMEOUT.toSeconds()
                        + " s not every partition is ready ("
                        + YamlValue.keyword(run.settings().cluster().target().recoveryCriterion()) + "): " + first
                        + observer.partition(first).map(state -> ", " + state).orElse("")
                        + (pending.size() > 1 ? ", and " + (pending.size() - 1) + " more" : "")
                        + "; see " + run.directory().nodes());
            }
            run.clock()
                    .sleep(RunWorkload.pollRate(run.scenario())
                            .interval(TOPIC_POLL_INTERVAL)
                            .toNanos());
        }
        return observer.view();
    }

    private Set<String> pendingPartitions() {
        ClusterView view = observer.view();
        // On a reused cluster, the internal topics may still be catching up.
        Set<String> pending = new TreeSet<>(view.partitions().keySet());
        List<String> own = run.scenario().partitions();
        pending.addAll(own);
        pending.removeIf(observer::isRecovered);
        if (pending.isEmpty() && bed.cluster().target().jvm().isPresent()) {
            // The metadata lists a new replica as in sync long before its broker has created the log.
            for (int broker : bed.brokers().numbers()) {
                Set<String> absent = own.stream()
                        .filter(partition -> view.replicas(partition).contains(broker))
                        .collect(Collectors.toSet());
                try (ObserverConnection connection = new ObserverConnection(bed.brokers(), broker, REQUEST_TIMEOUT)) {
                    absent.removeAll(
                            absent.isEmpty()
                                    ? Set.of()
                                    : connection.endOffsets(absent).keySet());
                }
                pending.addAll(absent);
            }
        }
        return pending;
    }
}
