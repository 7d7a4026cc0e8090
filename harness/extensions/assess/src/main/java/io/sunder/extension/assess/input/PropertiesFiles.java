package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.error.ScenarioException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the properties of nodes and clients. The names in a file tell which of them it configures. Not thread-safe. */
final class PropertiesFiles {

    private static final Set<String> OF_NODES =
            Set.of("process.roles", "node.id", "broker.id", "log.dirs", "listeners", "zookeeper.connect");

    /** The endings of the names that other libraries and frameworks give to the settings that decide a loss. */
    private static final String DECISIVE = "(?i).*[._-](acks|enable[._-]idempotence|min[._-]insync[._-]replicas)";

    private final DeclaredCluster deployment;
    private final List<Node> nodes = new ArrayList<>();

    PropertiesFiles(DeclaredCluster deployment) {
        this.deployment = deployment;
    }

    /** Returns the properties in a text, each with its line. The last one of a name counts, as in Kafka. */
    static Map<String, DeclaredSetting> parse(String file, String text) {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        List<String> lines = text.lines().toList();
        int next = 0;
        while (next < lines.size()) {
            int first = next++;
            boolean comment = lines.get(first).matches("\\s*[#!].*");
            while (!comment && next < lines.size() && isContinued(lines.get(next - 1))) {
                next++;
            }
            String origin = file + ":" + (first + 1);
            Properties one = new Properties();
            try {
                one.load(new StringReader(String.join("\n", lines.subList(first, next))));
            } catch (IOException | IllegalArgumentException e) {
                throw new ScenarioException(origin, "not a property: " + e.getMessage());
            }
            one.stringPropertyNames()
                    .forEach(name -> settings.put(name, new DeclaredSetting(one.getProperty(name), origin)));
        }
        return settings;
    }

    private static boolean isContinued(String line) {
        return (line.length() - line.replaceFirst("\\\\++$", "").length()) % 2 == 1;
    }

    static boolean configuresNode(String name) {
        return OF_NODES.contains(name);
    }

    /** Adds a file, and returns false if it has no setting of Kafka. */
    boolean add(String file, String text) {
        Map<String, DeclaredSetting> settings = parse(file, text);
        if (settings.keySet().stream().anyMatch(PropertiesFiles::configuresNode)) {
            nodes.add(Node.of(settings, file + ":1"));
            return true;
        }
        Set<String> ofProducer = KafkaDefinitions.PRODUCER.names();
        Set<String> ofConsumer = KafkaDefinitions.CONSUMER.names();
        settings.forEach((name, setting) -> {
            if (name.matches(DECISIVE)
                    || (KafkaDefinitions.BROKER.names().contains(name)
                            && !name.matches("(ssl|sasl)\\..*")
                            && !ofProducer.contains(name)
                            && !ofConsumer.contains(name))) {
                throw setting.error(name + " is not a setting of Kafka's Java client; use that client's names, such as"
                        + " acks, or add process.roles if the file configures a node");
            }
        });
        if (settings.keySet().stream().noneMatch(name -> ofProducer.contains(name) || ofConsumer.contains(name))) {
            return false;
        }
        boolean produces =
                settings.keySet().stream().anyMatch(name -> ofProducer.contains(name) && !ofConsumer.contains(name));
        boolean consumes =
                settings.keySet().stream().anyMatch(name -> ofConsumer.contains(name) && !ofProducer.contains(name));
        if (!produces && !consumes) {
            deployment.notes.assumed(file + " configures both the producer and the consumer");
        }
        settings.forEach((name, setting) -> {
            boolean unknown = !ofProducer.contains(name) && !ofConsumer.contains(name);
            if ((produces || !consumes) && (unknown || ofProducer.contains(name))) {
                put(deployment.producer, name, setting);
            }
            if ((consumes || !produces) && ofConsumer.contains(name)) {
                put(deployment.consumer, name, setting);
            } else if (unknown && consumes && !produces) {
                put(deployment.consumer, name, setting);
            }
        });
        return true;
    }

    private static void put(Map<String, DeclaredSetting> client, String name, DeclaredSetting setting) {
        DeclaredSetting other = client.put(name, setting);
        if (other != null && !other.value().equals(setting.value())) {
            throw setting.error(name + " has another value at " + other.origin() + "; assess one client at a time");
        }
    }

    /** Adds the nodes of all files, and those that they refer to but that have no file. */
    void finish() {
        if (nodes.isEmpty()) {
            return;
        }
        int voters = nodes.stream().mapToInt(PropertiesFiles::voters).max().orElseThrow();
        List<Node> controllers = nodes.stream().filter(Node::controller).toList();
        if (controllers.size() < voters) {
            Node model = controllers.isEmpty() ? new Node(false, true, false, Map.of()) : controllers.get(0);
            deployment.notes.assumed("the quorum has " + voters + " voters; those without a file have "
                    + (controllers.isEmpty() ? "Kafka's defaults" : "the settings of the first"));
            Stream.generate(() -> model)
                    .limit((long) voters - controllers.size())
                    .forEach(nodes::add);
        }
        List<Node> brokers = nodes.stream().filter(Node::broker).toList();
        if (brokers.size() == 1 && !brokers.get(0).controller()) {
            Node model = brokers.get(0);
            int count = Stream.of("default.replication.factor", "offsets.topic.replication.factor")
                    .flatMap(name -> model.find(name).map(setting -> setting.count(name)).stream())
                    .reduce(Math::max)
                    .orElse(3);
            deployment.notes.assumed("the only file of a broker stands for " + count + ", by its replication factors");
            Stream.generate(() -> model).limit(Math.max(0, count - 1)).forEach(nodes::add);
        }
        deployment.nodes.addAll(nodes);
    }

    private static int voters(Node node) {
        return Stream.of("controller.quorum.voters", "controller.quorum.bootstrap.servers")
                .flatMap(name -> node.find(name).map(setting -> setting.resolved(name)).stream())
                .mapToInt(setting -> setting.value().split(",").length)
                .max()
                .orElse(1);
    }
}
