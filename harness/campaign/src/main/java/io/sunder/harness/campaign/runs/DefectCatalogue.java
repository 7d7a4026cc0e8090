package io.sunder.harness.campaign.runs;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.history.Suggestion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The defects that can be planted in the built-in broker. The list is the broker's own, so that the harness and the
 * broker always agree on it.
 *
 * @param defects at least one, in the broker's order
 */
public record DefectCatalogue(List<PlantedDefect> defects) {
    private static final String ENTRY = "io/sunder/broker/defect/defects.tsv";

    private static final int COLUMNS = 6;

    public DefectCatalogue {
        defects = List.copyOf(defects);
    }

    /**
     * A build of another broker with defects that {@code --defect} can switch on, such as the test kit's mutants of
     * Kafka. Another jar contributes it through {@link ServiceLoader}. Its nodes read the same property as the built-in
     * broker.
     */
    public interface Build {
        /** Returns the ids of its defects. */
        List<String> defects();

        /** Prepares the build if necessary, and returns it as {@code --target} accepts it. */
        String target();
    }

    private static Optional<Build> buildWith(String id) {
        return ServiceLoader.load(Build.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(build -> build.defects().contains(id))
                .findFirst();
    }

    /** Returns the canonical id of a defect of any build, or throws as {@link #find} does. */
    public static String canonicalId(String id) {
        return buildWith(id).isPresent() ? id : ofBuiltInBroker().find(id).id();
    }

    /**
     * Returns the target that has these defects, of which there is at least one.
     *
     * @throws UsageException if they belong to different targets
     */
    public static String targetWith(List<String> ids) {
        List<String> targets = ids.stream()
                .map(id -> buildWith(id).map(Build::target).orElse(BuiltInBroker.NAME))
                .distinct()
                .toList();
        if (targets.size() > 1) {
            throw new UsageException("no target has all of the defects " + String.join(", ", ids));
        }
        return targets.get(0);
    }

    /**
     * Reads the catalogue from the jars of the built-in broker. In a checkout it reads the source of that entry, so
     * that the broker need not be built.
     *
     * @throws ClusterException if the broker is not built, or has no list of defects
     */
    public static DefectCatalogue ofBuiltInBroker() {
        Path source = Path.of(System.getProperty("sunder.home", ""), "target-broker/src/main/resources", ENTRY);
        if (Files.isRegularFile(source)) {
            return parse(ClusterException.wrapIo(source + " cannot be read", () -> Files.readString(source)));
        }
        for (Path jar : BuiltInBroker.jars()) {
            Optional<String> text = entry(jar);
            if (text.isPresent()) {
                return parse(text.get());
            }
        }
        throw new ClusterException("the built-in broker lists no defects: none of its jars has " + ENTRY);
    }

    private static Optional<String> entry(Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(ENTRY);
            return entry == null
                    ? Optional.empty()
                    : Optional.of(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new ClusterException(jar + " cannot be read: " + e, e);
        }
    }

    /** Parses tab-separated lines of id, era, anomaly, step or {@code -}, source and description. */
    public static DefectCatalogue parse(String text) {
        return new DefectCatalogue(text.lines().map(DefectCatalogue::defect).toList());
    }

    private static PlantedDefect defect(String line) {
        String[] columns = line.split("\t", -1);
        if (columns.length != COLUMNS) {
            throw new ClusterException("the built-in broker's list of defects is damaged: " + COLUMNS
                    + " columns were expected in '" + line + "'");
        }
        Optional<String> step = Optional.of(columns[3]).filter(kind -> !kind.equals("-"));
        return new PlantedDefect(columns[0], columns[1], columns[2], step, columns[4], columns[5]);
    }

    /**
     * Returns the defect with this id, ignoring case.
     *
     * @throws IllegalArgumentException if there is none; the message suggests the closest id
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
     * A real bug that can be enabled in the built-in broker.
     *
     * @param id the argument of {@code --defect}, such as {@code KIP-101}
     * @param era the version of the replication protocol in which the bug occurs
     * @param anomaly the name of the anomaly that a run must show
     * @param step the name of the invariant that the faulty step breaks in its scenario, if it concerns replication
     * @param source the place where the bug is described
     * @param description a one-line description of the broker's incorrect behaviour
     */
    public record PlantedDefect(
            String id, String era, String anomaly, Optional<String> step, String source, String description) {
        /** Returns the symptom that a run with this defect must show. */
        public Symptom symptom() {
            return Symptom.anyOf(List.of(anomaly));
        }

        /** Returns the name of the scenario that exposes this defect. */
        public String scenario() {
            return "defect-" + id.toLowerCase(Locale.ROOT);
        }

        /** Returns the YAML of the defect's scenario, or empty if the library has none. */
        public Optional<String> scenarioText() {
            return ScenarioLibrary.text(scenario());
        }
    }

    /** Adds the overrides that plant defects, if there are any, and select the target that has them. */
    public static Overrides plant(Overrides others, List<String> ids) {
        return ids.isEmpty()
                ? others
                : others.target("--defect", targetWith(ids)).defects("--defect", ids);
    }
}
