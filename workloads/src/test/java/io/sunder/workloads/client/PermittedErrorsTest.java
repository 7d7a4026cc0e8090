package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.client.PermittedError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table of permitted errors with Kafka's classes, which its module lacks, and with the docs. */
class PermittedErrorsTest {
    private final Set<String> names = PermittedError.ALL.stream()
            .flatMap(row -> row.exceptions().stream())
            .collect(Collectors.toCollection(TreeSet::new));

    @Test
    void eachErrorIsAClassOfKafka() {
        for (String name : names) {
            assertTrue(
                    Stream.of("common", "common/errors", "clients/consumer")
                            .anyMatch(directory ->
                                    getClass().getResource("/org/apache/kafka/" + directory + "/" + name + ".class")
                                            != null),
                    name);
        }
    }

    @Test
    void theDocsListTheSameErrors() throws IOException {
        Set<String> documented = Files.readAllLines(Path.of("../docs/contributing/contract/anomalies.md")).stream()
                .dropWhile(line -> !line.startsWith("| Call"))
                .skip(2)
                .takeWhile(line -> line.startsWith("| "))
                .flatMap(row ->
                        Stream.of(row.split(" \\| ", -1)[2].replace("`", "").split(", ", -1)))
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(names, documented);
    }
}
