package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Tests brokers that Sunder knows only from a target file. */
class TargetFileIT {
    private static final Path EXAMPLE =
            Path.of("../../docs/examples/my-broker.yaml").toAbsolutePath();

    @TempDir
    private Path folder;

    private Ended run(String arguments) throws IOException, InterruptedException {
        return SunderProcess.run(
                folder, Duration.ofMinutes(5), ("run --verbose --ready-timeout=3m " + arguments).split(" "));
    }

    private void scenario(String faults) throws IOException {
        Files.writeString(
                folder.resolve("s.yaml"),
                "{name: s, workload: {name: log, producers: 1, consumers: 0, rate: 50}, min-acknowledged: 20, time-limit: 16s, faults: ["
                        + faults + "]}");
    }

    /**
     * After a kill, kfake picks new leaders without a new epoch and loses sequence numbers, and some of its Fetch
     * responses are malformed; see docs/more/other-brokers.md.
     */
    @Test
    @Tag("clients")
    @EnabledIfEnvironmentVariable(named = "KFAKE", matches = ".+")
    void commonFaultsCauseNoLossInKfakeUntilOneIsPlanted() throws Exception {
        scenario("{when: {acked: 30}, kill: any, for: 1s}");
        try (SunderProcess control = SunderProcess.start(
                folder,
                "run",
                "common-faults",
                "--verbose",
                "--target=kfake",
                "--adapt",
                "--rate=150",
                "--store=quick")) {
            Ended planted = run("s.yaml --target=kfake --property=lose=true");
            assertEquals(ExitCode.INVALID, planted.exitCode(), planted.output());
            assertThat(SavedVerdict.latest(folder.resolve("store")).violations())
                    .containsKey("lost-write");

            String output = control.await(Duration.ofMinutes(5)).output();
            assertThat(output).contains("broker-1 (id 0) broker-2 (id 1) broker-3 (id 2)");
            SavedVerdict verdict = SavedVerdict.latest(folder.resolve("quick"));
            assertThat(verdict.witnessedFaults())
                    .as(output)
                    .hasSizeGreaterThanOrEqualTo(4)
                    .contains("then-killed", "leader-paused");
            assertThat(verdict.unknownKinds())
                    .doesNotContain("fault-without-effect", "no-final-read", "incomplete-final-read");
            assertThat(verdict.violations().keySet()).isSubsetOf("epoch-fork", "duplicate", "fatal-error");
        }
    }

    @Test
    @Tag("clients")
    @EnabledIfEnvironmentVariable(named = "KFAKE", matches = ".+")
    void aClusterThatIsNotAsItsFileSaysIsRefused() throws Exception {
        String shipped = Files.readString(Path.of("../core/src/main/resources/io/sunder/harness/broker/kfake.yaml"));
        Files.writeString(folder.resolve("ids.yaml"), shipped.replace("from: 0", "from: 5"));
        Files.writeString(folder.resolve("past.yaml"), shipped.replace("$client.host", "$address"));

        assertThat(run("--target=ids.yaml --adapt").output()).contains("broker-1 has the id 0", "ids.yaml says 5");
        assertThat(run("--target=past.yaml --adapt").output()).contains("so clients would bypass faults");
    }

    @Test
    @Tag("scenarios")
    void linkFaultsTakeEffectBetweenProcessesAndABypassIsRejected() throws Exception {
        assumeTrue(
                new ProcessBuilder("/bin/sh", "-c", "unshare -m true || unshare -rm true")
                                .start()
                                .waitFor()
                        == 0,
                "no namespaces");
        assertLinkFaultsTakeEffect("process");

        Files.writeString(
                folder.resolve("past.yaml"),
                Files.readString(EXAMPLE)
                        .replace("${here}", EXAMPLE.getParent().toString())
                        .replace("$host", "$address"));
        assertThat(run("--target=past.yaml").output()).contains("a connection bypasses the link mesh");
    }

    @Test
    @Tag("docker")
    void linkFaultsTakeEffectBetweenContainers() throws Exception {
        assertLinkFaultsTakeEffect("docker");
    }

    /**
     * Node ids start at 0 here. If they were confused with Sunder's numbers, the cut would miss the fetcher and the ISR
     * would not shrink.
     */
    private void assertLinkFaultsTakeEffect(String runtime) throws IOException, InterruptedException {
        scenario(
                "{at: 0s, cut: {from: follower(orders-0), to: leader(orders-0)}}, {when: {isr-shrunk: orders-0}, kill: leader(orders-0), for: 1s}");
        Ended ended = run("s.yaml --target=" + folder.relativize(EXAMPLE) + " --runtime=" + runtime);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertThat(ended.output()).contains("broker-1 (id 0)", "12 links", "verified to use them");
        assertThat(SavedVerdict.latest(folder.resolve("store")).witnessedFaults())
                .contains("f2");
    }
}
