package io.sunder.histories.check;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.Histories;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.ExternalRead;
import io.sunder.histories.trace.FinalBatches;
import io.sunder.histories.trace.FinalBatches.Status;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TracedBatch.Kind;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** External clients write to {@code orders-0}, after the first three events of a history whose own partition is a. */
class ExternalWritesTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int ALL = -1;
    private static final String STEADY = "controller: orders-0 1 epoch=0 isr=1,2,3";
    private static final String KILLED = """
            nemesis: kill f1 begin 1
            nemesis: kill f1 witness gone
            controller: orders-0 2 epoch=1 isr=2,3
            nemesis: kill f1 end 1
            """;
    private static final String UNCLEAN = """
            controller: orders-0 1 epoch=0 isr=1
            @1.5s
            controller: orders-0 1 epoch=0 isr=1
            controller: orders-0 2 epoch=1 isr=2
            """;

    private final TraceBuilder trace = new TraceBuilder().at(100, 3);
    private String events = STEADY;
    private String contract = "{}";
    private Status status = Status.COMPLETE;
    private long logStart;
    private boolean required;
    private boolean expected;
    private boolean waived;
    private boolean traced = true;

    @TempDir
    private Path directory;

    @Test
    void survivingRecordsAreCountedInTheHeadline() throws IOException {
        write(ALL, plain(0, 7), 1);
        write(1, plain(3, 8), 1);

        Verdict verdict = check(plain(0, 7), plain(3, 8));

        assertEquals("valid: ", summary(verdict));
        assertTrue(coverage(verdict).endsWith("6 acknowledged records of your clients in orders were checked"));
        assertTrue(verdict.toJson().contains("\"checked\":{\"orders\":6}"));
    }

    @Test
    void aWriteThatWasRefusedAndNeverAcknowledgedIsAWarning() throws IOException {
        for (TracedBatch batch : List.of(plain(0, 7), plain(3, 8))) {
            var refusal = new ProduceApi.Result(trace.partition(), "NOT_ENOUGH_REPLICAS", -1, 0);
            trace.respond(produce(ALL, batch, 1), new ProduceApi.Response(0, List.of(refusal)));
        }
        write(ALL, plain(0, 7), 1);

        Verdict verdict = check(plain(0, 7));

        assertEquals("valid: ", summary(verdict));
        assertTrue(String.join("", verdict.warnings())
                .contains("at least 3 records of your clients in orders got an error"));
    }

    @Test
    void aRunWithoutExternalWritesIsNoPlainValid() throws IOException {
        assertTrue(coverage(check()).contains("only Sunder's own clients were checked"));
    }

    @Test
    void theHeadlineSaysIfAllWritesFollowedTheLastFault() throws IOException {
        events = KILLED;
        trace.at(1100, 8);
        write(ALL, plain(0, 7), 2);

        assertTrue(coverage(check(plain(0, 7))).contains("were checked; NONE met a fault"));
        required = true;
        assertEquals("unknown: ", summary(check(plain(0, 7))));
    }

    @Test
    void expectedWritesMustHaveBeenCompared() throws IOException {
        required = true;
        assertEquals("valid: ", summary(check()));
        expected = true;
        assertEquals("unknown: ", summary(check()));

        write(ALL, plain(0, 7), 1);
        assertEquals("valid: ", summary(check(plain(0, 7))));
        status = Status.DELETED;
        assertEquals("unknown: deleted", summary(check()));
    }

    @Test
    void onlyTheUserCanWaiveTheCheckOfTheirClients() throws IOException {
        required = true;
        expected = true;
        traced = false;
        assertEquals("unknown: no-trace", summary(check()));

        waived = true;
        assertEquals("valid: no-trace", summary(check()));
        assertThat(check().guarantees().waived()).isNotEmpty();
    }

    @Test
    void byDefaultALossWithAcksOneIsAViolation() throws IOException {
        events = KILLED;
        write(1, plain(0, 7), 1);
        write(1, plain(3, 8), 1);
        check(plain(0, 7));

        Verdict verdict = Histories.check(directory.resolve("history.jsonl"));

        assertEquals("invalid: lost-write violation 3", summary(verdict));
        assertEquals(3, verdict.guarantees().records().forbidden());
        assertEquals(Optional.of("Your settings allow this: acks=1"), verdict.responsibility());
    }

    @Test
    void anElectionMayLoseRecordsWithAcksOne() throws IOException {
        events = KILLED;
        write(1, plain(0, 7), 1);
        write(1, plain(3, 8), 1);
        write(1, plain(6, 9), 1);

        Verdict verdict = check(plain(0, 7));

        assertEquals("valid: legal-loss allowed 6", summary(verdict));
        assertEquals(
                "client client-0 wrote offsets 3-8 of orders-0 with acks=1; broker 1 acknowledged them and was killed at"
                        + " 1.0 s before a follower had fetched them; leader 1 changed to 2 at 1.002 s; the final log"
                        + " does not have them",
                verdict.clients().orElseThrow().firstLoss().orElseThrow());
        assertTrue(coverage(verdict).endsWith("were checked, and 6 were LOST"));
        assertTrue(
                verdict.guarantees().headline().startsWith("the contract allows a loss (acks=1): 6 of 10 acknowledged"),
                verdict.guarantees()::headline);
    }

    @Test
    void theExplanationDoesNotDenyAFetchThatTheTraceHas() throws IOException {
        events = KILLED;
        write(1, plain(0, 7), 1);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0, plain(0, 7));

        assertTrue(check().clients().orElseThrow().firstLoss().orElseThrow().contains("killed at 1.0 s; leader 1"));
    }

    @Test
    void recordsWithAcksOneMustSurviveWithoutAnElection() throws IOException {
        write(1, plain(0, 7), 1);

        assertEquals("invalid: lost-write violation 3", summary(check()));
    }

    @Test
    void recordsWithAcksAllMustSurviveACleanElection() throws IOException, InterruptedException {
        events = KILLED;
        write(ALL, plain(0, 7), 1);
        trace.at(1100, 8);
        write(ALL, plain(0, 8), 2);

        Verdict verdict = check(plain(0, 8));

        assertEquals("invalid: lost-write violation 3", summary(verdict));
        HistorySource source =
                HistorySource.of(directory.resolve("history.jsonl")).requiring(Requirements.CONTRACT);
        assertEquals(verdict, MultiPassCheck.check(source, 10, directory, 1, line -> {}));
    }

    @Test
    void theTopicsOwnConfigurationDecidesOnAnUncleanElection() throws IOException {
        events = UNCLEAN;
        trace.at(1001, 4);
        write(ALL, plain(0, 7), 1);
        assertEquals("invalid: lost-write violation 3", summary(check()));

        contract = "{\"unclean-leader-election\":true}";
        assertEquals("valid: legal-loss allowed 3", summary(check()));

        contract = "{}";
        events = UNCLEAN + "contract: orders unclean-leader-election=true";
        assertEquals("invalid: lost-write violation 3", summary(check()));

        events = "contract: orders unclean-leader-election=true\n" + UNCLEAN;
        assertEquals("valid: legal-loss allowed 3", summary(check()));
    }

    @Test
    void anAcknowledgementCountsOnlyIfTheLinkPassedItOn() throws IOException {
        TraceMessage request = produce(1, plain(0, 7), 1);
        trace.next(Handling.DROPPED).produced(request, 0);
        TraceMessage retry = produce(1, plain(0, 7), 1);
        TraceMessage held = trace.next(Handling.HELD).produced(retry, 3);
        assertEquals("valid: ", summary(check()));

        trace.deliver(held, true);
        assertEquals("invalid: lost-write violation 3", summary(check()));
    }

    @Test
    void aRetryThatSurvivesMakesUpForALegalLoss() throws IOException {
        events = KILLED;
        write(1, plain(3, 7), 1);
        trace.at(1100, 8);
        write(1, plain(0, 7), 2);

        assertEquals("valid: ", summary(check(plain(0, 7))));
    }

    @Test
    void aRewrittenBatchIsRecognizedByItsLeaderEpoch() throws IOException {
        events = KILLED;
        trace.state(1, 0, 1, 2, 3);
        write(1, plain(0, 7), 1);
        trace.state(2, 1, 2, 3);

        assertEquals("valid: ", summary(check(plain(0, 99))));
        assertEquals(
                "valid: legal-loss allowed 3", summary(check(new TracedBatch(0, 2, 1, 99, 3, -1, -1, -1, Kind.DATA))));
    }

    @Test
    void anIdempotentBatchMayBeAcknowledgedTwiceButNotStoredTwice() throws IOException {
        write(ALL, numbered(0, 0, Kind.DATA), 1);
        write(ALL, numbered(0, 0, Kind.DATA), 1);
        assertEquals("valid: ", summary(check(numbered(0, 0, Kind.DATA))));

        write(ALL, numbered(3, 0, Kind.DATA), 1);
        assertEquals(
                "invalid: duplicate violation 3", summary(check(numbered(0, 0, Kind.DATA), numbered(3, 0, Kind.DATA))));
    }

    @Test
    void aRetryWithoutIdempotenceIsAnAllowedDuplicate() throws IOException {
        produce(ALL, plain(0, 7), 1);
        write(ALL, plain(3, 7), 1);

        Verdict verdict = check(plain(0, 7), plain(3, 7));

        assertEquals("valid: duplicate allowed 3", summary(verdict));
        assertEquals(List.of("enable.idempotence=false"), verdict.guarantees().allowedBy());
    }

    @Test
    void equalBatchesThatWereBothAcknowledgedOnOneConnectionAreTwoSends() throws IOException {
        write(ALL, plain(0, 7), 1);
        write(ALL, plain(3, 7), 1);

        assertEquals("valid: ", summary(check(plain(0, 7), plain(3, 7))));
    }

    @Test
    void aCommittedTransactionNeedsACommitMarker() throws IOException {
        TracedBatch batch = numbered(0, 0, Kind.TRANSACTIONAL);
        write(ALL, batch, 1);
        end(Action.COMMIT, MessageBody.NO_ERROR);

        assertEquals("valid: ", summary(check(batch, marker(3, Kind.COMMIT))));
        assertEquals("invalid: lost-write violation 3", summary(check(batch, marker(3, Kind.ABORT))));
        assertEquals("unknown: no-marker", summary(check(batch)));
    }

    @Test
    void aCommitDoesNotIncludeAnEarlierAbortedTransaction() throws IOException {
        TracedBatch aborted = numbered(0, 0, Kind.TRANSACTIONAL);
        TracedBatch committed = numbered(4, 3, Kind.TRANSACTIONAL);
        write(ALL, aborted, 1);
        end(Action.COMMIT, "TRANSACTION_ABORTABLE");
        end(Action.ABORT, MessageBody.NO_ERROR);
        write(ALL, committed, 1);
        end(Action.COMMIT, MessageBody.NO_ERROR);

        assertEquals(
                "valid: not-committed",
                summary(check(aborted, marker(3, Kind.ABORT), committed, marker(7, Kind.COMMIT))));
    }

    @Test
    void onlyCompactionMayLeaveAHole() throws IOException {
        write(ALL, plain(0, 7), 1);
        write(ALL, plain(3, 8), 1);
        assertEquals("invalid: lost-write violation 3", summary(check(plain(3, 8))));

        contract = "{\"cleanup-policy\":\"compact\"}";
        assertEquals("valid: deleted", summary(check(plain(3, 8))));
        assertEquals("invalid: lost-write violation 3", summary(check(plain(0, 7))));
    }

    @Test
    void deletedRecordsAndTopicsAreNotLost() throws IOException {
        write(ALL, plain(0, 7), 1);
        write(ALL, plain(3, 8), 1);
        logStart = 3;
        assertEquals("valid: deleted", summary(check(plain(3, 8))));

        logStart = 0;
        trace.metadata(new MetadataChange.DeletedTopic("orders"));
        assertEquals("valid: deleted", summary(check()));
    }

    @Test
    void aWriteAfterTheStartOfTheFinalReadIsNotLost() throws IOException {
        trace.at(5000, 100);
        write(ALL, plain(0, 7), 1);

        assertEquals("valid: after-final-read", summary(check()));
    }

    @Test
    void anUnreadPartitionIsUnknown() throws IOException {
        write(ALL, plain(0, 7), 1);
        status = Status.UNREAD;

        assertEquals("unknown: unread", summary(check()));
    }

    @Test
    void missingEvidenceIsUnknownOnlyIfTheRunRequiresTheCheck() throws IOException {
        traced = false;
        assertEquals("valid: no-trace", summary(check()));
        assertTrue(coverage(check()).contains("NOT checked"));
        required = true;
        assertEquals("unknown: no-trace", summary(check()));

        traced = true;
        produce(0, plain(0, 7), 1);
        assertEquals("unknown: acks-0", summary(check()));
        trace.gap(TraceGap.Kind.CONNECTION, CLIENT, 1);
        required = false;
        assertEquals("valid: incomplete-trace, acks-0", summary(check()));
    }

    @Test
    void writesAfterTheEndOfTheTraceAreUnknownUnlessAnEarlierOneWasLost() throws IOException {
        write(ALL, plain(0, 7), 1);
        trace.truncate("it is full");

        assertEquals("unknown: incomplete-trace", summary(check(plain(0, 7))));
        assertThat(summary(check())).startsWith("invalid");
    }

    @Test
    void onlyALostFrameThatMayBeAWriteIsUnknown() throws IOException {
        write(ALL, plain(0, 7), 1);
        trace.gap(TraceGap.Kind.CONSUMER_FRAME, 1, CLIENT);
        assertEquals("valid: ", summary(check(plain(0, 7))));

        trace.gap(TraceGap.Kind.CONNECTION, CLIENT, 1);
        trace.gap(TraceGap.Kind.FRAME, CLIENT, 1);
        trace.gap(TraceGap.Kind.CONNECTION, CLIENT, 1);
        assertEquals("unknown: incomplete-trace", summary(check(plain(0, 7))));
    }

    @Test
    void aGuaranteeNamesEachUncheckedWriteOnce() throws IOException {
        write(ALL, plain(0, 7), 1);
        status = Status.UNREAD;
        produce(0, plain(0, 7), 1);

        assertThat(check().guarantees().of(Guarantee.DURABILITY).describe())
                .containsOnlyOnce("the final read did not reach the end")
                .containsOnlyOnce("sent with acks=0");
    }

    @Test
    void aPartitionWithSendsInTheHistoryIsNotCheckedTwice() throws IOException {
        trace.partition("a");
        write(ALL, plain(0, 7), 1);

        assertEquals("valid: in-history", summary(check()));
    }

    @Test
    void aClientInATopicOfTheWorkloadIsNamed() throws IOException {
        trace.partition("workload-0");
        write(ALL, plain(0, 7), 1);

        Verdict verdict = check();

        assertEquals("unknown: workload-topic", summary(verdict));
        assertTrue(verdict.unknownMessages().get(0).contains("client client-0 wrote to a topic of Sunder's workload"));
    }

    private static TracedBatch plain(long offset, long checksum) {
        return new TracedBatch(offset, offset + 2, 0, checksum, 3, -1, -1, -1, Kind.DATA);
    }

    private static TracedBatch numbered(long offset, int sequence, Kind kind) {
        return new TracedBatch(offset, offset + 2, 0, 50 + sequence, 3, 42, 0, sequence, kind);
    }

    private static TracedBatch marker(long offset, Kind kind) {
        return new TracedBatch(offset, offset, 0, 1, 1, 42, 0, -1, kind);
    }

    private TraceMessage produce(int acks, TracedBatch batch, int broker) {
        var records = new ProduceApi.Records(trace.partition(), List.of(batch));
        return trace.request(CLIENT, broker, new ProduceApi.Request(acks, 30_000, "", List.of(records)));
    }

    private void write(int acks, TracedBatch batch, int broker) {
        trace.produced(produce(acks, batch, broker), batch.baseOffset());
    }

    private void end(Action action, String error) {
        var step = new TransactionApi.Step(action, "billing", 42, 0, "", List.of());
        trace.respond(
                trace.request(CLIENT, 2, new TransactionApi.Request("EndTxn", List.of(step))),
                new TransactionApi.Response("EndTxn", error, -1, -1, List.of()));
    }

    private Verdict check(TracedBatch... log) throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines(String.join(
                "\n",
                "header",
                STEADY,
                "1: send a 10 @ 0",
                "@1s",
                events,
                "3: end a=1",
                "3: assign-beginning a",
                "3: read a 0=10")));
        lines.add(observed(
                lines.size() - 1,
                ExternalRead.F,
                EventJson.write(new ExternalRead(List.of("workload"), "sunder-", required, expected))));
        long end = log.length == 0 ? 0 : log[log.length - 1].lastOffset() + 1;
        ContractOverrides settings = ContractOverrides.ofJson(JSON.readTree(contract));
        FinalBatches batches = new FinalBatches("orders-0", status, logStart, end, settings, List.of(log));
        lines.add(observed(lines.size() - 1, FinalBatches.F, EventJson.write(batches)));
        if (traced) {
            trace.write(directory.resolve(TraceFile.NAME));
        }
        return Histories.check(
                Files.write(directory.resolve("history.jsonl"), lines),
                Requirements.CONTRACT.allowingMissingEvidence(waived));
    }

    private static String observed(int index, String f, JsonNode value) {
        return "{\"index\":" + index + ",\"time\":2000000000,\"process\":\"observer\",\"type\":\"info\",\"f\":\"" + f
                + "\",\"value\":" + JSON.writeValueAsString(value) + "}";
    }

    /** Returns the outcome, the findings, and the reasons why writes were not checked. */
    private static String summary(Verdict verdict) {
        List<String> parts = verdict.findings().stream()
                .map(found -> found.kind().json() + " " + found.anomalyClass().json() + " " + found.count())
                .collect(Collectors.toCollection(ArrayList::new));
        verdict.clients()
                .orElseThrow()
                .unchecked()
                .forEach(part -> parts.add(part.reason().json()));
        return verdict.outcome().json() + ": " + String.join(", ", parts);
    }

    private static String coverage(Verdict verdict) {
        return verdict.clients().orElseThrow().headline();
    }
}
