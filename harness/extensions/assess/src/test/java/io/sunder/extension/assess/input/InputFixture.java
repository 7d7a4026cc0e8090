package io.sunder.extension.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/** Writes a user's files, and reads them. */
abstract class InputFixture {

    static final String THREE_NODES = """
            x-node: &node {environment: {KAFKA_PROCESS_ROLES: 'broker,controller', KAFKA_DEFAULT_REPLICATION_FACTOR: 3}}
            services:
              one: *node
              two: *node
              three: *node
            """;

    final List<Path> files = new ArrayList<>();

    @TempDir
    Path directory;

    void add(String name, String text) throws IOException {
        files.add(write(name, text));
    }

    /** Writes a file that is not passed to the reader. */
    Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }

    Configuration read() {
        Configuration read = ConfigurationFiles.read(files, Optional.empty());
        assertThat(ScenarioFile.parse("written", ScenarioWriter.text(read.scenario())))
                .isEqualTo(read.scenario());
        return read;
    }

    static List<String> notes(Configuration configuration) {
        return configuration.notes().stream().map(Note::text).toList();
    }

    static List<String> untested(Configuration configuration) {
        return configuration.notes().stream()
                .filter(note -> note.kind() == Note.Kind.UNTESTED)
                .map(Note::text)
                .toList();
    }

    /** Returns the zones in the order of the nodes' ids. */
    static String zones(Configuration configuration) {
        return String.join(" ", new TreeMap<>(configuration.zones()).values());
    }

    /** Returns the sorted settings of the producer, and after a slash those of the consumer. */
    static String clients(Configuration configuration) {
        return (text(configuration.scenario().workload().get(Workload.PRODUCER)) + " / "
                        + text(configuration.scenario().workload().get(Workload.CONSUMER)))
                .strip();
    }

    private static String text(Map<String, String> settings) {
        return settings.entrySet().stream().map(Object::toString).sorted().collect(Collectors.joining(" "));
    }
}
