package io.sunder.harness.campaign;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenario files in a directory and its subdirectories. Links are followed, and hidden directories are skipped. */
public final class ScenarioDirectory {
    private static final Pattern SCENARIO_FILE = Pattern.compile("(?is).*\\.ya?ml");
    private static final int MAX_LISTED_FILES = 5;

    private final Path root;
    private final List<Path> files = new ArrayList<>();
    private final List<Path> skipped = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    private ScenarioDirectory(Path root) {
        this.root = root;
        visit(root);
    }

    /**
     * Returns the directory that an argument of {@code sunder run} names, or empty if it names a single scenario. Like
     * a file, a directory of scenarios takes precedence over the library's scenario of the same name.
     *
     * @throws ScenarioException if the directory cannot be read, or has no scenario file
     */
    public static Optional<ScenarioDirectory> of(String source) {
        // An unset variable in a script must not stand for the working directory.
        if (source.isEmpty() || !Files.isDirectory(Path.of(source))) {
            return Optional.empty();
        }
        ScenarioDirectory directory = new ScenarioDirectory(Path.of(source));
        if (!directory.files.isEmpty()) {
            return Optional.of(directory);
        }
        if (ScenarioLibrary.text(source).isPresent()) {
            return Optional.empty();
        }
        throw new ScenarioException(source, "no scenario file (*.yaml or *.yml) in this directory or below it");
    }

    /** Returns at least one file, in the order of the paths. */
    public List<Path> files() {
        return List.copyOf(files);
    }

    /** Names what the directory has besides its scenario files, or returns empty if there is nothing else. */
    public Optional<String> describeSkipped() {
        if (skipped.isEmpty()) {
            return Optional.empty();
        }
        String names = skipped.stream()
                .limit(MAX_LISTED_FILES)
                .map(path -> root.relativize(path).toString())
                .collect(Collectors.joining(", "));
        String more = skipped.size() > MAX_LISTED_FILES ? " and " + (skipped.size() - MAX_LISTED_FILES) + " more" : "";
        return Optional.of("skipped in " + root + " (hidden, or not *.yaml or *.yml): " + names + more);
    }

    private void visit(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            if (visited.add(directory.toRealPath())) {
                entries.sorted().toList().forEach(this::add);
            }
        } catch (IOException e) {
            throw new ScenarioException(directory.toString(), "the directory cannot be read: " + IoReason.of(e));
        }
    }

    private void add(Path entry) {
        String name = entry.getFileName().toString();
        boolean isDirectory = Files.isDirectory(entry);
        // A Kubernetes ConfigMap, for example, has every file a second time in a hidden directory.
        if (isDirectory && !name.startsWith(".")) {
            visit(entry);
        } else if (!isDirectory && SCENARIO_FILE.matcher(name).matches()) {
            files.add(entry);
        } else if (!name.endsWith(".schema.json")) { // written by 'sunder init'
            skipped.add(entry);
        }
    }
}
