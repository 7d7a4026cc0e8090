package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the properties of nodes and clients. The names in a file tell which of them it configures. Not thread-safe. */
final class PropertiesFiles {

    private static final Set<String> OF_NODES =
            Set.of("process.roles", "node.id", "broker.id", "log.dirs", "zookeeper.connect");

    private static final int USUAL_COUNT = 3;

    private final DeclaredCluster deployment;
    private final ClusterSize size;
    private final List<Node> nodes = new ArrayList<>();

    PropertiesFiles(DeclaredCluster deployment, ClusterSize size) {
        this.deployment = deployment;
        this.size = size;
    }

    /** Returns whether a file with these names is a node's. That of a managed cluster has no role or address. */
    static boolean configuresNode(Set<String> names) {
        Set<String> ofBroker = KafkaDefinitions.BROKER.names();
        boolean hasClientName = names.stream()
                .anyMatch(name -> !ofBroker.contains(name)
                        && SettingName.of(name)
                                .filter(found -> found.prefix().isEmpty()
                                        || found.prefix().startsWith("spring"))
                                .isPresent());
        return names.stream()
                .anyMatch(name -> OF_NODES.contains(name)
                        || (!hasClientName
                                && ofBroker.contains(name)
                                && !KafkaDefinitions.PRODUCER.names().contains(name)
                                && !KafkaDefinitions.CONSUMER.names().contains(name)));
    }

    /** Adds a file, and returns false if it has no setting of Kafka. */
    boolean add(InputText file) {
        Map<String, DeclaredSetting> settings = file.properties();
        if (!configuresNode(settings.keySet())) {
            boolean hasClient = new ApplicationSettings(deployment).addProfiles(file.profiles(), Map.of(), true);
            if (settings.keySet().stream().noneMatch(name -> name.startsWith("spring."))) {
                settings.keySet().removeIf(name -> SettingName.of(name).isPresent());
                SettingFilter.tested(settings, KafkaDefinitions.PRODUCER, deployment.notes);
            }
            return hasClient;
        }
        if (!settings.containsKey("process.roles") && !settings.containsKey("zookeeper.connect")) {
            if (!settings.containsKey(TopicSpec.DEFAULT_REPLICAS)) {
                throw new ScenarioException(
                        file.origin(),
                        "a managed service has defaults of its own; add " + TopicSpec.DEFAULT_REPLICAS
                                + ", min.insync.replicas and unclean.leader.election.enable as 'kafka-configs.sh"
                                + " --describe --all --broker ID' shows them, or else add process.roles");
            }
            settings.put("process.roles", new DeclaredSetting("broker", file.origin()));
            deployment.notes.assumed(file.source() + " configures brokers, and what it omits has Kafka's default; a"
                    + " managed service may have others, so add those to the file");
        }
        nodes.add(Node.of(settings, file.origin()).with(size.zones().isPresent() ? Zones.ANY_RACK : Zones.UNKNOWN));
        return true;
    }

    /** Adds the nodes of all files, and those that they refer to but that have no file. */
    void finish() {
        Optional<Node> broker = nodes.stream().filter(Node::broker).findFirst();
        if (broker.isPresent()) {
            addControllers(broker.get());
            addBrokers(broker.get());
        } else if (size.brokers().isPresent()) {
            throw new ScenarioException(
                    "--brokers", "applies only to the properties of a broker; other files state the number");
        }
        deployment.nodes.addAll(nodes);
    }

    private void addControllers(Node broker) {
        List<Node> controllers = nodes.stream().filter(Node::controller).toList();
        int voters = nodes.stream()
                .flatMap(node -> Stream.of("controller.quorum.voters", "controller.quorum.bootstrap.servers")
                        .flatMap(name -> node.find(name).map(setting -> setting.resolved(name)).stream()))
                .mapToInt(setting -> Math.min(setting.value().split(",").length, DeclaredCluster.MAX_REPLICAS))
                .max()
                .orElse(controllers.isEmpty() ? USUAL_COUNT : 1);
        if (controllers.size() < voters) {
            deployment.notes.assumed(
                    "the quorum has " + voters + " voters; those without a file have the settings of the "
                            + (controllers.isEmpty() ? "brokers" : "first"));
            Node model = controllers.isEmpty()
                    ? new Node(false, true, false, Zones.UNKNOWN, broker.settings()).withoutRack()
                    : copyOf(controllers.get(0), controllers.get(0).broker(), true);
            nodes.addAll(Collections.nCopies(voters - controllers.size(), model));
        }
    }

    private void addBrokers(Node model) {
        int present = Math.toIntExact(nodes.stream().filter(Node::broker).count());
        int count = size.brokers().orElse(present);
        if (count < present) {
            throw new ScenarioException("--brokers", "the files already describe " + present + " brokers");
        } else if (size.brokers().isEmpty() && present == 1 && !model.controller()) {
            count = Math.max(
                    replicas(model, "default.replication.factor", 1),
                    replicas(model, "offsets.topic.replication.factor", USUAL_COUNT));
            deployment.notes.assumed("the only file of a broker stands for " + count
                    + ", by its replication factors; --brokers and --zones state the numbers");
        }
        nodes.addAll(Collections.nCopies(Math.max(0, count - present), copyOf(model, true, false)));
    }

    private static int replicas(Node node, String name, int ifAbsent) {
        return node.find(name).map(setting -> setting.count(name)).orElse(ifAbsent);
    }

    /** Returns a node with another's settings. If that one has a rack, the copy has one too, but it is unknown. */
    private static Node copyOf(Node model, boolean broker, boolean controller) {
        Zones zones = model.find(Racks.RACK).isPresent() ? Zones.ANY_RACK : model.zones();
        return new Node(broker, controller, false, zones, model.settings()).withoutRack();
    }
}
