package io.sunder.harness.scenario;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.histories.history.ContractJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Changes to a scenario's YAML tree, such as those of command-line options. {@link ScenarioFile} applies them before
 * it reads any value, so the result is that of an edited file: what is derived from a value follows it, and what does
 * not fit it is an error. Immutable.
 *
 * <p>Each change has an origin, such as {@code --brokers}, which its errors name. Changes apply in their order.
 */
public final class Overrides {
    /** Changes nothing. */
    public static final Overrides NONE = new Overrides(List.of());

    private static final List<String> PROPERTIES = List.of("properties");
    private static final List<String> LOGIN_PROPERTIES = List.of("target", "client");

    private final List<Change> changes;

    private record Change(String origin, UnaryOperator<YamlValue> edit) {}

    private Overrides(List<Change> changes) {
        this.changes = changes;
    }

    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /**
     * Sets a value, as in {@code set("--rate", 50, "workload", "rate")}.
     *
     * @param value a scalar or a duration, or a list or map of such values
     */
    public Overrides set(String origin, Object value, String... keys) {
        return and(origin, root -> checking(keys[keys.length - 1], root, origin).with(List.of(keys), value, origin));
    }

    /** Like {@link #set}, but changes nothing if the value is empty. */
    public Overrides setIfGiven(String origin, Optional<?> value, String... keys) {
        return value.map(given -> set(origin, given, keys)).orElse(this);
    }

    /** Replaces the target. The client properties of an existing cluster are kept for another existing cluster. */
    public Overrides target(String origin, String target) {
        return and(
                origin,
                root -> target.startsWith(BootstrapTarget.PREFIX)
                                && root.at(LOGIN_PROPERTIES).isPresent()
                        ? root.with(
                                List.of("target", "bootstrap"),
                                target.substring(BootstrapTarget.PREFIX.length()),
                                origin)
                        : root.with(List.of("target"), target, origin));
    }

    /** Sets node properties, and removes those that they {@linkplain ClusterSettings#replaces replace}. */
    public Overrides properties(String origin, Map<String, String> properties) {
        if (properties.isEmpty()) {
            return this;
        }
        return and(
                        origin,
                        root -> withoutReplaced(root, LOGIN_PROPERTIES, properties.keySet(), ClusterSettings::replaces))
                .setAll(origin, properties, PROPERTIES, ClusterSettings::replaces);
    }

    /** Plants defects in addition to those of the scenario. The target must have them. */
    public Overrides defects(String origin, Collection<String> ids) {
        List<String> keys = append(PROPERTIES, BuiltInBroker.DEFECT_PROPERTY);
        return and(origin, root -> {
            Set<String> all = new LinkedHashSet<>();
            root.at(keys)
                    .ifPresent(
                            written -> all.addAll(List.of(written.text().strip().split("\\s*,\\s*", -1))));
            all.addAll(ids);
            return root.with(keys, String.join(",", all), origin);
        });
    }

    /** Replaces the scenario's faults with random faults of these kinds. */
    public Overrides nemesis(String origin, List<String> kinds) {
        return and(origin, root -> root.without(List.of("faults")).with(List.of("nemesis", "kinds"), kinds, origin));
    }

    /** Adds words to the scenario's {@code require}. */
    public Overrides require(String origin, List<String> words) {
        if (words.isEmpty()) {
            return this;
        }
        List<String> keys = List.of("require");
        return and(origin, root -> {
            List<String> all = new ArrayList<>();
            root.at(keys).ifPresent(written -> written.oneOrList().forEach(word -> all.add(word.text())));
            all.addAll(words);
            return root.with(keys, all, origin);
        });
    }

    /** Sets fields of the scenario's {@code contract}, which may have them under Kafka's names. */
    public Overrides assume(String origin, Map<String, String> fields) {
        return setAll(
                origin, fields, List.of("contract"), (field, name) -> field.equals(ContractJson.KAFKA_NAMES.get(name)));
    }

    YamlValue applyTo(YamlValue root) {
        YamlValue changed = root;
        for (Change change : changes) {
            changed = change.edit.apply(changed);
        }
        return changed;
    }

    List<String> origins() {
        return changes.stream().map(Change::origin).distinct().toList();
    }

    Overrides without(String origin) {
        return new Overrides(
                changes.stream().filter(change -> !change.origin.equals(origin)).toList());
    }

    /** Sets entries of a mapping. {@code replaces} tests whether a new name replaces a written one. */
    private Overrides setAll(
            String origin, Map<String, String> entries, List<String> keys, BiPredicate<String, String> replaces) {
        if (entries.isEmpty()) {
            return this;
        }
        return and(origin, root -> {
            YamlValue changed = withoutReplaced(root, keys, entries.keySet(), replaces);
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                changed = changed.with(append(keys, entry.getKey()), entry.getValue(), origin);
            }
            return changed;
        });
    }

    /** Takes a key such as {@code rate} off the unchecked settings, since whoever overrides it asks for its effect. */
    private static YamlValue checking(String name, YamlValue root, String origin) {
        List<String> keys = List.of(UncheckedSettings.KEY);
        List<String> names = root.at(keys).filter(YamlValue::isList).stream()
                .flatMap(list -> list.list().stream())
                .map(YamlValue::text)
                .toList();
        return names.contains(name)
                ? root.with(
                        keys,
                        names.stream().filter(other -> !other.equals(name)).toList(),
                        origin)
                : root;
    }

    private static YamlValue withoutReplaced(
            YamlValue root, List<String> keys, Set<String> names, BiPredicate<String, String> replaces) {
        Set<String> written = root.at(keys)
                .filter(YamlValue::isMap)
                .map(mapping -> mapping.map().keySet())
                .orElse(Set.of());
        YamlValue changed = root;
        for (String old : written) {
            if (names.stream().anyMatch(name -> replaces.test(name, old))) {
                changed = changed.without(append(keys, old));
            }
        }
        return changed;
    }

    private Overrides and(String origin, UnaryOperator<YamlValue> edit) {
        return new Overrides(append(changes, new Change(origin, edit)));
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
