package io.sunder.harness.run;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.BootstrapTarget;
import io.sunder.harness.target.Node.Role;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.TargetFile;
import io.sunder.harness.target.Topology;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.workload.Workload;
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

/** What a scenario needs and its target lacks. Such a scenario is refused by name, or adapted if the user asks for that. */
public final class TargetFit {
    private static final Map<String, ApiKeys> ASKED_BY = Map.of(
            "transactions",
            ApiKeys.END_TXN,
            "share groups",
            ApiKeys.SHARE_FETCH,
            "groups",
            ApiKeys.OFFSET_COMMIT,
            "idempotent producers",
            ApiKeys.INIT_PRODUCER_ID);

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
     * Said before anything is started.
     *
     * @throws ScenarioException with a line for each thing that is lacking
     */
    void require() {
        if (target.running().isEmpty() && scenario.topics().stream().anyMatch(TopicSpec::given)) {
            refuse(List.of("only a cluster that runs already has 'given' topics"));
        }
        List<String> lacks = new ArrayList<>();
        if (scenario.cluster().brokers() > mostBrokers()) {
            lacks.add("it has " + scenario.cluster().brokers() + " brokers, and the target at most " + mostBrokers());
        }
        unreadProperties().forEach(name -> lacks.add("nothing would read the property " + name));
        if (!takesFeatures()) {
            lacks.add("its 'features' would change a cluster that is not the run's");
        }
        scenario.faults()
                .forEach(spec -> lack(spec.fault()).ifPresent(what -> lacks.add(words(spec) + " needs " + what)));
        if (!lacks.isEmpty()) {
            lacks.add("change the scenario, or let --adapt do it");
        }
        refuse(lacks);
    }

    /**
     * Said when the cluster can be asked, before any client works.
     *
     * @throws ScenarioException with a line for each request that it doesn't take
     */
    void requireApis(Predicate<ApiKeys> taken, boolean idempotence) {
        Workload workload = scenario.workload().kind();
        List<String> lacks = new ArrayList<>();
        Stream.of(
                        workload.feature(),
                        workload.coordinatorTopics().stream().findFirst().map(any -> "groups"),
                        Optional.of("idempotent producers").filter(any -> idempotence))
                .flatMap(Optional::stream)
                .filter(feature -> !taken.test(ASKED_BY.get(feature)))
                .forEach(feature -> lacks.add("the workload " + workload.name() + " needs " + feature
                        + ", and the target has no " + ASKED_BY.get(feature).name));
        scenario.faults()
                .forEach(spec -> spec.fault().apis().stream()
                        .filter(taken.negate())
                        .forEach(api ->
                                lacks.add(words(spec) + " needs " + api.name + ", which the target doesn't have")));
        refuse(lacks);
    }

    /**
     * The scenario with as many replicas as the cluster has really made, which decides what is promised.
     *
     * @throws ScenarioException if it made no follower, and a fault that the run can't do without names one
     */
    Scenario replicated(Function<String, List<Integer>> replicas, Consumer<String> told) {
        List<TopicSpec> topics = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            int made = Math.max(1, replicas.apply(topic.name() + "-0").size());
            topics.add(made == topic.replicationFactor() ? topic : topic.withReplicationFactor(made));
            if (made != topic.replicationFactor()) {
                told.accept(topic.name() + " has replication factor " + made + ", not " + topic.replicationFactor());
                refuse(scenario.faults().stream()
                        .filter(spec -> made == 1
                                && !spec.optional()
                                && spec.fault().named().stream().anyMatch(TargetFit::isFollower))
                        .map(spec -> words(spec) + " needs replication")
                        .toList());
            }
        }
        return scenario.withTopics(topics);
    }

    /**
     * Where the run's records begin in topics that were given, by key.
     *
     * @throws ScenarioException if a group would meet older records: its commits can't be judged without them
     */
    Map<String, Long> firstOffsets(Function<String, OptionalLong> end) {
        Map<String, Long> offsets = new TreeMap<>();
        scenario.topics().stream()
                .filter(TopicSpec::given)
                .flatMap(TopicSpec::keys)
                .forEach(key -> offsets.put(
                        key,
                        end.apply(key)
                                .orElseThrow(() -> new RunException("no broker tells the end offset of " + key))));
        offsets.values().removeIf(offset -> offset == 0);
        if (!offsets.isEmpty()
                && !scenario.workload().kind().coordinatorTopics().isEmpty()) {
            refuse(List.of("the workload " + scenario.workload().kind().name() + " needs new topics, and "
                    + offsets.keySet() + " were written before"));
        }
        return offsets;
    }

    /** Without those of its random faults that the target can't take, unless none would be left. */
    Scenario withoutUnfitDraws(Scenario written) {
        List<FaultSpec> fit = scenario.faults().stream()
                .filter(spec ->
                        written.faults().contains(spec) || lack(spec.fault()).isEmpty())
                .toList();
        return fit.size() == written.faults().size() ? scenario : scenario.withFaults(fit);
    }

    /**
     * The nearest scenario that the target can run. A cluster that runs already is asked for its size.
     *
     * @param told hears of each change
     * @throws ScenarioException if none of its faults would be left
     */
    public Scenario adapted(Consumer<String> told) {
        ClusterSettings cluster = scenario.cluster();
        Map<String, String> properties = new HashMap<>(cluster.properties());
        unreadProperties().forEach(properties::remove);
        int brokers = target.running()
                .map(running -> running.brokers(properties).size())
                .orElse(Math.min(cluster.brokers(), mostBrokers()));
        IntStream.rangeClosed(brokers + 1, cluster.brokers())
                .forEach(gone -> properties.keySet().removeIf(name -> name.endsWith("@" + gone)));
        unreadProperties().forEach(name -> told.accept("without the property " + name));
        if (!takesFeatures()) {
            told.accept("without its features");
        }
        if (brokers != cluster.brokers()) {
            told.accept("brokers: " + brokers + ", not " + cluster.brokers());
        }
        return new TargetFit(scenario.withCluster(new ClusterSettings(
                                brokers,
                                cluster.controllers(),
                                properties,
                                cluster.images(),
                                takesFeatures() ? cluster.features() : Map.of()))
                        .withTopics(scenario.topics().stream()
                                .map(topic -> brokers < cluster.brokers()
                                        ? topic.withReplicationFactor(Math.min(brokers, topic.replicationFactor()))
                                        : topic)
                                .toList()))
                .withFittingFaults(told);
    }

    private Scenario withFittingFaults(Consumer<String> told) {
        List<FaultSpec> faults = new ArrayList<>();
        Duration limit = scenario.limits().time();
        for (FaultSpec spec : scenario.faults()) {
            Optional<Fault> fitting = Stream.concat(Stream.of(spec.fault()), spec.fault().onClientLinks().stream())
                    .filter(fault -> lack(fault).isEmpty())
                    .findFirst();
            lack(spec.fault())
                    .ifPresent(what ->
                            told.accept(spec.id() + (fitting.isPresent() ? " strikes clients' links" : " is left out")
                                    + ": it needs " + what));
            // Put off until it is too late, it takes along those that wait for it.
            faults.add(
                    fitting.map(fault -> new FaultSpec(spec.id(), spec.anchor(), spec.lasts(), fault, spec.optional()))
                            .orElse(spec.withAnchor(new Anchor.At(limit))));
        }
        List<FaultSpec> dropped = FaultSpec.tooLate(faults, limit);
        dropped.forEach(spec -> spec.anchor()
                .awaitedFault()
                .ifPresent(other -> told.accept(spec.id() + " is left out: it waits for " + other)));
        faults.removeAll(dropped);
        if (faults.isEmpty() && !dropped.isEmpty()) {
            refuse(List.of("none of its faults can strike there; write some of the kind 'run'"));
        }
        return scenario.withFaults(faults);
    }

    private int mostBrokers() {
        return target.file().map(TargetFile::mostBrokers).orElse(Integer.MAX_VALUE);
    }

    private boolean takesFeatures() {
        return target.running().isEmpty() || scenario.cluster().features().isEmpty();
    }

    private List<String> unreadProperties() {
        return scenario.cluster().properties().keySet().stream()
                .filter(name -> !target.takesProperty(name.replaceFirst("@\\d+$", "")))
                .sorted()
                .toList();
    }

    /** What a fault needs and the target lacks. */
    private Optional<String> lack(Fault fault) {
        if (!target.takesFault(fault.family())) {
            return Optional.of(
                    target.running().isPresent()
                            ? "a cluster that Sunder has started"
                            : "'" + fault.family() + "' among the target's faults");
        }
        if (fault.linkEffect().isPresent()) {
            if (target.running().isPresent()
                    && !BootstrapTarget.allowsLinks(scenario.cluster().properties())) {
                return Optional.of("links, through which neither TLS nor Kerberos can be led");
            }
            boolean onClients = fault.onClientLinks().equals(Optional.of(fault));
            if (!onClients
                    && fault.named().stream().noneMatch(Selector::isService)
                    && !topology.hasLinksTo(Role.BROKER, Role.CONTROLLER)) {
                return Optional.of("links between brokers");
            }
        }
        return fault.named().stream().filter(named -> !has(named)).findFirst().map(named -> "the node " + named);
    }

    private boolean has(Selector named) {
        if (named instanceof Selector.ByService service) {
            return topology.nodes().stream().anyMatch(node -> node.name().equals(service.name()));
        }
        if (named instanceof Selector.ById byId) {
            return topology.nodes().stream().anyMatch(node -> node.id() == byId.id());
        }
        return !isFollower(named) || scenario.cluster().brokers() > 1;
    }

    private static boolean isFollower(Selector named) {
        return named instanceof Selector.ByPartitionRole towards
                && towards.role() != Selector.PartitionRole.LEADER
                && towards.role() != Selector.PartitionRole.LAST_IN_ISR;
    }

    private static String words(FaultSpec spec) {
        return "the fault '" + spec.id() + "' (" + spec.fault().word() + ")";
    }

    private void refuse(List<String> lacks) {
        if (!lacks.isEmpty()) {
            throw new ScenarioException(
                    scenario.name(),
                    0,
                    0,
                    "can't be run on " + target + ":\n        " + String.join("\n        ", lacks));
        }
    }
}
