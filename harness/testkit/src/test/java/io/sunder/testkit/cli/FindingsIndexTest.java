package io.sunder.testkit.cli;

import static io.sunder.testkit.cli.ReferencePagesTest.assertSection;
import static io.sunder.testkit.cli.ReferencePagesTest.row;
import static io.sunder.testkit.cli.ReferencePagesTest.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.baseline.BaselineEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that the index of findings matches their pages; {@code -Dsunder.docs.rewrite=true} regenerates it. */
class FindingsIndexTest {
    private static final Path FINDINGS = Path.of("../../docs/findings");
    private static final List<String> SEVERITIES = List.of("serious", "minor", "undetermined", "by design");
    private static final Pattern HEADER = Pattern.compile("""
            # (?<title>.+)

            - \\*\\*Severity:\\*\\* (?<severity>serious|minor|undetermined|by design)(\\. .+)?
            - \\*\\*Earlier reports:\\*\\* (?<reports>.+)
            - \\*\\*Versions:\\*\\* (?<versions>.+)
            - \\*\\*Real nodes:\\*\\* (?<realNodes>yes|no)(\\. .+)?
            """);

    private record Finding(String severity, String row) {}

    @Test
    void theIndexIsUpToDate() throws IOException {
        List<Finding> findings = new ArrayList<>();
        try (Stream<Path> files = Files.list(FINDINGS)) {
            for (Path page : files.sorted().toList()) {
                if (page.getFileName().toString().startsWith("kafka-")) {
                    findings.add(read(page));
                }
            }
        }
        findings.sort(Comparator.comparingInt(finding -> SEVERITIES.indexOf(finding.severity())));
        Stream<String> rows = findings.stream().map(Finding::row);

        assertSection(
                "findings/README.md",
                "findings",
                table("Finding | Severity | Earlier reports | Versions | Real nodes", rows));
    }

    /** A local ticket is in lower case, unlike one of Kafka's JIRA. */
    @Test
    void everyLocalTicketOfTheBaselineHasAPage() {
        List<String> missing = Baseline.kafka().entries().stream()
                .map(BaselineEntry::ticket)
                .filter(ticket -> ticket.startsWith("kafka-") && !Files.exists(FINDINGS.resolve(ticket + ".md")))
                .toList();

        assertEquals(List.of(), missing, "tickets without a page in " + FINDINGS);
    }

    private static Finding read(Path page) throws IOException {
        Matcher header = HEADER.matcher(Files.readString(page));
        assertTrue(header.lookingAt(), page + " must start with lines that match:\n" + HEADER);
        String link = "[" + header.group("title") + "](" + page.getFileName() + ")";
        String severity = header.group("severity");
        return new Finding(
                severity,
                row(link, severity, header.group("reports"), header.group("versions"), header.group("realNodes")));
    }
}
