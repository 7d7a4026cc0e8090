package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.runtime.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code sunder up} and {@code sunder fault} as separate processes. */
class UpIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    @TempDir
    private Path folder;

    @Test
    @Tag("clients")
    void aPytestSuiteRunsUnderFaultsAndItsEventsAreJudged() throws IOException, InterruptedException {
        Path example = ClientsIT.EXAMPLES.resolve("pytest");
        Ended up = SunderProcess.run(
                folder,
                LIMIT,
                "up",
                example.resolve("leader-killed.yaml").toString(),
                "--target=target-broker",
                "--",
                ClientsIT.installed("python"),
                "-B",
                "-m",
                "pytest",
                "-p",
                "no:cacheprovider",
                example.toString());
        assertThat(up.output()).contains("1 passed", "800 events of yours");
        assertEquals(0, up.exitCode(), up.output());
        assertThat(SavedVerdict.latest(folder.resolve("store")).witnessedFaults())
                .contains("leader-dies");
    }

    @Test
    @Tag("integration")
    void aCommandThatFailsOrMissesTheFaultsDoesNotPassAndLeavesNothingRunning()
            throws IOException, InterruptedException {
        Files.writeString(
                folder.resolve("late.yaml"),
                "{name: late, target: target-broker, brokers: 1, topics: [{name: t, replication-factor: 1}], workload: {producers: 1, consumers: 1},"
                        + " time-limit: 5m, faults: [{id: late, at: 4m, kill: 1}]}");
        Ended up = SunderProcess.run(
                folder,
                LIMIT,
                "up",
                "late.yaml",
                SunderProcess.LIGHT,
                "--",
                "sh",
                "-c",
                "sleep 600 & echo $! >orphan; exit 7");
        assertThat(up.output().replaceAll("\\s+", " "))
                .contains("FAILED the command failed with exit code 7", "before these faults were injected: late");
        assertEquals(1, up.exitCode(), up.output());
        assertThat(ProcessIdentity.of(Long.parseLong(
                        Files.readString(folder.resolve("orphan")).strip())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "trace-limit-mb: 0, 2", "allow-missing-evidence: true, 0"})
    @Tag("integration")
    void aCommandWithoutACheckedWritePassesOnlyWithAWaiver(String setting, int exitCode)
            throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), "target: target-broker\nbrokers: 1\n" + setting);

        Ended up = SunderProcess.run(folder, LIMIT, "up", "s.yaml", SunderProcess.LIGHT, "--", "true");

        assertEquals(exitCode, up.exitCode(), up.output());
    }

    @Test
    @Tag("integration")
    void acceptsCommandsForAUserTopic() throws IOException, InterruptedException, ExecutionException {
        try (SunderProcess up = SunderProcess.start(folder, "up", "--target=target-broker")) {
            String bootstrap = printed(up, "(?m)^bootstrap (\\S+)\n");
            printed(up, "stop +('sunder fault quit')");
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                admin.createTopics(List.of(new NewTopic("mine", Map.of(0, List.of(2)))))
                        .all()
                        .get();
            }
            assertEquals(ExitCode.USAGE, fault("kill", "leader(mine-1)"));
            assertEquals(0, fault("kill", "leader(mine-0)"));
            assertThat(reply("status")).contains("broker-1 running", "broker-2 killed (manual-2)");
            assertThat(reply("heal")).contains("healed manual-2");
            assertThat(reply("restart", "3")).contains("restarted broker-3");
            assertEquals(0, fault("quit"));
            Ended ended = up.await(LIMIT);
            assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
            assertThat(ended.output().replaceAll("\\s+", " "))
                    .doesNotContain("vacuous")
                    .contains("leader(mine-1)' was not carried out");
            assertEquals(ExitCode.USAGE, fault("status"));
        }
    }

    @Test
    @Tag("integration")
    void onATerminalItEndsWithTheVerdictOnOneScreen() throws IOException, InterruptedException {
        try (SunderProcess up = SunderProcess.startOnTerminal(folder, "up", "--target=target-broker")) {
            printed(up, "stop +('sunder fault quit')");
            assertEquals(0, fault("quit"));
            Ended ended = up.await(LIMIT);

            assertEquals(0, ended.exitCode(), ended.output());
            String end = ended.output().substring(ended.output().lastIndexOf("VALID"));
            assertThat(end.lines().count()).as("one screen:%n%s", end).isLessThanOrEqualTo(24);
            assertThat(end).containsAnyOf("check latest --verbose", "explain latest");
        }
    }

    /** Runs {@code sunder fault} as a user does, with the default store, and returns its output. */
    private String reply(String... command) throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(
                folder,
                LIMIT,
                Stream.concat(Stream.of("fault"), Stream.of(command)).toArray(String[]::new));
        assertEquals(0, ended.exitCode(), ended.output());
        return ended.output();
    }

    private int fault(String... order) {
        return Main.execute(Stream.concat(Stream.of("fault", "--store=" + folder.resolve("store")), Stream.of(order))
                .toArray(String[]::new));
    }

    private static String printed(SunderProcess up, String pattern) throws IOException, InterruptedException {
        for (int look = 0; look < 10 * LIMIT.toSeconds() && up.handle().isAlive(); look++) {
            Matcher found = Pattern.compile(pattern).matcher(up.output());
            if (found.find()) {
                return found.group(1);
            }
            Thread.sleep(100);
        }
        throw new AssertionError("no " + pattern + " in:\n" + up.output());
    }
}
