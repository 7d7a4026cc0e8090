package io.sunder.harness.scenario;

import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.io.yaml.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The scenarios that are bundled with Sunder. */
public final class ScenarioLibrary {
    private static final String DIRECTORY = "/scenarios/";
    private static final String HEADING = "# ";

    private ScenarioLibrary() {}

    /** Returns the names in the recommended reading order. */
    public static List<String> names() {
        return groups().values().stream().flatMap(List::stream).toList();
    }

    /** Returns the names by the heading of their group, which says what result they have. */
    public static Map<String, List<String>> groups() {
        String index = resource("index.txt")
                .orElseThrow(() -> new IllegalStateException("the scenario library is missing from the class path"));
        Map<String, List<String>> groups = new LinkedHashMap<>();
        List<String> group = new ArrayList<>();
        for (String line : index.lines().toList()) {
            if (line.startsWith(HEADING)) {
                group = groups.computeIfAbsent(line.substring(HEADING.length()), heading -> new ArrayList<>());
            } else if (!line.isBlank()) {
                group.add(line);
            }
        }
        return groups;
    }

    /** Returns the YAML of a scenario, or empty if the library has no scenario with this name. */
    public static Optional<String> text(String name) {
        return names().contains(name) ? resource(name + ".yaml") : Optional.empty();
    }

    /**
     * Returns the text of a scenario file or, if no such file exists, of the library scenario with that name.
     *
     * @throws ScenarioException if there is neither
     */
    public static String resolve(String fileOrName) {
        Path file = Path.of(fileOrName);
        Optional<String> bundled = text(fileOrName);
        if (Files.isRegularFile(file) || (Files.exists(file) && bundled.isEmpty())) {
            return ScenarioFile.text(file);
        }
        if (bundled.isPresent()) {
            return bundled.get();
        }
        String advice = Suggestion.of(fileOrName, names()) + "'sunder list scenarios --all' shows all";
        throw new ScenarioException(fileOrName, "no such file, and no scenario of that name; " + advice);
    }

    private static Optional<String> resource(String name) {
        try (InputStream in = ScenarioLibrary.class.getResourceAsStream(DIRECTORY + name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
