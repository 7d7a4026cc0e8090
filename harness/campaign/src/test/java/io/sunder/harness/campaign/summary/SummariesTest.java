package io.sunder.harness.campaign.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.runtime.ImageSettings;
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
    private static final List<RunSummary> RESULTS = List.of(
            Results.valid("quickstart", 1),
            Results.invalid("quickstart", 2).movedTo("my runs/x"),
            Results.control(1, Status.INVALID),
            Results.inconclusive("quickstart", 3, Status.HARNESS_ERROR),
            Results.inconclusive("quickstart", 4, Status.UNKNOWN));

    private static CampaignReport report(Optional<Comparison> comparison) {
        List<RunKey> cases = new ArrayList<>();
        for (long seed = 1; seed <= 6; seed++) {
            cases.add(new RunKey("quickstart", seed));
        }
        cases.add(new RunKey("control", 1));
        JobIdentity identity = new JobIdentity(
                "kafka:4.4.0", "1", "process", "Auto", ImageSettings.none(), Map.of("properties.a", "1"), Map.of());
        return new CampaignReport(
                Instant.parse("2026-12-04T22:00:00Z"),
                new CampaignPlan(cases, "1..6", Map.of("quickstart", identity)),
                RESULTS,
                Map.of(new RunKey("quickstart", 2), List.of("runs/quickstart/x/verdict.json")),
                List.of("not shown: 1 failed run"),
                List.of(),
                comparison,
                Baseline.NONE,
                false);
    }

    @Test
    void junitXmlDistinguishesFailuresFromErrors() throws Exception {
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
        assertDescribesTheFailure(failure.getTextContent());
    }

    private static CampaignReport withMore() {
        CampaignReport base = report(Optional.empty());
        List<RunKey> cases = new ArrayList<>(base.plan().entries());
        cases.addAll(List.of(new RunKey("late", 9), new RunKey("unsure", 1)));
        List<RunSummary> results = new ArrayList<>(RESULTS);
        results.add(Results.inconclusive("unsure", 1, Status.UNKNOWN));
        return new CampaignReport(
                base.at(),
                new CampaignPlan(cases, "", Map.of()),
                results,
                base.files(),
                List.of(),
                List.of(),
                Optional.empty(),
                Baseline.NONE,
                false);
    }

    private static void assertDescribesTheFailure(String text) {
        for (String part : List.of(
                "seed 2: invalid, expected valid: value 7 <lost>",
                "fault f1 (kill broker-1)",
                "try again: sunder replay 'my runs/x'")) {
            assertTrue(text.contains(part), text);
        }
    }

    private static String html(CampaignReport report) {
        return CampaignHtml.of(report, CampaignTrend.EMPTY.with(RESULTS, report.at()));
    }

    @Test
    void theHtmlIsEscaped() {
        String html = html(report(Optional.empty()));
        assertTrue(html.contains("5 of 7 runs done"));
        assertTrue(html.contains("value 7 &lt;lost&gt; &amp; &quot;gone&quot;"));
        assertFalse(html.contains("<lost>"));
    }

    @Test
    void theHtmlShowsTheSettingsAndHowToRepeatAFailure() {
        String html = html(report(Optional.empty()));
        assertTrue(html.matches("(?s).*<h1>FAILED &mdash; \\S+ seed \\d is invalid</h1>.*"), html);
        assertTrue(html.contains("not shown: 1 failed run"), html);
        assertTrue(html.contains("<li>2026-12-04 22:00 UTC</li><li>seeds 1..6</li>"), html);
        assertTrue(
                html.matches("(?s).*quickstart</th><td><span[^>]*>FAILED<.*<td>1 of 2 .*<td>lost-write 3</td>.*"),
                html);
        assertTrue(
                html.contains(
                        "<td>quickstart</td><td>kafka:4.4.0</td><td>build=1, runtime=process, link engine=Auto, properties.a=1</td>"),
                html);
        assertTrue(html.contains("invalid, expected valid</span> lost-write 3"), html);
        assertTrue(html.contains(">2026-12-04</th>") && html.contains("1 of 4 failed"), html);
        assertTrue(html.contains("<code>sunder replay 'my runs/x'</code>"), html);
        assertTrue(html.contains("<a href=\"runs/quickstart/x/verdict.json\">verdict.json</a>"), html);
    }

    @Test
    void everySummaryIncludesTheComparison(@TempDir Path folder) throws Exception {
        Comparison comparison = Comparison.of(
                "<nightly>",
                List.of(Results.valid("quickstart", 1), Results.control(1, Status.INVALID)),
                RESULTS,
                List.of("other settings (now <x>): quickstart"));
        assertEquals(
                List.of(
                        "compared with <nightly>",
                        "  new             quickstart: 0 of 1 before, 1 of 2 now; not found before: lost-write",
                        "  other settings (now <x>): quickstart"),
                comparison.text().lines().toList());
        String html = html(report(Optional.of(comparison)));
        assertTrue(html.contains("<h2>Compared with &lt;nightly&gt;</h2>"), html);
        assertTrue(html.contains("<tr><td>quickstart</td><td>new</td>"), html);
        assertTrue(html.contains("<p>other settings (now &lt;x&gt;): quickstart</p>"), html);
        assertTrue(html.contains("<td>lost-write</td></tr>"), html);
        assertEquals(1, comparison.rows().size(), "the control did not fail");
        Path summary = folder.resolve("summary.md");
        GitHubNotes.summarize(report(Optional.of(comparison)), Map.of("GITHUB_STEP_SUMMARY", summary.toString()));
        assertTrue(Files.readString(summary).contains("| quickstart | new | 0 of 1 (0 %"), Files.readString(summary));
    }

    @Test
    void annotationsAppearOnlyOnGitHub(@TempDir Path folder) throws Exception {
        assertEquals(List.of(), GitHubNotes.annotations(RESULTS, Map.of()));
        List<String> lines = GitHubNotes.annotations(RESULTS, Map.of("GITHUB_ACTIONS", "true"));
        assertEquals(3, lines.size());
        assertTrue(lines.get(0).startsWith("::error title=sunder%3A quickstart seed 2::invalid, expected valid: "));
        assertTrue(lines.get(1).startsWith("::warning title="));
        Path summary = folder.resolve("summary.md");
        GitHubNotes.summarize(report(Optional.empty()), Map.of("GITHUB_STEP_SUMMARY", summary.toString()));
        assertTrue(Files.readString(summary).contains("1 unknown, 1 passed, 2 not run | 1 of 2"));
        assertTrue(Files.readString(summary).contains("\n\nnot shown: 1 failed run\n"));
        assertDescribesTheFailure(Files.readString(summary));
        GitHubNotes.summarize(report(Optional.empty()), Map.of());
    }
}
