package io.sunder.harness.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CaseResult.Ending;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class SummariesTest {
    private static final List<CaseResult> RESULTS = List.of(
            Results.valid("quickstart", 1),
            Results.invalid("quickstart", 2),
            Results.control(1, Ending.INVALID),
            Results.without("quickstart", 3, Ending.HARNESS_ERROR),
            Results.without("quickstart", 4, Ending.UNKNOWN));

    private static CampaignReport report(Optional<Comparison> comparison) {
        List<CampaignCase> cases = new ArrayList<>();
        for (long seed = 1; seed <= 6; seed++) {
            cases.add(new CampaignCase("quickstart", "", seed, "my scenarios/quickstart.yaml"));
        }
        cases.add(new CampaignCase("control", "", 1));
        Map<String, String> settings = Map.of("quickstart", "kafka:4.4.0, runtime process, {a=1}", "control", "kafka");
        return new CampaignReport(
                Instant.parse("2026-12-04T22:00:00Z"),
                new CampaignPlan(cases, "1..6", settings, List.of("--target", "kafka")),
                RESULTS,
                Map.of(new CaseKey("quickstart", 2), List.of("runs/quickstart/x/verdict.json")),
                List.of("not shown: 1 failed case"),
                comparison);
    }

    @Test
    void theTableCountsByScenario() {
        List<String> lines = CampaignReport.table(RESULTS).lines().toList();
        assertEquals(3, lines.size());
        assertEquals(
                "quickstart     1      1       1       1  1 of 2 (50 %, 95 % interval 9-91 %)      lost-write 3",
                lines.get(1));
        assertTrue(lines.get(2).startsWith("control        1      0       0       0  0 of 1"), lines.get(2));
    }

    @Test
    void junitXmlTellsFailuresFromErrors() throws Exception {
        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(JUnitXml.of(withMore()))));
        Element suite = xml.getDocumentElement();
        assertEquals("testsuite", suite.getTagName());
        assertEquals("4", suite.getAttribute("tests"));
        assertEquals("1", suite.getAttribute("skipped"));
        assertEquals("1", suite.getAttribute("failures"));
        assertEquals("1", suite.getAttribute("errors"));
        assertEquals(4, suite.getElementsByTagName("testcase").getLength());
        Element late = (Element) suite.getElementsByTagName("skipped").item(0).getParentNode();
        assertEquals("late", late.getAttribute("name"));
        Element failure = (Element) suite.getElementsByTagName("failure").item(0);
        assertEquals("lost-write", failure.getAttribute("type"));
        assertEquals("invalid, expected valid: value 7 <lost> & \"gone\"?", failure.getAttribute("message"));
        Element failed = (Element) failure.getParentNode();
        assertEquals("quickstart", failed.getAttribute("name"), "no seed is in a test's name");
        assertEquals("131.250", failed.getAttribute("time"));
        assertTellsTheFailure(failure.getTextContent());
    }

    private static CampaignReport withMore() {
        CampaignReport base = report(Optional.empty());
        List<CampaignCase> cases = new ArrayList<>(base.plan().cases());
        cases.addAll(List.of(new CampaignCase("late", "", 9), new CampaignCase("unsure", "", 1)));
        List<CaseResult> results = new ArrayList<>(RESULTS);
        results.add(Results.without("unsure", 1, Ending.UNKNOWN));
        return new CampaignReport(
                base.at(),
                new CampaignPlan(cases, "", Map.of(), List.of()),
                results,
                base.files(),
                List.of(),
                Optional.empty());
    }

    private static void assertTellsTheFailure(String text) {
        for (String words : List.of(
                "seed 2: invalid, expected valid: value 7 <lost>",
                "fault f1 (kill broker-1)",
                "try again: sunder run 'my scenarios/quickstart.yaml' --seed 2")) {
            assertTrue(text.contains(words), text);
        }
    }

    private static String page(CampaignReport report) {
        return CampaignPage.of(report, new Nights(List.of(), List.of()).with(RESULTS, report.at()));
    }

    @Test
    void thePageEscapesWhatItShows() {
        String page = page(report(Optional.empty()));
        assertTrue(page.contains("5 of 7 cases run"));
        assertTrue(page.contains("value 7 &lt;lost&gt; &amp; &quot;gone&quot;"));
        assertFalse(page.contains("<lost>"));
    }

    @Test
    void thePageTellsWhatWasRunAndHowToLookIntoAFailure() {
        String page = page(report(Optional.empty()));
        assertTrue(page.contains("<p>2026-12-04 22:00 UTC, seeds 1..6: 5 of 7 cases run.</p>"), page);
        assertTrue(page.contains("not shown: 1 failed case"), page);
        assertTrue(page.contains("<td>quickstart</td><td>kafka:4.4.0</td><td>runtime process, {a=1}</td>"), page);
        assertTrue(page.contains("invalid, expected valid</span> lost-write 3"), page);
        assertTrue(page.contains(">2026-12-04</th>") && page.contains("1 of 4 failed"), page);
        assertTrue(
                page.contains("<code>sunder run 'my scenarios/quickstart.yaml' --seed 2 --target kafka</code>"), page);
        assertTrue(page.contains("<a href=\"runs/quickstart/x/verdict.json\">verdict.json</a>"), page);
    }

    @Test
    void whatChangedSinceAnEarlierCampaignStandsInEverySummary(@TempDir Path folder) throws Exception {
        Comparison comparison = Comparison.of(
                "<nightly>",
                List.of(Results.valid("quickstart", 1), Results.control(1, Ending.INVALID)),
                RESULTS,
                List.of("other settings (now <x>): quickstart"));
        assertEquals(
                List.of(
                        "compared with <nightly>",
                        "  new             quickstart: 0 of 1 before, 1 of 2 now; p = 1.000, may be chance;"
                                + " not found before: lost-write",
                        "  other settings (now <x>): quickstart"),
                comparison.text().lines().toList());
        String page = page(report(Optional.of(comparison)));
        assertTrue(page.contains("<h2>Compared with &lt;nightly&gt;</h2>"), page);
        assertTrue(page.contains("<tr><td>quickstart</td><td>new</td>"), page);
        assertTrue(page.contains("<p>other settings (now &lt;x&gt;): quickstart</p>"), page);
        assertTrue(page.contains("<p>other settings (now &lt;x&gt;): quickstart</p>"), page);
        assertEquals(1, comparison.rows().size(), "the control did not fail");
        Path summary = folder.resolve("summary.md");
        GitHubNotes.summarise(report(Optional.of(comparison)), Map.of("GITHUB_STEP_SUMMARY", summary.toString()));
        assertTrue(Files.readString(summary).contains("| quickstart | new | 0 of 1 (0 %"), Files.readString(summary));
    }

    @Test
    void annotationsAreForGitHubAlone(@TempDir Path folder) throws Exception {
        assertEquals(List.of(), GitHubNotes.annotations(RESULTS, Map.of()));
        List<String> lines = GitHubNotes.annotations(RESULTS, Map.of("GITHUB_ACTIONS", "true"));
        assertEquals(3, lines.size());
        assertTrue(lines.get(0).startsWith("::error title=sunder%3A quickstart seed 2::invalid, expected valid: "));
        assertTrue(lines.get(1).startsWith("::warning title="));
        Path summary = folder.resolve("summary.md");
        GitHubNotes.summarise(report(Optional.empty()), Map.of("GITHUB_STEP_SUMMARY", summary.toString()));
        assertTrue(Files.readString(summary).contains("| quickstart | 1 | 1 | 1 | 1 | 1 of 2"));
        assertTrue(Files.readString(summary).contains("\n\nnot shown: 1 failed case\n"));
        assertTellsTheFailure(Files.readString(summary));
        GitHubNotes.summarise(report(Optional.empty()), Map.of());
    }
}
