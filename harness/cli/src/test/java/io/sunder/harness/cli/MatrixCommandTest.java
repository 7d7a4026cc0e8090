package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives a matrix to the commands, without starting a cluster. */
class MatrixCommandTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(
                directory.resolve("m.yaml"),
                "target: target-broker\nmatrix: {rate: [50, 80]}\nworkload: {rate: matrix(rate)}\n");
    }

    private Invocation sunder(String line) {
        return Invocation.of(directory, line);
    }

    @Test
    void aDryRunChecksEachCellAndCountsTheRuns() {
        sunder("run ~m.yaml --vary brokers=3,5 --seeds 1..3 --dry-run")
                .expect(ExitCode.VALID, "m.yaml (rate=80, brokers=5): ok", "12 runs of 4 scenarios");
        sunder("run ~m.yaml --vary brokers=3,0 --dry-run")
                .expect(
                        ExitCode.USAGE,
                        "--vary brokers: ",
                        "in the cell rate=50, brokers=0",
                        "(rate=80, brokers=3): ok");
    }

    @Test
    void cellsThatTestTheSameAreRefused() {
        for (String options : new String[] {"--rate 10", "--vary seed=1,2", "--vary time-limit=60s,1m"}) {
            sunder("run ~m.yaml --budget 0s --folder ~out " + options).expect(ExitCode.USAGE, "tests the same as");
        }
    }

    @Test
    void cellsThatDidNotRunDoNotPass() {
        sunder("run ~m.yaml --budget 0s --folder ~out").expect(ExitCode.UNKNOWN, "2 of 2 runs", "80    NOT RUN");
        sunder("merge ~out --folder ~all").expect(ExitCode.UNKNOWN, "80    NOT RUN");
        assertThat(directory.resolve("all/summary-table.csv")).content().contains("m_80,80,NOT RUN,,,,,,");
    }

    @Test
    void aMergeSaysWhatItsShardsHaveLeftOut() throws IOException {
        Path scenarios = Files.createDirectory(directory.resolve("scenarios"));
        Files.move(directory.resolve("m.yaml"), scenarios.resolve("m.yaml"));
        Files.writeString(scenarios.resolve("other.yaml.txt"), "name: other\n");

        sunder("run ~scenarios --budget 0s --folder ~out").expect(ExitCode.UNKNOWN, "other.yaml.txt");
        sunder("merge ~out --folder ~all").expect(ExitCode.UNKNOWN, "other.yaml.txt");
    }

    @Test
    void aCheckOfSeveralRunsHasTheirValues() throws IOException {
        sunder("run ~m.yaml --budget 0s --folder ~out");
        for (String cell : List.of("m_50", "m_80")) {
            Path run = Files.createDirectories(directory.resolve("out/runs/" + cell + "/1"));
            Files.copy(Path.of("../../histories/examples/healed-partition.jsonl"), run.resolve("history.jsonl"));
        }

        Invocation check = sunder("check ~out/runs/m_50/1/history.jsonl ~out/runs/m_80/1/history.jsonl");

        assertThat(check.output()).containsPattern("history +rate +result").containsPattern("m_80/1\\S* +80 +VALID");
    }

    @Test
    void whatTakesOneScenarioNeedsOneCell() {
        sunder("run ~m.yaml --print").expect(ExitCode.VALID, "matrix: {rate: [50, 80]}");
        sunder("run ~m.yaml --brokers 5 --print").expect(ExitCode.USAGE, "has 2 cells", "--vary rate=VALUE");
        sunder("up ~m.yaml").expect(ExitCode.USAGE, "m.yaml:2:1", "one is needed");

        Invocation one = sunder("run ~m.yaml --vary rate=80 --print");

        one.expect(ExitCode.VALID, "workload: {rate: 80}", "name: m_80");
        assertThat(one.output()).doesNotContain("matrix");
    }

    @Test
    void aProgramInAnyCellNeedsConsent() throws IOException {
        Files.writeString(
                directory.resolve("m.yaml"), "matrix: {client: [java, ./mine]}\nworkload: {client: matrix(client)}\n");

        sunder("run ~m.yaml --budget 0s --folder ~out").expect(ExitCode.USAGE, "needs your consent", "client=./mine");
    }
}
