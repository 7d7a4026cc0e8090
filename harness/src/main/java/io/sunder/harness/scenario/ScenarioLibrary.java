package io.sunder.harness.scenario;

import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The scenarios that are bundled with Sunder. */
public final class ScenarioLibrary {
    private static final String DIRECTORY = "/scenarios/";

    private ScenarioLibrary() {}

    /** Returns the names in the recommended reading order. */
    public static List<String> names() {
        return resource("index.txt")
                .orElseThrow(() -> new IllegalStateException("the scenario library is missing from the class path"))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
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
        String advice = Suggestion.of(fileOrName, names()) + "'sunder list scenarios' shows all";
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
