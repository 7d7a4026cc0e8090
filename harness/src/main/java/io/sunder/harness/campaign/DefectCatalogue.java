package io.sunder.harness.campaign;

import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.OwnBroker;
import io.sunder.harness.yaml.Suggestion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The defects that a broker has, in its own order. The harness knows none itself: it reads the list from the jar that the
 * nodes will run, so that both mean the same.
 *
 * @param defects at least one
 */
public record DefectCatalogue(List<PlantedDefect> defects) {
    private static final String ENTRY = "io/sunder/broker/defect/defects.tsv";
    /** The node property that the target broker takes ids from, with commas between. */
    private static final String PROPERTY = "sunder.defect";

    private static final int COLUMNS = 5;

    public DefectCatalogue {
        defects = List.copyOf(defects);
    }

    /**
     * The catalogue of the target broker as it is built.
     *
     * @throws ClusterException if it is not built, or tells of no defects
     */
    public static DefectCatalogue ofTargetBroker() {
        for (Path jar : OwnBroker.jars()) {
            Optional<String> text = entry(jar);
            if (text.isPresent()) {
                return parse(text.get());
            }
        }
        throw new ClusterException("the target broker lists no defects: none of its jars has " + ENTRY);
    }

    private static Optional<String> entry(Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(ENTRY);
            return entry == null
                    ? Optional.empty()
                    : Optional.of(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new ClusterException(jar + " can't be read: " + e, e);
        }
    }

    /** Reads lines of id, era, anomaly, source and description, with tabs between. */
    public static DefectCatalogue parse(String text) {
        return new DefectCatalogue(text.lines().map(DefectCatalogue::defect).toList());
    }

    private static PlantedDefect defect(String line) {
        String[] columns = line.split("\t", -1);
        if (columns.length != COLUMNS) {
            throw new ClusterException("the target broker's list of defects is damaged: " + COLUMNS
                    + " columns were expected in '" + line + "'");
        }
        return new PlantedDefect(columns[0], columns[1], columns[2], columns[3], columns[4]);
    }

    /**
     * The defect with this id; upper and lower case are the same.
     *
     * @throws IllegalArgumentException naming the nearest id, if there is none
     */
    public PlantedDefect find(String id) {
        return defects.stream()
                .filter(defect -> defect.id().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no defect '" + id + "'; "
                        + Suggestion.of(
                                id.toUpperCase(Locale.ROOT),
                                defects.stream().map(PlantedDefect::id).toList()) + "'sunder list defects' shows all"));
    }

    /**
     * A real bug that the target broker can be told to have.
     *
     * @param id as {@code --defect} takes it, such as {@code KIP-101}
     * @param era the replication protocol that shows it
     * @param anomaly what a run has to show: an anomaly of the verdict, or {@value #UNAVAILABLE}
     * @param source where the bug is described
     * @param about what the broker does wrong, in one line
     */
    public record PlantedDefect(String id, String era, String anomaly, String source, String about) {
        /**
         * Not an anomaly of records but a window without an acknowledgement, longer than the scenario's {@code
         * unavailable-limit}. Verdicts list it under availability and stay {@code valid}: liveness and safety are never mixed.
         */
        public static final String UNAVAILABLE = "unavailable";

        /** The name of the scenario that exposes it. */
        public String scenario() {
            return "defect-" + id.toLowerCase(Locale.ROOT);
        }

        /** That scenario's YAML, empty if the library has none yet. */
        public Optional<String> scenarioText() {
            return ScenarioLibrary.text(scenario());
        }
    }

    /** The cluster whose nodes have these defects besides those that its properties name already. */
    public static ClusterSettings plant(ClusterSettings cluster, Collection<String> ids) {
        if (ids.isEmpty()) {
            return cluster;
        }
        Map<String, String> properties = new LinkedHashMap<>(cluster.properties());
        Set<String> all = new LinkedHashSet<>();
        if (properties.containsKey(PROPERTY)) {
            all.addAll(List.of(properties.get(PROPERTY).trim().split("\\s*,\\s*", -1)));
        }
        all.addAll(ids);
        properties.put(PROPERTY, String.join(",", all));
        return cluster.withProperties(properties);
    }
}
