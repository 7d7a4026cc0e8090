package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.application.CopyApplication;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("applications")
class ApplicationHuntIT {
    private static final String SCENARIO = """
            name: copy
            brokers: 1
            workload:
              name: application
              command: '"$JAVA" -XX:TieredStopAtLevel=1 %s none'
              env: {JAVA: '%s', CLASSPATH: '%s'}
              reads: in
              writes: out
              guarantee: exactly-once
              id: $.n
              rate: 20
            """;

    @Test
    void aHuntFindsThatACopyWithoutTransactionsIsNotExactlyOnce(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Files.writeString(
                folder.resolve("copy.yaml"),
                SCENARIO.formatted(CopyApplication.class.getName(), java, System.getProperty("java.class.path")));

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(20),
                "hunt",
                "copy.yaml",
                "--trust",
                "--first",
                "--budget=12m",
                "--without=expire-session,kill-at-txn-offset-commit,kill-at-end-txn",
                "--folder=night");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.INVALID);
        assertThat(new ResultFile(folder.resolve("night")).latest())
                .as(ended.output())
                .anyMatch(episode -> episode.violations().containsKey("duplicate-result"));
        assertThat(folder.resolve("night/summary.html")).content().contains("Z/report.html");
    }
}
