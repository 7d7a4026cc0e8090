package io.sunder.harness.scenario;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.error.ScenarioException;
import io.sunder.histories.history.ContractJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Edits of a {@link ScenarioDocument} that the user has asked for, such as those of command-line options. Each has an
 * origin, such as {@code --brokers}, which its errors name. They apply in their order. Immutable.
 */
public final class Overrides {

    /** Changes nothing. */
    public static final Overrides NONE = new Overrides(List.of(), Optional.empty());

    private final List<Change> changes;

    private final Optional<FromFiles> from;

    /** {@code paths} are those of the settings that the edit sets. */
    private record Change(String origin, List<String> paths, UnaryOperator<ScenarioDocument> edit) {}

    private Overrides(List<Change> changes, Optional<FromFiles> from) {
        this.changes = changes;
        this.from = from;
    }

    public boolean isEmpty() {
        return changes.isEmpty() && from.isEmpty();
    }

    /** Takes what the scenario does not set from these files, in place of those of its {@code from}. */
    public Overrides from(FromFiles files) {
        return new Overrides(changes, Optional.of(files));
    }

    /**
     * Sets a value as {@link ScenarioDocument#with} does, as in {@code set("--rate", "workload.rate", 50)}. Whoever
     * overrides a key such as {@code rate} asks for its effect, so it is taken off the unchecked settings.
     */
    public Overrides set(String origin, String path, Object value) {
        return and(origin, List.of(path), document -> {
            List<String> unchecked = new ArrayList<>(document.words(UncheckedSettings.KEY));
            boolean removed =
                    unchecked.removeIf(path.replaceFirst("^workload\\.(producer\\.|consumer\\.)?", "")::equals);
            return (removed ? document.with(UncheckedSettings.KEY, unchecked) : document).with(path, value);
        });
    }

    /** Like {@link #set}, but changes nothing if the value is empty. */
    public Overrides setIfGiven(String origin, String path, Optional<?> value) {
        return value.map(given -> set(origin, path, given)).orElse(this);
    }

    /** See {@link ScenarioDocument#withTarget}. */
    public Overrides target(String origin, String target) {
        return and(origin, List.of("target"), document -> document.withTarget(target));
    }

    /** Sets node properties, and removes those that they {@linkplain ClusterSettings#replaces replace}. */
    public Overrides properties(String origin, Map<String, String> properties) {
        Predicate<String> replaced =
                old -> properties.keySet().stream().anyMatch(name -> ClusterSettings.replaces(name, old));
        return properties.isEmpty()
                ? this
                : and(
                        origin,
                        properties.keySet().stream()
                                .map(name -> "properties." + name)
                                .toList(),
                        document -> document.withAll("properties", properties)
                                .withoutKeys("properties", replaced.and(old -> !properties.containsKey(old)))
                                .withoutKeys("target.client", replaced));
    }

    /** Plants defects in addition to those of the scenario. The target must have them. */
    public Overrides defects(String origin, Collection<String> ids) {
        String path = "properties." + BuiltInBroker.DEFECT_PROPERTY;
        return and(origin, document -> {
            Set<String> all = new LinkedHashSet<>();
            document.at(path)
                    .ifPresent(
                            written -> all.addAll(List.of(written.text().strip().split("\\s*,\\s*", -1))));
            all.addAll(ids);
            return document.with(path, String.join(",", all));
        });
    }

    /** Replaces the scenario's faults with random faults of these kinds. */
    public Overrides nemesis(String origin, List<String> kinds) {
        return and(origin, document -> document.without("faults").with("nemesis.kinds", kinds));
    }

    /** Adds words to the scenario's {@code require}. */
    public Overrides require(String origin, List<String> words) {
        return words.isEmpty() ? this : and(origin, document -> document.adding("require", words));
    }

    /** Sets fields of the scenario's {@code contract}, which may have them under Kafka's names. */
    public Overrides assume(String origin, Map<String, String> fields) {
        Predicate<String> replaced =
                old -> !fields.containsKey(old) && fields.containsKey(ContractJson.KAFKA_NAMES.getOrDefault(old, old));
        return fields.isEmpty()
                ? this
                : and(origin, document -> document.withAll("contract", fields).withoutKeys("contract", replaced));
    }

    /** Parses a scenario, and {@linkplain #compile compiles} it. */
    public Scenario parse(String source, String text) {
        return compile(ScenarioDocument.parse(source, text));
    }

    /**
     * Compiles a document after these edits, and with the settings of the files of {@code from}.
     *
     * @throws ScenarioException with all errors; it also names each origin that makes a value of the file invalid
     */
    public Scenario compile(ScenarioDocument written) {
        ScenarioSyntax.requireNoMatrix(written.root());
        try {
            return withFiles(applyTo(written, _ -> true)).compile();
        } catch (ScenarioException e) {
            List<ScenarioException> errors = new ArrayList<>(e.parts());
            for (String origin : changes.stream().map(Change::origin).distinct().toList()) {
                Set<String> invalidAnyway = invalidPathsWithout(origin, written);
                if (e.parts().stream()
                        .anyMatch(error -> error.source().equals(written.root().source())
                                && !invalidAnyway.contains(error.path()))) {
                    errors.add(new ScenarioException(origin, "does not fit the scenario; change one of them"));
                }
            }
            throw errors.size() > e.parts().size() ? new ScenarioException(errors) : e;
        }
    }

    private Set<String> invalidPathsWithout(String origin, ScenarioDocument written) {
        try {
            withFiles(applyTo(written, Predicate.not(origin::equals))).compile();
            return Set.of();
        } catch (ScenarioException e) {
            return e.parts().stream().map(ScenarioException::path).collect(Collectors.toSet());
        }
    }

    /** A generated document has all its settings already, as those of a suite have from the same files. */
    private ScenarioDocument withFiles(ScenarioDocument edited) {
        return from.filter(_ -> !edited.isGenerated())
                .or(() -> edited.at(FromFiles.KEY).map(FromFiles::of))
                .map(files -> ConfigurationMerge.of(edited, files, path -> variedBy(edited, path)))
                .orElse(edited);
    }

    private Optional<String> variedBy(ScenarioDocument edited, String path) {
        return changes.reversed().stream()
                .filter(change ->
                        change.paths.stream().anyMatch(set -> path.matches(Pattern.quote(set) + "([.\\[].*)?")))
                .map(Change::origin)
                .findFirst()
                .or(() -> Optional.of("the matrix").filter(_ -> edited.isFromMatrix(path)));
    }

    /** Applies the edits of some origins. */
    ScenarioDocument applyTo(ScenarioDocument written, Predicate<String> origins) {
        ScenarioDocument edited = written;
        for (Change change : changes) {
            edited = origins.test(change.origin) ? change.edit.apply(edited.editedBy(change.origin)) : edited;
        }
        return edited.editedBy(written.root().source());
    }

    Overrides andThen(Overrides later) {
        return new Overrides(
                Stream.concat(changes.stream(), later.changes.stream()).toList(), later.from.or(() -> from));
    }

    private Overrides and(String origin, UnaryOperator<ScenarioDocument> edit) {
        return and(origin, List.of(), edit);
    }

    private Overrides and(String origin, List<String> paths, UnaryOperator<ScenarioDocument> edit) {
        return andThen(new Overrides(List.of(new Change(origin, paths, edit)), Optional.empty()));
    }
}
