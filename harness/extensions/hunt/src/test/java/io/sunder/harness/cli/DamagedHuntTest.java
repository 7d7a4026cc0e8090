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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged state file of a hunt results in an error that names it: never a crash, a hang or a pass. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class DamagedHuntTest {
    private static final String HUNT = "hunt --target target-broker --budget 0s --folder ~w";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"hunt.json", "coverage.exec"})
    void aFileOfTheWrongShapeIsNamed(String name) throws IOException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectWrongShapesAreNamed(directory, name, MERGE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"episodes":1,"seconds":1,"lastNewSeconds":1,"vacuous":0,"findings":{"duplicate":[]}}
            {"episodes":1,"seconds":1,"lastNewSeconds":1,"vacuous":0,"findings":{"duplicate":[null]}}
            {"episodes":1,"seconds":1,"lastNewSeconds":1,"vacuous":0,"findings":{"duplicate":null}}
            {"episodes":1,"seconds":1,"lastNewSeconds":1,"vacuous":-9,"findings":{}}
            ''
            """)
    void aStateWithImpossibleContentIsNamed(String content) throws IOException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        Files.writeString(directory.resolve("w/hunt.json"), content);
        DamagedFiles.expectError(directory, MERGE, "hunt.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "hunt.json", "shard.json", "job.json", "results.jsonl", "coverage.exec"})
    void aNamedPipeIsNotOpened(String name) throws IOException, InterruptedException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        DamagedFiles.expectPipeIsNotOpened(directory, name, HUNT);
    }
}
