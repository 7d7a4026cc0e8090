package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.histories.RequiresLinux;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Attempts to get the exit code 0 without the work having been done. The tests write the results themselves. */
@Tag("ci")
class FalseGreensTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeInputs() throws IOException {
        write("a.yaml", "name: a\n");
        write("own.yaml", "name: own\nports: {kafka: client}\ncommand: [sh, '${here}/start.sh', '${here}/out.log']\n");
        write("start.sh", "exec sleep 60\n");
        write("adapter.py", "print(1)\n");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private Invocation sunder(String line) {
        return Invocation.of(directory, line);
    }

    private Invocation campaign(String options) {
        return sunder("run ~a.yaml --budget 0s --folder ~c " + options
                + (options.contains("--seeds") ? "" : " --seeds 1..3"));
    }

    private void pass(String folder, String scenario, long... seeds) {
        LongStream.of(seeds)
                .forEach(seed -> new ResultFile(directory.resolve(folder)).add(Results.valid(scenario, seed)));
    }

    @ParameterizedTest
    @CsvSource({"--target ~own.yaml, start.sh", "--target target-broker --client ~adapter.py, adapter.py"})
    void anInterruptedCampaignResumesOnlyWhileItsProgramIsUnchanged(String options, String program) throws IOException {
        campaign(options).expect(ExitCode.UNKNOWN);
        pass("c", "a", 1);
        write("out.log", "the program's output is not part of it");
        campaign(options).expect(ExitCode.UNKNOWN, "1 of them already done", "assuming that");

        write(program, "exit 1\n");
        campaign(options).expect(ExitCode.USAGE, "other settings", "--fresh");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--target ~own.yaml",
                "--target bootstrap:127.0.0.1:1",
                "--target kafka:4.5.0-SNAPSHOT",
                "--client ~adapter.py",
                "--runtime docker --target target-broker"
            })
    void aFinishedCampaignDoesNotPassAgainForAProgramThatCannotBeIdentified(String options) {
        campaign(options + " --seeds 1..2").expect(ExitCode.UNKNOWN);
        pass("c", "a", 1, 2);

        campaign(options + " --seeds 1..2").expect(ExitCode.USAGE, "cannot determine whether");
        campaign(options + " --seeds 1..3").expect(ExitCode.USAGE, "cannot determine whether");
        campaign(options + " --seeds 1..2 --fresh").expect(ExitCode.UNKNOWN, "2 of 2 runs not done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--target target-broker", "--client java:3.9.1", "--runtime docker"})
    void aFinishedCampaignStillCountsForAnIdentifiedProgram(String options) {
        campaign(options + " --seeds 1").expect(ExitCode.UNKNOWN);
        pass("c", "a", 1);
        campaign(options + " --seeds 1").expect(ExitCode.VALID);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resultsWithoutSettingsAreRefused(boolean deleted) throws IOException {
        campaign("--seeds 1 --target target-broker").expect(ExitCode.UNKNOWN);
        pass("c", "a", 1);
        write("c/job.json", "{\"jobs\": {}}");
        if (deleted) {
            Files.delete(directory.resolve("c/job.json"));
        }
        campaign("--seeds 1 --target target-broker --defect KIP-101").expect(ExitCode.USAGE, "job.json");
    }

    @Test
    @RequiresLinux("the script uses setsid")
    void aDaemonThatAClientProgramStartsEndsWithTheRun() throws IOException {
        write("daemon.sh", """
                (setsid sh -c 'echo $$ >"$0.pid"; exec sleep 200' "$0" </dev/null >/dev/null 2>&1 &)
                for i in $(seq 100); do test -s "$0.pid" || sleep 0.1; done
                exit 3
                """);
        assertThat(directory.resolve("daemon.sh").toFile().setExecutable(true)).isTrue();

        sunder("run --target target-broker --store ~store --client ~daemon.sh").expect(ExitCode.USAGE, "code 3");

        String pid = Files.readString(directory.resolve("daemon.sh.pid")).strip();
        // A process that has exited has no executable, even while it is a zombie.
        await().until(() -> !new File("/proc/" + pid + "/exe").exists());
    }

    @Test
    void aValidResultWithViolationsIsRefused() throws IOException {
        campaign("--target target-broker --seeds 1");
        write("c/results.jsonl", """
                {"scenario":"a","seed":1,"status":"valid","expected":"valid","violations":{"lost-write":3}}
                """);

        sunder("merge ~c --folder ~m").expect(ExitCode.HARNESS);
    }

    @Test
    void aMergeDoesNotPassWithAFailureOutsideItsPlan() throws IOException {
        campaign("--target target-broker --seeds 1");
        write("c/results.jsonl", """
                {"scenario":"a","seed":7,"status":"invalid","expected":"valid","violations":{"lost-write":3}}
                """);
        pass("c", "a", 1);

        sunder("merge ~c --folder ~m").expect(ExitCode.UNKNOWN);
    }

    @Test
    void aLinkInsideADirectoryOfResultsCannotLeadToAnotherLink() throws IOException {
        write("victim", "mine");
        Path inner = Files.createDirectories(directory.resolve("c/x"));
        Files.createSymbolicLink(inner.resolve("index.html"), directory.resolve("victim"));
        Files.createSymbolicLink(directory.resolve("c/coverage"), inner);

        campaign("--target target-broker").expect(ExitCode.USAGE, "is a link that may lead out of");
        assertThat(directory.resolve("victim")).hasContent("mine");
    }

    @Test
    void theScenarioOfADownloadedShrinkNeedsTrust() throws IOException {
        Files.createDirectories(directory.resolve("shrink"));
        write("shrink/scenario.yaml", "name: a\nworkload: {client: touch ran}\n");
        write("shrink/summary.md", "");

        sunder("run ~shrink/scenario.yaml --print").expect(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 0"})
    void aCampaignDoesNotPassWithoutARequiredFaultThatWasOmitted(boolean optional, int exitCode) throws IOException {
        write(
                "a.yaml",
                "name: a\nfaults: [{at: 1s, kill: 1, for: 1s}, {id: link, at: 2s, hold: {from: 1, to: 2, api: Fetch, message: request}, for: 1s, optional: "
                        + optional + "}]\n");
        campaign("--target ~own.yaml --adapt --seeds 1").expect(ExitCode.UNKNOWN);
        pass("c", "a", 1);

        sunder("merge ~c --folder ~m").expect(exitCode);
    }

    @Test
    void aQuietCampaignResumesALoudOneAndPrintsOnlyItsVerdict() {
        campaign("--target target-broker --seeds 1..2").expect(ExitCode.UNKNOWN);
        pass("c", "a", 1);

        Invocation quiet = campaign("--target target-broker --seeds 1..2 --quiet");

        quiet.expect(ExitCode.UNKNOWN, "1 of 2 runs not done");
        assertThat(quiet.output()).startsWith("UNKNOWN  1 of 2 runs did not take place\n");
    }
}
