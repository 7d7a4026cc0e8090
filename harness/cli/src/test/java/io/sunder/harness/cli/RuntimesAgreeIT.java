package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@code common-faults} on each runtime and link engine: all faults must have a witness, and the verdict must be
 * valid. {@code ControlRunsIT} covers local processes with the embedded engine.
 */
@Tag("docker")
@Isolated("beside another cluster on two processors, faults come too late to show an effect")
class RuntimesAgreeIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Set<String> FAULTS =
            Set.of("lost-responses", "stalled-fetches", "leader-cut-off", "then-killed", "leader-paused");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"process, program", "docker, embedded", "docker, container"})
    void commonFaultsHaveTheSameResult(String runtime, String engine) throws IOException, InterruptedException {

        // Throughput depends on the load of the machine.
        Files.writeString(
                folder.resolve("common-faults.yaml"),
                ScenarioLibrary.text("common-faults")
                        .orElseThrow()
                        .replace("min-acknowledged: 1000", "min-acknowledged: 100"));
        List<String> arguments = new ArrayList<>(List.of(
                "run", "common-faults.yaml", "--rate=80", "--verbose", "--runtime", runtime, "--ready-timeout", "3m"));
        arguments.addAll(List.of("--toxiproxy", engine.equals("program") ? program() : engine));
        if (engine.equals("container")) {
            program();
        }
        Ended ended = SunderProcess.run(folder, LIMIT, arguments.toArray(String[]::new));

        assertEquals(!runtime.equals("process"), ended.output().contains("runtime   docker"), ended.output());
        JsonNode verdict = JsonMapper.shared().readTree(Files.readString(folder.resolve("store/latest/verdict.json")));
        // An isolated leader may legally return a stale end offset.
        assertTrue(
                Set.of("stale-end-offset").containsAll(verdict.path("anomalies").propertyNames()), ended.output());
        Set<String> faults = new TreeSet<>();
        Set<String> witnessed = new TreeSet<>();
        for (JsonNode fault : verdict.path("faults")) {
            faults.add(fault.path("id").asString());
            if (!fault.path("witness").asString("").isEmpty()) {
                witnessed.add(fault.path("id").asString());
            }
        }
        assertEquals(FAULTS, faults, ended.output());
        assertEquals(FAULTS, witnessed, ended.output());
        assertEquals("valid", verdict.path("verdict").asString(), ended.output());
        assertTrue(verdict.path("unknown").isEmpty(), ended.output());
    }

    private static String program() {
        String program = System.getenv().getOrDefault("SUNDER_TOXIPROXY", "");
        Assumptions.assumeTrue(
                !program.isBlank(), "the environment variable SUNDER_TOXIPROXY names no toxiproxy-server");
        return program;
    }
}
