package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that planted defects of the built-in broker are found, and that runs without them are valid. */
@Tag("search")
class DefectSelfTestIT {
    @TempDir
    private Path folder;

    @Test
    void findsThePlantedDefectsAndNothingElse() throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(4),
                "selftest",
                "--defect",
                "rp-3003,RP-3039",
                "--jobs",
                "2",
                "--folder",
                "kept",
                "--json");

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        List<String> lines = ended.output().lines().toList();
        JsonNode result = JsonMapper.shared().readTree(lines.getLast());
        assertEquals(0, result.path("false-alarms").asInt(-1), ended.output());
        assertEquals(2, result.path("defects").size());
        for (JsonNode defect : result.path("defects")) {
            assertTrue(defect.path("found").asBoolean(), ended.output());
            assertTrue(defect.path("seconds").asDouble() > 0, ended.output());
        }
        assertEquals(
                "lost-write", result.path("defects").path(0).path("expected").asString());
        assertFalse(Files.exists(folder.resolve("kept/with/defect-rp-3003")), "a correct run was kept");
    }
}
