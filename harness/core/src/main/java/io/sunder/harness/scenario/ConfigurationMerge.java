package io.sunder.harness.scenario;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ConfigurationReader.Imported;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the cluster, the topics and the client settings of the user's files into a scenario. What the scenario has
 * written stays, and {@link TakenFrom} records where it differs from the files.
 */
final class ConfigurationMerge {
    /** These say where a group continues. Other workloads set their positions themselves. */
    private static final List<String> OF_GROUPS = List.of("auto.offset.reset", "enable.auto.commit");

    private static final String FACTOR = "replication-factor";

    private final ScenarioDocument own;
    private final Function<String, Optional<String>> variedBy;
    private final Imported imported;
    private final Scenario base;
    private final List<String> notes;
    private final Set<String> replaced = new LinkedHashSet<>();
    private final Set<String> untested;
    private final Set<String> unchecked;
    private ScenarioDocument merged;

    private ConfigurationMerge(ScenarioDocument own, Function<String, Optional<String>> variedBy, Imported imported) {
        this.own = own;
        this.variedBy = variedBy;
        this.imported = imported;
        base = imported.scenario();
        notes = new ArrayList<>(imported.notes());
        untested = new LinkedHashSet<>(imported.untested());
        unchecked = new TreeSet<>(base.limits().unchecked().patterns());
        merged = own.without(FromFiles.KEY);
    }

    /**
     * Returns a document that needs no other file.
     *
     * @param variedBy gives the option or the matrix that has set a path, if one has
     */
    static ScenarioDocument of(ScenarioDocument own, FromFiles files, Function<String, Optional<String>> variedBy) {
        Optional<YamlValue> target = own.at("target");
        if (target.isPresent() && (target.get().isMap() || target.get().text().startsWith(BootstrapTarget.PREFIX))) {
            throw target.get().error("an existing cluster has its own settings, so it cannot take those of files");
        }
        // Without a version, the scenario leaves the release to the files.
        if (target.filter(name -> name.is("kafka")).isPresent()
                && variedBy.apply("target").isEmpty()) {
            return of(own.without("target"), files, variedBy);
        }
        ConfigurationMerge merge = new ConfigurationMerge(own, variedBy, files.read(target.map(YamlValue::text)));
        merge.cluster();
        merge.topics();
        merge.clients();
        TakenFrom record =
                new TakenFrom(files.names(), merge.notes, List.copyOf(merge.replaced), List.copyOf(merge.untested));
        return merge.merged.adding(UncheckedSettings.KEY, merge.unchecked).with(TakenFrom.KEY.name(), record.yaml());
    }

    private void cluster() {
        Optional.ofNullable(imported.origins().get("target"))
                .ifPresent(origin -> differs("target", true, "the release at " + origin));
        ScenarioDocument full = base.inFull();
        for (String key : List.of("target", "brokers", "controllers", "defaults", "security", "jvm.heap-mb")) {
            full.at(key).ifPresent(value -> take(key, key, value));
        }
        base.cluster().features().forEach((name, level) -> take("features." + name, name, level));
        for (String name : keys("features")) {
            boolean deciding = name.equals(QuorumSettings.METADATA_VERSION) || name.startsWith("eligible.leader.");
            Optional<Integer> level =
                    Optional.ofNullable(base.cluster().features().get(name));
            compare(
                    "features." + name,
                    name,
                    deciding,
                    level.map(Object::toString).stream().toList());
        }
        properties();
    }

    private void properties() {
        // Faults on the quorum, and on the links to it, need controllers that have processes of their own.
        boolean separate = own.at("controllers").isPresent()
                && variedBy.apply("controllers").isEmpty();
        if (separate && Topology.isCombined(base.cluster().properties())) {
            notes.add("assumed: the controllers have their own processes, since the scenario sets 'controllers'");
        }
        Map<String, String> kept = new TreeMap<>(base.cluster()
                .propertiesFor(
                        count("brokers", ScenarioSyntax.MAX_BROKERS),
                        count("controllers", ScenarioSyntax.MAX_CONTROLLERS),
                        separate));
        new TreeMap<>(base.cluster().properties()).forEach((key, value) -> {
            String name = ClusterSpec.name(key);
            if (imported.deciding().contains(name) && !stated(kept, name).contains(value)) {
                untested.add(name + "=" + value + origin(name) + " is hidden: the scenario lacks node "
                        + key.substring(name.length() + 1));
            }
        });
        if (own.at("racks").isPresent()) {
            compare("racks", Racks.RACK, false, stated(kept, Racks.RACK));
            kept.keySet().removeIf(key -> ClusterSpec.name(key).equals(Racks.RACK));
        }
        // The topics have their own number of replicas, whatever the default is.
        unchecked.addAll(
                stated(kept, TopicSpec.DEFAULT_REPLICAS).isEmpty() ? List.of() : List.of(TopicSpec.DEFAULT_REPLICAS));
        for (String key : keys("properties")) {
            String name = ClusterSpec.name(key);
            compare("properties." + key, name, stated(base.cluster().properties(), name), KafkaDefinitions.BROKER);
            compareWithNodesThatLack("properties." + key, key);
            kept.keySet().removeIf(other -> ClusterSettings.covers(key, other));
            unchecked.remove(name);
        }
        merged = merged.withAll("properties", kept);
    }

    private int count(String key, int max) {
        return merged.at(key).orElseThrow().integer(1, max);
    }

    /** Each kind of the files' topics is tested. One that they lack stands for the kind with the most replicas. */
    private void topics() {
        Map<String, TopicSpec> declared = new LinkedHashMap<>();
        Stream.concat(base.topics().stream(), imported.otherTopics().stream())
                .forEach(topic -> declared.put(topic.name(), topic));
        List<Object> listed = new ArrayList<>(own.at("topics")
                .map(new ListSyntax(TopicSpec.SYNTAX, 1)::require)
                .map(YamlValue::list)
                .orElse(List.of()));
        int written = listed.size();
        List<String> names = new ArrayList<>(IntStream.range(0, written)
                .mapToObj(i -> TopicSpec.SYNTAX
                        .entries(own.at("topics[" + i + "]").orElseThrow())
                        .text("name"))
                .toList());
        List<String> required = own.at("workload").map(WorkloadParser::topicsOf).orElse(List.of());
        Stream<String> mentioned = Stream.concat(Stream.of(TopicSpec.DEFAULT_NAME), declared.keySet().stream())
                .filter(name -> written == 0 && mentionedPartitions(name) > 0);
        Stream.concat(required.stream(), mentioned)
                .filter(name -> !names.contains(name))
                .forEach(names::add);
        List<TopicSpec> models = new ArrayList<>(names.stream()
                .map(name -> declared.getOrDefault(name, base.topics().getLast()))
                .toList());
        base.topics().stream().filter(kind -> !models.contains(kind)).forEach(kind -> {
            names.add(kind.name());
            models.add(kind);
        });
        names.subList(written, names.size()).forEach(name -> listed.add(Map.of("name", name)));
        merged = listed.size() > written ? merged.with("topics", listed) : merged;
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).equals(models.get(i).name())) {
                notes.add("assumed: the topic " + names.get(i) + " stands for "
                        + models.get(i).name());
            }
            topic("topics[" + i + "]", names.get(i), models.get(i));
        }
        // A default of the nodes need not reach a topic if all have their own value.
        base.cluster().properties().keySet().stream()
                .map(ClusterSpec::name)
                .filter(name -> !keys("properties").contains(name))
                .filter(name -> InheritedSetting.from(name)
                        .filter(setting -> IntStream.range(0, names.size())
                                .allMatch(i -> merged.at("topics[" + i + "].config." + setting.name())
                                        .isPresent()))
                        .isPresent())
                .forEach(unchecked::add);
    }

    /** Returns how many partitions of a topic the faults and the names of nodes need; 0 if they do not mention it. */
    private int mentionedPartitions(String topic) {
        Pattern mention = Pattern.compile("(?<![\\w.])" + Pattern.quote(topic) + "(?:-(\\d{1,3}))?(?![\\w.])");
        return own.scalars("nodes", "faults").stream()
                .flatMap(word -> mention.matcher(word.text()).results())
                .mapToInt(found -> found.group(1) == null ? 1 : Integer.parseInt(found.group(1)) + 1)
                .max()
                .orElse(0);
    }

    private void topic(String path, String name, TopicSpec model) {
        for (String setting : keys(path + ".config")) {
            List<String> ofNodes = InheritedSetting.namesOf(setting)
                    .flatMap(property -> stated(base.cluster().properties(), property).stream())
                    .toList();
            List<String> stated = stated(model.config(), setting);
            compare(path + ".config." + setting, setting, stated.isEmpty() ? ofNodes : stated, KafkaDefinitions.TOPIC);
            if (stated.isEmpty()) {
                InheritedSetting.namesOf(setting)
                        .forEach(property -> compareWithNodesThatLack(path + ".config." + setting, property));
            }
            unchecked.remove(setting);
        }
        merged = merged.withAll(path + ".config", notWritten(path + ".config", model.config()));
        String factor = Integer.toString(model.replicationFactor());
        compare(path + "." + FACTOR, FACTOR, true, List.of(factor));
        Optional<YamlValue> replicas = own.at(path + ".replicas[0]");
        if (replicas.isPresent()) {
            if (replicas.get().list().size() != model.replicationFactor()) {
                differs(path + ".replicas", true, FACTOR + "=" + factor + " of the topic " + model.name());
            }
            return;
        }
        take(path + "." + FACTOR, FACTOR, factor);
        if (own.at(path + ".partitions").isEmpty()) {
            merged = merged.with(path + ".partitions", Math.max(model.partitions(), mentionedPartitions(name)));
        }
        place(path);
    }

    /** Gives the topics the same leader and followers, so that a fault that aims at one of them reaches all. */
    private void place(String path) {
        List<List<Integer>> ofFiles = base.topics().getLast().replicas();
        if (ofFiles.isEmpty()) {
            return;
        }
        int brokers = count("brokers", ScenarioSyntax.MAX_BROKERS);
        Stream<Integer> ofScenario = own.at("topics[0].replicas[0]").stream()
                .flatMap(list -> list.list().stream())
                .map(id -> ClusterNames.broker(id, brokers));
        List<Integer> order = Stream.of(
                        ofScenario,
                        ofFiles.getFirst().stream(),
                        IntStream.rangeClosed(1, brokers).boxed())
                .flatMap(ids -> ids)
                .filter(id -> id <= brokers)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        YamlValue.Entries topic = TopicSpec.SYNTAX.entries(merged.at(path).orElseThrow());
        List<List<Integer>> replicas = new ArrayList<>();
        while (replicas.size() < topic.integer("partitions")) {
            replicas.add(order.stream().limit(topic.integer(FACTOR)).toList());
            Collections.rotate(order, -1);
        }
        merged = merged.with(path + ".replicas", replicas);
    }

    private void clients() {
        Map<String, String> producer = new HashMap<>(base.workload().get(Workload.PRODUCER));
        // The weakest producer counts. In the order of their names, that is the first.
        base.workload().get(Workload.PRODUCER_ACKS).stream()
                .map(Acks::json)
                .min(Comparator.naturalOrder())
                .ifPresent(acks -> producer.put("acks", acks));
        Map<String, String> consumer = new HashMap<>(base.workload().get(Workload.CONSUMER));
        if (own.at("workload.name").filter(name -> name.is("group")).isEmpty()) {
            OF_GROUPS.stream()
                    .filter(name -> consumer.remove(name) != null)
                    .forEach(name -> notes.add("ignored: " + name + ", which only the workload 'group' tests"));
            unchecked.addAll(consumer.keySet());
        }
        String ofEach = "workload." + Workload.PRODUCER_ACKS.key();
        compare(ofEach, "acks", stated(producer, "acks"), KafkaDefinitions.PRODUCER);
        own.at(ofEach).ifPresent(_ -> producer.remove("acks"));
        client("workload.producer", producer, KafkaDefinitions.PRODUCER);
        client("workload.consumer", consumer, KafkaDefinitions.CONSUMER);
    }

    private void client(String path, Map<String, String> settings, KafkaDefinitions known) {
        for (String name : keys(path)) {
            compare(path + "." + name, name, stated(settings, name), known);
            unchecked.remove(name);
        }
        merged = merged.withAll(path, notWritten(path, settings));
    }

    private Set<String> keys(String path) {
        return own.at(path).map(YamlValue::map).orElse(Map.of()).keySet();
    }

    private Map<String, String> notWritten(String path, Map<String, String> settings) {
        Map<String, String> others = new HashMap<>(settings);
        others.keySet().removeAll(keys(path));
        return others;
    }

    /** Returns the different values of a setting, which may be set for single nodes. */
    private static List<String> stated(Map<String, String> settings, String name) {
        return settings.entrySet().stream()
                .filter(setting -> ClusterSpec.name(setting.getKey()).equals(name))
                .map(Map.Entry::getValue)
                .distinct()
                .sorted()
                .toList();
    }

    /** Sets a value of the files, unless the scenario has its own. */
    private void take(String path, String name, Object value) {
        if (own.at(path).isEmpty()) {
            merged = merged.with(path, value);
        } else if (value instanceof YamlValue yaml) {
            compare(path, name, false, List.of(YamlLayout.label(yaml)));
        }
    }

    /** Files that do not state a deciding setting rely on Kafka's default, which a scenario can hide too. */
    private void compare(String path, String name, List<String> stated, KafkaDefinitions known) {
        boolean deciding = imported.deciding().contains(name);
        Optional<String> byDefault = known.defaultOf(name).filter(_ -> deciding && stated.isEmpty());
        if (byDefault.isEmpty()) {
            compare(path, name, deciding, stated);
        } else if (!has(path, byDefault.get())) {
            differs(path, true, "Kafka's default " + name + "=" + byDefault.get() + ", on which the files rely");
        }
    }

    /** A property that only some nodes state has Kafka's default on the others. */
    private void compareWithNodesThatLack(String path, String name) {
        if (!imported.deciding().contains(name)
                || stated(base.cluster().properties(), name).isEmpty()) {
            return;
        }
        Optional<String> byDefault = KafkaDefinitions.BROKER.defaultOf(name).filter(value -> !has(path, value));
        Optional<Node> node = PropertyUsers.firstWithout(base.cluster().specOn(base.target()), name);
        if (byDefault.isPresent() && node.isPresent()) {
            differs(path, true, "Kafka's default " + name + "=" + byDefault.get() + ", which " + node.get() + " has");
        }
    }

    private void compare(String path, String name, boolean deciding, List<String> stated) {
        if (stated.isEmpty() && deciding) {
            differs(path, true, "Kafka's default for " + name + ", on which the files rely");
        }
        stated.stream()
                .filter(value -> !has(path, value))
                .forEach(value -> differs(path, deciding, name + "=" + value + origin(name)));
    }

    /** Returns whether the scenario has this value at a path, or none. */
    private boolean has(String path, String value) {
        return own.maskedAt(path)
                .map(ConfigurationMerge::plain)
                .orElse(plain(value))
                .equals(plain(value));
    }

    private static String plain(String value) {
        return value.strip().toLowerCase(Locale.ROOT).replaceFirst("^all$", "-1");
    }

    private String origin(String name) {
        String place = imported.origins().get(name);
        return place == null ? " of the files" : " (see " + place + ")";
    }

    private void differs(String path, boolean deciding, String ofFiles) {
        if (deciding && variedBy.apply(path).isEmpty()) {
            untested.add(written(path) + " hides " + ofFiles + "; remove it from the scenario, or vary it");
        } else {
            replaced.add(written(path) + " replaces " + ofFiles);
        }
    }

    private String written(String path) {
        return path + "=" + own.maskedAt(path).orElseThrow() + " of "
                + variedBy.apply(path).orElse("the scenario");
    }
}
