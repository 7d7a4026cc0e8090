package io.sunder.harness.io.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OwnershipTest {
    private static final String JOB = "{\"jobs\":{\"a\":{\"target\":\"kafka\"}}}\n";
    private static final String SHARD =
            "{\"shard\":{\"number\":1,\"count\":1},\"plan\":{},\"hunted\":%s,\"ended\":1}\n";
    private static final String GENERATED = "# The leader crashes.\nname: leader-crash\nseed: 1\n";

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private void claim(FolderKind kind) {
        Ownership.claim(folder, kind, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "CAMPAIGN, junit.xml", "CAMPAIGN, results.jsonl", "CAMPAIGN, job.json", "CAMPAIGN, nights.json",
        "CAMPAIGN, sunder-folder.txt", "HUNT, coverage/index.html", "HUNT, shard.json", "MERGE, merged.json",
        "MERGE, notes.txt", "SHRINK, scenario.yaml", "SHRINK, Summary.md", "ASSESSMENT, scenarios/a.yaml",
        "ASSESSMENT, runs/a/b", "ASSESSMENT, assessment.json", "CRASH_POINTS, window-1.yaml"
    })
    void refusesAFolderInWhichItWouldReplaceAFileOfTheUser(FolderKind kind, String name) throws IOException {
        write(name, "{}");

        assertThrows(UsageException.class, () -> claim(kind));
        assertEquals(1, Ownership.entries(folder).size());
        assertEquals("{}", Files.readString(folder.resolve(name)));
    }

    @Test
    void sharesAFolderWithFilesThatItNeverWrites() throws IOException {
        write("scenarios/mine.yaml", "mine");
        write("nights.json", "{\"earlier\":[],\"own\":[]}\n");

        claim(FolderKind.CAMPAIGN);

        assertTrue(Files.exists(folder.resolve(Ownership.MARKER)));
    }

    @ParameterizedTest
    @EnumSource
    void aFolderBelongsToOneCommand(FolderKind kind) throws IOException {
        claim(kind);
        write("runs/a/b", "");

        claim(kind);
        for (FolderKind other : FolderKind.values()) {
            if (other != kind) {
                assertThrows(UsageException.class, () -> claim(other));
            }
        }
    }

    @Test
    void refusesItsOwnFolderIfAnInputIsAmongTheResults(@TempDir Path elsewhere) throws IOException {
        claim(FolderKind.SHRINK);
        Path link = Files.createSymbolicLink(elsewhere.resolve("link"), write("runs/a/b", ""));

        assertThrows(UsageException.class, () -> Ownership.claim(folder, FolderKind.SHRINK, List.of(link)));
        Ownership.claim(folder, FolderKind.SHRINK, List.of(folder, write("mine.yaml", "")));
    }

    @Test
    void recognizesTheFoldersOfEarlierReleases() throws IOException {
        assertRecognized(FolderKind.CAMPAIGN, "a", "shard.json", SHARD.formatted("null"));
        assertRecognized(FolderKind.HUNT, "b", "shard.json", SHARD.formatted("\"kafka\""));
        assertRecognized(FolderKind.SHRINK, "c", "job.json", JOB.replace("\"a\"", "\"shrink\""));
        assertRecognized(
                FolderKind.SHRINK, "d", "task.txt", "/store/a/1, lost-write, 3 times, exact, build 8e9453ff\n");
        assertRecognized(FolderKind.CRASH_POINTS, "crash-points", "job.json", JOB);
        write("e/job.json", JOB);
        assertRecognized(FolderKind.MERGE, "e", "merged.json", "[\"shards/1\"]\n");
        write("f/scenarios/leader-crash.yaml", GENERATED);
        assertRecognized(FolderKind.ASSESSMENT, "f", "assessment.json", "{\"format\" : \"sunder-assessment/1\"}");
    }

    private void assertRecognized(FolderKind kind, String directory, String file, String text) throws IOException {
        write(directory + "/runs/a/b", "");
        assertThrows(UsageException.class, () -> Ownership.claim(folder.resolve(directory), kind, List.of()));
        write(directory + "/" + file, text);
        assertDoesNotThrow(() -> Ownership.claim(folder.resolve(directory), kind, List.of()));
    }

    @Test
    void refusesAnEarlierAssessmentThatSharesItsScenariosWithTheUser() throws IOException {
        write("assessment.json", "{\"format\" : \"sunder-assessment/1\"}");
        write("scenarios/leader-crash.yaml", GENERATED);
        write("scenarios/zone-failure.yaml", "name: mine\n");

        assertThrows(UsageException.class, () -> claim(FolderKind.ASSESSMENT));
        assertFalse(Files.exists(folder.resolve(Ownership.MARKER)));
    }

    @Test
    void refusesAnOutputThatIsAnInputByAnyName() throws IOException {
        Path input = write("a/input", "");
        Path linkedDirectory = Files.createSymbolicLink(folder.resolve("b"), input.getParent());

        for (Path output : List.of(
                folder.resolve("a/../a/input"),
                linkedDirectory.resolve("input"),
                Files.createSymbolicLink(folder.resolve("soft"), input),
                Files.createLink(folder.resolve("hard"), input))) {
            assertThrows(UsageException.class, () -> Ownership.requireOutput(output, List.of(input)));
        }
        Ownership.requireOutput(write("a/other", ""), List.of(input, folder.resolve("missing")));
    }

    @Test
    void refusesTheEvidenceOfARunButNotItsReportOrAnExport() throws IOException {
        for (String name : List.of("history.jsonl.zst", "sunder.log", "verdict.json", "nodes/broker-1/node.log")) {
            write("run/" + name, "");
        }
        Path link = Files.createSymbolicLink(folder.resolve("latest"), Path.of("run"));

        for (String name : List.of("history.jsonl.zst", "trace.jsonl.zst", "nodes/broker-1/node.log")) {
            assertThrows(UsageException.class, () -> Ownership.requireOutput(link.resolve(name), List.of()));
        }
        Ownership.requireOutput(write("run/report.html", ""), List.of());
        Ownership.requireOutput(write("run/records.csv", ""), List.of());
    }

    @Test
    void refusesTheJournalOfAJobAsAnOutput() throws IOException {
        claim(FolderKind.CAMPAIGN);
        Path journal = write("results.jsonl", "");

        assertThrows(UsageException.class, () -> Ownership.requireOutput(journal, List.of()));
        Ownership.requireOutput(write("slice.jsonl", ""), List.of());
    }
}
