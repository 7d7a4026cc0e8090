package io.sunder.extension.bugs;

import static io.sunder.histories.trace.TransactionApi.Action.ABORT;
import static io.sunder.histories.trace.TransactionApi.Action.COMMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The smallest histories of the shipped bugs that {@link SyntheticRun} cannot express, each with near misses. */
public class ShippedBaselineTest {
    private final List<String> rows = new ArrayList<>();
    private long skippedMs;

    @TempDir
    private Path directory;

    private void add(Object process, String type, String f, String value) {
        rows.add("{'index':%d,'time':%d,'process':%s,'type':'%s','f':'%s','value':%s}\n"
                .formatted(rows.size(), (rows.size() + skippedMs) * 1_000_000L, process, type, f, value));
    }

    private void observe(String f, String state) {
        add("'observer'", "info", f, "{'orders-0':{" + state + "}}");
    }

    private void poll(String records) {
        add(20, "invoke", "poll", "[['poll']]");
        add(20, "ok", "poll", "[['poll',{'orders-0':" + records + "}]]");
    }

    private String ticket(String header, List<DumpedBatch> log) {
        return groups(header, log).get(0).ticket().orElse("new");
    }

    private List<ViolationGroup> groups(String header, List<DumpedBatch> log) {
        CheckedHistory checked =
                SyntheticRun.write(directory, (header + String.join("", rows)).replace('\'', '"'), log);
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(directory)),
                        "synthetic",
                        checked.verdict().provenance());
    }

    @ParameterizedTest
    @CsvSource({
        "orders-0, unassigned-dir, kafka-unassigned-directory",
        "orders-1, unassigned-dir, new",
        "orders-0, log-dirs, new"
    })
    void aMisplacedReplicaIsKnownOnlyIfItWasReassignedAndHasNoDirectory(String moved, String aspect, String expected) {
        add(
                "'nemesis'",
                "info",
                "reassign",
                "{'id':'move','phase':'begin','effects':{'reassignment':['" + moved + "']}}");
        add("'nemesis'", "info", "reassign", "{'id':'move','phase':'end','witness':'moved'}");
        add(
                "'observer'",
                "info",
                "recovery",
                "{'limit-ms':15000,'retry-timeout-ms':2000,'controller':'serving','nodes':[],'partitions':[]}");
        add(
                "'observer'",
                "info",
                "quorum",
                "{'kind':'comparison','agreeing':[1],'differences':[{'broker':2,'of':'" + aspect
                        + "','subject':'orders-0','idle-ms':60000}]}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /**
     * The steps on broker 2: a directory fails (f), a restart (s), a reassignment (r), an empty log (e), a move (m).
     */
    @ParameterizedTest
    @CsvSource({
        "fsre, kafka-unassigned-directory",
        "rfse, kafka-unassigned-directory",
        "sre, new",
        "sfre, new",
        "fse, new",
        "fsr, new",
        "fsres, new",
        "fsrem, new"
    })
    void aMisplacedReplicaIsKnownIfItWasAddedAfterARepair(String steps, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'started'}");
        for (int step = 0; step < steps.length(); step++) {
            switch (steps.charAt(step)) {
                case 'f' -> briefFault("fail-log-dir", "'log-dir-failure':[2]");
                case 'r' -> briefFault("reassign", "'reassignment':['orders-0']");
                case 'e' -> observe("replica", "'replica':2,'role':'follower','epoch':0,'hw':0,'leo':0");
                case 'm' -> observe("replica", "'replica':2,'move-begun':true");
                default -> {
                    add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'exited','cause':'harness'}");
                    add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'started'}");
                }
            }
        }
        misplaceOnBroker2("orders-0");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    private void briefFault(String kind, String effects) {
        for (String phase : List.of("begin", "end")) {
            String value = "{'id':'%s','phase':'%s','effects':{%s},'witness':'seen'}".formatted(kind, phase, effects);
            add("'nemesis'", "info", kind, value);
        }
    }

    private void misplaceOnBroker2(String partitions) {
        add(
                "'observer'",
                "info",
                "recovery",
                "{'limit-ms':15000,'retry-timeout-ms':2000,'controller':'serving','nodes':[],'partitions':[]}");
        add(
                "'observer'",
                "info",
                "quorum",
                "{'kind':'comparison','agreeing':[1],'differences':[{'broker':2,'of':'log-dirs','idle-ms':60000,"
                        + "'misplaced':['" + partitions.replace(" ", "','") + "']}]}");
    }

    /** Broker 1 leads from offset 5 on, and a follower asks it for the end of an epoch. */
    @ParameterizedTest
    @CsvSource({"1, 5, true", "1, 6, false", "2, 5, false"})
    void aLeaderForgetsItsEpochOnlyIfItMovesItsLogBeforeAnAppend(int mover, int endOffset, boolean forgotten) {
        observe("replica", "'replica':1,'role':'leader','epoch':1,'leo':5,'hw':5");
        observe("replica", "'replica':" + mover + ",'moved':true,'leo':" + endOffset);
        CheckedHistory checked =
                SyntheticRun.write(directory, String.join("", rows).replace('\'', '"'), List.of());

        var step = new FaultyStep(0, Long.MAX_VALUE, List.of(0L));
        Violation wrongEnd = new Violation(
                AnomalyKind.WRONG_EPOCH_END, "orders-0", 5, Records.NONE, 0, 2, Optional.of(step), Optional.empty());
        assertEquals(
                forgotten ? 1 : 0,
                new EpochLostInMove()
                        .explain(wrongEnd, new ViolatedRun(checked, Optional.empty()))
                        .count());
    }

    /** Log recovery deletes a segment of a node while the disk of another node, or its own, is failing. */
    private void deleteSegment(String partition, int node, int failingNode, int baseOffset) {
        add(
                "'nemesis'",
                "info",
                "disk-error",
                "{'id':'full','phase':'begin','effects':{'crash':['%d'],'exit':['%d']}}"
                        .formatted(failingNode, failingNode));
        add(
                "'observer'",
                "info",
                "replica",
                "{'%s':{'replica':%d,'truncated-to':%d,'recovery':true}}".formatted(partition, node, baseOffset));
        add("'nemesis'", "info", "disk-error", "{'id':'full','phase':'end','witness':'failed a write'}");
    }

    /** The record at offset 1 is acknowledged, and later replaced. */
    @ParameterizedTest
    @CsvSource({"1, 0, kafka-recovery-deletes-log", "2, 0, new", "1, 2, new"})
    void aDeletedSegmentExplainsALossOnlyIfItsDiskWasFailing(int failingNode, int baseOffset, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[1,1]]]");
        deleteSegment("orders-0", 1, failingNode, baseOffset);
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[1,2]]]");
        poll("[[1,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** Broker 1 exits after the metadata log of some node has lost a segment. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1   | Expected to be Follower, but the current state is UnattachedState                    | kafka-observer-crash-loop
            2   | Expected to be Follower, but the current state is UnattachedState                    | new
            """)
    void aDeletedMetadataSegmentExplainsAnExit(int node, String error, String expected) {
        add("'observer'", "info", "node", "{'node':101,'role':'controller','state':'started'}");
        add("'observer'", "info", "node", "{'node':102,'role':'controller','state':'started'}");
        deleteSegment("__cluster_metadata-0", node, node, 0);
        add("'observer'", "info", "node", "{'node':1,'role':'broker','state':'started'}");
        add(
                "'observer'",
                "info",
                "node",
                "{'node':1,'role':'broker','state':'exited','cause':'self','exception':'" + error + "'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /**
     * Broker 1 acknowledges offset 0, misses epoch 1, and commits the offset in epoch 2, although broker 2 lacks it.
     */
    @ParameterizedTest
    @CsvSource({"1, 0, kafka-missed-epoch", "1, 1, new", "all, 0, new"})
    void aMissedEpochExplainsAnEarlierAcknowledgementOnlyIfTheRecordWasUncommitted(
            String acks, int earlierHighWatermark, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2]");
        observe("replica", "'replica':1,'role':'leader','epoch':0,'leo':0,'hw':0");
        add(1, "invoke", "send", "[['send','orders-0',1]],'acks':'" + acks + "'");
        add(1, "ok", "send", "[['send','orders-0',[0,1]]]");
        observe("replica", "'replica':1,'epoch':0,'leo':1,'hw':" + earlierHighWatermark);
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2]");
        observe("controller", "'leader':2,'epoch':1,'isr':[1,2]");
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':0,'hw':0");
        observe("controller", "'leader':1,'epoch':2,'isr':[1,2]");
        observe("replica", "'replica':1,'role':'leader','epoch':2,'leo':1,'hw':0");
        poll("[[0,1]]");
        observe("controller", "'leader':1,'epoch':2,'isr':[1,2]");
        observe("controller", "'leader':2,'epoch':3,'isr':[1,2]");
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[0,2]]]");
        poll("[[0,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** A batch is {@code value:producerEpoch}, with {@code COMMIT} or {@code ABORT} as the value of a marker. */
    private static DumpedBatch batch(long offset, String text) {
        String[] parts = text.split(":", -1);
        boolean marker = !Character.isDigit(text.charAt(0));
        return new DumpedBatch(
                offset,
                offset,
                offset,
                0,
                7,
                Integer.parseInt(parts[1]),
                0,
                0,
                true,
                marker ? parts[0] + " marker" : "open",
                marker ? Map.of() : Map.of(offset, Long.valueOf(parts[0])));
    }

    public static List<DumpedBatch> dump(String log) {
        String[] batches = log.split(" ", -1);
        return IntStream.range(0, batches.length)
                .mapToObj(i -> batch(i, batches[i]))
                .toList();
    }

    /** One producer commits value 1, aborts value 2 and commits value 3. A consumer reads value 2. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a late commit in transaction version 1 | 1:0 COMMIT:0 2:0 COMMIT:0 3:0 COMMIT:0 | 1  | KAFKA-17754
            a late commit in transaction version 2 | 1:0 COMMIT:1 2:1 COMMIT:1 3:2 COMMIT:3 | 1  | new
            the log is correct, the read is not    | 1:0 COMMIT:0 2:0 ABORT:0 3:0 COMMIT:0  | -1 | new
            no marker while there was no leader    | 1:0 COMMIT:1 2:1 3:2 COMMIT:3          | -1 | KAFKA-20734
            no marker although there was a leader  | 1:0 COMMIT:1 2:1 3:2 COMMIT:3          | 1  | new
            """)
    void theMarkersExplainAnAbortedRead(String name, String log, int leader, String expected) {
        List<String> batches = List.of(log.split(" ", -1));
        retried(new TraceBuilder(), COMMIT).write(directory.resolve(TraceFile.NAME));
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(1, "invoke", "txn", "[['send','orders-0',1]]");
        add(1, "ok", "txn", "[['send','orders-0',[0,1]]]");
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        observe("controller", "'leader':" + leader + ",'epoch':1,'isr':[1]");
        add(1, "fail", "txn", "[['send','orders-0',2]]");
        observe("controller", "'leader':1,'epoch':2,'isr':[1]");
        add(1, "invoke", "txn", "[['send','orders-0',3]]");
        add(1, "ok", "txn", "[['send','orders-0',[" + (batches.size() - 2) + ",3]]]");
        poll("[[0,1],[2,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), dump(log)), name);
    }

    /**
     * A marker of epoch 1 follows a batch of epoch 0. It is the batch's own, unless it ends a transaction of epoch 1.
     */
    @ParameterizedTest
    @CsvSource({"4, 1, KAFKA-20734", "4, 0, new", "5, 1, new"})
    void aMarkerOfAnEpochThatTheProducerUsedShowsThatOneWasSkipped(int version, int epoch, String expected) {
        TraceBuilder trace = new TraceBuilder().version(version);
        var commit = new TransactionApi.Step(TransactionApi.Action.COMMIT, "pay", 7, epoch, "", List.of());
        trace.request(TraceBuilder.CLIENT, 1, new TransactionApi.Request("EndTxn", List.of(commit)));
        trace.write(directory.resolve(TraceFile.NAME));
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        observe("controller", "'leader':-1,'epoch':1,'isr':[1]");
        add(1, "fail", "txn", "[['send','orders-0',2]]");
        observe("controller", "'leader':1,'epoch':2,'isr':[1]");
        poll("[[0,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), dump("2:0 COMMIT:1")));
    }

    /** A producer sends two EndTxn requests. Its aborted transaction is then committed. */
    @ParameterizedTest
    @CsvSource({
        "4, 7, COMMIT, false, HELD,    0,  KAFKA-17754",
        "4, 7, COMMIT, false, DROPPED, 0,  new",
        "4, 7, COMMIT, false, HELD,    6,  new",
        "4, 7, COMMIT, true,  HELD,    0,  new",
        "4, 7, ABORT,  false, HELD,    0,  new",
        "5, 7, COMMIT, false, HELD,    0,  new",
        "4, 8, COMMIT, false, HELD,    0,  new"
    })
    void onlyAnOvertakenEndTxnExplainsAWrongOutcome(
            int version,
            long producerId,
            TransactionApi.Action action,
            boolean answered,
            Handling handling,
            long eventsBefore,
            String expected) {
        TraceBuilder trace =
                new TraceBuilder().version(version).at(0, eventsBefore).next(handling);
        var first = trace.request(TraceBuilder.CLIENT, 1, endTxn(action, producerId));
        if (answered) {
            trace.respond(first, new TransactionApi.Response("EndTxn", "NONE", -1, -1, List.of()));
        }
        trace.request(TraceBuilder.CLIENT, 1, endTxn(action, producerId));
        trace.write(directory.resolve(TraceFile.NAME));
        add(1, "invoke", "txn", "[['send','orders-1',1]]");
        add(1, "ok", "txn", "[['send','orders-1',[0,1]]]");
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        add(1, "fail", "txn", "[['send','orders-0',2]]");
        poll("[[0,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), dump("2:0 COMMIT:0")));
    }

    private static TransactionApi.Request endTxn(TransactionApi.Action action, long producerId) {
        return new TransactionApi.Request(
                "EndTxn", List.of(new TransactionApi.Step(action, "pay", producerId, 0, "", List.of())));
    }

    /** Adds an EndTxn request without a response, and its retry. */
    private static TraceBuilder retried(TraceBuilder trace, TransactionApi.Action action) {
        trace.version(4).request(TraceBuilder.CLIENT, 1, endTxn(action, 7));
        trace.request(TraceBuilder.CLIENT, 1, endTxn(action, 7));
        return trace;
    }

    /** Value 2 is read before its commit is requested. Its marker is at offset 3, and has the right outcome. */
    @ParameterizedTest
    @CsvSource({"4, KAFKA-17754", "3, new"})
    void anEndOffsetShowsThatAMarkerWasEarly(int endOffset, String expected) {
        retried(new TraceBuilder(), COMMIT).write(directory.resolve(TraceFile.NAME));
        add(1, "invoke", "txn", "[['send','orders-0',1]]");
        add(1, "ok", "txn", "[['send','orders-0',[0,1]]],'commit-invoked':" + rows.size());
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        add(2, "invoke", "end-offsets", "['orders-0']");
        add(2, "ok", "end-offsets", "{'orders-0':" + endOffset + "}");
        poll("[[0,1],[2,2]]");
        add(1, "ok", "txn", "[['send','orders-0',[2,2]]],'commit-invoked':" + rows.size());

        assertEquals(expected, ticket(SyntheticRun.header("3.9.1"), dump("1:0 COMMIT:0 2:0 COMMIT:0")));
    }

    /** Value 2 is read before its commit is requested, and only the trace shows how far the log had grown by then. */
    @ParameterizedTest
    @CsvSource({"4, KAFKA-17754", "3, new"})
    void theHighWatermarkOfAFetchResponseShowsThatAMarkerWasEarly(int highWatermark, String expected) {
        TraceBuilder trace = new TraceBuilder();
        trace.fetched(trace.fetch(2, 1, 4, 0, 0), highWatermark);
        retried(trace, COMMIT).write(directory.resolve(TraceFile.NAME));
        add(1, "invoke", "txn", "[['send','orders-0',1]]");
        add(1, "ok", "txn", "[['send','orders-0',[0,1]]],'commit-invoked':" + rows.size());
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        poll("[[0,1],[2,2]]");
        add(1, "ok", "txn", "[['send','orders-0',[2,2]]],'commit-invoked':" + rows.size());

        assertEquals(expected, ticket(SyntheticRun.header("3.9.1"), dump("1:0 COMMIT:0 2:0 COMMIT:0")));
    }

    /**
     * Transaction {@code n} of one producer writes value {@code n}. Each is given as its outcome and the offset that it
     * consumed.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a late commit    | ok:0 fail:1 ok:2 | 1:0 COMMIT:0 2:0 COMMIT:0 3:0 COMMIT:0 | LOST_PROCESSING  | KAFKA-17754
            an abort         | ok:0 fail:1 ok:2 | 1:0 COMMIT:0 2:0 ABORT:0 3:0 COMMIT:0  | LOST_PROCESSING  | new
            of another input | ok:0 fail:0 ok:2 | 1:0 COMMIT:0 2:0 COMMIT:0 3:0 COMMIT:0 | LOST_PROCESSING  | new
            a late abort     | fail:0 ok:0 ok:0 | 1:0 ABORT:0 2:0 ABORT:0 3:0 COMMIT:0   | TWICE_PROCESSED  | KAFKA-17754
            a commit         | fail:0 ok:0 ok:0 | 1:0 ABORT:0 2:0 COMMIT:0 3:0 COMMIT:0  | TWICE_PROCESSED  | new
            """)
    void theMarkersOfTheOutputExplainHowTheInputWasProcessed(
            String name, String transactions, String log, AnomalyKind anomaly, String expected) {
        retried(retried(new TraceBuilder(), COMMIT), ABORT).write(directory.resolve(TraceFile.NAME));
        for (int offset = 0; offset < 3; offset++) {
            add(2, "invoke", "send", "[['send','input-0',1" + offset + "]]");
            add(2, "ok", "send", "[['send','input-0',[" + offset + ",1" + offset + "]]]");
        }
        add(20, "invoke", "poll", "[['poll']]");
        add(20, "ok", "poll", "[['poll',{'input-0':[[0,10],[1,11],[2,12]]}]]");
        int value = 0;
        for (String transaction : transactions.split(" ", -1)) {
            String[] parts = transaction.split(":", -1);
            int consumed = Integer.parseInt(parts[1]);
            String send = "[['poll'],['send','orders-0'," + ++value + "]]";
            add(1, "invoke", "txn", send);
            add(
                    1,
                    parts[0],
                    "txn",
                    (parts[0].equals("ok") ? send.replace("['poll']", "['poll',{}]") : send)
                            + ",'consumed':{'group':'g','input-0':" + List.of(consumed, consumed + 1) + "}");
        }

        assertThat(groups(SyntheticRun.header("3.9.1"), dump(log)))
                .as(name)
                .filteredOn(group -> group.signature().anomaly() == anomaly)
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }

    /** A transaction with an unknown outcome writes value 1 to orders-0, where it is read, and value 2 to orders-1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the abort marker was skipped | -1 | 1:0 3:2 COMMIT:3          | ABORT:1  | KAFKA-20734
            there was a leader           | 1  | 1:0 3:2 COMMIT:3          | ABORT:1  | new
            the markers disagree         | -1 | 1:0 COMMIT:1 3:2 COMMIT:3 | ABORT:1  | new
            a committed record is hidden | -1 | 1:0 3:2 COMMIT:3          | COMMIT:1 | new
            """)
    void aSkippedAbortMarkerExplainsTheMissingRecordOfAnotherPartition(
            String name, int leader, String log, String marker, String expected) throws IOException {
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(1, "invoke", "txn", "[['send','orders-0',1],['send','orders-1',2]]");
        observe("controller", "'leader':" + leader + ",'epoch':1,'isr':[1]");
        add(1, "info", "txn", "[['send','orders-0',[0,1]],['send','orders-1',[0,2]]]");
        observe("controller", "'leader':1,'epoch':2,'isr':[1]");
        add(2, "invoke", "txn", "[['send','orders-1',4]]");
        add(2, "ok", "txn", "[['send','orders-1',[2,4]]]");
        add(20, "invoke", "assign", "['orders-0','orders-1'],'seek-to-beginning?':true");
        add(20, "ok", "assign", "['orders-0','orders-1'],'seek-to-beginning?':true");
        add(20, "invoke", "poll", "[['poll']]");
        add(20, "ok", "poll", "[['poll',{'orders-0':[[0,1]],'orders-1':[[2,4]]}]]");
        SyntheticRun.writeDump(directory, 1, "orders-1", dump("2:0 " + marker + " 4:2 COMMIT:3"));

        assertThat(groups(SyntheticRun.header("4.4.0"), dump(log)))
                .as(name)
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.TORN_TXN)
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }

    /** A transaction with an unknown outcome and its successor consume the same record, and both outputs are read. */
    @ParameterizedTest
    @CsvSource({"-1, KAFKA-20734", "1, new"})
    void aSkippedAbortMarkerExplainsARecordThatSeemsProcessedTwice(int leader, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(2, "invoke", "send", "[['send','input-0',10]]");
        add(2, "ok", "send", "[['send','input-0',[0,10]]]");
        for (int value = 1; value <= 2; value++) {
            add(2 + value, "invoke", "txn", "[['poll'],['send','orders-0'," + value + "]]");
            add(
                    2 + value,
                    value == 1 ? "info" : "ok",
                    "txn",
                    "[['poll',{'input-0':[[0,10]]}],['send','orders-0'," + value
                            + "]],'consumed':{'group':'g','input-0':[0,1]}");
            observe("controller", "'leader':" + (value == 1 ? leader : 1) + ",'epoch':" + value + ",'isr':[1]");
        }
        poll("[[0,1],[1,2]]");

        assertThat(groups(SyntheticRun.header("4.4.0"), dump("1:0 2:2 COMMIT:3")))
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.TWICE_PROCESSED)
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }

    /** The log is empty at the end. The leader of epoch 1 had value 3 at offset 2, in place of the copy of value 2. */
    @ParameterizedTest
    @CsvSource({"2, KAFKA-15591", "0, new"})
    void theLogThatTheLatestLeaderServedExplainsADuplicate(int servingEpoch, String expected) {
        TraceBuilder trace = new TraceBuilder();
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, traced(0, 0, 1), traced(1, 1, 0), traced(2, 1, 1));
        trace.fetched(trace.fetch(1, 3, 2, 1, 0), 2, TraceBuilder.batch(2, 2, 1));
        trace.fetched(trace.fetch(3, 2, 2, servingEpoch, 0), 2, traced(2, 1, 1));
        trace.write(directory.resolve(TraceFile.NAME));
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2,3]");
        add(1, "invoke", "send", "[['send','orders-0',1]],'producer':1");
        add(2, "invoke", "send", "[['send','orders-0',2]],'producer':1");
        poll("[[0,2]]");
        observe("controller", "'leader':3,'epoch':1,'isr':[1,2,3]");
        add(3, "invoke", "send", "[['send','orders-0',3]],'producer':2,'acks':'1','idempotence':false");
        add(3, "ok", "send", "[['send','orders-0',[2,3]]]");
        observe("controller", "'leader':2,'epoch':2,'isr':[1,2,3]");
        add(1, "ok", "send", "[['send','orders-0',[1,1]]]");
        add(2, "ok", "send", "[['send','orders-0',[2,2]]]");

        assertThat(groups(SyntheticRun.header("4.4.0"), List.of()))
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.DUPLICATE)
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }

    private static TracedBatch traced(long offset, int producerEpoch, int sequence) {
        return new TracedBatch(offset, offset, 0, 0, 1, 7, producerEpoch, sequence, TracedBatch.Kind.DATA);
    }

    @Test
    void eachExitOfANodeIsMatchedByItsOwnError() {
        String unattached = "Expected to be Follower, but the current state is UnattachedState(epoch=%d,"
                + " leaderId=OptionalInt[101], votedKey=Optional.empty, voters=[], electionTimeoutMs=956)";
        String fault = "{'id':'f','targets':['broker-2'],'phase':'%s','effects':{'data-loss':[2]},'witness':'lost'}";
        add("'nemesis'", "info", "power-loss", fault.formatted("begin"));
        add("'nemesis'", "info", "power-loss", fault.formatted("end"));
        String inKafka390 = "Expected to be Follower, but the current state is Unattached(epoch=1, votedKey=null)";
        List<String> errors =
                List.of(unattached.formatted(1), unattached.formatted(12), inKafka390, "Unknown topic id");
        for (int i = 0; i < errors.size(); i++) {
            String exit =
                    "{'node':2,'incarnation':%d,'state':'exited','role':'broker','cause':'self','exception':'%s'}";
            add("'observer'", "info", "node", exit.formatted(i + 1, errors.get(i)));
        }

        assertEquals(
                List.of("2 kafka-observer-crash-loop", "1 kafka-observer-crash-loop", "1 new"),
                groups(SyntheticRun.header("4.4.0"), List.of()).stream()
                        .map(group -> group.count() + " " + group.ticket().orElse("new"))
                        .toList());
    }
}
