package io.sunder.harness.scenario;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlLayout;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.verdict.Printable;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The YAML of a scenario, with its positions and comments. It is the only form of a scenario that is edited: options,
 * generators and shrinking change it, and then {@link #compile} it. The result is that of an edited file: what is
 * derived from a value follows it, and what does not fit it is an error. Immutable; an edit parses nothing.
 *
 * <p>A <i>path</i> names a value as errors do, such as {@code workload.rate} or {@code topics[0].config.segment.ms}.
 */
public final class ScenarioDocument {

    /** The path of a mapping of Kafka's settings, which may be secret. */
    private static final String SETTINGS =
            "properties|target\\.client|workload\\.(?:producer|consumer)|topics\\[\\d+]\\.config";

    /** The path of a mapping whose keys may contain dots, and then one of its keys. */
    private static final Pattern DOTTED_KEY = Pattern.compile(
            "(" + SETTINGS + "|features|contract|workload\\.env|faults\\[\\d+]\\.config\\.set)\\.(.+)", Pattern.DOTALL);

    private static final Pattern KEY = Pattern.compile("[^.\\[\\]]+");
    private static final Pattern WORD = Pattern.compile("[\\w.-]+");

    /** A text, and its tree before any edit. */
    private record Parsed(String text, YamlValue root) {}

    private final Optional<Parsed> parsed;
    private final String heading;
    private final YamlValue root;
    private final String editor;
    private @Nullable Scenario compiled;

    private ScenarioDocument(Optional<Parsed> parsed, String heading, YamlValue root, String editor) {
        this.parsed = parsed;
        this.heading = heading;
        this.root = root;
        this.editor = editor;
    }

    /**
     * Parses YAML, without checking that it is a scenario.
     *
     * @param source the file, or the name in the library. Errors name it, and it gives the defaults of {@code name}
     *     and of an application's directory
     */
    public static ScenarioDocument parse(String source, String text) {
        YamlValue root = YamlValue.parse(source, text);
        return new ScenarioDocument(Optional.of(new Parsed(text, root)), "", root, source);
    }

    /** Returns a {@linkplain #isGenerated generated} document with these keys, after some lines of comments. */
    public static ScenarioDocument generate(String source, String comments, Map<String, ?> keys) {
        return new ScenarioDocument(Optional.empty(), comments, YamlValue.of(source, keys), source);
    }

    /** Returns the scenario, or throws a {@link ScenarioException} with all errors of the document. */
    public Scenario compile() {
        Scenario scenario = compiled == null ? ScenarioFile.compile(this) : compiled;
        compiled = scenario;
        return scenario;
    }

    /** Returns the scenario, or empty if the document is invalid. */
    public Optional<Scenario> compileIfValid() {
        try {
            return Optional.of(compile());
        } catch (ScenarioException e) {
            return Optional.empty();
        }
    }

    public YamlValue root() {
        return root;
    }

    /** Returns whether no file is behind this document. Its scenario is then saved with all its values. */
    public boolean isGenerated() {
        return parsed.isEmpty();
    }

    /** Returns the text of the file, unless a value has been changed. */
    public Optional<String> uneditedText() {
        return parsed.filter(file -> file.root.equals(root)).map(Parsed::text);
    }

    /** Returns the document of the file as it was parsed, if a value has been changed since. */
    Optional<ScenarioDocument> beforeEdits() {
        return parsed.filter(file -> !file.root.equals(root))
                .map(file -> new ScenarioDocument(parsed, "", file.root, root.source()));
    }

    /** Returns whether a matrix has put a value at a path. Only a file has one, and its values keep their positions. */
    boolean isFromMatrix(String path) {
        return at(path).stream()
                .flatMap(YamlValue::andDescendants)
                .filter(value -> value.isScalar() && value.isWritten())
                .anyMatch(value -> parsed.isPresent()
                        && parsed.get()
                                .root
                                .at(keys(pathOf(value)))
                                .filter(old -> old.is(value.text()))
                                .isEmpty());
    }

    /** Returns whether a value is that of a scenario in the library, or an edited copy of it. */
    boolean isFromLibrary(YamlValue value) {
        return value.isWritten() && ScenarioLibrary.text(root.source()).equals(parsed.map(Parsed::text));
    }

    /** Returns the comment lines at the start. */
    String comments() {
        return heading + YamlLayout.leadingComments(parsed.map(Parsed::text).orElse(""), SecretSettings::maskedText);
    }

    /** Returns the YAML, with the secrets of its values. Only those in its comments are masked. */
    public String text() {
        Parsed file = parsed.orElseGet(() -> new Parsed("{}", YamlValue.parse(root.source(), "{}")));
        return heading + YamlLayout.text(file.text, file.root, root, SecretSettings::maskedText);
    }

    /** Returns the value with a path, if it is written. */
    public Optional<YamlValue> at(String path) {
        return root.at(keys(path));
    }

    /** Returns the path of one of the values under the {@link #root}. */
    public static String pathOf(YamlValue value) {
        return value.path().substring(value.path().indexOf('.') + 1);
    }

    /**
     * Sets a value, and adds the mappings that are missing on its path.
     *
     * @param value a scalar, a duration or a constant, or a list or map of such values
     * @throws ScenarioException if the path leads through a plain value, or to a missing item of a list
     */
    public ScenarioDocument with(String path, Object value) {
        return edited(root.with(keys(path), value, editor));
    }

    /** Removes a value with its comments, if it is written. Also removes a mapping or list that would be left empty. */
    public ScenarioDocument without(String path) {
        return edited(root.without(keys(path)));
    }

    /** See {@link YamlValue#replacingScalars}. */
    ScenarioDocument replacingScalars(UnaryOperator<YamlValue> replacement) {
        return edited(root.replacingScalars(replacement));
    }

    /** Returns a copy whose later edits name an origin such as {@code --brokers} in their errors. */
    ScenarioDocument editedBy(String origin) {
        return new ScenarioDocument(parsed, heading, root, origin);
    }

    /** Adds a line of comment at the very start. */
    public ScenarioDocument withHeading(String comment) {
        String line = "# " + Printable.line(SecretSettings.maskedText(comment)) + "\n";
        return new ScenarioDocument(parsed, line + heading, root, editor);
    }

    /** Sets entries of a mapping, and keeps its other entries. */
    public ScenarioDocument withAll(String path, Map<String, ?> entries) {
        ScenarioDocument edited = this;
        for (Map.Entry<String, ?> entry : new TreeMap<>(entries).entrySet()) {
            edited = edited.with(path + "." + entry.getKey(), entry.getValue());
        }
        return edited;
    }

    /** Removes the entries of a mapping whose keys pass a test. */
    public ScenarioDocument withoutKeys(String path, Predicate<String> test) {
        ScenarioDocument edited = this;
        for (String key : at(path).map(YamlValue::map).orElse(Map.of()).keySet()) {
            edited = test.test(key) ? edited.without(path + "." + key) : edited;
        }
        return edited;
    }

    /** Adds the words that a list such as {@code require} lacks. */
    public ScenarioDocument adding(String path, Collection<String> words) {
        Set<String> all = new LinkedHashSet<>(words(path));
        return all.addAll(words) ? with(path, all) : this;
    }

    /** Returns the words of a list, or the single word in its place. */
    List<String> words(String path) {
        return at(path).stream()
                .flatMap(list -> list.oneOrList().stream())
                .map(YamlValue::text)
                .toList();
    }

    /** Replaces the target. The client properties of an existing cluster are kept for another existing cluster. */
    public ScenarioDocument withTarget(String target) {
        return (target.startsWith(BootstrapTarget.PREFIX) && at("target.client").isPresent())
                ? with("target.bootstrap", target.substring(BootstrapTarget.PREFIX.length()))
                : with("target", target);
    }

    public ScenarioDocument withTopics(List<TopicSpec> topics) {
        return with("topics", topics.stream().map(TopicSpec::entries).toList());
    }

    public ScenarioDocument withWorkload(WorkloadSettings workload) {
        return with("workload", WorkloadParser.entries(workload));
    }

    /** Replaces the faults of a valid document as {@link Schedule#withFaults} does. */
    public ScenarioDocument withFaults(List<FaultSpec> faults) {
        return withSchedule(
                compile().schedule().withFaults(faults), compile().limits().time());
    }

    /** Like {@link #withFaults(List)}, with another time limit. No trigger waits beyond it. */
    public ScenarioDocument withFaults(List<FaultSpec> faults, Duration timeLimit) {
        return withSchedule(compile().schedule().withFaults(faults), timeLimit).with("time-limit", timeLimit);
    }

    /** Replaces the faults and steps. The time limit is written only if no steps are left to determine it. */
    public ScenarioDocument withSchedule(Schedule schedule, Duration timeLimit) {
        ScenarioDocument edited = with("faults", schedule.until(timeLimit).yaml(timeLimit));
        return (schedule.hasSteps() || schedule.entries().isEmpty()) ? edited : edited.with("time-limit", timeLimit);
    }

    /** Makes roles, faults and triggers refer to other partitions, given by the old name such as {@code orders-0}. */
    public ScenarioDocument renamingPartitions(Map<String, String> names) {
        ScenarioDocument edited = this;
        for (YamlValue word : scalars("nodes", "faults")) {
            String renamed = WORD.matcher(word.text()).replaceAll(old -> names.getOrDefault(old.group(), old.group()));
            edited = edited.with(pathOf(word), renamed);
        }
        return edited;
    }

    /** Returns the plain values at or inside some paths. */
    public List<YamlValue> scalars(String... paths) {
        return Stream.of(paths)
                .flatMap(path -> at(path).stream())
                .flatMap(YamlValue::andDescendants)
                .filter(YamlValue::isScalar)
                .toList();
    }

    /** Masks the secrets among the settings of nodes, topics and clients. */
    ScenarioDocument maskingSettings() {
        ScenarioDocument edited = this;
        for (YamlValue value : scalars("properties", "target", "workload", "topics")) {
            Matcher setting = DOTTED_KEY.matcher(pathOf(value));
            if (setting.matches() && setting.group(1).matches(SETTINGS)) {
                String name = ClusterSpec.name(setting.group(2));
                edited = edited.with(pathOf(value), SecretSettings.maskedValue(name, value.text()));
            }
        }
        return edited;
    }

    /** Returns the value with a path on one line, with its secrets masked. */
    Optional<String> maskedAt(String path) {
        Matcher setting = DOTTED_KEY.matcher(path);
        String name = setting.matches() ? ClusterSpec.name(setting.group(2)) : "";
        return at(path).map(value -> SecretSettings.maskedValue(name, YamlLayout.label(value)));
    }

    private List<String> keys(String path) {
        Matcher dotted = DOTTED_KEY.matcher(path);
        List<String> keys = new ArrayList<>();
        if (dotted.matches()) {
            KEY.matcher(dotted.group(1)).results().forEach(key -> keys.add(key.group()));
            keys.add(dotted.group(2));
            return keys;
        }
        for (Matcher key = KEY.matcher(path); key.find(); ) {
            // In any other mapping, a key with dots is found if it is already written.
            keys.add(path.substring(key.start()));
            if (root.at(keys).isPresent()) {
                break;
            }
            keys.set(keys.size() - 1, key.group());
        }
        return keys;
    }

    private ScenarioDocument edited(YamlValue changed) {
        return changed.equals(root) ? this : new ScenarioDocument(parsed, heading, changed, editor);
    }
}
