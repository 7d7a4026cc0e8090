package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CampaignRunTest {

    @TempDir
    Path folder;

    @Test
    void seedsAreNumbersAndRanges() {
        assertEquals(List.of(7L), Seeds.parse("7").values());
        assertEquals(List.of(1L, 2L, 3L, 17L), Seeds.parse("1..3, 17,2").values());
        for (String wrong : List.of("", "a", "3..1", "1..", "-1", "1..2000000", "1,,2")) {
            assertThrows(IllegalArgumentException.class, () -> Seeds.parse(wrong), wrong);
        }
    }

    @Test
    void invalidArgumentsAreRejectedBeforeAnythingRuns() {
        assertEquals(ExitCode.USAGE, Main.execute("run", "quickstart", "--seeds=1", "--jobs", "0"));
        assertEquals(ExitCode.USAGE, Main.execute("run", "quickstart", "--seeds=1", "--seed", "7"));
        assertEquals(ExitCode.USAGE, Main.execute("run", "quickstart", "--seeds", "x"));
        assertEquals(ExitCode.USAGE, Main.execute("run", "nowhere", "--seeds=1"));
        assertEquals(ExitCode.USAGE, Main.execute("run", "quickstart", "--seeds=1", "--keep-nodes", "-1"));
        assertEquals(
                ExitCode.USAGE,
                Main.execute(
                        "run",
                        "quickstart",
                        "--seeds=1",
                        "--compare",
                        folder.toString(),
                        "--folder",
                        folder.toString()));
    }

    @Test
    void twoCampaignsDoNotWorkInOneDirectory() {
        DirectoryLock lock = DirectoryLock.acquire(folder, FolderKind.CAMPAIGN, List.of());
        assertEquals(
                ExitCode.USAGE,
                Main.execute("run", "quickstart", "--seeds=1", "--budget=0s", "--folder", folder.toString()));
        assertThrows(UsageException.class, () -> DirectoryLock.acquire(folder, FolderKind.CAMPAIGN, List.of()));
        lock.close();
        DirectoryLock.acquire(folder, FolderKind.CAMPAIGN, List.of()).close();
    }

    @Test
    void anUnusableDirectoryIsReportedWithTheReason() throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        RunException error =
                assertThrows(RunException.class, () -> DirectoryLock.acquire(file, FolderKind.CAMPAIGN, List.of()));
        assertEquals(file + " cannot be used: " + IoReason.of((IOException) error.getCause()), error.getMessage());
    }

    @Test
    void anInterruptedCampaignCannotPass() {
        assertEquals(ExitCode.UNKNOWN, CampaignOutput.exitCodeIfInterrupted(List.of(result(Status.VALID))));
        assertEquals(
                ExitCode.HARNESS,
                CampaignOutput.exitCodeIfInterrupted(List.of(result(Status.UNKNOWN), result(Status.HARNESS_ERROR))));
        assertEquals(
                ExitCode.INVALID,
                CampaignOutput.exitCodeIfInterrupted(List.of(result(Status.INVALID), result(Status.HARNESS_ERROR))));
    }

    private static RunSummary result(Status status) {
        return Results.of("a", 1, status, Map.of());
    }
}
