package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdInputStream;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the invariants enter a verdict, and when they do not apply. */
class InvariantCheckTest extends TracedRun {
    @BeforeEach
    void start() {
        trace.state(1, 0, 1, 2, 3);
    }

    private void commitPrematurely() {
        trace.fetch(2, 1, 0, 0, -1);
        reportHighWatermark(1, 0, 10);
    }

    private List<AnomalyKind> violations() {
        return verdict().violations().stream().map(Findings::kind).toList();
    }

    @Test
    void theFirstFaultyStepOfAPartitionPrecedesItsConsequences() throws IOException, InterruptedException {
        history = """
                header
                @1s
                1: send orders-0 10 @ 0
                1: send orders-0 11 @ 1
                2: assign-beginning orders-0
                2: read orders-0 1=11
                """;
        commitPrematurely();
        trace.state(3, 0, 3);

        assertEquals(List.of(AnomalyKind.PREMATURE_COMMIT, AnomalyKind.LOST_WRITE), violations());
        assertEquals(1, verdict().guarantees().records().lost());
        assertEquals(
                List.of(
                        "broker 1 raised the high watermark of orders-0 to 10, although ISR member 2 lacked offsets 0-9"),
                verdict().reasons());
        assertEquals(
                verdict().toJson(),
                MultiPassCheck.check(HistorySource.of(write()), Findings.DEFAULT_EXAMPLES, directory, 1, _ -> {})
                        .toJson());
    }

    @Test
    void aTargetWhoseFollowersDoNotFetchIsNotChecked() {
        reportHighWatermark(1, 0, 10);
        assertLegal();
    }

    @Test
    void aGapBetweenNodesLosesTheEvidence() {
        trace.fetch(2, 1, 0, 0, -1);
        trace.gap(TraceGap.Kind.FRAME, 2, 1);
        commitPrematurely();
        assertLegal();
        assertLost("the trace has a gap from 0.0 s on", verdict());
    }

    @Test
    void aWriteThatCannotBeDecodedLosesTheEvidence() {
        trace.fetch(2, 1, 0, 0, -1);
        trace.gap(TraceGap.Kind.FRAME, TraceBuilder.CLIENT, 1);
        assertLost("the trace has a gap from 0.0 s on", verdict());
    }

    @Test
    void aGapBeforeTheFirstFetchOfAFollowerLeavesReplicationUnchecked() {
        assertNotChecked("the trace has no fetches of followers", verdict());
        trace.gap(TraceGap.Kind.CONNECTION, 2, 1);
        assertNotChecked("the trace has a gap from 0.0 s on", verdict());
    }

    @ParameterizedTest
    @CsvSource({"METADATA", "FRAME"})
    void aGapWithoutMetadataLosesTheEvidence(TraceGap.Kind kind) {
        Path history = write();
        TraceBuilder onlyGap = new TraceBuilder();
        onlyGap.gap(kind, 2, 1);
        onlyGap.write(directory.resolve(TraceFile.NAME));
        assertLost("the trace has a gap", HistoryCheck.check(history));
    }

    @Test
    void aFetchInAnEpochThatTheTraceLacksLosesTheEvidence() {
        trace.fetch(2, 1, 0, 1, -1);
        assertLost("a follower of orders-0 fetched in a leader epoch that the trace does not show", verdict());
    }

    @Test
    void aFollowerWithoutLeaderEpochsCouldNeverBeChecked() {
        trace.fetch(2, 1, 0, -1, -1);
        assertNotChecked("a follower of orders-0", verdict());
    }

    @Test
    void aTraceThatEndsBeforeTheRunLosesTheEvidenceUnlessTheHeaderAllowsThat() {
        commitTen(2, 3);
        assertEquals(
                Status.HELD, verdict().guarantees().of(Guarantee.REPLICATION).status());
        trace.truncate("it is full");
        assertLost("the trace ends at 0.0 s: it is full", verdict());

        headerFields = "\"allow-missing-evidence\":true,";
        assertNotChecked("it is full", verdict());
    }

    @Test
    void theEndOfATraceWithoutFollowersLosesNothing() {
        Path history = write();
        TraceBuilder ofClients = new TraceBuilder();
        ofClients.truncate("it is full");
        ofClients.write(directory.resolve(TraceFile.NAME));
        assertLost("it is full", HistoryCheck.check(history));

        ofClients.produce(1, -1, 5);
        ofClients.write(directory.resolve(TraceFile.NAME));
        assertNotChecked("it is full", HistoryCheck.check(history));
    }

    @Test
    void aFailedObserverLosesTheEvidence() throws IOException {
        commitTen(2, 3);
        Path file = Files.writeString(write(), """
                {"index":0,"time":1,"process":"nemesis","type":"info","f":"evidence-lost","value":{"problems":["it died"]}}
                """, StandardOpenOption.APPEND);
        assertLost("it died", HistoryCheck.check(file));
    }

    @Test
    void aGapOnAClientsConnectionDoesNotMatter() {
        trace.gap(TraceGap.Kind.CONNECTION, TraceBuilder.CLIENT, 1);
        commitPrematurely();
        assertEquals(List.of(AnomalyKind.PREMATURE_COMMIT), violations());
    }

    @Test
    void entriesBeyondTheEndOfTheHistoryAreIgnored() {
        trace.at(100, 1);
        commitPrematurely();
        assertLegal();
    }

    @Test
    void aDeletedTopicIsNoLongerChecked() {
        trace.metadata(new MetadataChange.DeletedTopic("orders"));
        commitPrematurely();
        trace.fetch(2, 1, 0, 1, -1);
        assertLegal();
        assertFalse(verdict().guarantees().of(Guarantee.REPLICATION).describe().contains("leader epoch"));
    }

    @Test
    void aTopicThatAFaultRecreatesIsCheckedUnderTheNameOfItsIncarnation() {
        history = """
        header
        nemesis: recreate-topic f1 begin orders effects topic-deletion=orders-0
                nemesis: recreate-topic f1 witness deleted
                nemesis: recreate-topic f1 end orders
        """;
        commitTen(2, 3);
        trace.at(1_000, 1).metadata(new MetadataChange.DeletedTopic("orders"));
        trace.metadata(new MetadataChange.Partition(
                "orders-0",
                1,
                0,
                0,
                List.of(1, 2, 3),
                List.of(1, 2, 3),
                List.of(),
                List.of(),
                false,
                Optional.empty()));
        trace.fetch(2, 1, 0, 0, -1);
        assertLegal();

        commitPrematurely();
        assertEquals(
                Set.of("orders~2-0"),
                verdict().violations().get(0).byPartition().keySet());
    }

    @Test
    void aPartitionThatIsOlderThanTheTraceIsCheckedFromItsFirstMessages() {
        trace.partition("orders-1").state(1, 4, 1, 2, 3);
        trace.produced(trace.produce(1, -1, 5), 95);
        trace.fetched(trace.fetch(2, 1, 100, 4, 3), 100, batch(100, 109, 4));
        trace.fetch(3, 1, 100, 4, 3);
        assertLegal();

        assertBroken(
                trace.fetched(trace.fetch(2, 1, 110, 4, 4), 110),
                "premature-commit: broker 1 raised the high watermark of orders-1 to 110, although ISR member 3 lacked"
                        + " offsets 100-109");
    }

    @Test
    void oldEpochsAreForgottenWithoutAFalseAlarm() {
        commitTen(2, 3);
        for (int epoch = 1; epoch <= 200; epoch++) {
            int leader = 1 + epoch % 3;
            int end = 10 * epoch;
            trace.state(leader, epoch, 1, 2, 3);
            for (int follower : List.of(1 + (epoch + 1) % 3, 1 + (epoch + 2) % 3)) {
                trace.fetched(trace.fetch(follower, leader, end, epoch, epoch - 1), end, batch(end, end + 9, epoch));
                trace.fetched(trace.fetch(follower, leader, end + 10, epoch, epoch), end);
            }
            reportHighWatermark(leader, epoch, end + 10);
        }
        assertLegal();

        trace.fetch(1, 3, 2005, 200, 200);
        assertEquals(List.of(AnomalyKind.UNSAFE_TRUNCATION), violations());
    }

    @Test
    void aDamagedTraceMakesTheVerdictUnknown() throws IOException {
        Path file = write();
        String summary =
                "{\"summary\":{\"status\":\"complete\",\"reason\":\"\",\"messages\":1,\"folded\":0,\"unparsed\":0,"
                        + "\"unreadable-connections\":0,\"omitted\":0,\"end-nanos\":0}}";
        Files.writeString(
                directory.resolve(TraceFile.NAME), "{\"format\":\"sunder-trace/1\"}\n{\"type\":7}\n" + summary + "\n");
        Verdict verdict = HistoryCheck.check(file);
        assertTrue(verdict.unknownMessages().toString().contains("the protocol trace is damaged"), verdict::toJson);
    }

    @Test
    void anEntryThatCannotBeParsedDoesNotHideAnEarlierViolation() throws IOException {
        commitPrematurely();
        Path history = write();
        Path file = directory.resolve(TraceFile.NAME);
        List<String> lines;
        try (InputStream in = new ZstdInputStream(Files.newInputStream(file))) {
            lines = new ArrayList<>(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
        lines.add(lines.size() - 1, "{\"type\":7}");
        // The run recorded this very trace, so it is not damaged.
        CRC32C checksum = new CRC32C();
        checksum.update(Files.readAllBytes(Files.write(file, lines)));
        String completed = """
                {"index":0,"time":1000000000000,"process":"nemesis","type":"info","f":"trace","value":{"id":"trace","phase":"note","targets":[],"checksum":"crc32c:%08x"}}
                """;
        Files.writeString(history, completed.formatted(checksum.getValue()), StandardOpenOption.APPEND);

        Verdict verdict = HistoryCheck.check(history);

        assertEquals(Verdict.Outcome.INVALID, verdict.outcome(), verdict::toJson);
        assertTrue(verdict.unknownMessages().toString().contains("cannot be read"), verdict::toJson);
    }

    @Test
    void aSliceCannotReproduceABrokenInvariant() {
        commitPrematurely();
        Slicer.SliceException e = assertThrows(
                Slicer.SliceException.class,
                () -> Slicer.cut(
                        write(),
                        Requirements.DEFAULT,
                        new FindingChoice.Named(AnomalyKind.PREMATURE_COMMIT, 1),
                        directory.resolve("s.jsonl")));
        assertTrue(e.getMessage().contains("no protocol trace"));
    }

    private static void assertLost(String reason, Verdict verdict) {
        GuaranteeResult replication = verdict.guarantees().of(Guarantee.REPLICATION);
        assertEquals(Status.UNDECIDED, replication.status());
        assertTrue(replication.summary().contains(reason), replication::summary);
        assertTrue(verdict.unknown().stream().anyMatch(one -> one.kind() == UnknownReason.Kind.EVIDENCE_MISSING));
    }

    private static void assertNotChecked(String reason, Verdict verdict) {
        GuaranteeResult replication = verdict.guarantees().of(Guarantee.REPLICATION);
        assertEquals(Status.NOT_CHECKED, replication.status());
        assertTrue(replication.summary().contains(reason), replication::summary);
    }
}
