package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.extension.assess.input.KafkaImage.Vendor;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.io.yaml.YamlValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the nodes in a Compose file, and the topics that its commands create. It runs no command. Not thread-safe. */
final class ComposeFile {

    private static final Pattern CREATE_TOPIC = Pattern.compile("(?<![^;&|\\n])[^;&|\\n]*--create[^;&|\\n]*");

    private static final Pattern SHELL_COMMENT = Pattern.compile("(?m)(?:^|(?<=\\s))#.*$");

    /** An option such as {@code --producer-property acks=0} or {@code -Dspring.kafka.producer.acks=1}. */
    private static final Pattern ACKS_OPTION = Pattern.compile(
            "(?i)(?:(?<![a-z])acks[=:]\\s?|--(?:request-required-)?acks\\s+)[\"']?(0|1|none|leader)\\b");

    private final Path file;
    private final DeclaredCluster deployment;
    private final ComposeVariables variables;
    private final Map<String, DeclaredSetting> nodeIds = new HashMap<>();

    ComposeFile(Path file, DeclaredCluster deployment) {
        this.file = file;
        this.deployment = deployment;
        this.variables = new ComposeVariables(file);
    }

    static boolean isOne(YamlValue document) {
        return YamlPath.find(document, "services").filter(YamlValue::isMap).isPresent();
    }

    void read(YamlValue document) {
        rejectIndirection(document, "include");
        Path override = file.resolveSibling(file.getFileName().toString().replaceFirst("(\\.ya?ml)?$", ".override$1"));
        if (Files.exists(override)) {
            throw DeclaredSetting.at(document)
                    .error("Compose merges it with " + override + "; assess the output of 'docker compose config'");
        }
        Map<String, YamlValue> services = YamlPath.entries(document, "services");
        services.forEach((name, service) -> {
            String other = deployment.services.put(name, service.location());
            if (other != null) {
                throw DeclaredSetting.at(service)
                        .error("Compose merges it with the service at " + other
                                + "; assess the output of 'docker compose config'");
            }
        });
        services.forEach((name, service) -> readService(name, service, isOneOffJob(name, services.values())));
        deployment.notes.assumed("a container keeps its data when it restarts");
    }

    private static void rejectIndirection(YamlValue owner, String key) {
        YamlPath.find(owner, key).ifPresent(value -> {
            throw DeclaredSetting.at(value)
                    .error("'" + key + "' is not supported; assess the output of 'docker compose config'");
        });
    }

    /** Returns whether another service waits for this one to end. A job may share all the variables of a node. */
    private static boolean isOneOffJob(String name, Collection<YamlValue> services) {
        return services.stream()
                .anyMatch(other ->
                        YamlPath.text(other, "depends_on", name, "condition").equals("service_completed_successfully"));
    }

    private void readService(String name, YamlValue service, boolean oneOffJob) {
        if ((name + YamlPath.text(service, "extends", "service")).matches("(?i).*(kafka|broker|controller).*")) {
            rejectIndirection(service, "extends");
        }
        DeclaredSetting imageName =
                YamlPath.find(service, "image").map(variables::interpolate).orElse(DeclaredSetting.at(service));
        KafkaImage image = KafkaImage.of(imageName.value());
        DeclaredSetting command = command(service);
        readTopics(command);

        Map<String, DeclaredSetting> settings = new LinkedHashMap<>(mountedProperties(service, image));
        Map<String, DeclaredSetting> environment = environment(service, image);
        environment.forEach((variable, value) -> image.settingOf(variable).ifPresent(key -> settings.put(key, value)));
        settings.putAll(assignments(command, "--override"));
        boolean configured = settings.keySet().stream()
                .anyMatch(key -> key.equals("zookeeper.connect")
                        || KafkaDefinitions.BROKER.names().contains(key));
        boolean isNode = settings.containsKey("process.roles")
                || (image.vendor() != Vendor.UNKNOWN
                        && (configured || command.value().isEmpty()))
                || (settings.containsKey("zookeeper.connect") && settings.containsKey("advertised.listeners"));
        if (!isNode || oneOffJob) {
            environment.forEach(this::readClientVariable);
            readAcksOptions(command, "the command of " + name);
            deployment.notes.ignored(name, "services that are not nodes of Kafka");
            return;
        }
        environment.keySet().stream()
                .filter(variable -> variable.matches("KAFKA_\\w+")
                        && image.settingOf(variable).isEmpty())
                .forEach(variable ->
                        deployment.notes.ignored(variable, "variables without the image's prefix KAFKA_CFG_"));
        image.defaults(configured).forEach((key, value) -> {
            if (settings.putIfAbsent(key, imageName.withValue(value)) == null) {
                deployment.notes.assumed(key + "=" + value + ", as the image sets it");
            }
        });
        if (!command.value().isEmpty()) {
            deployment.notes.assumed("the commands of the nodes change no setting, except with --override");
        }
        addNode(Node.of(settings, service.location()), DeclaredSetting.at(service));
        if (imageName.value().matches(".*:[^/]*\\$\\{.*")) {
            deployment.versions.add(imageName);
        } else {
            image.version().map(imageName::withValue).ifPresent(deployment.versions::add);
        }
    }

    /** Reads a variable of an application, such as {@code SPRING_KAFKA_PRODUCER_ACKS} or {@code JAVA_OPTS}. */
    private void readClientVariable(String variable, DeclaredSetting value) {
        if (variable.matches("(?i)(?:[\\w.:-]*(?:[._:-]|required))?acks")) {
            readAcksOptions(value.withValue("acks=" + value.resolved(variable).value()), variable);
        } else {
            readAcksOptions(value, variable);
        }
    }

    /** Takes the weakest {@code acks} of the applications. The names of the values are those of .NET. */
    private void readAcksOptions(DeclaredSetting text, String source) {
        ACKS_OPTION.matcher(text.value()).results().forEach(found -> {
            String acks = found.group(1).matches("(?i)0|none") ? "0" : "1";
            deployment.producer.merge(
                    "acks", text.withValue(acks), (one, other) -> one.value().equals("0") ? one : other);
            deployment.notes.assumed("producers use acks=" + acks + ", by " + source);
        });
    }

    private void addNode(Node node, DeclaredSetting service) {
        node.find("node.id").ifPresent(id -> {
            DeclaredSetting other = nodeIds.put(id.value(), service);
            if (other != null) {
                throw service.error("the node at " + other.origin() + " has the id " + id.value()
                        + " too; assess one cluster at a time");
            }
        });
        deployment.nodes.add(node);
    }

    private Map<String, DeclaredSetting> environment(YamlValue service, KafkaImage image) {
        Map<String, DeclaredSetting> environment = new LinkedHashMap<>();
        for (YamlValue entry : YamlPath.items(service, "env_file")) {
            DeclaredSetting path =
                    variables.interpolate(YamlPath.find(entry, "path").orElse(entry));
            Path named = file.resolveSibling(path.value());
            if (Files.isRegularFile(named)) {
                ComposeVariables.readEnvFile(named)
                        .forEach((name, value) -> environment.put(name, variables.interpolate(value)));
            } else if (image.vendor() != Vendor.UNKNOWN
                    && !YamlPath.text(entry, "required").equals("false")) {
                throw path.error("the env_file " + named + " is missing; put it there");
            }
        }
        if (YamlPath.find(service, "environment").filter(YamlValue::isMap).isPresent()) {
            YamlPath.entries(service, "environment")
                    .forEach((name, value) -> environment.put(
                            name,
                            variables.interpolate(
                                    YamlPath.isNull(value) && !value.is("")
                                            ? inherited(name, value)
                                            : DeclaredSetting.of(value))));
            return environment;
        }
        for (YamlValue item : YamlPath.items(service, "environment")) {
            String[] parts = item.text().split("=", 2);
            environment.put(
                    parts[0].strip(),
                    variables.interpolate(
                            parts.length == 2
                                    ? DeclaredSetting.of(item).withValue(parts[1])
                                    : inherited(parts[0], item)));
        }
        return environment;
    }

    /** A variable without a value gets that of Compose's own environment. */
    private static DeclaredSetting inherited(String name, YamlValue at) {
        return DeclaredSetting.at(at).withValue("${" + name + "}");
    }

    /**
     * Returns the settings in a mounted file of a node, such as
     * {@code ./server.properties:/etc/kafka/server.properties}.
     */
    private Map<String, DeclaredSetting> mountedProperties(YamlValue service, KafkaImage image) {
        for (YamlValue volume : YamlPath.items(service, "volumes")) {
            DeclaredSetting mount = variables.interpolate(YamlPath.find(volume, "source")
                    .or(() -> YamlPath.find(volume, "target"))
                    .orElse(volume));
            String source = mount.value().split(":", 2)[0];
            Path named = file.resolveSibling(source);
            if (source.endsWith(".properties") && Files.isRegularFile(named)) {
                Map<String, DeclaredSetting> settings =
                        PropertiesFiles.parse(named.normalize().toString(), ConfigurationFiles.text(named));
                if (settings.keySet().stream().anyMatch(PropertiesFiles::configuresNode)) {
                    return settings;
                }
            } else if (image.vendor() != Vendor.UNKNOWN && Files.isRegularFile(named.resolve("server.properties"))) {
                Path inside = named.resolve("server.properties").normalize();
                return PropertiesFiles.parse(inside.toString(), ConfigurationFiles.text(inside));
            } else if (image.vendor() != Vendor.UNKNOWN
                    && (mount.value() + YamlPath.text(volume, "target"))
                            .matches(".*(server|kraft|broker|controller)[^/]*\\.properties.*")) {
                throw mount.error(
                        "the mounted file " + named + " is missing; put it there, or assess the nodes' properties");
            }
        }
        return Map.of();
    }

    /** Returns the entry point and the command as one text. */
    private DeclaredSetting command(YamlValue service) {
        List<DeclaredSetting> words = Stream.of("entrypoint", "command")
                .flatMap(key -> YamlPath.items(service, key).stream())
                .map(variables::interpolate)
                .toList();
        String text = words.stream()
                .map(word -> SHELL_COMMENT.matcher(word.value()).replaceAll(""))
                .collect(Collectors.joining(" "));
        return (words.isEmpty() ? DeclaredSetting.at(service) : words.get(0))
                .withValue(text.replaceAll("\\\\\\s", " "));
    }

    private void readTopics(DeclaredSetting command) {
        if (command.value().matches("(?s).*kafka-configs.*--alter.*")) {
            throw command.error("Sunder does not follow changes with kafka-configs; write the settings into the"
                    + " variables of the nodes, or into 'kafka-topics --create --config'");
        } else if (command.value().matches("(?is).*topic[\\w-]*(?<!kafka-topics)\\.sh.*")) {
            deployment.notes.assumed(
                    "the script at " + command.origin() + " creates only topics with the cluster's defaults");
        }
        Matcher create = CREATE_TOPIC.matcher(command.value());
        while (create.find()) {
            DeclaredSetting call = command.withValue(create.group());
            arguments(call, "--topic")
                    .findFirst()
                    .map(name -> name.value().contains("${")
                            ? name.withValue("topic-" + (deployment.topics.size() + 1))
                            : name)
                    .ifPresent(name ->
                            deployment.topics.add(new Topic(name, replicas(call), assignments(call, "--config"))));
        }
    }

    /** An assignment such as {@code 1:2,2:3} has the replicas of each partition. */
    private static Optional<DeclaredSetting> replicas(DeclaredSetting call) {
        return arguments(call, "--replica-assignment")
                .findFirst()
                .map(assignment ->
                        assignment.resolved("the replica assignment").value().split(",", -1)[0])
                .map(first -> call.withValue(Integer.toString(first.split(":", -1).length)))
                .or(() -> arguments(call, "--replication-factor").findFirst());
    }

    private static Map<String, DeclaredSetting> assignments(DeclaredSetting command, String option) {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        arguments(command, option)
                .map(argument -> argument.value().split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> settings.put(parts[0], command.withValue(parts[1])));
        return settings;
    }

    private static Stream<DeclaredSetting> arguments(DeclaredSetting command, String option) {
        return Pattern.compile(option + "[=\\s]+[\"']?([^\\s\"']+)")
                .matcher(command.value())
                .results()
                .map(found -> command.withValue(found.group(1)));
    }
}
