package io.sunder.harness.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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

    private static Optional<String> resource(String name) {
        try (InputStream in = ScenarioLibrary.class.getResourceAsStream(DIRECTORY + name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
