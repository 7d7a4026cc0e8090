package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.SavedVerdict;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("applications")
class ApplicationWorkloadIT {
    private static final String SCENARIO = """
            name: copy
            brokers: 1
            time-limit: 4s
            workload:
              name: application
              command: '"$JAVA" -XX:TieredStopAtLevel=1 %s %s'
              env: {JAVA: '%s', CLASSPATH: '%s'}
              reads: in
              writes: out
              guarantee: at-least-once
              id: %s
            faults: [{at: 1s, pause: 1, for: 1s}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            none | $.n   | 0   | VALID
            77   | $.n   | 1   | lost-result
            none | value | 254 | has the id of an input at 'id: value'
            ~~   | $.n   | 254 | ArrayIndexOutOfBoundsException
            """)
    void anApplicationGetsAVerdictOrAnErrorWithItsLog(
            String omitted, String id, int exitCode, String message, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Files.writeString(
                folder.resolve("copy.yaml"),
                SCENARIO.formatted(
                        CopyApplication.class.getName(), omitted, java, System.getProperty("java.class.path"), id));

        Ended ended = SunderProcess.run(folder, Duration.ofMinutes(5), "run", "copy.yaml", "--trust");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        assertThat(ended.output()).doesNotContain("\tat ");
        if (exitCode == ExitCode.INVALID) {
            assertThat(SavedVerdict.latest(folder.resolve("store")).violations())
                    .containsOnlyKeys(message);
        } else {
            assertThat(ended.output()).contains(message);
        }
    }
}
