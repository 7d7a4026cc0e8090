package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Compares what a scenario requests with what runs. Another release is an error. A written setting that is unknown,
 * shadowed or not in effect makes the verdict unknown, because Kafka ignores it silently. No message contains a secret.
 */
public final class RequestComparison {
    private static final String MIN_ISR = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
    private static final String UNCLEAN = TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG;

    /** The properties of elections, which a broker accepts and reports although only controllers use them. */
    private static final Set<String> OF_CONTROLLERS = Set.of(
            UNCLEAN,
            "auto.leader.rebalance.enable",
            "broker.session.timeout.ms",
            "leader.imbalance.check.interval.seconds");

    /** A default for another topic setting than these may be meant only for the internal topics. */
    private static final Set<String> OF_USER_TOPICS =
            Set.of(MIN_ISR, UNCLEAN, "cleanup.policy", "retention.ms", "retention.bytes", "flush.messages", "flush.ms");

    /** A hunt sets these for a cluster that its episodes share, and some episodes override them on purpose. */
    private static final Set<String> SEGMENT_TIMES = Set.of("log.roll.ms", "log.segment.delete.delay.ms");

    private final Scenario scenario;
    private final ClusterSpec cluster;
    private final TopicContracts actual;
    private final Map<String, Boolean> defined;
    private final Map<String, String> values;
    private final Set<String> ignored = new LinkedHashSet<>();

    /**
     * Prepares a comparison with what the first broker reports.
     *
     * @param actual the topics as they exist
     * @param defined whether the broker defines each name in its configuration; empty if that is unknown
     * @param values the values that the broker reports
     */
    public RequestComparison(
            RunSettings requested, TopicContracts actual, Map<String, Boolean> defined, Map<String, String> values) {
        this.scenario = requested.scenario();
        this.cluster = requested.cluster();
        this.actual = actual;
        this.defined = defined;
        this.values = values;
    }

    /** Returns a message for each setting of which it is known without a cluster that it has no effect. */
    public static List<String> beforeStart(RunSettings requested) {
        TopicContracts planned = new TopicContracts(requested.scenario(), RunHeader.EffectiveSettings.UNKNOWN);
        return new RequestComparison(requested, planned, Map.of(), Map.of()).ignoredSettings();
    }

    /** Returns whether any controller enables unclean elections, if nodes differ, so that no broker can report it. */
    public static Optional<Boolean> uncleanElections(ClusterSpec cluster) {
        if (cluster.properties().keySet().stream().noneMatch(key -> key.startsWith(UNCLEAN + "@"))) {
            return Optional.empty();
        }
        return cluster.nodes().stream()
                .filter(node -> !node.isBroker())
                .map(node -> same("true", cluster.propertiesOf(node).getOrDefault(UNCLEAN, "")))
                .reduce(Boolean::logicalOr);
    }

    /**
     * Returns the missing evidence, if an image does not say which release it runs. A local build always runs its own
     * jars, so its version is not compared.
     *
     * @param log the beginning of the first broker's log
     * @throws io.sunder.harness.error.ClusterException if that broker runs another release than the target
     */
    public Optional<MissingEvidence> compareRelease(String log, Optional<String> image) {
        if (!(cluster.target() instanceof ApacheKafka.Release release)) {
            return Optional.empty();
        }
        Optional<String> logged = ApacheKafka.loggedVersion(log);
        logged.ifPresent(version -> release.requireVersion(
                version, image.map(name -> "the image " + name).orElse("broker 1")));
        return image.filter(_ -> logged.isEmpty())
                .map(name -> MissingEvidence.of(
                        "the release", "the image " + name + " has logged no version, so it may not run " + release));
    }

    /** Returns a message for each written setting that has no effect, unless the scenario leaves it unchecked.
     * That includes what the scenario lacks or hides of the files that it was taken from. */
    public List<String> ignoredSettings() {
        scenario.takenFrom().ifPresent(files -> ignored.addAll(files.untested()));
        UnknownSettings.in(scenario, cluster.target()).forEach(ignored::add);
        // The properties of an existing cluster are those of its clients.
        if (cluster.target().existingCluster().isEmpty()) {
            new TreeMap<>(scenario.cluster().properties())
                    .forEach((key, value) -> compareProperty(ClusterSpec.name(key), value));
        }
        for (int i = 0; i < scenario.topics().size(); i++) {
            compareTopic(scenario.topics().get(i), actual.scenario().topics().get(i));
        }
        compareClients(scenario.workload());
        if (RemoteStore.isEnabled(scenario.cluster().properties())
                && !mayHaveOtherTopics()
                && scenario.topics().stream().noneMatch(topic -> topic.isTiered() || topic.existing())) {
            notInEffect(
                    RemoteStore.ENABLE,
                    "true",
                    "no topic is tiered; add 'remote.storage.enable: true' to the 'config' of one");
        }
        return List.copyOf(ignored);
    }

    /** Returns whether the user's clients may create topics, which have the nodes' defaults. */
    private boolean mayHaveOtherTopics() {
        return actual.settings().externalClients() || scenario.instances() > 0;
    }

    private void compareProperty(String name, String value) {
        if (ClusterSpec.isReserved(name)) {
            return;
        }
        List<Node> nodes = cluster.nodes().stream()
                .filter(node -> same(value, cluster.propertiesOf(node).getOrDefault(name, "")))
                .toList();
        Optional<String> preferred = InheritedSetting.preferredTo(name).stream()
                .filter(other -> nodes.stream()
                        .allMatch(node -> cluster.propertiesOf(node).containsKey(other)))
                .findFirst();
        boolean likeKafka = cluster.target().jvm().isPresent();
        if (likeKafka && !isDefined(name)) {
            UnknownSettings.describe(scenario, cluster.target().toString(), name, KafkaDefinitions.BROKER.names())
                    .ifPresent(ignored::add);
        } else if (nodes.isEmpty()) {
            notInEffect(name, value, "every node overrides it");
        } else if (preferred.isPresent()) {
            notInEffect(name, value, preferred.get() + " takes precedence");
        } else if (likeKafka
                && OF_CONTROLLERS.contains(name)
                && nodes.stream().allMatch(Node::isBroker)
                && !controllersHave(name, value)) {
            notInEffect(name, value, "it is set on brokers, but only controllers use it");
        } else if (name.equals(TopicSpec.DEFAULT_REPLICAS)) {
            compareDefault(name, value, TopicSpec::replicationFactor);
        } else if (name.equals(TopicSpec.DEFAULT_PARTITIONS)) {
            compareDefault(name, value, TopicSpec::partitions);
        } else {
            InheritedSetting.from(name)
                    .ifPresentOrElse(
                            setting -> compareInherited(name, value, setting, nodes),
                            () -> compareReported(name, value, nodes));
        }
    }

    private boolean controllersHave(String name, String value) {
        String byDefault = KafkaDefinitions.BROKER.defaultOf(name).orElse("");
        return cluster.nodes().stream()
                .filter(node -> !node.isBroker())
                .allMatch(node -> same(value, cluster.propertiesOf(node).getOrDefault(name, byDefault)));
    }

    /** Compares only numbers and switches, because Sunder adapts paths and addresses to each node. */
    private void compareReported(String name, String value, List<Node> nodes) {
        String reported = SecretSettings.maskedValue(name, values.getOrDefault(name, value));
        if (nodes.stream().anyMatch(node -> node.id() == 1)
                && reported.matches("-?[\\d.]+|true|false")
                && !same(value, reported)) {
            notInEffect(name, value, "broker 1 reports " + reported);
        }
    }

    /** A setting may be meant for a release to which the nodes switch. A target without its jars has no names. */
    private boolean isDefined(String name) {
        if (name.equals(BuiltInBroker.DEFECT_PROPERTY)) {
            return cluster.targets().stream().anyMatch(Target::mayPlantDefects);
        }
        if (defined.containsKey(name) && cluster.targets().size() == 1) {
            return defined.get(name);
        }
        return KafkaDefinitions.BROKER.names().contains(name)
                || cluster.targets().stream()
                        .flatMap(target -> target.jvm().stream())
                        .map(JvmTarget::settingNames)
                        .anyMatch(names -> names.isEmpty() || names.contains(name));
    }

    private void compareDefault(String name, String value, ToIntFunction<TopicSpec> count) {
        List<TopicSpec> topics = actual.scenario().topics();
        if (!mayHaveOtherTopics()
                && topics.stream().noneMatch(topic -> same(value, Integer.toString(count.applyAsInt(topic))))) {
            notInEffect(name, value, "the topic " + topics.get(0).name() + " has " + count.applyAsInt(topics.get(0)));
        }
    }

    /** Requires that a topic has the value that some nodes give as its default. */
    private void compareInherited(String name, String value, InheritedSetting setting, List<Node> nodes) {
        boolean forInternalTopics = !OF_USER_TOPICS.contains(setting.name())
                && !scenario.cluster()
                        .internalTopics(scenario.workload().kind())
                        .isEmpty();
        if (forInternalTopics || SEGMENT_TIMES.contains(name)) {
            return;
        }
        // With eligible leader replicas (KIP-966), the controller's minimum ISR replaces that of every broker.
        boolean fromController = name.equals(MIN_ISR) && actual.settings().eligibleLeaderReplicas();
        boolean ofOtherBrokers = nodes.get(0).isBroker() && nodes.get(0).id() != 1 && !fromController;
        boolean reported = !ofOtherBrokers && name.equals(setting.properties().get(0));
        List<String> others = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            if (mayHaveOtherTopics() && topic.config().containsKey(setting.name())) {
                continue;
            }
            String effective = (reported ? actual.initialConfiguration(topic) : topic.config()).get(setting.name());
            if (effective == null || same(value, effective)) {
                return;
            }
            others.add("the topic " + topic.name() + " has " + setting.name() + "=" + effective
                    + (fromController && !topic.config().containsKey(name) ? ", the value of the controller" : ""));
        }
        others.stream().findFirst().ifPresent(reason -> notInEffect(name, value, reason));
    }

    private void compareTopic(TopicSpec written, TopicSpec created) {
        String replicas = "the topic " + written.name() + " has replication factor " + created.replicationFactor();
        if (written.replicationFactor() != created.replicationFactor()) {
            notInEffect("replication-factor", Integer.toString(written.replicationFactor()), replicas);
        }
        Map<String, String> effective = SecretSettings.masked(actual.initialConfiguration(written));
        boolean writtenMinIsr = written.config().containsKey(MIN_ISR)
                || scenario.cluster().properties().keySet().stream()
                        .map(ClusterSpec::name)
                        .anyMatch(MIN_ISR::equals);
        String minIsr =
                effective.getOrDefault(MIN_ISR, scenario.cluster().properties().getOrDefault(MIN_ISR, ""));
        if (writtenMinIsr && NumberUtils.toInt(minIsr) > created.replicationFactor()) {
            notInEffect(MIN_ISR, minIsr, replicas);
        }
        SecretSettings.masked(new TreeMap<>(written.config())).forEach((name, value) -> {
            if (!same(value, effective.getOrDefault(name, value))) {
                notInEffect(
                        name, value, "the cluster reports " + effective.get(name) + " for the topic " + written.name());
            }
        });
    }

    /** Compares the client settings with those that the workload uses. */
    private void compareClients(WorkloadSettings workload) {
        new TreeMap<>(workload.get(Workload.PRODUCER)).forEach((name, value) -> {
            String used =
                    workload.transactorProperties().getOrDefault(name, value).toString();
            if (!same(value, used) && !(name.equals("acks") && same(value, "-1"))) {
                notInEffect(name, value, "transactions require " + name + "=" + used);
            }
        });
        new TreeMap<>(workload.get(Workload.CONSUMER)).forEach((name, value) -> {
            if (!workload.consumersUse(name)) {
                notInEffect(name, value, "it applies to none of the workload's consumers");
            }
        });
        workload.unusedAcks()
                .forEach(acks -> notInEffect(Workload.PRODUCER_ACKS.key(), acks.json(), "there are too few producers"));
    }

    private void notInEffect(String name, String value, String reason) {
        if (!scenario.limits().unchecked().covers(name)) {
            ignored.add(name + "=" + SecretSettings.maskedValue(name, value) + " is not in effect: " + reason);
        }
    }

    /** Kafka reports numbers, switches and lists in its own notation. */
    private static boolean same(String written, String reported) {
        try {
            return new BigDecimal(written.strip()).compareTo(new BigDecimal(reported.strip())) == 0;
        } catch (NumberFormatException notNumbers) {
            return written.replace(" ", "").equalsIgnoreCase(reported.replace(" ", ""));
        }
    }
}
