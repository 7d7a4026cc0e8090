package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.histories.history.Suggestion;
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
import java.util.stream.Stream;

/**
 * The scenarios that are installed with Sunder. Each is a resource {@code scenarios/NAME.yaml}. The core lists its own
 * in {@code scenarios/index.txt}, and an extension lists its own in {@code scenarios/index-EXTENSION.txt}. Those with a
 * matrix are listed in {@code matrices.txt} and {@code matrices-EXTENSION.txt} instead.
 */
public final class ScenarioLibrary {
    private static final String DIRECTORY = "/scenarios/";
    private static final String HEADING = "# ";

    private ScenarioLibrary() {}

    /** Returns the names of the files that have a matrix. */
    public static List<String> matrices() {
        return Stream.concat(Stream.of(""), Extensions.all().stream().map(extension -> "-" + extension.name()))
                .flatMap(suffix -> resource("matrices" + suffix + ".txt").stream())
                .flatMap(String::lines)
                .toList();
    }

    /** Returns the names of the single scenarios, in the recommended reading order. */
    public static List<String> names() {
        return groups().values().stream().flatMap(List::stream).toList();
    }

    /** Returns the names by the heading of their group, which says what result they have. */
    public static Map<String, List<String>> groups() {
        String index = resource("index.txt")
                .orElseThrow(() -> new IllegalStateException("the scenario library is missing from the class path"));
        Map<String, List<String>> groups = new LinkedHashMap<>();
        addGroups(index, groups);
        for (Extension extension : Extensions.all()) {
            resource("index-" + extension.name() + ".txt").ifPresent(more -> addGroups(more, groups));
        }
        return groups;
    }

    private static void addGroups(String index, Map<String, List<String>> groups) {
        String heading = "Other scenarios";
        for (String line : index.lines().toList()) {
            if (line.startsWith(HEADING)) {
                heading = line.substring(HEADING.length());
            } else if (!line.isBlank()) {
                groups.computeIfAbsent(heading, any -> new ArrayList<>()).add(line);
            }
        }
    }

    /** Returns what to try instead of a name that is not in the library. */
    public static String advice(String name) {
        List<String> absent = BundledExtensions.absent();
        return Suggestion.of(
                        name,
                        Stream.concat(names().stream(), matrices().stream()).toList())
                + "'sunder list scenarios --all' shows all"
                + (absent.isEmpty()
                        ? ""
                        : ", except those of the extensions that are not installed: " + String.join(", ", absent));
    }

    /** Returns the YAML of a scenario, or empty if the library has no scenario with this name. */
    public static Optional<String> text(String name) {
        return names().contains(name) || matrices().contains(name) ? resource(name + ".yaml") : Optional.empty();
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
        throw new ScenarioException(fileOrName, "no such file, and no scenario of that name; " + advice(fileOrName));
    }

    private static Optional<String> resource(String name) {
        try (InputStream in = ScenarioLibrary.class.getResourceAsStream(DIRECTORY + name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
