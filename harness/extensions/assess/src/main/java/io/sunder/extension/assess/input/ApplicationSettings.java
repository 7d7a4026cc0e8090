package io.sunder.extension.assess.input;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds clients among the names and values of an application: its properties, variables or options. The settings with
 * one prefix are one client. Each {@link Risk} among them is also recorded as a mention. Not thread-safe.
 */
final class ApplicationSettings {

    private record Entry(SettingName name, DeclaredSetting value, boolean plain) {

        /** A value that Kafka does not know is that of another program, unless its name speaks of Kafka. */
        boolean isDecisive(boolean aboutKafka) {
            String translated = ClientLibrary.OTHER.translate(name.setting(), value.value());
            boolean understood = Risk.of(name.setting())
                    .filter(risk -> risk.weakness(translated) == Risk.UNKNOWN)
                    .isEmpty();
            return name.isDecisive(aboutKafka)
                    && (understood || name.prefix().contains("kafka") || (aboutKafka && value.isUnresolved()));
        }
    }

    private static final Pattern SPRING_PREFIX =
            Pattern.compile("spring\\.kafka(\\.(?:producer|consumer|streams))?(\\.properties)?");

    private static final Pattern WITH_LEADER_ACKS =
            Pattern.compile("(?i)spring.cloud.stream.(kafka.binder|bindings.*-out-\\d)|mp.messaging.outgoing.");

    private static final String DEFAULT_PRODUCER = "default.producer";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w.-]++)(?::([^${}]*+))?}");

    private static final String ONLY_IN_JAVA =
            ".*serializer|max\\.(block\\.ms|poll\\.records|request\\.size)|buffer\\.memory|sasl\\.jaas\\.config";

    private final DeclaredCluster deployment;

    ApplicationSettings(DeclaredCluster deployment) {
        this.deployment = deployment;
    }

    /** Adds the documents of a file such as {@code application.yml}. */
    boolean add(List<YamlValue> documents, Map<String, DeclaredSetting> environment) {
        return addProfiles(
                documents.stream().map(each -> YamlPath.flattened("", each)).toList(), environment, true);
    }

    /** Adds the profiles of one file. Later ones extend the first, and the variables override all. */
    boolean addProfiles(
            List<Map<String, DeclaredSetting>> profiles, Map<String, DeclaredSetting> environment, boolean aboutKafka) {
        boolean found = false;
        for (Map<String, DeclaredSetting> profile : profiles) {
            Map<String, DeclaredSetting> settings = new LinkedHashMap<>(profiles.get(0));
            settings.putAll(profile);
            settings.putAll(environment);
            found |= add(settings, aboutKafka);
        }
        return found;
    }

    /**
     * Adds settings, of which later ones override earlier ones, and returns whether they configure a client or an
     * application of Spring, whose code may hold all the settings of its clients.
     *
     * @param aboutKafka whether their text speaks of Kafka, so that a name such as {@code retries} is Kafka's
     */
    boolean add(Map<String, DeclaredSetting> settings, boolean aboutKafka) {
        Map<String, List<Entry>> byPrefix = new LinkedHashMap<>();
        List<Entry> ofSpring = new ArrayList<>();
        settings.forEach((written, value) -> SettingName.of(written)
                .filter(name -> !SettingName.isOfTool(name.prefix()))
                .map(name -> new Entry(name, resolved(value, settings), written.equals(name.spelling())))
                .ifPresent(entry -> {
                    Optional<Risk> ofTopics = Risk.of(entry.name.setting()).filter(Risk::isOfTopics);
                    if (ofTopics.isPresent()) {
                        ofTopics.filter(risk -> entry.isDecisive(aboutKafka))
                                .ifPresent(risk -> deployment.mention(risk, entry.value));
                    } else if (SPRING_PREFIX.matcher(entry.name.prefix()).matches()) {
                        ofSpring.add(entry);
                    } else {
                        byPrefix.computeIfAbsent(entry.name.prefix(), _ -> new ArrayList<>())
                                .add(entry);
                    }
                }));
        // A client's own properties override its named settings, which override the common properties.
        ofSpring.sort(Comparator.<Entry, Boolean>comparing(
                        entry -> !entry.name.prefix().equals("spring.kafka.properties"))
                .thenComparing(entry -> entry.name.prefix().endsWith(".properties")));
        addClients("producer", without("consumer|streams", ofSpring), ClientLibrary.SPRING);
        addClients("consumer", without("producer|streams", ofSpring), ClientLibrary.SPRING);
        if (!without("streams", ofSpring).equals(ofSpring)) {
            addClients("streams", without("producer|consumer", ofSpring), ClientLibrary.SPRING);
        }
        if (aboutKafka) {
            addDefaultOfFramework(settings, byPrefix);
        }
        byPrefix.values()
                .removeIf(group ->
                        group.stream().noneMatch(entry -> (entry.plain && aboutKafka) || entry.isDecisive(aboutKafka)));
        byPrefix.forEach((prefix, group) -> addClients(prefix, group, library(group, settings)));
        return !ofSpring.isEmpty()
                || !byPrefix.isEmpty()
                || settings.keySet().stream().anyMatch(name -> name.startsWith("spring."));
    }

    /** Spring Cloud Stream's binder and the outgoing channels of SmallRye, as in Quarkus, default to acks=1. */
    private void addDefaultOfFramework(Map<String, DeclaredSetting> settings, Map<String, List<Entry>> byPrefix) {
        SettingName acks = SettingName.of(Risk.ACKS.setting).orElseThrow();
        boolean stated = settings.keySet().stream()
                .flatMap(name -> SettingName.of(name).stream())
                .anyMatch(name -> name.setting().equals(acks.setting()));
        settings.forEach((name, value) -> {
            Matcher framework = WITH_LEADER_ACKS.matcher(name);
            if (!stated && framework.lookingAt() && !byPrefix.containsKey(DEFAULT_PRODUCER)) {
                deployment.notes.assumed("the producer at " + value.origin() + " has its framework's default, acks=1");
                byPrefix.put(
                        DEFAULT_PRODUCER, List.of(new Entry(acks, new DeclaredSetting("1", value.origin()), false)));
            }
        });
    }

    private static List<Entry> without(String roles, List<Entry> entries) {
        return entries.stream()
                .filter(entry -> !entry.name.prefix().matches(".*(" + roles + ").*"))
                .toList();
    }

    /** Resolves a placeholder such as {@code ${ACKS:all}} from the application's other settings. */
    private static DeclaredSetting resolved(DeclaredSetting value, Map<String, DeclaredSetting> settings) {
        Matcher placeholder = PLACEHOLDER.matcher(value.value());
        if (!placeholder.matches()) {
            return value;
        }
        return settings.getOrDefault(
                placeholder.group(1), placeholder.group(2) == null ? value : value.withValue(placeholder.group(2)));
    }

    private ClientLibrary library(List<Entry> group, Map<String, DeclaredSetting> settings) {
        if (group.stream()
                .anyMatch(entry -> entry.name.isOfLibrdkafka()
                        || ClientLibrary.isValueOfLibrdkafka(entry.name.setting(), entry.value.value()))) {
            return ClientLibrary.LIBRDKAFKA;
        }
        if (!group.stream().allMatch(Entry::plain) || settings.containsKey("application.id")) {
            return ClientLibrary.OTHER;
        }
        if (group.stream().noneMatch(entry -> entry.name.setting().matches(ONLY_IN_JAVA))) {
            deployment.notes.assumed("the client at " + group.get(0).value.origin()
                    + " is the Java client; librdkafka has other defaults, such as enable.idempotence=false");
        }
        return ClientLibrary.JAVA;
    }

    private void addClients(String prefix, List<Entry> group, ClientLibrary library) {
        if (group.isEmpty()) {
            return;
        }
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        group.forEach(entry -> settings.put(
                entry.name.setting(),
                entry.value.withValue(library.translate(entry.name.setting(), entry.value.value()))));
        DeclaredSetting guarantee = settings.remove(SettingName.STREAMS_GUARANTEE);
        if (guarantee != null && guarantee.value().startsWith("exactly_once")) {
            settings.put(DeclaredClient.TRANSACTIONAL_ID, guarantee);
        }
        boolean transactional = Optional.ofNullable(settings.get(DeclaredClient.TRANSACTIONAL_ID))
                .filter(id -> !id.value().isEmpty())
                .isPresent();
        boolean hasProducerName = hasOnlyOf(KafkaDefinitions.PRODUCER, KafkaDefinitions.CONSUMER, settings);
        boolean hasConsumerName = hasOnlyOf(KafkaDefinitions.CONSUMER, KafkaDefinitions.PRODUCER, settings);
        Map<String, DeclaredSetting> usable = usable(settings, library);
        boolean ofProducer = prefix.matches("(.*\\.)?producer(\\.\\w+)?");
        boolean ofConsumer = prefix.matches("(.*\\.)?consumer(\\.\\w+)?");
        if (!ofConsumer && (ofProducer || hasProducerName || !hasConsumerName)) {
            Map<String, DeclaredSetting> producer =
                    tested(usable, KafkaDefinitions.PRODUCER, KafkaDefinitions.CONSUMER);
            library.completeProducer(producer, group.get(0).value, transactional);
            deployment.producers.add(new DeclaredClient(
                    producer, transactional, group.get(0).value.origin()));
        }
        if (!ofProducer && (ofConsumer || hasConsumerName || !hasProducerName)) {
            Map<String, DeclaredSetting> consumer =
                    tested(usable, KafkaDefinitions.CONSUMER, KafkaDefinitions.PRODUCER);
            if (hasConsumerName) {
                library.completeConsumer(consumer, group.get(0).value);
            }
            deployment.consumers.add(
                    new DeclaredClient(consumer, false, group.get(0).value.origin()));
        }
    }

    private static boolean hasOnlyOf(KafkaDefinitions one, KafkaDefinitions other, Map<String, DeclaredSetting> all) {
        return all.keySet().stream()
                .anyMatch(name -> one.names().contains(name) && !other.names().contains(name));
    }

    /** Returns the settings that can be passed to the Java client, and records each {@link Risk} as a mention. */
    private Map<String, DeclaredSetting> usable(Map<String, DeclaredSetting> settings, ClientLibrary library) {
        Map<String, DeclaredSetting> usable = new LinkedHashMap<>();
        settings.forEach((name, value) -> {
            Optional<Risk> risk = Risk.of(name);
            boolean foreign = library == ClientLibrary.OTHER
                    && risk.filter(found -> found.weakness(value.value()) == Risk.UNKNOWN)
                            .isPresent();
            risk.ifPresent(found -> deployment.mention(found, value));
            if (value.isUnresolved() || foreign) {
                deployment.notes.ignored(name, "settings whose value is not known");
            } else if (name.equals("partition.assignment.strategy") && library != ClientLibrary.JAVA) {
                deployment.notes.ignored(name, "classes");
            } else if (name.equals(Risk.OFFSET_RESET.setting) && value.value().equals("none")) {
                deployment.notes.ignored(name, "settings with which a new group cannot start");
            } else {
                usable.put(name, value);
            }
        });
        return usable;
    }

    private Map<String, DeclaredSetting> tested(
            Map<String, DeclaredSetting> settings, KafkaDefinitions own, KafkaDefinitions other) {
        Map<String, DeclaredSetting> ofClient = new LinkedHashMap<>(settings);
        ofClient.keySet()
                .removeIf(name -> other.names().contains(name) && !own.names().contains(name));
        return SettingFilter.tested(ofClient, own, deployment.notes);
    }
}
