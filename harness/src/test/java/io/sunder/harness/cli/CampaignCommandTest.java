package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.CaseResult.Ending;
import io.sunder.harness.campaign.RunFolders.FolderLock;
import io.sunder.harness.cli.CampaignSources.Seeds;
import io.sunder.harness.run.RunException;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.yaml.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CampaignCommandTest {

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
    void everyScenarioComesWithTheFirstSeedBeforeTheSecond() throws Exception {
        Files.writeString(folder.resolve("b.yaml"), text("vacuous"));
        Files.writeString(folder.resolve("a.yml"), text("quickstart"));
        Files.writeString(folder.resolve("notes.txt"), "no scenario");
        List<CampaignCase> cases =
                CampaignSources.cases(List.of(folder.toString(), "unclean-election"), List.of(1L, 2L));
        assertEquals(
                List.of(
                        "quickstart seed 1",
                        "vacuous seed 1",
                        "unclean-election seed 1",
                        "quickstart seed 2",
                        "vacuous seed 2",
                        "unclean-election seed 2"),
                cases.stream().map(one -> one.key().toString()).toList());
    }

    /** Whoever copies the files finds out at night what is wrong with them. */
    @Test
    void theNightlyCampaignFitsItsBudgetWithAMinuteToSpareForEachRun() throws Exception {
        List<String> sources = List.of(nightly("SCENARIOS").split("\\s+"));
        Duration oneSeed = CampaignSources.cases(sources, List.of(1L)).stream()
                .map(one -> ScenarioFile.parse(one.source(), one.text())
                        .limits()
                        .time()
                        .plusMinutes(1))
                .reduce(Duration.ZERO, Duration::plus);
        Duration budget = Duration.parse("PT" + nightly("BUDGET"));
        assertThat(oneSeed.multipliedBy(Long.parseLong(nightly("SEEDS")))).isBetween(budget.dividedBy(2), budget);
    }

    private static String nightly(String setting) throws IOException {
        Matcher value = Pattern.compile("SUNDER_" + setting + ":=([^}]+)")
                .matcher(Files.readString(Path.of("../docs/ci/nightly")));
        assertTrue(value.find(), setting);
        return value.group(1);
    }

    @Test
    void whatIsNoScenarioIsSaid() throws Exception {
        assertThrows(ScenarioException.class, () -> CampaignSources.cases(List.of("nowhere"), List.of(1L)));
        assertThrows(ScenarioException.class, () -> CampaignSources.cases(List.of(folder.toString()), List.of(1L)));
        ScenarioException twice = assertThrows(
                ScenarioException.class, () -> CampaignSources.cases(List.of("quickstart", "quickstart"), List.of(1L)));
        assertTrue(twice.getMessage().contains("second scenario"), twice.getMessage());
    }

    @Test
    void allBrokenScenariosAreNamedAtOnce() throws Exception {
        Files.writeString(folder.resolve("a.yaml"), "name: a\nbrokers: none\n");
        Files.writeString(folder.resolve("b.yaml"), text("quickstart"));
        Files.writeString(folder.resolve("c.yaml"), "brokers: 3\n");
        String message = assertThrows(
                        ScenarioException.class,
                        () -> CampaignSources.cases(List.of(folder.toString(), "nowhere"), List.of(1L)))
                .getMessage();
        List<String> lines = message.lines().toList();
        assertEquals(4, lines.size(), message);
        assertEquals("campaign: 3 scenarios can't be used:", lines.get(0));
        assertTrue(lines.get(1).startsWith("  " + folder.resolve("a.yaml") + ":2:"), message);
        assertTrue(lines.get(2).contains("c.yaml") && lines.get(3).contains("nowhere"), message);
        assertEquals(ExitCode.USAGE, Main.execute("campaign", folder.toString()));
    }

    @Test
    void wrongArgumentsEndBeforeAnythingRuns() {
        assertEquals(ExitCode.USAGE, Main.execute("campaign"));
        assertEquals(ExitCode.USAGE, Main.execute("campaign", "quickstart", "--jobs", "0"));
        assertEquals(ExitCode.USAGE, Main.execute("campaign", "quickstart", "--seed", "7"));
        assertEquals(ExitCode.USAGE, Main.execute("campaign", "quickstart", "--seeds", "x"));
        assertEquals(ExitCode.USAGE, Main.execute("campaign", "nowhere"));
        assertEquals(
                ExitCode.USAGE,
                Main.execute("campaign", "quickstart", "--compare", folder.toString(), "--folder", folder.toString()));
    }

    @Test
    void twoCampaignsDoNotWorkInOneFolder() {
        FolderLock lock = FolderLock.take(folder).orElseThrow();
        assertEquals(ExitCode.USAGE, Main.execute("campaign", "quickstart", "--folder", folder.toString()));
        assertTrue(FolderLock.take(folder).isEmpty());
        lock.close();
        FolderLock.take(folder).orElseThrow().close();
    }

    @Test
    void aFolderThatCanNotBeUsedIsNamedWithTheReason() throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        RunException error = assertThrows(RunException.class, () -> FolderLock.take(file));
        assertEquals(file + " can't be used: a file of that name is there already: " + file, error.getMessage());
    }

    @Test
    void whatRunsACaseAgainHasTheOptionsThatMatterToIt() {
        CommandLine sunder = Main.commandLine();
        sunder.parseArgs(
                "campaign",
                "quickstart",
                "--seeds",
                "1..9",
                "--jobs",
                "2",
                "--debug",
                "--nemesis=kill,stop",
                "--property",
                "a=1",
                "--property",
                "ssl.key.password=hunter2",
                "--runtime",
                "docker");
        Map<String, CommandLine> commands = sunder.getSubcommands();
        assertEquals(
                "--nemesis kill,stop --property a=1 --property ssl.key.password=[hidden] --runtime docker",
                String.join(
                        " ",
                        CampaignCommand.sharedOptions(
                                commands.get("campaign").getCommandSpec(),
                                commands.get("run").getCommandSpec())));
    }

    @Test
    void theGravestResultDecidesTheExitCode() {
        assertEquals(ExitCode.VALID, CampaignJobs.exitCode(List.of(result(Ending.VALID)), 1));
        assertEquals(ExitCode.UNKNOWN, CampaignJobs.exitCode(List.of(result(Ending.VALID)), 2));
        assertEquals(
                ExitCode.HARNESS,
                CampaignJobs.exitCode(List.of(result(Ending.UNKNOWN), result(Ending.HARNESS_ERROR)), 2));
        assertEquals(
                ExitCode.INVALID,
                CampaignJobs.exitCode(List.of(result(Ending.INVALID), result(Ending.HARNESS_ERROR)), 2));
    }

    private static CaseResult result(Ending ending) {
        return new CaseResult(new CaseKey("a", 1), ending, Ending.VALID, Map.of(), "", 1, "");
    }

    private static String text(String scenario) {
        return ScenarioLibrary.text(scenario).orElseThrow();
    }
}
