package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.ReportFile;
import io.sunder.harness.report.TerminalVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explanation;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The terminal, {@code explain}, the report and a JUnit test's output have the same counts, names and times. */
class OneStoryTest {
    /**
     * 518 records were lost, of which only one had not been read. The leader acknowledged it while it was being killed.
     */
    private static final Path UNCLEAN_ELECTION =
            Path.of("src/test/resources/io/sunder/testkit/corpus/unclean-election.jsonl.zst");

    private static final Pattern LOSS =
            Pattern.compile("([\\d,]+) (?:of [\\d,]+ acknowledged records? w(?:as|ere) lost|lost records)");
    private static final Pattern WHOLE_LOSS =
            Pattern.compile("([\\d,]+) acknowledged records? of \\S+ (?:is|are) missing");
    private static final Pattern EVENT = Pattern.compile("event (\\d+) at (\\d+\\.\\d{3}) s");

    @TempDir
    private Path folder;

    @Test
    void aLossOfRecordsThatWereReadAndOthersHasOneCount() throws IOException {
        requireAgreement(UNCLEAN_ELECTION);

        assertThat(explain(UNCLEAN_ELECTION).story())
                .extracting(TimelineEntry::text)
                .containsExactly(
                        "fault cut (cut 1-to-2, 3-to-2) is requested",
                        "consumer 19 read value 36376 at offset 143",
                        "producer 16 received the acknowledgement of value 36376 at offset 143",
                        "orders-0 has leader 2, epoch 0, ISR 2",
                        "fault crash (kill broker-2) is requested",
                        "consumer 19 read offsets 648 to 659",
                        "broker 3 became leader of orders-0 by an unclean election in epoch 1 at 18.2 s, with log end offset 143",
                        "consumer 19 failed in the operation poll: LogTruncationException: Truncated partitions"
                                + " detected with divergent offsets"
                                + " {orders-0=OffsetAndMetadata{offset=143, leaderEpoch=0, metadata=''}}",
                        "broker 2 truncated orders-0 from 661 to 143 at 38.9 s, when it became follower in epoch 1",
                        "consumer 27 read value 36909 at offset 143");
    }

    @Test
    void aBrokerIsNotGoneBeforeItsLastAcknowledgement() {
        String text = Explainer.explain(UNCLEAN_ELECTION, new Explainer.Query.AtOffset("orders-0", 660))
                .toText(false);

        assertThat(text.substring(text.indexOf("Timeline")))
                .containsSubsequence(
                        "(kill broker-2) is requested", "value 36896 at offset 660", "its process is gone");
        assertThat(text).contains("1 of the 518 lost records is missing from orders-0: offset 660");
    }

    @Test
    void anAllowedLossHasOneFirstLine() {
        Path history = Path.of("../../histories/examples/legal-loss-acks-1.jsonl");
        Explanation explanation = Explainer.explain(
                history, Requirements.CONTRACT, new Explainer.Query.OfAnomaly(Optional.empty(), Optional.empty()), 0);
        String firstLine =
                TerminalVerdict.of(explanation.verdict()).lines(10_000, false).get(0);

        assertThat(firstLine).startsWith("ALLOWED  ");
        assertThat(explanation.toText(false)).startsWith(firstLine);
        assertThat(VerdictText.render(explanation.verdict(), false)).startsWith(firstLine);
    }

    /** Needs {@code sunder selftest save}. */
    @Tag("saved")
    @ParameterizedTest
    @MethodSource("io.sunder.testkit.corpus.CorpusRuns#names")
    void inTheSavedRuns(String name) throws IOException {
        String explained = requireAgreement(CorpusRuns.history(name));

        assertThat(explained).doesNotContainPattern("\\d s +\\d+  producer \\d+ ");
    }

    private static Explanation explain(Path history) {
        return Explainer.explain(history, new Explainer.Query.OfAnomaly(Optional.empty(), Optional.empty()));
    }

    /** Returns the text of {@code explain}, which is empty if there is nothing to explain. */
    private String requireAgreement(Path history) throws IOException {
        Verdict verdict = HistoryCheck.check(history);
        if (verdict.leading().isEmpty()) {
            return "";
        }
        Explanation explanation = explain(history);
        String explained = explanation.toText(true);
        List<String> texts = List.of(
                String.join("\n", TerminalVerdict.of(verdict).lines(10_000, false)),
                VerdictText.render(verdict, false),
                explained,
                Files.readString(ReportFile.write(history, folder.resolve("report.html"))));

        long lost = verdict.guarantees().records().lost();
        for (String text : texts) {
            assertThat(numbers(LOSS, text)).allMatch(count -> count == lost, "the lost records: " + lost);
            assertThat(lost == 0 || !numbers(LOSS, text).isEmpty()).isTrue();
        }
        if (verdict.cleanedRecords().isEmpty()) {
            assertThat(texts.stream().flatMap(text -> numbers(WHOLE_LOSS, text).stream()))
                    .allMatch(count -> count >= lost, "no part of the loss is stated as the whole");
        }
        assertThat(explained).startsWith(texts.get(0).lines().findFirst().orElseThrow());
        assertThat(explanation.story()).hasSizeLessThanOrEqualTo(16);
        requireSameTimes(explanation.timeline(), explained);
        return explained;
    }

    /** A finding has the time that the timeline has for a client's event. */
    private static void requireSameTimes(List<TimelineEntry> timeline, String text) {
        EVENT.matcher(text)
                .results()
                .forEach(cited -> assertThat(timeline)
                        .filteredOn(entry -> entry.event() == Long.parseLong(cited.group(1)))
                        .filteredOn(entry -> entry.kind() == Kind.COMPLETED || entry.kind() == Kind.READ)
                        .extracting(entry -> String.format(Locale.ROOT, "%.3f", entry.time() / 1e9))
                        .allMatch(cited.group(2)::equals, cited.group()));
    }

    private static List<Long> numbers(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> Long.parseLong(found.group(1).replace(",", "")))
                .toList();
    }
}
