package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the shrinking of a scenario with an application. */
@Tag("ci")
class ShrunkApplicationTest {
    private static final String LOST = "lost-write";

    @TempDir
    private Path directory;

    @Test
    void anApplicationKeepsItsTopicsAndSettings() throws InterruptedException {
        Scenario original = ScenarioFile.parse("copy", """
                name: copy
                topics: [{name: in, partitions: 4}, {name: dead-letters}]
                workload: {name: application, command: ./copy, reads: in, writes: out, guarantee: exactly-once}
                faults: [{at: 3s, kill: instance(1), restart-after: 2s}]
                """);
        FakeBroker broker = new FakeBroker(1, scenario -> scenario.faults().isEmpty() ? Map.of() : Map.of(LOST, 1.0));

        Scenario smallest = ShrinkerTest.shrinker(directory, broker, 3, Duration.ofDays(30))
                .shrink(original.inFull().compile(), original, List.of())
                .smallest()
                .orElseThrow();

        assertEquals(Set.of("in-0", "out-0", "dead-letters-0"), Set.copyOf(smallest.partitions()));
        assertEquals(original.workload().application(), smallest.workload().application());
    }
}
