package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.KafkaImage.Vendor;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.error.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one {@link Container}: a node of Kafka, or else an application with its clients and topics. */
final class ContainerReader {

    /** The names of a node's mounted files that hold no broker settings, such as those for logging or TLS. */
    private static final Pattern NO_SETTINGS = Pattern.compile("(?i)(?!(server|broker|controller).*\\.properties)"
            + ".*(log4j|logging|jmx|metrics|jaas|sasl|ssl|tls|cert|client|admin|\\.(conf|ya?ml|json)$).*");

    /**
     * The files, ConfigMaps and Secrets that probably hold settings of a client. Most Secrets have only credentials.
     */
    static final Pattern OF_CLIENTS = Pattern.compile("(?i)(?!.*(log4j|jmx|metrics|jaas|sasl|ssl|tls|cert|credential))"
            + "(config|.*(producer|consumer).*|(?!the Secret).*(kafka|application).*)");

    private static final Pattern TOPIC_SCRIPT = Pattern.compile("(?i)(?<![\\w-])(?=[\\w-]*topic)[\\w-]++\\.sh");

    private final Container container;
    private final DeclaredCluster deployment;
    private final KafkaImage image;
    private final Commands commands;

    ContainerReader(Container container, DeclaredCluster deployment) {
        this.container = container;
        this.deployment = deployment;
        this.image = KafkaImage.of(container);
        this.commands = new Commands(container, deployment);
    }

    /** When a container runs. */
    enum Lifetime {
        SERVICE,
        /** It ends before the cluster is used. It may share all the variables of a node. */
        JOB,
        /** It only stands for files that no container uses. */
        NONE
    }

    /** Returns the node that the container runs, or else adds its clients. Adds the topics that it creates. */
    Optional<Node> read(Lifetime lifetime) {
        Optional<InputText> file = container.files().stream()
                .filter(ContainerReader::configuresNode)
                .max(Comparator.<InputText, Boolean>comparing(
                                text -> container.command().value().contains(text.name()))
                        .thenComparing(text -> text.name().equals("server.properties")));
        Map<String, DeclaredSetting> settings =
                new LinkedHashMap<>(file.map(InputText::properties).orElse(Map.of()));
        container
                .environment()
                .forEach((variable, value) -> image.settingOf(variable).ifPresent(key -> settings.put(key, value)));
        settings.putAll(Commands.assignments(container.command(), "--override"));
        boolean configured = settings.keySet().stream()
                .anyMatch(key -> key.equals("zookeeper.connect")
                        || KafkaDefinitions.BROKER.names().contains(key));
        boolean likeNode = settings.containsKey("process.roles")
                || settings.containsKey("controller.quorum.voters")
                || (image.vendor() != Vendor.UNKNOWN
                        && (configured || container.command().value().isEmpty()))
                || (settings.containsKey("zookeeper.connect") && settings.containsKey("advertised.listeners"));
        List<InputText> others = new ArrayList<>(container.files());
        others.removeIf(text -> likeNode && configuresNode(text));
        if (likeNode && lifetime == Lifetime.SERVICE) {
            file.filter(text -> container.files().size() - others.size() > 1
                            && !container.command().value().contains(text.name()))
                    .ifPresent(text -> deployment.notes.untested("the other properties of the node at "
                            + container.origin() + " were not tested; mount only the file that it uses"));
            Node node = node(settings, configured, file.isPresent());
            readTexts(others, Map.of(), Optional.of(settings));
            Optional.ofNullable(settings.get("create.topics"))
                    .filter(any -> image.vendor() == Vendor.UNKNOWN)
                    .ifPresent(this::readTopics);
            return Optional.of(node.withEphemeral(container.losesData(logDirs(settings))));
        }
        deployment.notes.ignored(container.name(), "services that are not nodes of Kafka");
        int topics = deployment.topics.size();
        long untested = deployment.notes.countUntested();
        boolean application = !SettingName.isOfTool(container.program());
        if (application) {
            readApplication(others, likeNode ? Map.of() : container.environment());
        }
        boolean named = application && topics == deployment.topics.size() && UnreadTopics.isNamedIn(container);
        if (untested == deployment.notes.countUntested()
                && (named || UnreadTopics.isRunBy(container, lifetime == Lifetime.JOB && !likeNode))) {
            deployment.notes.untested(UnreadTopics.describe(container.name(), container.origin()));
        }
        return Optional.empty();
    }

    /** Some images create topics from a list such as {@code orders:3:1}, of names, partitions and replicas. */
    private void readTopics(DeclaredSetting list) {
        String calls = list.value()
                .replaceAll("([^:,\\s]++):\\d++:([^:,\\s]++)[^,]*+,?", "--create --topic $1 --replication-factor $2;");
        commands.read(List.of(list.withValue(calls)), Optional.empty());
    }

    static boolean configuresNode(InputText file) {
        return file.name().endsWith(".properties")
                && PropertiesFiles.configuresNode(file.properties().keySet());
    }

    private Node node(Map<String, DeclaredSetting> settings, boolean configured, boolean hasFile) {
        for (DeclaredSetting source : container.unread()) {
            if (!NO_SETTINGS.matcher(source.value()).matches()) {
                if (!settings.containsKey("process.roles") && !settings.containsKey("zookeeper.connect")) {
                    throw new ScenarioException(source.origin(), Notes.unread(source));
                }
                deployment.notes.untested(Notes.unread(source));
            }
        }
        settings.forEach((name, setting) -> {
            if (setting.value().equals(Container.UNREADABLE) && SettingFilter.isTested(name, KafkaDefinitions.BROKER)) {
                deployment.notes.untested(
                        name + " at " + setting.origin() + " could not be read; write its value there");
            }
        });
        settings.values().removeIf(setting -> setting.value().equals(Container.UNREADABLE));
        container.environment().keySet().stream()
                .filter(variable -> variable.matches("KAFKA_\\w+")
                        && image.settingOf(variable).isEmpty())
                .forEach(variable -> {
                    deployment.notes.ignored(variable, "variables without the image's prefix KAFKA_CFG_");
                    SettingFilter.noteIfDeciding(variable, container.origin(), deployment.notes);
                });
        (hasFile ? Map.<String, String>of() : image.defaults(configured)).forEach((key, value) -> {
            if (settings.putIfAbsent(
                            key, new DeclaredSetting(value, container.image().origin()))
                    == null) {
                deployment.notes.assumed(key + "=" + value + ", as the image sets it");
            }
        });
        DeclaredSetting none = new DeclaredSetting("", container.origin());
        if (!settings.containsKey("process.roles")
                && (","
                                + settings.getOrDefault("controller.quorum.voters", none)
                                        .value())
                        .contains("," + settings.getOrDefault("node.id", none).value() + "@")) {
            settings.put("process.roles", none.withValue("broker,controller"));
            deployment.notes.assumed("a voter without process.roles is also a broker");
        }
        if (container.image().value().matches(".*:[^/]*\\$\\{.*")) {
            deployment.versions.add(container.image());
        } else {
            image.version().map(container.image()::withValue).ifPresent(deployment.versions::add);
        }
        return Node.of(settings, container.origin());
    }

    private Optional<String> logDirs(Map<String, DeclaredSetting> settings) {
        return Stream.of("log.dirs", "log.dir")
                .flatMap(name -> Optional.ofNullable(settings.get(name)).stream())
                .map(DeclaredSetting::value)
                .findFirst()
                .or(() -> commands.mention("(?i)log[._]dirs") ? Optional.empty() : image.logDirectory())
                .filter(directories -> directories.startsWith("/"))
                .map(directories -> settings.containsKey("metadata.log.dir")
                        ? directories + "," + settings.get("metadata.log.dir").value()
                        : directories);
    }

    private void readApplication(List<InputText> files, Map<String, DeclaredSetting> environment) {
        boolean aboutKafka = container.isAboutKafka();
        container.unread().stream()
                .filter(source -> source.value().endsWith(".sh")
                        ? image.vendor() != Vendor.UNKNOWN
                        : OF_CLIENTS.matcher(source.value()).matches() && aboutKafka)
                .forEach(source -> deployment.notes.untested(Notes.unread(source)));
        if (!readTexts(files, environment, Optional.empty())) {
            new ApplicationSettings(deployment).add(environment, aboutKafka);
        }
        environment.values().forEach(commands::readOptions);
    }

    /** Reads the command and the files, and returns whether a file of settings has taken in the variables. */
    private boolean readTexts(
            List<InputText> files,
            Map<String, DeclaredSetting> environment,
            Optional<Map<String, DeclaredSetting>> node) {
        commands.read(List.of(container.command()), node);
        TOPIC_SCRIPT
                .matcher(container.command().value())
                .results()
                .map(script -> container.command().withValue(script.group()))
                .filter(script -> !script.value().equals("kafka-topics.sh")
                        && files.stream().noneMatch(file -> file.name().equals(script.value())))
                .forEach(script -> deployment.notes.untested(Notes.unread(script)));
        boolean merged = false;
        for (InputText file : files) {
            boolean aboutKafka = Commands.isAboutKafka(file.name() + file.text());
            if (file.name().endsWith(".properties")) {
                new ApplicationSettings(deployment).addProfiles(file.profiles(), environment, aboutKafka);
                merged = true;
            } else if (file.name().endsWith(".env") && node.isEmpty()) {
                new ApplicationSettings(deployment).add(ShellVariables.ofEnvFile(file), aboutKafka);
            } else if (aboutKafka && file.name().matches(".*\\.(ya?ml|json)")) {
                merged |= readYaml(file, environment);
            } else if (aboutKafka || node.isPresent()) {
                commands.read(file.lines(), node);
            }
        }
        return merged;
    }

    /** A mounted file may be a template that its application completes, so it is read line by line if need be. */
    private boolean readYaml(InputText file, Map<String, DeclaredSetting> environment) {
        try {
            file.documents().forEach(document -> YamlPath.flattened("", document));
        } catch (ScenarioException notYaml) {
            commands.read(file.lines(), Optional.empty());
            return false;
        }
        return new ApplicationSettings(deployment).add(file.documents(), environment);
    }
}
