package io.sunder.harness.cli;

import static io.sunder.harness.cli.DamagedFiles.MERGE;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged state file of a hunt results in an error that names it: never a crash, a hang or a pass. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class DamagedHuntTest {
    private static final String HUNT = "hunt --target target-broker --budget 0s --folder ~w";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"shard.json", "results.jsonl", "coverage.exec"})
    void aFileOfTheWrongShapeIsNamed(String name) throws IOException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectWrongShapesAreNamed(directory, name, MERGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-9", "true", "[0]"})
    void anImpossibleNumberOfLinesIsNamed(String lines) throws IOException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        Path shard = directory.resolve("w/shard.json");
        Files.writeString(shard, Files.readString(shard).replace("\"ended\":0", "\"ended\":" + lines));
        DamagedFiles.expectError(directory, MERGE, "shard.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "shard.json", "job.json", "results.jsonl", "coverage.exec"})
    void aNamedPipeIsNotOpened(String name) throws IOException, InterruptedException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectPipeIsNotOpened(directory, name, HUNT);
    }
}
