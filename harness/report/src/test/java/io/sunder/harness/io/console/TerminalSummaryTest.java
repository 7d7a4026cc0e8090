package io.sunder.harness.io.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.harness.report.TerminalVerdict;
import io.sunder.histories.Histories;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalSummaryTest {
    private static final Path EXAMPLES = Path.of("../../histories/examples");
    private static final String LONG =
            "the broker did something wrong ".repeat(30).strip();

    private static TerminalSummary summary() {
        return new TerminalSummary(Colour.RED, "INVALID", "a guarantee was violated");
    }

    private static int rows(List<String> lines, int width) {
        return lines.stream()
                .mapToInt(line -> (line.length() + width - 1) / width)
                .sum();
    }

    @Test
    void aRowOfATableIsNeverShortened() {
        TerminalSummary summary = summary().addRow(Colour.RED, "durability", LONG + " " + LONG + " end");

        assertThat(summary.lines(80, false))
                .hasSizeGreaterThan(TerminalSummary.MAX_ROWS)
                .last()
                .asString()
                .endsWith("wrong end");
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80, 120})
    void anyAmountOfTextFitsAndTheCommandStaysIntact(int width) {
        String command = "sunder explain " + "directory/".repeat(12);
        List<String> lines = summary()
                .add(Rank.OPTIONAL, "workload", LONG)
                .add(Rank.ESSENTIAL, "cause", LONG)
                .add(Rank.ESSENTIAL, "result", "x".repeat(500))
                .addAll(Rank.IMPORTANT, "also", Collections.nCopies(40, LONG), 40)
                .addNext(command, "too long for a comment")
                .lines(width, false);

        assertThat(rows(lines, width)).isEqualTo(TerminalSummary.MAX_ROWS);
        assertThat(lines.get(1)).startsWith("cause     the broker").endsWith(" ...");
        assertThat(lines.get(2)).startsWith("result    xxx");
        assertThat(lines).noneMatch(line -> line.startsWith("workload")).endsWith("next      " + command);
    }

    @Test
    void aVerdictSaysWhatRetentionRemoved() {
        Verdict verdict = HistoryCheck.check(EXAMPLES.resolve("retention.jsonl"));

        assertThat(TerminalVerdict.of(verdict).lines(80, false))
                .contains("cleanup   compaction or retention removed 1 record of orders");
    }

    @Test
    void theCauseIsCompleteBeforeLessImportantStatementsAre() {
        TerminalSummary summary = summary().addAll(Rank.IMPORTANT, "also", Collections.nCopies(8, LONG), 8);
        summary.add(Rank.ESSENTIAL, "cause", "word ".repeat(40) + "end");

        assertThat(summary.lines(80, false))
                .hasSizeLessThanOrEqualTo(TerminalSummary.MAX_ROWS)
                .last()
                .asString()
                .endsWith("word end");
    }

    @Test
    void omittedStatementsAreCountedAndControlCharactersAreEscaped() {
        assertThat(summary()
                        .addAll(Rank.ESSENTIAL, "because", List.of("a\nVALID", "b", "c", "d"), 2)
                        .addNext("sunder run", "again")
                        .lines(80, false))
                .containsExactly(
                        "INVALID  a guarantee was violated",
                        "because   a\\u000aVALID",
                        "          b (and 2 more)",
                        "next      sunder run  # again");
    }

    @Test
    void theVerdictOfEveryExampleIsCompleteAndNamesItsViolations() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            List<Path> histories =
                    files.filter(file -> file.toString().endsWith(".jsonl")).toList();
            assertThat(histories).hasSizeGreaterThan(50);
            for (Path history : histories) {
                Verdict verdict = HistoryCheck.check(history);
                List<String> lines = TerminalVerdict.of(verdict).lines(80, false);

                assertThat(lines).noneMatch(line -> line.endsWith(" ..."));
                assertThat(lines.stream().skip(1)).allMatch(line -> line.length() <= 80);
                assertThat(lines.get(0))
                        .startsWith(
                                verdict.outcome() == Outcome.VALID
                                                && verdict.guarantees()
                                                                .records()
                                                                .lost()
                                                        > 0
                                        ? "ALLOWED  "
                                        : verdict.outcome().name() + "  ");
                verdict.violations()
                        .forEach(found -> assertThat(String.join("\n", lines))
                                .containsPattern(found.kind().guarantee().json() + " +VIOLATED"));
            }
        }
    }

    @Test
    void byDefaultALossFailsAndItsCauseNamesTheSetting() {
        List<String> lines = TerminalVerdict.of(HistoryCheck.check(EXAMPLES.resolve("legal-loss-acks-1.jsonl")))
                .lines(200, false);

        assertThat(lines.get(0)).endsWith("  1 of 3 acknowledged records was lost");
        assertThat(lines).contains("          Your settings allow this: acks=1");
    }

    @Test
    void whatIsAllowedHasARowAfterTheViolations() {
        Verdict verdict = HistoryCheck.check(EXAMPLES.resolve("unclean-election.jsonl"));

        assertThat(String.join("\n", TerminalVerdict.of(verdict).lines(500, false)))
                .containsPattern("\n  durability +VIOLATED .*\n  consistent-reads +allowed .*\n.* not checked");
    }

    @Test
    void anAllowedLossComesFirstInAmberAndOnlyVerboseOutputListsAllGuarantees() {
        Verdict verdict = Histories.check(EXAMPLES.resolve("legal-loss-acks-1.jsonl"), Requirements.CONTRACT);
        TerminalSummary summary = TerminalVerdict.of(verdict);
        List<String> lines = summary.lines(200, false);

        assertThat(summary.lines(200, true).get(0)).startsWith(Colour.YELLOW.paint("ALLOWED", true));
        assertThat(lines.get(0))
                .matches("ALLOWED  the contract allows a loss \\(acks=1\\): 1 of \\d+ acknowledged records was lost");
        assertThat(lines.get(1)).matches("  durability +allowed .*");
        assertThat(lines).anyMatch(line -> line.startsWith("cause     ")).noneMatch(line -> line.contains("atomicity"));
        assertThat(lines).anyMatch(line -> line.matches("  replication +not checked .*"));
        assertThat(TerminalVerdict.of(verdict, List.of(), Decision.of(verdict), true)
                        .lines(200, false))
                .filteredOn(line -> line.matches("  \\S.*"))
                .map(line -> line.strip().split(" ", 2)[0])
                .containsExactlyElementsOf(
                        Stream.of(Guarantee.values()).map(Guarantee::json).toList());
    }
}
