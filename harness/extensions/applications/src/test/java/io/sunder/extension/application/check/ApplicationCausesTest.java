package io.sunder.extension.application.check;

import static io.sunder.extension.application.check.ApplicationRun.OK;
import static io.sunder.extension.application.check.ApplicationRun.output;
import static io.sunder.extension.application.check.ApplicationRun.stored;
import static io.sunder.histories.history.event.ApplicationObservation.InstanceState.KILLED;
import static io.sunder.histories.history.event.ApplicationObservation.InstanceState.PAUSED;
import static io.sunder.histories.history.event.ApplicationObservation.InstanceState.STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explanation;
import io.sunder.histories.explain.MessageList;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationCausesTest {
    private static final int ALL = -1;

    @TempDir
    Path directory;

    private Verdict check(ApplicationRun run, List<ApplicationResult> results) throws IOException {
        return HistoryCheck.check(run.write(directory, results));
    }

    private void assertCause(Mechanism mechanism, String text, ApplicationRun run, List<ApplicationResult> results)
            throws IOException {
        AnomalyExample cause = check(run, results).cause().orElseThrow().example();
        assertEquals(text, cause.explanation());
        assertEquals(Optional.of(mechanism), cause.step().flatMap(FaultyStep::mechanism));
    }

    /** Returns a run in which instance 1 has fetched all input, and has written the first result. */
    private static ApplicationRun begun() {
        return ApplicationRun.of("").fetch(1, 0, 2).produce(1, ALL, 1).produced(OK, 0);
    }

    @Test
    void aCommitBeforeTheResultAndAKill() throws IOException {
        Verdict verdict = check(begun().commit(1, 3).instance(1, KILLED).instance(1, STARTED), output(10));

        assertEquals(
                List.of(
                        "instance 1 committed offset 3 of in-0 before it produced the result for 1, and was killed at 6.0 s"),
                verdict.reasons());
        assertTrue(verdict.guarantees().headline().startsWith("2 results are missing"));
    }

    @Test
    void aSinkStoresItsResults() throws IOException {
        assertCause(
                Mechanism.COMMIT_BEFORE_RESULT,
                "instance 2 committed offset 2 of in-0 before it stored the result for 1, and was killed at 5.0 s",
                ApplicationRun.sink()
                        .fetch(2, 0, 1)
                        .commit(2, 2)
                        .instance(2, KILLED)
                        .fetch(1, 2, 2)
                        .commit(1, 3),
                stored(10, 12));
    }

    @Test
    void onlyCommitsThatTookEffectCount() throws IOException {
        ApplicationRun run = begun().commit("OffsetCommit", 1, 3, "ILLEGAL_GENERATION")
                .commit("TxnOffsetCommit", 1, 3, OK)
                .endTransaction(1, TransactionApi.Action.ABORT)
                .fetch(2, 1, 2)
                .commit("TxnOffsetCommit", 2, 3, OK)
                .endTransaction(2, TransactionApi.Action.COMMIT)
                .instance(2, KILLED);

        assertCause(
                Mechanism.COMMIT_BEFORE_RESULT,
                "instance 2 committed offset 3 of in-0 in a transaction before it produced the result for 1, and was killed at 11.0 s",
                run,
                output(10));
    }

    @Test
    void aKillDoesNotExplainAResultThatLaterOnesOvertook() throws IOException {
        assertCause(
                Mechanism.RESULT_DROPPED,
                "instance 1 committed offset 3 of in-0 and kept running, but never produced the result for 1",
                begun().produce(1, ALL, 1).produced(OK, 1).commit(1, 3).instance(1, KILLED),
                output(10, 12));
    }

    @Test
    void anInputThatIsSkippedAfterAKillHasBothAttemptsInItsCause() throws IOException {
        assertCause(
                Mechanism.SKIPPED_AFTER_RESTART,
                "instance 2 fetched offset 1 of in-0 at 3.0 s and was killed at 4.0 s; instance 1 fetched it again at"
                        + " 5.0 s, and committed offset 3 without its result",
                ApplicationRun.sink()
                        .fetch(2, 0, 1)
                        .instance(2, KILLED)
                        .fetch(1, 0, 2)
                        .commit(1, 3),
                stored(10, 12));
    }

    @Test
    void theShutdownAtTheEndOfTheRunExplainsNothing() throws IOException {
        assertCause(
                Mechanism.RESULT_DROPPED,
                "instance 1 committed offset 3 of in-0 and kept running, but never produced the result for 1",
                begun().commit(1, 3),
                output(10));
    }

    @Test
    void aFailedOrUnansweredWrite() throws IOException {
        String text =
                "instance 1 committed offset 3 of in-0 without a result for 1; its Produce request for out-0 at 5.0 s ";

        assertCause(
                Mechanism.RESULT_WRITE_FAILED,
                text + "failed with NOT_ENOUGH_REPLICAS",
                begun().produce(1, ALL, 2).produced("NOT_ENOUGH_REPLICAS", -1).commit(1, 3),
                output(10));
        assertCause(
                Mechanism.RESULT_WRITE_FAILED,
                text + "got no response",
                begun().produce(1, ALL, 2).commit(1, 3),
                output(10));
        assertCause(
                Mechanism.RESULT_WRITE_FAILED,
                text + "belonged to a transaction that it did not commit",
                begun().produceInTransaction(1, 2)
                        .produced(OK, 1)
                        .commit(1, 3)
                        .endTransaction(1, TransactionApi.Action.ABORT),
                output(10));
    }

    @Test
    void aWriteThatTheLogNoLongerHas() throws IOException {
        Function<Integer, ApplicationRun> run = acks -> begun().produce(1, acks, 1)
                .produced(OK, 1)
                .produce(1, acks, 1)
                .produced(OK, 1)
                .commit(1, 3);
        String text =
                "broker 1 acknowledged offset 1 of out-0 with acks=%s at 5.0 s, and %s; instance 1 committed offset 3 of in-0";

        assertCause(
                Mechanism.RESULT_TRUNCATED,
                text.formatted("1", "the write was later truncated"),
                run.apply(1),
                output(10, 12));
        assertCause(
                Mechanism.RESULT_LOST_BY_BROKER,
                text.formatted("all", "the cluster lost the write"),
                run.apply(ALL),
                output(10, 12));
        assertCause(
                Mechanism.RESULT_UNACKNOWLEDGED,
                "instance 1 committed offset 3 of in-0 although it sent its results with acks=0, so that no broker confirmed the result for 1",
                ApplicationRun.of("").fetch(1, 0, 2).produce(1, 0, 3).commit(1, 3),
                output(10, 12));
    }

    @Test
    void aConsumerThatStartsAtTheEnd() throws IOException {
        assertCause(
                Mechanism.INPUT_SKIPPED,
                "instance 1 committed offset 3 of in-0 although it had not fetched offset 0",
                ApplicationRun.sink().fetch(1, 1, 2).commit(1, 3),
                stored(11, 12));
    }

    @Test
    void aLossWithoutACommitInTheTraceHasNoCause() throws IOException {
        Verdict verdict = check(begun(), output(10, 11));

        assertTrue(verdict.guarantees().headline().startsWith("1 result is missing"));
        assertEquals(Optional.empty(), verdict.cause());
    }

    @Test
    void aResultBeforeTheCommitAndAnInterruption() throws IOException {
        Function<ApplicationRun, ApplicationRun> resumed = run -> run.resume(2, 0)
                .fetch(2, 0, 2)
                .produce(2, ALL, 3)
                .produced(OK, 1)
                .commit(2, 3);
        String text =
                "instance 1 fetched offset 0 of in-0, and %s before it committed that input; instance 2 resumed from offset 0, and the result was produced again, outside a transaction";
        List<ApplicationResult> twice = output(10, 10, 11, 12);

        assertCause(
                Mechanism.RESULT_BEFORE_COMMIT,
                text.formatted("was killed at 5.0 s"),
                resumed.apply(begun().instance(1, KILLED)),
                twice);
        assertCause(
                Mechanism.RESULT_BEFORE_COMMIT,
                text.formatted("was paused at 5.0 s"),
                resumed.apply(begun().instance(1, PAUSED)),
                twice);
        assertCause(
                Mechanism.RESULT_BEFORE_COMMIT, text.formatted("lost the partition"), resumed.apply(begun()), twice);
        assertCause(
                Mechanism.COMMIT_NOT_RETURNED,
                "the coordinator acknowledged offset 1 of in-0 to instance 1, and later did not return it; instance 2 resumed from offset 0",
                resumed.apply(begun().commit(1, 1)),
                twice);
    }

    @Test
    void theCommitOfAnotherGroupIsNotLost() throws IOException {
        ApplicationRun run = ApplicationRun.sink()
                .resume(1, -1)
                .fetch(1, 0, 0)
                .commit(1, 1)
                .resume(2, "h", -1)
                .fetch(2, 0, 2);

        assertCause(
                Mechanism.INPUT_FETCHED_AGAIN,
                "instance 1 fetched offset 0 of in-0 in the group g, and instance 2 fetched it in the group h, and the result was stored again",
                run,
                stored(10, 10, 11, 12));
    }

    @Test
    void aSinkThatStartsAgainFromItsOwnPosition() throws IOException {
        assertCause(
                Mechanism.INPUT_FETCHED_AGAIN,
                "instance 1 fetched offset 0 of in-0, and instance 2 fetched it again at 4.0 s without resuming from a committed offset, and the result was stored again",
                ApplicationRun.sink().fetch(1, 0, 0).fetch(2, 0, 2),
                stored(10, 10, 11, 12));
    }

    @Test
    void aRetryWithoutIdempotence() throws IOException {
        assertCause(
                Mechanism.RETRY_WITHOUT_IDEMPOTENCE,
                "instance 1 sent the result for offset 1 of in-0 again without idempotence, after its Produce request for out-0 at 5.0 s got no response",
                begun().produce(1, ALL, 1).produce(1, ALL, 2).produced(OK, 2).commit(1, 3),
                output(10, 11, 11, 12));
    }

    @Test
    void theResultOfAnAbortedInput() throws IOException {
        ApplicationRun run = new ApplicationRun("", ApplicationRun.INPUT + "3: begin in-0 13\n3: abort in-0 13 @ 3\n")
                .fetch(1, new TracedBatch(3, 3, 0, 0, 1, 9, 0, 0, TracedBatch.Kind.TRANSACTIONAL));
        Verdict verdict = check(run, stored(10, 11, 12, 13));

        assertEquals(
                Optional.of(Mechanism.ABORTED_INPUT_READ),
                verdict.cause().flatMap(cause -> cause.example().step()).flatMap(FaultyStep::mechanism));
        assertEquals(List.of("read-uncommitted"), risks(verdict));
    }

    @Test
    void riskySettingsAreShownAndDoNotChangeTheOutcome() throws IOException {
        Function<String, ApplicationRun> risky = header -> ApplicationRun.of(header)
                .fetch(1, 0, 2)
                .produce(1, 1, 3)
                .produced(OK, 0)
                .commit(1, 3);
        ApplicationRun safe = ApplicationRun.of("")
                .fetch(1, 0, 2)
                .produceInTransaction(1, 3)
                .produced(OK, 0)
                .commit("TxnOffsetCommit", 1, 3, OK);
        Verdict verdict = check(risky.apply(""), output(10, 11, 12));

        assertEquals(Outcome.VALID, verdict.outcome());
        assertEquals(
                List.of("acks-1", "no-idempotence", "results-outside-transactions", "offsets-outside-transactions"),
                risks(verdict));
        assertTrue(VerdictText.render(verdict, false).contains("acks=1 (instance-1 on out)"));
        assertTrue(
                verdict.toJson().contains("\"setting\":\"acks-1\",\"clients\":[\"instance-1\"],\"topics\":[\"out\"]"));
        assertEquals(
                List.of("acks-1", "no-idempotence"),
                risks(check(risky.apply("app.guarantee=at-least-once"), output(10, 11, 12))));
        assertEquals(List.of(), risks(check(safe, output(10, 11, 12))));
    }

    private static List<String> risks(Verdict verdict) {
        return verdict.riskySettings().stream()
                .map(found -> found.kind().json())
                .toList();
    }

    @Test
    void explainShowsTheCommitAndTheKill() throws IOException {
        Path file = begun().commit(1, 3).instance(1, KILLED).write(directory, output(10));

        Explanation explanation =
                Explainer.explain(file, new Explainer.Query.OfAnomaly(Optional.empty(), Optional.empty()));

        assertTrue(
                explanation.timeline().stream().anyMatch(entry -> entry.text().equals("instance 1 was killed")),
                explanation::toString);
        assertTrue(
                explanation.messages().orElseThrow().rows().stream()
                        .anyMatch(row -> row.role() == MessageList.Role.STEP
                                && row.from().equals("instance-1")
                                && row.text().contains("OffsetCommit")),
                explanation::toString);
    }

    @Test
    void manyLossesAreExplainedTogether() throws IOException {
        int count = 500;
        StringBuilder input = new StringBuilder();
        StringBuilder read = new StringBuilder("2: end in-0=" + count + "\n2: assign-beginning in-0\n");
        for (int offset = 0; offset < count; offset++) {
            input.append("1: send in-0 " + offset + " @ " + offset + "\n");
            read.append("2: read in-0 " + offset + "=" + offset + "\n");
        }
        ApplicationRun run = new ApplicationRun("app.writes=out", input.toString())
                .finalRead(read.toString())
                .catchUp(CatchUp.reached(Map.of("in-0", (long) count)));
        for (int offset = 0; offset < count; offset++) {
            run.fetch(1, offset, offset).produce(1, 0, 1).commit(1, offset + 1);
        }

        Verdict verdict = check(run, output());

        assertEquals(
                Optional.of(Mechanism.RESULT_UNACKNOWLEDGED),
                verdict.cause().orElseThrow().example().step().flatMap(FaultyStep::mechanism));
        assertEquals(
                List.of(new OffsetRange(0, count - 1)),
                verdict.leading().orElseThrow().extents().get(0).offsets());
    }
}
