package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged state file results in an error that names it: never a crash, a hang or a pass. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class DamagedStateTest {
    private static final String CAMPAIGN = "campaign vacuous --target target-broker --seeds 1 --budget 0s --folder ~w";
    private static final String HUNT = "hunt --target target-broker --budget 0s --folder ~w";
    private static final String MERGE = "merge ~w --folder ~merged";

    @TempDir
    Path directory;

    static Stream<Arguments> files() {
        return Stream.of(
                Arguments.of(CAMPAIGN, "shard.json", MERGE),
                Arguments.of(CAMPAIGN, "nights.json", CAMPAIGN),
                Arguments.of(CAMPAIGN, "results.jsonl", MERGE),
                Arguments.of(HUNT, "hunt.json", MERGE),
                Arguments.of(HUNT, "coverage.exec", MERGE));
    }

    @ParameterizedTest
    @MethodSource("files")
    void aFileOfTheWrongShapeIsNamed(String setUp, String name, String command) throws IOException {
        Invocation.of(directory, setUp).expect(ExitCode.UNKNOWN);
        for (String content : List.of("null\n", "{}\n", "[null]\n", "{\"own\":[\n", "\001\300\300\020\007\021\n")) {
            Files.writeString(directory.resolve("w").resolve(name), content, StandardCharsets.ISO_8859_1);
            expectError(command, name);
        }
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
        expectError(MERGE, "hunt.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "hunt.json", "shard.json", "settings.tsv", "results.jsonl", "coverage.exec"})
    void aNamedPipeIsNotOpened(String name) throws IOException, InterruptedException {
        Invocation.of(directory, HUNT).expect(ExitCode.UNKNOWN);
        Path file = directory.resolve("w").resolve(name);
        Files.deleteIfExists(file);
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();
        expectError(HUNT, name + " is not a regular file");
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
        expectError("explain dump ~r --partition t-0", "t-0.json.gz is damaged");
    }

    private void expectError(String command, String part) {
        Invocation invocation = Invocation.of(directory, command);
        assertThat(invocation.output()).contains(part).doesNotContain("unexpected error", "Exception");
        assertThat(invocation.exitCode()).isIn(ExitCode.USAGE, ExitCode.HARNESS);
    }
}
