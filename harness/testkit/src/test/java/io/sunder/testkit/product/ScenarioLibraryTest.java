package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.kafka.admin.CleanFault;
import io.sunder.harness.scenario.Matrix;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.ReproducedBug;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScenarioLibraryTest {
    static Iterable<String> names() {
        return ScenarioLibrary.names();
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyScenarioCanBeReadAndSaysWhatItIsFor(String name) {
        Scenario scenario = ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());

        assertEquals(name, scenario.name());
        assertFalse(scenario.about().isBlank());
        assertEquals(
                List.of("kafka-17801", "kafka-8350", "kafka-commit-within-poll", "kafka-segment-counted-twice")
                        .contains(name),
                scenario.faults().isEmpty(),
                "only these bugs need no fault");
    }

    @ParameterizedTest
    @MethodSource("names")
    void aTopicWithCompactionOrRetentionNeedsTheWitnessOfARemoval(String name) {
        Scenario scenario = ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());

        for (TopicSpec topic : scenario.topics()) {
            TopicGuarantees guarantees = TopicGuarantees.of(topic.replicationFactor(), topic.config());
            boolean removes = guarantees.cleanupPolicy() == CleanupPolicy.COMPACT
                    || guarantees.retention().isPresent();
            // The expected violation is the witness, unless the scenario's faults must also show that a release is
            // fixed.
            boolean onlyFails = ReproducedBug.of(ScenarioDocument.parse(
                            name, ScenarioLibrary.text(name).orElseThrow()))
                    .filter(bug -> bug.unaffected().isEmpty())
                    .isPresent();
            if (removes && !scenario.faults().isEmpty() && !onlyFails) {
                assertTrue(
                        scenario.faults().stream()
                                .anyMatch(spec -> !spec.optional()
                                        && spec.fault() instanceof CleanFault clean
                                        && clean.topic().equals(topic.name())),
                        topic.name() + " needs the fault clean");
            }
        }
    }

    @Test
    void theExamplesOfTheDocumentationCanBeRun() throws IOException {
        List<String> examples = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".md")) {
                    // A block that starts with a dash is a list fragment, not a scenario.
                    Pattern.compile("```yaml\n([a-z].*?)```", Pattern.DOTALL)
                            .matcher(Files.readString(file))
                            .results()
                            .filter(example -> !example.group(1).contains("\nports:")) // a target file
                            .filter(example -> !example.group(1).contains("\nfindings:")) // a baseline
                            .forEach(example -> examples.add(example.group(1)));
                }
            }
        }

        assertTrue(examples.size() > 5);
        for (String text : examples) {
            for (MatrixCell cell :
                    Matrix.cells("example", text.startsWith("name:") ? text : "name: part\n" + text, List.of())) {
                Scenario example = cell.document().compile();
                // "sunder crash-points" adds the faults of an application.
                assertTrue(
                        !example.faults().isEmpty() || example.nemesis().isPresent() || example.instances() > 0, text);
            }
        }
    }

    @Test
    void hasNothingUnderOtherNames() {
        assertTrue(ScenarioLibrary.text("../quickstart").isEmpty());
    }
}
