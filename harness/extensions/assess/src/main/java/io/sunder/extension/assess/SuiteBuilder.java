package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.UncheckedSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The configuration that a suite tests, and the scenarios and notes that the suite has added for it. */
final class SuiteBuilder {
    /** The topic inherits its settings from the nodes, so that {@code --property} changes them. */
    private static final String SOUND = """
            properties: {min.insync.replicas: 2}
            topics: [{name: orders, partitions: 1}]
            workload: {producers: 2, consumers: 1, rate: 100}
            unchecked-settings: [rate]
            """;

    final Configuration configuration;

    private final List<MatrixCell> cells = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> untested = new ArrayList<>();

    /** {@code soundProperties} are further settings of the nodes, if there are no files. */
    SuiteBuilder(List<Path> files, Function<ScenarioDocument, Scenario> options, Map<String, ?> soundProperties) {
        ScenarioDocument given = options.apply(ScenarioDocument.generate(Suite.OPTION, "", Map.of("name", "options")))
                .document();
        Configuration read = files.isEmpty()
                ? sound(soundProperties)
                : ConfigurationFiles.read(files, given.at("target").map(YamlValue::text));
        ClusterSettings cluster = read.scenario().cluster();
        Map<String, String> properties = new HashMap<>(cluster.propertiesFor(
                count(given, "brokers", cluster.brokers()), count(given, "controllers", cluster.controllers()), false));
        Set<String> ofOptions =
                given.at("properties").map(YamlValue::map).orElse(Map.of()).keySet();
        ofOptions.forEach(key -> properties.keySet().removeIf(other -> ClusterSettings.covers(key, other)));
        List<String> names = ofOptions.stream().map(ClusterSpec::name).toList();
        List<String> unchecked = read.scenario().limits().unchecked().patterns().stream()
                .filter(name -> !names.contains(name))
                .toList();
        configuration = read.with(
                file -> options.apply(file.with("properties", properties).with(UncheckedSettings.KEY, unchecked))
                        .inFull());
        for (String name : FailureScenario.replacedDefaults(configuration.scenario())) {
            if (names.contains(name)) {
                throw new UsageException("an option sets " + name + ", but each topic of the suite has a value of its"
                        + " own; change the topics in the files of --from");
            }
        }
        if (!files.isEmpty()) {
            notes.add("settings from "
                    + String.join(", ", files.stream().map(Path::toString).toList()));
            noteReplaced(read);
            configuration.notesOnTheQuorum().forEach(this::note);
        }
        read.notes().forEach(this::note);
    }

    private void noteReplaced(Configuration read) {
        Optional.ofNullable(read.origins().get("target"))
                .ifPresent(origin -> notes.add("replaced: the release at " + origin + ", by an option"));
        Map<String, String> stated = ScenarioWriter.settings(read.scenario());
        Map<String, String> tested = ScenarioWriter.settings(configuration.scenario());
        Stream.concat(stated.keySet().stream(), tested.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(stated.get(key), tested.get(key)))
                .map(key -> stated.containsKey(key) ? key + "=" + stated.get(key) : "the default of " + key)
                .forEach(what -> notes.add("replaced: " + what + ", by an option"));
    }

    private static Configuration sound(Map<String, ?> properties) {
        Scenario scenario = ScenarioDocument.parse(Suite.OPTION, SOUND)
                .withAll("properties", properties)
                .compile();
        return new Configuration(scenario, Map.of(), Set.of(), Optional.empty(), Map.of(), List.of(), List.of());
    }

    private static int count(ScenarioDocument given, String key, int otherwise) {
        return given.at(key).map(value -> Integer.valueOf(value.text())).orElse(otherwise);
    }

    void note(Note note) {
        if (note.criterion().isPresent()) {
            untested.add("not tested: " + note.text());
        } else {
            notes.add(note.label() + ": " + note.text());
        }
    }

    /** Names something that the suite does not cover. It was not asked for, so the job can still pass. */
    void leaveOut(String what) {
        notes.add("left out: " + what);
    }

    /**
     * Adds a scenario with one topic. Its name and its row get that of the topic if the configuration has several.
     *
     * @param row the place of the scenario in the table
     */
    void add(String name, String topic, Coordinates row, ScenarioDocument document) {
        Map<String, String> values = new LinkedHashMap<>();
        if (configuration.scenario().topics().size() > 1) {
            values.put("topic", topic);
        }
        String unique = name + (values.isEmpty() ? "" : "_" + topic);
        values.putAll(row.values());
        cells.add(new MatrixCell(
                "",
                ScenarioDocument.generate(
                        row.scenario(), "", document.with("name", unique).root().map()),
                Overrides.NONE,
                new Coordinates(row.scenario(), values)));
    }

    Suite.Scenarios build() {
        return new Suite.Scenarios(cells, notes, untested);
    }
}
