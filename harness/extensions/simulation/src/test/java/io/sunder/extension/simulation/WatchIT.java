package io.sunder.extension.simulation;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class WatchIT {
    private static final String SCENARIO = """
            name: watched
            target: target-broker
            workload: {name: log, rate: 20}
            min-acknowledged: 10
            time-limit: 4s
            faults: [{at: 1s, kill: 2, restart-after: 1s}]
            """;

    @TempDir
    private Path folder;

    @Test
    void runsEachSaveInTheSameWorkerUntilCtrlC() throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        try (SunderProcess sunder =
                SunderProcess.start(folder, "run", "s.yaml", "--runtime=simulation", "--watch", "--verbose")) {
            awaitLines(sunder, "scenario  watched", 1);
            Files.writeString(file, SCENARIO + "no-such-key: 1\n"); // during the first run
            awaitLines(sunder, "watching ", 2);
            List<ProcessHandle> workers = sunder.handle().descendants().toList();
            Files.move(Files.writeString(folder.resolve("draft"), SCENARIO), file, StandardCopyOption.ATOMIC_MOVE);
            awaitLines(sunder, "watching ", 3);
            assertThat(sunder.handle().descendants()).hasSize(1).containsAll(workers);

            sunder.signal("INT");
            Ended ended = sunder.await(Duration.ofMinutes(1));

            assertThat(ended.output()).containsSubsequence("\nVALID", "\nsunder: ", "no-such-key", "\nVALID");
            List<String> hashes = matches("trace hash \\w+", ended.output());
            assertThat(hashes).hasSize(2).containsOnly(hashes.get(0));
            assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
            assertThat(workers).hasSize(1).noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    void endsCleanlyIfNothingHasRun() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), "no-such-key: 1\n");
        try (SunderProcess sunder = SunderProcess.start(folder, "run", "s.yaml", "--watch")) {
            awaitLines(sunder, "watching ", 1);

            sunder.signal("INT");
            Ended ended = sunder.await(Duration.ofMinutes(1));

            assertThat(ended.output().strip()).endsWith("press Ctrl-C");
            assertThat(ended.exitCode()).isEqualTo(ExitCode.USAGE);
        }
    }

    @Test
    void saysHowToCopyAScenarioOfTheLibrary() throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, Duration.ofMinutes(1), "run", "quickstart", "--watch");

        assertThat(ended.output()).contains("sunder run quickstart --print > my.yaml");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    private static void awaitLines(SunderProcess sunder, String start, int count) {
        await().atMost(3, MINUTES)
                .until(() -> matches("(?m)^" + start, sunder.output()).size() >= count
                        || !sunder.handle().isAlive());
    }

    private static List<String> matches(String pattern, String output) {
        return Pattern.compile(pattern)
                .matcher(output)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
