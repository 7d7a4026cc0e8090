package io.sunder.harness.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when two campaigns have the same application. */
class ApplicationIdentityTest {

    @TempDir
    Path directory;

    @Test
    void anApplicationIsIdentifiedByItsFilesAndNotByItsDirectory() throws IOException {
        JobIdentity description = describeApplication("here", "print(1)", "a");

        assertEquals(description, describeApplication("there", "print(1)", "a"));
        assertNotEquals(description, describeApplication("here", "print(2)", "a"));
        assertNotEquals(description, describeApplication("here", "print(1)", "b"));
    }

    private JobIdentity describeApplication(String name, String code, String input) throws IOException {
        String text = """
                name: copy
                workload: {name: application, command: python3 app.py, env: {DB_PASSWORD: hunter2}, reads: in,
                           writes: out, guarantee: at-least-once, input: {file: input.txt}}
                """;
        Path home = Files.createDirectories(directory.resolve(name));
        Files.writeString(home.resolve("app.py"), code);
        Files.writeString(home.resolve("input.txt"), input);
        Path file = Files.writeString(home.resolve("copy.yaml"), text);
        return JobIdentity.of(RuntimeChoice.NONE
                .on(Runtimes.named("process"))
                .settings(ScenarioFile.parse(file.toString(), text), directory, RunSettings.DEFAULT_READY_TIMEOUT));
    }
}
