package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes results as {@code junit.xml}, in Surefire's format. Each scenario is one test case, so that its name stays the
 * same when the seeds change. A test case fails if a seed has an unexpected verdict, is an error if a seed has no
 * verdict, and is skipped if seeds were not run. The reasons are in the element's text, because GitLab shows only that.
 */
public final class JUnitXml {
    private JUnitXml() {}

    /** The test case of one scenario. Its unexpected results are sorted with failures first. */
    private record ScenarioTest(ScenarioResults all, List<RunSummary> unexpected, long notRun) {
        static ScenarioTest of(String name, CampaignReport report) {
            return new ScenarioTest(
                    ScenarioResults.of(name, report.results()),
                    ScenarioResults.of(name, report.unexpected()).results(),
                    report.plan().notRun(report.results()).stream()
                            .filter(key -> key.scenario().equals(name))
                            .count());
        }

        /** Returns the name of the child element, or an empty string if the test case passed. */
        String element() {
            if (unexpected.isEmpty()) {
                return notRun > 0 ? "skipped" : "";
            }
            return unexpected.get(0).result() == Result.FAILED ? "failure" : "error";
        }
    }

    /** Returns the document. */
    public static String of(CampaignReport report) {
        return of(report, report.decision());
    }

    /** Returns the document of a job that has a decision of its own. Unless that has passed, a test case does not. */
    public static String of(CampaignReport report, Decision decision) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            writeSuite(xml, report, decision);
            xml.writeEndDocument();
            xml.close();
            return text + "\n";
        } catch (XMLStreamException e) {
            throw new IllegalStateException("writing to a string cannot fail", e);
        }
    }

    private static void writeSuite(XMLStreamWriter xml, CampaignReport report, Decision decision)
            throws XMLStreamException {
        List<ScenarioTest> tests = report.plan().entries().stream()
                .map(RunKey::scenario)
                .distinct()
                .map(name -> ScenarioTest.of(name, report))
                .toList();
        List<String> elements =
                new ArrayList<>(tests.stream().map(ScenarioTest::element).toList());
        // CI servers count a skipped test as passed.
        boolean incomplete = decision.result() != Result.PASSED
                && (!report.shortfalls().isEmpty() || report.unexpected().isEmpty());
        if (incomplete) {
            elements.add("error");
        }
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", "sunder");
        xml.writeAttribute("tests", Integer.toString(elements.size()));
        xml.writeAttribute("failures", Integer.toString(Collections.frequency(elements, "failure")));
        xml.writeAttribute("errors", Integer.toString(Collections.frequency(elements, "error")));
        xml.writeAttribute("skipped", Integer.toString(Collections.frequency(elements, "skipped")));
        xml.writeAttribute("time", seconds(report.results()));
        for (ScenarioTest test : tests) {
            writeTestCase(xml, test, report);
        }
        if (incomplete) {
            writeShortfalls(xml, report.shortfalls().isEmpty() ? List.of(decision.sentence()) : report.shortfalls());
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private static void writeTestCase(XMLStreamWriter xml, ScenarioTest test, CampaignReport report)
            throws XMLStreamException {
        int run = test.all.results().size();
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "sunder");
        xml.writeAttribute("name", sanitize(test.all.scenario()));
        xml.writeAttribute("time", seconds(test.all.results()));
        if (!test.unexpected.isEmpty()) {
            RunSummary worst = test.unexpected.get(0);
            String type = Stream.concat(
                            worst.newFindings().stream()
                                    .map(group -> group.signature().anomaly().json()),
                            worst.violations().keySet().stream())
                    .findFirst()
                    .orElse(worst.status());
            xml.writeStartElement(test.element());
            xml.writeAttribute("type", sanitize(type));
            xml.writeAttribute("message", sanitize(worst.reason()));
            xml.writeCharacters(test.unexpected.size() + " of " + run + " seeds did not end as expected\n");
            for (RunSummary result : test.unexpected) {
                xml.writeCharacters("\n" + sanitize(report.describe(result)) + "\n");
            }
            xml.writeEndElement();
        } else if (test.notRun > 0) {
            xml.writeEmptyElement(test.element());
            xml.writeAttribute("message", test.notRun + " of " + (test.notRun + run) + " seeds not run");
        }
        writeOutput(xml, test.all.results(), report);
        xml.writeEndElement();
    }

    /**
     * Writes the findings and what was tested as the test case's output, which CI servers show for passed tests too.
     */
    private static void writeOutput(XMLStreamWriter xml, List<RunSummary> results, CampaignReport report)
            throws XMLStreamException {
        FindingSummary findings = FindingSummary.of(results, report.baseline());
        TestedSummary tested = TestedSummary.of(results);
        if (tested.programs().isEmpty() && findings.sections().isEmpty()) {
            return;
        }
        xml.writeStartElement("system-out");
        xml.writeCharacters(sanitize(
                new GuaranteeSummary(results).damage().map(line -> line + "\n").orElse("")));
        for (String line : findings.lines()) {
            xml.writeCharacters(sanitize(line + "\n"));
        }
        for (String line : tested.warnings()) {
            xml.writeCharacters(sanitize("warning: " + line + "\n"));
        }
        for (String line : tested.programs()) {
            xml.writeCharacters(sanitize("tested: " + line + "\n"));
        }
        xml.writeCharacters("settings that differ from Kafka's defaults:\n");
        xml.writeCharacters(sanitize(String.join("\n", tested.settings()).indent(2)));
        xml.writeEndElement();
    }

    /** Writes an additional test case, so that a CI system that reads only this file does not show a pass. */
    private static void writeShortfalls(XMLStreamWriter xml, List<String> shortfalls) throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "sunder");
        xml.writeAttribute("name", "completeness");
        xml.writeStartElement("error");
        xml.writeAttribute("type", "incomplete");
        xml.writeAttribute("message", sanitize(shortfalls.get(0)));
        xml.writeCharacters(sanitize(String.join("\n", shortfalls)));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String seconds(List<RunSummary> results) {
        return String.format(
                Locale.ROOT,
                "%.3f",
                results.stream().mapToDouble(RunSummary::seconds).sum());
    }

    /** Replaces the characters that XML does not allow. */
    private static String sanitize(String text) {
        return text.replaceAll("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "?");
    }
}
