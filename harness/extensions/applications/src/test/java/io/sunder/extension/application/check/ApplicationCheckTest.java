package io.sunder.extension.application.check;

import static io.sunder.extension.application.check.ApplicationRun.output;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationCheckTest {
    private static final String WITHOUT_LAST_INPUT =
            "2: end in-0=2\n2: assign-beginning in-0\n2: read in-0 0=10 1=11\n";

    @TempDir
    Path directory;

    /** Returns the findings about the application, and the kinds of the unknown reasons. */
    private String check(ApplicationRun run, List<ApplicationResult> results) throws IOException {
        Verdict verdict = HistoryCheck.check(run.write(directory, results));
        return Stream.concat(
                        verdict.findings().stream()
                                .filter(found -> found.kind().concernsApplication())
                                .map(found -> found.count() + " " + found.kind().json() + " "
                                        + found.anomalyClass().json()),
                        verdict.unknown().stream().map(reason -> reason.kind().json()))
                .collect(Collectors.joining(", "));
    }

    private static ApplicationResult result(String id, String content) {
        return ApplicationResult.of(id).withContent(content);
    }

    @Test
    void oneResultPerInputIsValidInAnyOrder() throws IOException {
        Verdict verdict = HistoryCheck.check(ApplicationRun.of("").write(directory, output(12, 10, 11)));

        assertEquals(Outcome.VALID, verdict.outcome());
        assertEquals(
                "exactly-once application, 2 instances: 3 inputs in in, 3 results in out",
                verdict.application().orElseThrow().describe());
    }

    @Test
    void aMissingResultIsLostOnlyIfTheApplicationFinishedItsInput() throws IOException {
        CatchUp behind = CatchUp.failed(Map.of("in-0", 2L), "no progress");

        assertEquals("1 lost-result violation", check(ApplicationRun.of(""), output(10, 11)));
        assertEquals("application-not-caught-up", check(ApplicationRun.of("").catchUp(behind), output(10, 11)));
        assertEquals(
                "1 lost-result violation, application-not-caught-up",
                check(ApplicationRun.of("").catchUp(behind), output(10)));
    }

    @Test
    void aDuplicateViolatesOnlyExactlyOnce() throws IOException {
        assertEquals("1 duplicate-result violation", check(ApplicationRun.of(""), output(10, 11, 11, 12)));
        assertEquals(
                "1 duplicate-result allowed",
                check(ApplicationRun.of("app.guarantee=at-least-once"), output(10, 11, 11, 12)));
    }

    @Test
    void anInputThatTheLogHasTwiceMayHaveTwoResults() throws IOException {
        String twice = "2: end in-0=4\n2: assign-beginning in-0\n2: read in-0 0=10 1=11 2=12 3=12\n";

        assertEquals("", check(ApplicationRun.of("idempotence=false").finalRead(twice), output(10, 11, 12, 12)));
        assertEquals(
                "1 duplicate-result violation",
                check(ApplicationRun.of("idempotence=false").finalRead(twice), output(10, 11, 12, 12, 12)));
    }

    @Test
    void aResultOfNoInputOrOfAFailedSendIsUnexpected() throws IOException {
        String sent = ApplicationRun.INPUT + "3: send in-0 13\n3: ";

        assertEquals("1 unexpected-result violation", check(ApplicationRun.of(""), output(10, 11, 12, 13)));
        assertEquals(
                "1 unexpected-result violation",
                check(new ApplicationRun("", sent + "fail\n"), output(10, 11, 12, 13)));
    }

    @Test
    void anInputOfUnknownOutcomeHasAResultOnlyIfItFitsIntoTheLog() throws IOException {
        String sent = ApplicationRun.INPUT + "3: send in-0 13 of j\n3: info\n";
        String replaced = sent + "1: send in-0 14 of j @ 4\n";
        String cleaned = "2: end in-0=5\n2: assign-beginning in-0\n2: read in-0 2=12 4=14\n";
        Supplier<ApplicationRun> compacted =
                () -> new ApplicationRun("cleanup-policy=compact", replaced).finalRead(cleaned);

        assertEquals("1 unexpected-result violation", check(new ApplicationRun("", sent), output(10, 11, 12, 13)));
        assertEquals(
                "",
                check(
                        new ApplicationRun("", sent).catchUp(CatchUp.reached(Map.of("in-0", 4L))),
                        output(10, 11, 12, 13)));
        assertEquals("", check(compacted.get(), output(12, 13, 14)));
        assertEquals("1 duplicate-result violation", check(compacted.get(), output(12, 13, 13, 14)));
    }

    @Test
    void aCompactedInputHasAtMostOneResult() throws IOException {
        String cleaned = ApplicationRun.FINAL_READ.replace("0=10 ", "");
        String retried = "1: send in-0 10 of k @ 0\n1: send in-0 11 of k @ 2\n";

        assertEquals("", check(ApplicationRun.of("cleanup-policy=compact").finalRead(cleaned), output(10, 11, 12)));
        assertEquals(
                "2 duplicate-result violation",
                check(ApplicationRun.of("cleanup-policy=compact").finalRead(cleaned), output(10, 10, 10, 11, 12)));
        assertEquals(
                "1 duplicate-result undecided, undecided-anomaly",
                check(
                        new ApplicationRun("cleanup-policy=compact idempotence=false", retried)
                                .finalRead(cleaned.replace("1=11 2=12", "2=11")),
                        output(10, 10, 11)));
    }

    @Test
    void aMissingResultMustFitAnOffsetThatWasCleaned() throws IOException {
        List<ApplicationResult> withoutFirst = output(10, 11, 12).subList(1, 3);
        String undecided = "1 lost-result undecided, undecided-anomaly";

        assertEquals(undecided, check(ApplicationRun.of("retention-ms=1000"), withoutFirst));
        assertEquals(undecided, check(ApplicationRun.of("cleanup-policy=compact"), withoutFirst));
        assertEquals("1 lost-result violation", check(ApplicationRun.of("retention-ms=9000"), withoutFirst));
        assertEquals("1 lost-result violation", check(ApplicationRun.of("retention-ms=1000"), output(11, 12)));
        assertEquals("1 lost-result violation", check(ApplicationRun.of("cleanup-policy=compact"), output(11, 12)));
        assertEquals(
                "1 lost-result violation, " + undecided,
                check(ApplicationRun.of("retention-ms=1000"), output(11, 12).subList(1, 2)));
    }

    @Test
    void inputThatTheBrokerLostMayOrMayNotHaveAResult() throws IOException {
        assertEquals("", check(ApplicationRun.of("").finalRead(WITHOUT_LAST_INPUT), output(10, 11)));
        assertEquals("", check(ApplicationRun.of("").finalRead(WITHOUT_LAST_INPUT), output(10, 11, 12)));
    }

    @Test
    void aLossIsUndecidedIfTheBrokerReusedTheOffset() throws IOException {
        ApplicationRun reused = new ApplicationRun("", ApplicationRun.INPUT + "1: send in-0 13 @ 2\n")
                .finalRead(ApplicationRun.FINAL_READ.replace("2=12", "2=13"));

        assertEquals("1 lost-result undecided, undecided-anomaly", check(reused, output(10, 11, 12)));
    }

    @Test
    void recordedResultsAreComparedAsMultisetsOfContents() throws IOException {
        ApplicationResult a = result("10", "a");
        ApplicationResult b = result("10", "b");
        Function<String, ApplicationRun> run =
                header -> ApplicationRun.of("app.expected=recorded " + header).expects(a, a, b);

        assertEquals("", check(run.apply(""), List.of(b, a, a)));
        assertEquals("1 lost-result violation, 1 duplicate-result violation", check(run.apply(""), List.of(a, b, b)));
        assertEquals("1 unexpected-result violation", check(run.apply(""), List.of(a, a, result("10", "c"))));
        assertEquals("1 unexpected-result violation", check(run.apply(""), List.of(a, a, b, result("11", "a"))));
        assertEquals(
                "", check(ApplicationRun.of("app.expected=recorded").expects(ApplicationResult.of("10")), List.of(b)));
    }

    @Test
    void onlyTheLastResultOfAnAggregateCounts() throws IOException {
        Function<String, ApplicationRun> run =
                finalRead -> ApplicationRun.of("app.expected=recorded app.compare=latest")
                        .finalRead(finalRead)
                        .expects(result("k", "1"), result("k", "3"));
        List<ApplicationResult> tooHigh = List.of(result("k", "3"), result("k", "4"));

        assertEquals("", check(run.apply(ApplicationRun.FINAL_READ), List.of(result("k", "2"), result("k", "3"))));
        assertEquals("1 unexpected-result violation", check(run.apply(ApplicationRun.FINAL_READ), tooHigh));
        assertEquals("1 unexpected-result undecided, undecided-anomaly", check(run.apply(WITHOUT_LAST_INPUT), tooHigh));
        assertEquals(
                "application-not-caught-up",
                check(
                        run.apply(ApplicationRun.FINAL_READ).catchUp(CatchUp.failed(Map.of(), "slow")),
                        List.of(result("k", "2"))));
    }

    @Test
    void theOrderOfAKeyHoldsIfRemovingRepeatsRestoresIt() throws IOException {
        String header = "app.order=per-key app.guarantee=at-least-once";
        List<ApplicationResult> apart = List.of(
                ApplicationResult.of("11").at("out-1", 0),
                ApplicationResult.of("10").at("out-0", 0),
                ApplicationResult.of("12").at("out-0", 1));

        assertEquals("1 reordered-result violation", check(ApplicationRun.of(header), output(10, 12, 11)));
        assertEquals("1 duplicate-result allowed", check(ApplicationRun.of(header), output(10, 12, 11, 12)));
        assertEquals("1 duplicate-result allowed", check(ApplicationRun.of(header), output(10, 11, 12, 10)));
        assertEquals("", check(ApplicationRun.of(header), apart));
        assertEquals(
                "",
                check(
                        new ApplicationRun(header, ApplicationRun.INPUT.replace("12 of k", "12 of j")),
                        output(10, 12, 11)));
    }

    @Test
    void aRunWithoutEvidenceIsUnknown() throws IOException {
        String earlyFault = "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 1\n";

        assertEquals(
                "application-not-tested",
                check(ApplicationRun.of("app.expected=recorded").expects(), List.of()));
        assertEquals(
                "application-not-tested",
                check(new ApplicationRun("", ApplicationRun.INPUT + earlyFault), output(10, 11, 12)));
        assertEquals("results-unavailable", check(ApplicationRun.of("app.expected=recorded"), output(10)));
    }

    @Test
    void manyResultsAreRecordedInChunks() throws IOException {
        int[] ids = IntStream.range(0, 1_203).map(i -> 10 + i % 3).toArray();

        assertEquals("1200 duplicate-result violation", check(ApplicationRun.of(""), output(ids)));
    }

    @Test
    void severalPassesGiveTheSameVerdict() throws IOException, InterruptedException {
        Path file = ApplicationRun.of("app.order=per-key").write(directory, output(12, 10, 10, 99));

        assertEquals(
                HistoryCheck.check(file).toJson(),
                MultiPassCheck.check(HistorySource.of(file), 10, directory, 1, message -> {})
                        .toJson());
    }

    @Test
    void aSliceReproducesALostResultAndNothingElse() throws IOException {
        Path file = ApplicationRun.of("").write(directory, output(10, 12));
        Path slice = directory.resolve("slice.jsonl");

        Slicer.cut(file, Requirements.DEFAULT, new FindingChoice.Named(AnomalyKind.LOST_RESULT, 1), slice);

        List<Findings> violations = HistoryCheck.check(slice).violations();
        assertTrue(violations.size() == 1 && violations.get(0).kind() == AnomalyKind.LOST_RESULT, violations::toString);
    }

    @Test
    void aDeletedRowOfATableEqualsOneThatNeverExisted() throws IOException {
        String header = "app.expected=recorded app.compare=latest";
        ApplicationResult kept = result("j", "1");
        ApplicationResult row = result("k", "1");
        ApplicationResult deleted = result("k", ApplicationResult.TOMBSTONE);

        assertEquals("", check(ApplicationRun.of(header).expects(kept), List.of(kept, row, deleted)));
        assertEquals("", check(ApplicationRun.of(header).expects(kept, row, deleted), List.of(kept)));
        assertEquals(
                "1 unexpected-result violation", check(ApplicationRun.of(header).expects(row, deleted), List.of(row)));
        assertEquals(
                "1 unexpected-result violation", check(ApplicationRun.of(header).expects(row), List.of(row, deleted)));
    }

    @Test
    void theIdOfAnAggregateIsNotTakenForTheNumberOfAnInput() throws IOException {
        ApplicationRun run = ApplicationRun.of("app.expected=recorded app.compare=latest")
                .finalRead(WITHOUT_LAST_INPUT)
                .expects(result("10", "2"));

        assertEquals("1 unexpected-result undecided, undecided-anomaly", check(run, List.of(result("10", "3"))));
    }

    @Test
    void anOrderThatNoTwoResultsHaveIsNotTested() throws IOException {
        String ownKeys = ApplicationRun.INPUT.replace("11 of k", "11 of i").replace("12 of k", "12 of j");
        ApplicationRun otherIds = ApplicationRun.of("app.order=per-key app.expected=recorded")
                .expects(result("a", "1"), result("b", "2"));

        assertEquals(
                "application-not-tested", check(new ApplicationRun("app.order=per-key", ownKeys), output(12, 11, 10)));
        assertEquals("application-not-tested", check(otherIds, List.of(result("b", "2"), result("a", "1"))));
    }

    @Test
    void faultsAfterTheEndOfTheInputTestNothing() throws IOException {
        String begin = "application: {\"kind\":\"instance\",\"instance\":1,\"state\":\"started\"}\n";
        String fault = "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 1\n";
        String last = "1: send in-0 12 of k @ 2\n";
        String first = begin + ApplicationRun.INPUT.replace(last, "");

        assertEquals("application-not-tested", check(new ApplicationRun("", first + last + fault), output(10, 11, 12)));
        assertEquals("", check(new ApplicationRun("", first + fault + last), output(10, 11, 12)));
    }
}
