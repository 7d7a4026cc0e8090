package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.run.trust.Seal;
import io.sunder.histories.history.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attacks with a downloaded run. Its client creates a file and exits, which ends a run before any node starts. */
class ForeignRunTest {
    @TempDir
    private Path folder;

    private Path run;
    private String schedule;
    private String output = "";

    @BeforeEach
    void download() throws IOException {
        run = Files.createDirectory(folder.resolve("run"));
        Path history = run.resolve("history.jsonl.zst");
        try (OutputStream out = Compression.of(history).compress(Files.newOutputStream(history))) {
            Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), out);
        }
        schedule = "name: harmless\ntarget: target-broker\nworkload: {client: touch " + folder + "/ran}\nrun: {}\n";
        Files.writeString(run.resolve("scenario.yaml"), "name: harmless\n");
        Files.writeString(run.resolve("schedule.yaml"), schedule);
    }

    private int sunder(String line) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            return Main.execute(Stream.of(line.split(" ", -1))
                    .map(word -> word.replace("~", folder + "/"))
                    .toArray(String[]::new));
        } finally {
            System.setOut(out);
            System.setErr(err);
            output = printed.toString(StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replay ~run --store ~store",
                "replay ~run --exact --store ~store",
                "shrink ~run",
                "run ~run/schedule.yaml --store ~store",
                "up ~run/schedule.yaml --store ~store -- true",
                "run ~run/schedule.yaml --seeds 1 --folder ~campaign"
            })
    void everyCommandListsTheProgramsAndRunsNothing(String command) {
        assertEquals(ExitCode.USAGE, sunder(command));
        assertThat(output).contains("command  client: touch " + folder + "/ran", "--trust");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void theEngineOfAScheduleIsAProgramToo() throws IOException {
        Files.writeString(run.resolve("schedule.yaml"), "name: harmless\nrun: {toxiproxy: program ./program}\n");
        assertEquals(ExitCode.USAGE, sunder("replay ~run --store ~store"));
        assertThat(output).contains("link engine: program ./program");
    }

    @Test
    void theFlagRunsThePrograms() {
        RealNodes.assumeAvailable();
        sunder("replay ~run --trust --store ~store");
        assertThat(output).contains("trusting", "command  client: touch");
        assertThat(folder.resolve("ran")).exists();
    }

    @Test
    void aRunMadeHereNeedsNoFlagUntilItIsEdited() throws IOException {
        RealNodes.assumeAvailable();
        Seal.ofThisUser().write(run.resolve("schedule.yaml"), schedule);
        sunder("replay ~run --store ~store");
        assertThat(folder.resolve("ran")).exists();
        assertEquals(ExitCode.VALID, sunder("run ~store/latest/scenario.yaml --print"), output);

        Files.writeString(run.resolve("schedule.yaml"), schedule.replace("/ran", "/edited"));
        assertEquals(ExitCode.USAGE, sunder("replay ~run --store ~store"));
        assertThat(folder.resolve("edited")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run ~copy/a.yaml --store ~store",
                "up ~copy/a.yaml --store ~store -- true",
                "run ~copy --folder ~campaign"
            })
    void aScenarioThatWasCopiedOutOfItsRunNeedsTheFlagToo(String command) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("copy")).resolve("a.yaml"), schedule);
        everyCommandListsTheProgramsAndRunsNothing(command);
    }

    @Test
    void aDryRunListsTheProgramsAndNeitherNeedsNorGivesConsent() {
        assertEquals(ExitCode.VALID, sunder("run ~run/schedule.yaml --dry-run"), output);
        assertThat(output).contains("command  client: touch " + folder + "/ran");
        everyCommandListsTheProgramsAndRunsNothing("run ~run/schedule.yaml --store ~store");
    }

    @Test
    void theFlagIsRememberedUntilTheFileChanges() throws IOException {
        Files.writeString(folder.resolve("mine.yaml"), schedule);
        assertEquals(ExitCode.VALID, sunder("run ~mine.yaml --print --trust"), output);
        assertEquals(ExitCode.VALID, sunder("run ~mine.yaml --print"), output);

        Files.writeString(folder.resolve("mine.yaml"), schedule.replace("/ran", "/edited"));
        assertEquals(ExitCode.USAGE, sunder("run ~mine.yaml --print"), output);
    }

    @Test
    void theUsersOwnOptionsNeedNoFlag() {
        assertEquals(
                ExitCode.VALID, sunder("run ~run/scenario.yaml --print --client ./a --property a.class=b.C"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/results.jsonl", "/history.jsonl", "/runs/harmless"})
    void shrinkingDoesNotWriteThroughLinks(String name) throws IOException {
        Files.writeString(run.resolve("schedule.yaml"), "name: harmless\ntarget: target-broker\nrun: {}\n");
        Path victim = Files.createDirectory(folder.resolve("victim"));
        Path link = run.resolve("shrink-durability" + name);
        if (!name.isEmpty()) {
            Ownership.claim(run.resolve("shrink-durability"), FolderKind.SHRINK, List.of());
        }
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, name.contains(".") ? victim.resolve("profile") : victim);
        assertEquals(ExitCode.USAGE, sunder("shrink ~run --runtime process --budget 0s"), output);
        assertThat(output).contains("link");
        assertThat(victim).isEmptyDirectory();
    }
}
