package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CaseResult.Meaning;
import java.io.StringWriter;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Results as {@code junit.xml}, in the form that Surefire writes and CI servers read: a test case for each scenario,
 * whose name stays while seeds change from night to night. It fails if a seed's verdict is not the expected one, is an error if one has no
 * verdict, and is skipped if seeds were not run. The reasons are in the element's text, since GitLab reads nothing else.
 */
public final class JUnitXml {
    private JUnitXml() {}

    /** The document. */
    public static String of(CampaignReport report) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            suite(xml, report);
            xml.writeEndDocument();
            xml.close();
            return text + "\n";
        } catch (XMLStreamException e) {
            throw new IllegalStateException("a string writer doesn't fail", e);
        }
    }

    /** @param unexpected the gravest first */
    private record ScenarioTest(String name, List<CaseResult> results, List<CaseResult> unexpected, long notRun) {
        static ScenarioTest of(String name, CampaignReport report) {
            List<CaseResult> results = report.results().stream()
                    .filter(result -> result.key().scenario().equals(name))
                    .toList();
            return new ScenarioTest(
                    name,
                    results,
                    results.stream()
                            .filter(result -> result.meaning() != Meaning.AS_EXPECTED)
                            .sorted(Comparator.comparing(CaseResult::meaning))
                            .toList(),
                    report.plan().notRun(results).stream()
                            .filter(key -> key.scenario().equals(name))
                            .count());
        }

        /** Empty if it passed. */
        String element() {
            if (unexpected.isEmpty()) {
                return notRun > 0 ? "skipped" : "";
            }
            return unexpected.get(0).meaning() == Meaning.FAILED ? "failure" : "error";
        }
    }

    private static void suite(XMLStreamWriter xml, CampaignReport report) throws XMLStreamException {
        List<ScenarioTest> tests = report.plan().cases().stream()
                .map(CampaignCase::scenario)
                .distinct()
                .map(name -> ScenarioTest.of(name, report))
                .toList();
        List<String> elements = tests.stream().map(ScenarioTest::element).toList();
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", "sunder campaign");
        xml.writeAttribute("tests", Integer.toString(tests.size()));
        xml.writeAttribute("failures", Integer.toString(Collections.frequency(elements, "failure")));
        xml.writeAttribute("errors", Integer.toString(Collections.frequency(elements, "error")));
        xml.writeAttribute("skipped", Integer.toString(Collections.frequency(elements, "skipped")));
        xml.writeAttribute("time", seconds(report.results()));
        for (ScenarioTest test : tests) {
            testCase(xml, test, report);
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private static void testCase(XMLStreamWriter xml, ScenarioTest test, CampaignReport report)
            throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "sunder");
        xml.writeAttribute("name", plain(test.name));
        xml.writeAttribute("time", seconds(test.results));
        if (!test.unexpected.isEmpty()) {
            xml.writeStartElement(test.element());
            xml.writeAttribute("type", plain(type(test.unexpected.get(0))));
            xml.writeAttribute("message", plain(test.unexpected.get(0).reason()));
            xml.writeCharacters(
                    test.unexpected.size() + " of " + test.results.size() + " seeds did not end as expected\n");
            for (CaseResult result : test.unexpected) {
                xml.writeCharacters("\n" + plain(report.account(result)) + "\n");
            }
            xml.writeEndElement();
        } else if (test.notRun > 0) {
            xml.writeEmptyElement(test.element());
            xml.writeAttribute(
                    "message", test.notRun + " of " + (test.notRun + test.results.size()) + " seeds not run");
        }
        xml.writeEndElement();
    }

    private static String type(CaseResult result) {
        return result.violations().isEmpty()
                ? result.ending().json()
                : result.violations().keySet().iterator().next();
    }

    private static String seconds(List<CaseResult> results) {
        return String.format(
                Locale.ROOT,
                "%.3f",
                results.stream().mapToDouble(CaseResult::seconds).sum());
    }

    /** Without the characters that XML can't have at all. */
    private static String plain(String text) {
        return text.replaceAll("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "?");
    }
}
