package io.sunder.harness.cli;

import static io.sunder.harness.cli.DamagedFiles.MERGE;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged state file results in an error that names it: never a crash, a hang or a pass. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class DamagedStateTest {
    private static final String CAMPAIGN = "run vacuous --target target-broker --seeds 1 --budget 0s --folder ~w";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"shard.json, " + MERGE, "nights.json, " + CAMPAIGN, "results.jsonl, " + MERGE})
    void aFileOfTheWrongShapeIsNamed(String name, String command) throws IOException {
        Invocation.of(directory, CAMPAIGN).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectWrongShapesAreNamed(directory, name, command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "shard.json", "job.json", "results.jsonl"})
    void aNamedPipeIsNotOpened(String name) throws IOException, InterruptedException {
        Invocation.of(directory, CAMPAIGN).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectPipeIsNotOpened(directory, name, CAMPAIGN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "null",
                "",
                "{\"start\":0,\"end\":0,\"total\":0,\"epochs\":[],\"batches\":[null],\"damage\":[]}"
            })
    void aDamagedReplicaDumpIsNamed(String content) throws IOException {
        Path replica = Files.createDirectories(directory.resolve("r/replicas/broker-1"));
        Files.writeString(directory.resolve("r/scenario.yaml"), "name: r");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(replica.resolve("t-0.json.gz")))) {
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        DamagedFiles.expectError(directory, "explain dump ~r --partition t-0", "t-0.json.gz is damaged");
    }
}
