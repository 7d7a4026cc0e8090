package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The smallest histories of the shipped bugs that {@link SyntheticRun} cannot express, each with near misses. */
class ShippedBaselineTest {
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
        "1, power-loss, 101, kafka-commit-before-fsync",
        "3, power-loss, 101, new",
        "1, kill, 101, new",
        "1, power-loss, 2, new"
    })
    void lostCommittedMetadataIsKnownOnlyIfTheOnlyVoterLostPower(
            int voters, String fault, int victim, String expected) {
        for (int node = 101; node <= 100 + voters; node++) {
            add("'observer'", "info", "node", "{'node':" + node + ",'role':'controller','state':'started'}");
        }
        add("'observer'", "info", "node", "{'node':1,'role':'broker','state':'started'}");
        add("'nemesis'", "info", fault, "{'id':'power','phase':'begin','effects':{'crash':['" + victim + "']}}");
        add("'nemesis'", "info", fault, "{'id':'power','phase':'end'}");
        add(
                "'observer'",
                "info",
                "node",
                "{'node':1,'role':'broker','state':'exited','cause':'self','exception':'The leader requested truncation"
                        + " to offset 7, which is below the current high watermark'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** The record at offset 1 is acknowledged, and later replaced. */
    @ParameterizedTest
    @CsvSource({"1, true, kafka-stale-future-log", "1, false, new", "2, true, new"})
    void onlyAFutureLogThatLackedTheOffsetExplainsItsLoss(int truncatedTo, boolean futureLog, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1]");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[1,1]]]");
        observe("replica", "'replica':1,'truncated-to':" + truncatedTo + ",'leo':3,'future-log':" + futureLog);
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[1,2]]]");
        poll("[[1,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    @ParameterizedTest
    @CsvSource({"true, kafka-unknown-leader-resigns", "false, new"})
    void aLeaderWithoutEndpointsIsKnownOnlyIfTheVotersChanged(boolean changed, String expected) {
        add("'observer'", "info", "quorum", "{'kind':'voters','offset':1,'voters':[101,103]}");
        if (changed) {
            add("'observer'", "info", "quorum", "{'kind':'voters','offset':9,'voters':[101,102,103]}");
        }
        add(
                "'observer'",
                "info",
                "node",
                "{'node':103,'role':'controller','state':'exited','cause':'self','exception':'Unknown leader endpoints"
                        + " (Endpoints(endpoints={})) after request or response with leader (102)'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Unexpected acknowledgement from non-voter 102 | LED_WITH_STALE_VOTERS | kafka-removed-voter-ack
            Expected to be Follower, but the current state is Unattached | LED_WITH_STALE_VOTERS | kafka-observer-crash-loop
            The leader requested truncation to offset 7, which is below the current high watermark | LED_WITH_STALE_VOTERS | kafka-voters-lost
            The leader requested truncation to offset 7, which is below the current high watermark | AFTER_CRASH | new
            Unexpected acknowledgement from non-voter 102 | FLUSH_FAILED_AFTER_MOVE | new
            An error that no entry has | LED_WITH_STALE_VOTERS | new
            """)
    void theStateOfTheQuorumDoesNotHideAnExitWithAKnownError(String error, Fact fact, String expected) {
        Signature signature = new Signature(
                AnomalyKind.NODE_EXIT,
                Set.of(Fact.AFTER_VOTER_CHANGE, Fact.VOTERS_IN_TRUNCATED_RANGE, fact),
                Optional.of(error));
        ViolationGroup exit = new ViolationGroup(signature, 1, List.of("broker-2"), Optional.empty());
        CheckedHistory checked = new SyntheticRun("1:0:0").writeTo(directory);

        assertEquals(
                expected,
                Baseline.kafka()
                        .classify(List.of(exit), "synthetic", checked.verdict().provenance())
                        .get(0)
                        .ticket()
                        .orElse("new"));
    }

    /** The record at offset 1, the only one of its key, is acknowledged. A poll after a power failure skips it. */
    private void skipAfterPowerLoss(int victim, int recoveredEnd) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2,3]");
        for (int offset = 0; offset < 3; offset++) {
            add(1, "invoke", "send", "[['send','orders-0'," + offset + "]],'record-keys':['k" + offset + "']");
            add(1, "ok", "send", "[['send','orders-0',[" + offset + "," + offset + "]]]");
        }
        add(
                "'nemesis'",
                "info",
                "power-loss",
                "{'id':'power','phase':'begin','effects':{'data-loss':[" + victim + "]}}");
        add("'nemesis'", "info", "power-loss", "{'id':'power','phase':'end','witness':'lost bytes'}");
        observe("replica", "'replica':1,'role':'leader','epoch':0,'hw':0,'leo':" + recoveredEnd);
        poll("[[0,0],[2,2]]");
    }

    private static List<DumpedBatch> logWithOffsets(long... offsets) {
        return IntStream.range(0, offsets.length)
                .mapToObj(i -> new DumpedBatch(
                        i, offsets[i], offsets[i], 0, -1, -1, -1, 0, true, "", Map.of(offsets[i], offsets[i])))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1, 2, kafka-segment-gap", "2, 2, new", "1, 1, new"})
    void aGapIsKnownOnlyIfTheBrokerRestartedBeyondItAfterALossOfData(int victim, int recoveredEnd, String expected) {
        skipAfterPowerLoss(victim, recoveredEnd);

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), logWithOffsets(0, 2)));
    }

    @ParameterizedTest
    @CsvSource({"true, kafka-segment-gap", "false, new"})
    void aGapInACompactedLogIsKnownOnlyIfNoOtherReplicaHasOne(boolean kept, String expected) throws IOException {
        skipAfterPowerLoss(1, 2);
        SyntheticRun.writeDump(directory, 2, logWithOffsets(0, 1, 2));
        SyntheticRun.writeDump(directory, 3, kept ? logWithOffsets(0, 1, 2) : logWithOffsets(0, 2));
        String header =
                SyntheticRun.header("4.4.0").replace("'tested'", "'contract':{'cleanup-policy':'compact'},'tested'");

        assertEquals(expected, ticket(header, logWithOffsets(0, 2)));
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

    /** A broker begins (b) and completes (c) moves of orders-0. Broker 2 then has misplaced replicas. */
    @ParameterizedTest
    @CsvSource({
        "2, bcbc, orders-0, kafka-unreported-move",
        "2, bbc, orders-0, kafka-unreported-move",
        "2, bc, orders-0, new",
        "2, bcbcb, orders-0, new",
        "1, bcbc, orders-0, new",
        "2, bcbc, orders-0 orders-1, new"
    })
    void aMisplacedReplicaIsKnownOnlyIfTheLastOfSeveralMovesWasCompleted(
            int broker, String steps, String misplaced, String expected) {
        for (int step = 0; step < steps.length(); step++) {
            String field = steps.charAt(step) == 'b' ? "move-begun" : "moved";
            observe("replica", "'replica':" + broker + ",'at':" + step + ",'" + field + "':true");
        }
        misplaceOnBroker2(misplaced);

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** The steps on broker 2: a directory fails (f), a restart (s), a reassignment (r), an empty log (e), a move (m). */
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

    @ParameterizedTest
    @CsvSource({
        "1, true, cleaner-offset-checkpoint, kafka-dir-fails-at-startup",
        "1, false, cleaner-offset-checkpoint, new",
        "2, true, cleaner-offset-checkpoint, new",
        "1, true, replication-offset-checkpoint, new"
    })
    void anExitInTheCleanerIsKnownOnlyIfADirectoryFailedDuringThatStart(
            int failing, boolean afterStart, String file, String expected) {
        observe("controller", "'leader':2,'epoch':0,'isr':[2]");
        if (!afterStart) {
            briefFault("fail-log-dir", "'log-dir-failure':[" + failing + "]");
        }
        add("'observer'", "info", "node", "{'node':1,'role':'broker','state':'started'}");
        if (afterStart) {
            briefFault("fail-log-dir", "'log-dir-failure':[" + failing + "]");
        }
        add(
                "'observer'",
                "info",
                "node",
                "{'node':1,'role':'broker','state':'exited','cause':'self','exception':'Error starting LogManager"
                        + " | Caused by: java.nio.file.FileSystemException: disk-b/" + file + ": Not a directory'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** Broker 1 starts at 1 ms, and exits at 3 ms. */
    @ParameterizedTest
    @CsvSource({
        "1, 2, DirectoryNotEmptyException, kafka-leftover-future-log",
        "2, 2, DirectoryNotEmptyException, new",
        "1, 0, DirectoryNotEmptyException, new",
        "1, 2, NoSuchFileException, new"
    })
    void aFailedRenameIsKnownOnlyIfThatStartFoundBothLogsInOneDirectory(
            int broker, int foundMs, String exception, String expected) {
        observe("controller", "'leader':2,'epoch':0,'isr':[2]");
        add("'observer'", "info", "node", "{'node':1,'role':'broker','state':'started'}");
        observe("replica", "'replica':" + broker + ",'at':" + foundMs * 1_000_000 + ",'promotion-blocked':true");
        add(
                "'observer'",
                "info",
                "node",
                "{'node':1,'role':'broker','state':'exited','cause':'self','exception':'Error while renaming dir"
                        + " | Caused by: java.nio.file." + exception + ": data/disk-a/orders-0'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** A broker moves a log that ends at offset 6. Broker 2 then fails to flush, and loses both its directories. */
    @ParameterizedTest
    @CsvSource({"4.1.1, 2, 6, KAFKA-19571", "4.1.1, 2, 7, new", "4.1.1, 1, 6, new", "4.4.0, 2, 6, new"})
    void aFailedDirectoryIsKnownOnlyAfterAFlushOfMovedOffsets(String version, int mover, int flushed, String expected) {
        add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'started'}");
        observe("replica", "'replica':" + mover + ",'moved':true,'leo':6");
        observe("replica", "'replica':2,'failed-flush':" + flushed);
        add("'observer'", "info", "node", "{'node':2,'state':'log-dir-offline','log-dir':'disk-a'}");
        add(
                "'observer'",
                "info",
                "node",
                "{'node':2,'role':'broker','state':'exited','cause':'self','exception':'ERROR Shutdown broker because"
                        + " all log dirs in disk-a, disk-b have failed'}");

        assertThat(groups(SyntheticRun.header(version), List.of()))
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected, expected);
    }

    /** Broker 2 fails to flush some time after a move, and loses a directory. A replica then stays outside the ISR. */
    @ParameterizedTest
    @CsvSource({
        "60000, 2, false, false, kafka-flush-after-deletion, kafka-flush-after-deletion",
        "50000, 2, false, false, new, new",
        "60000, 3, false, false, kafka-flush-after-deletion, new",
        "60000, 2, true, false, kafka-flush-after-deletion, new",
        "60000, 2, false, true, kafka-flush-after-deletion, new",
    })
    void aFlushOfADeletedLogExplainsOnlyTheReplicasThatStayOffline(
            long delayMs, int stalled, boolean online, boolean restarted, String ofDirectory, String ofStall) {
        add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'started'}");
        observe("replica", "'replica':2,'moved':true,'leo':6");
        skippedMs += delayMs;
        observe("replica", "'replica':2,'failed-flush':6");
        add("'observer'", "info", "node", "{'node':2,'state':'log-dir-offline','log-dir':'disk-a'}");
        if (restarted) {
            add("'observer'", "info", "node", "{'node':2,'role':'broker','state':'started'}");
        }
        add(
                "'observer'",
                "info",
                "recovery",
                "{'limit-ms':15000,'retry-timeout-ms':2000,'controller':'serving','nodes':[],'partitions':[{"
                        + "'partition':'orders-0','recovered':false,'leader':1,'idle-ms':15000,'replicas':["
                        + "{'node':1,'in-sync':true,'leo':9,'idle-ms':15000},"
                        + "{'node':4,'in-sync':true,'leo':9,'idle-ms':15000},"
                        + "{'node':" + stalled + ",'in-sync':false," + (online ? "'leo':6," : "")
                        + "'idle-ms':15000}]}]}");

        assertThat(groups(SyntheticRun.header("4.4.0"), List.of()))
                .extracting(group -> group.signature().anomaly().json() + " "
                        + group.ticket().orElse("new"))
                .containsExactlyInAnyOrder("offline-log-dir " + ofDirectory, "no-progress " + ofStall);
    }

    /** Broker 1 has five records. It becomes a follower during the failure of a directory, and exits after that. */
    @ParameterizedTest
    @CsvSource({
        "1, 0, orders-0, kafka-recreated-replica",
        "2, 0, orders-0, new",
        "1, 5, orders-0, new",
        "1, 0, orders-1, new"
    })
    void aDuplicateLogIsKnownOnlyIfItWasCreatedWhileADirectoryWasFailing(
            int failing, int logEnd, String duplicate, String expected) {
        observe("controller", "'leader':2,'epoch':0,'isr':[1,2]");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        observe("replica", "'replica':1,'leo':5");
        String fault = "{'id':'disk','phase':'%s','effects':{'log-dir-failure':[" + failing + "]},'witness':'failed'}";
        add("'nemesis'", "info", "fail-log-dir", fault.formatted("begin"));
        observe("replica", "'replica':1,'role':'follower','epoch':0,'hw':0,'leo':" + logEnd);
        add("'nemesis'", "info", "fail-log-dir", fault.formatted("end"));
        add("'observer'", "info", "node", "{'node':1,'role':'broker','state':'started'}");
        add(
                "'observer'",
                "info",
                "node",
                "{'node':1,'role':'broker','state':'exited','cause':'self','exception':'Duplicate log directories for "
                        + duplicate + " are found'}");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** Broker 1 leads from offset 5 on, and a follower asks it for the end of an epoch. */
    @ParameterizedTest
    @CsvSource({"1, 5, true", "1, 6, false", "2, 5, false"})
    void aLeaderForgetsItsEpochOnlyIfItMovesItsLogBeforeAnAppend(int mover, int endOffset, boolean forgotten) {
        observe("replica", "'replica':1,'role':'leader','epoch':1,'leo':5,'hw':5");
        observe("replica", "'replica':" + mover + ",'moved':true,'leo':" + endOffset);
        CheckedHistory checked =
                SyntheticRun.write(directory, String.join("", rows).replace('\'', '"'), List.of());

        assertEquals(
                forgotten,
                LogDirFacts.movedInEmptyEpoch(checked.history().cluster().replicas(), "orders-0", Long.MAX_VALUE));
    }

    /** The batch at offset 0 is appended again at offset 1. */
    @ParameterizedTest
    @CsvSource({"1, 1, kafka-deleted-producer-state", "0, 1, new", "1, 2, new"})
    void aRepeatedSequenceIsKnownOnlyIfItsLeaderReloadedAfterADeletion(
            int deletedBefore, int truncating, String expected) {
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2,3]");
        add(1, "invoke", "send", "[['send','orders-0',7]]");
        poll("[[0,7]]");
        add(
                "'nemesis'",
                "info",
                "delete-records",
                "{'id':'delete','phase':'begin','effects':{'record-deletion':[{'partition':'orders-0','before':%d}]}}"
                        .formatted(deletedBefore));
        add("'nemesis'", "info", "delete-records", "{'id':'delete','phase':'end','witness':'deleted'}");
        observe("replica", "'replica':" + truncating + ",'truncated-to':1");
        add(1, "ok", "send", "[['send','orders-0',[1,7]]]");
        poll("[[1,7]]");
        List<DumpedBatch> log = List.of(
                new DumpedBatch(0, 0, 0, 0, 5, 0, 0, 0, true, "", Map.of(0L, 7L)),
                new DumpedBatch(1, 1, 1, 0, 5, 0, 0, 0, true, "", Map.of(1L, 7L)));

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), log));
    }

    @ParameterizedTest
    @CsvSource({"101, kafka-removed-leader", "102, new"})
    void aRemovedLeaderIsKnownOnlyIfItReportedItsRemoval(int reporter, String expected) {
        add("'observer'", "info", "quorum", "{'kind':'voters','offset':9,'voters':[102,103]}");
        add(
                "'observer'",
                "info",
                "quorum",
                "{'kind':'leader','controller':" + reporter + ",'epoch':1,'voters':[102,103]}");
        for (String type : List.of("invoke", "ok")) {
            add("'observer'", "info", "quorum", "{'kind':'write','controller':101,'create':[1],'type':'" + type + "'}");
        }

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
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

    /** After a deletion in a metadata log, an epoch gets a second leader, and a committed offset goes back. */
    @ParameterizedTest
    @CsvSource({"101, true, kafka-recovery-deletes-log", "101, false, new", "1, true, new"})
    void aDeletedSegmentExplainsLaterElectionsOnlyIfTheQuorumForgotMetadata(int node, boolean forgot, String expected) {
        add("'observer'", "info", "node", "{'node':101,'role':'controller','state':'started'}");
        String write = "{'kind':'write','controller':101,'create':[%d],'delete':[],'type':'%s'}";
        add("'observer'", "info", "quorum", write.formatted(1, "invoke"));
        add("'observer'", "info", "quorum", write.formatted(1, "ok"));
        observe("controller", "'leader':1,'epoch':1,'isr':[1]");
        add(20, "invoke", "commit", "{'orders-0':4},'group':'g'");
        add(20, "ok", "commit", "{'orders-0':4},'group':'g'");
        deleteSegment("__cluster_metadata-0", node, node, 0);
        observe("controller", "'leader':2,'epoch':1,'isr':[2]");
        add("'observer'", "info", "quorum", write.formatted(2, "invoke"));
        add("'observer'", "info", "quorum", "{'kind':'read','broker':1,'keys':" + (forgot ? "[2]}" : "[1,2]}"));
        add(21, "invoke", "committed-offsets", "{'orders-0':null},'group':'g'");
        add(21, "ok", "committed-offsets", "{'orders-0':3},'group':'g'");

        List<ViolationGroup> groups = groups(SyntheticRun.header("4.4.0"), List.of());
        for (AnomalyKind kind : List.of(AnomalyKind.EPOCH_FORK, AnomalyKind.LOST_COMMIT)) {
            assertEquals(
                    List.of(expected),
                    groups.stream()
                            .filter(group -> group.signature().anomaly() == kind)
                            .map(group -> group.ticket().orElse("new"))
                            .toList(),
                    kind.toString());
        }
    }

    /** Broker 1 exits after the metadata log of some node has lost a segment. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1   | Expected to be Follower, but the current state is UnattachedState                    | kafka-observer-crash-loop
            2   | Expected to be Follower, but the current state is UnattachedState                    | new
            101 | The leader requested truncation to offset 0, which is below the current high watermark | kafka-recovery-deletes-log
            2   | The leader requested truncation to offset 0, which is below the current high watermark | new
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

    /** Broker 1 returns offsets 4 and 5 with the high watermark 5. Another value is later read at offset 5. */
    @ParameterizedTest
    @CsvSource({"1, 5, kafka-read-after-move", "1, 4, new", "2, 5, new"})
    void onlyAHighWatermarkFromBeforeAMoveExplainsAnEarlyRead(int mover, int logEndAtMove, String expected) {
        TraceBuilder trace = new TraceBuilder().at(3, 3);
        trace.fetched(trace.fetch(TraceBuilder.CLIENT, 1, 4, 0, -1), 5, TraceBuilder.batch(4, 5, 0));
        trace.write(directory.resolve(TraceFile.NAME));
        observe("controller", "'leader':1,'epoch':0,'isr':[1,2]");
        observe("replica", "'replica':" + mover + ",'moved':true,'leo':" + logEndAtMove);
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        poll("[[5,1]]");
        observe("controller", "'leader':2,'epoch':1,'isr':[1,2]");
        add(2, "invoke", "send", "[['send','orders-0',2]]");
        add(2, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), List.of()));
    }

    /** Broker 1 acknowledges offset 0, misses epoch 1, and commits the offset in epoch 2, although broker 2 lacks it. */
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

    private static List<DumpedBatch> dump(String log) {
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

    /** A transaction stays open at offset 0, and its producer then fails for 200 s while another one is served. */
    @ParameterizedTest
    @CsvSource({"32766, 4.0.0, KAFKA-19367", "32765, 4.0.0, new", "32766, 4.1.1, new"})
    void onlyTheLastEpochExplainsATransactionThatIsNeverFenced(int epoch, String version, String expected) {
        add(1, "invoke", "txn", "[['send','orders-0',1]]");
        add(1, "fail", "txn", "[['send','orders-0',1]]");
        for (int round = 1; round <= 20; round++) {
            skippedMs += 10_000;
            add(2, "invoke", "send", "[['send','orders-0',1" + round + "]]");
            add(2, "ok", "send", "[['send','orders-0',[" + round + ",1" + round + "]]]");
            add(3, "invoke", "send", "[['send','orders-0',5" + round + "]]");
            add(3, "fail", "send", "[['send','orders-0',5" + round + "]]");
        }
        add(4, "invoke", "end-offsets", "['orders-0']");
        add(4, "ok", "end-offsets", "{'orders-0':0}");

        assertThat(groups(SyntheticRun.header(version), dump("1:" + epoch)))
                .extracting(group -> group.signature().anomaly().json() + " "
                        + group.ticket().orElse("new"))
                .containsExactlyInAnyOrder("hanging-transaction " + expected, "no-progress " + expected);
    }

    /** The transactions of a client without a subscription commit the offsets from 2 on. */
    @ParameterizedTest
    @CsvSource({"1, null, 4.0.0, KAFKA-19163", "1, null, 4.1.1, new", "1, 1, 4.0.0, new", "2, null, 4.0.0, new"})
    void onlyAGroupWithoutOtherOffsetsIsDeletedDuringATransaction(
            int transactions, String returned, String version, String expected) {
        for (int offset = 2; offset < 2 + transactions; offset++) {
            add(1, "invoke", "txn", "[]");
            add(1, "ok", "txn", "[],'consumed':{'group':'g','orders-0':" + List.of(offset - 1, offset) + "}");
        }
        add(2, "invoke", "committed-offsets", "{'orders-0':null},'group':'g'");
        add(2, "ok", "committed-offsets", "{'orders-0':" + returned + "},'group':'g'");

        assertEquals(expected, ticket(SyntheticRun.header(version), List.of()));
    }

    /** The aborted transaction is the only one of its producer epoch in this partition. */
    @ParameterizedTest
    @CsvSource({"4, 7, KAFKA-17754", "5, 7, new", "4, 8, new"})
    void theVersionOfEndTxnShowsThatAnEpochIsShared(int version, long producerId, String expected) {
        TraceBuilder trace = new TraceBuilder().version(version);
        var commit = new TransactionApi.Step(TransactionApi.Action.COMMIT, "pay", producerId, 0, "", List.of());
        trace.request(TraceBuilder.CLIENT, 1, new TransactionApi.Request("EndTxn", List.of(commit)));
        trace.write(directory.resolve(TraceFile.NAME));
        add(1, "invoke", "txn", "[['send','orders-1',1]]");
        add(1, "ok", "txn", "[['send','orders-1',[0,1]]]");
        add(1, "invoke", "txn", "[['send','orders-0',2]]");
        add(1, "fail", "txn", "[['send','orders-0',2]]");
        poll("[[0,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("4.4.0"), dump("2:0 COMMIT:0")));
    }

    /** Value 2 is read before its commit is requested. Its marker is at offset 3, and has the right outcome. */
    @ParameterizedTest
    @CsvSource({"4, KAFKA-17754", "3, new"})
    void anEndOffsetShowsThatAMarkerWasEarly(int endOffset, String expected) {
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
        trace.write(directory.resolve(TraceFile.NAME));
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
                    send + ",'consumed':{'group':'g','input-0':" + List.of(consumed, consumed + 1) + "}");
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

    /** Broker 2 leads in epoch 1 from offset 3, and in epoch 3 from offset 6. Broker 3 then loses offset 5, and leads. */
    @ParameterizedTest
    @CsvSource({"3.9.0, 3, KAFKA-18991", "3.9.1, 3, new", "3.9.0, 4, new"})
    void onlyATruncationToAnEarlierEpochOfTheLeaderIsAStaleResponse(String version, int truncatedTo, String expected) {
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'follower','epoch':2,'leo':3,'hw':3");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[5,1]]]");
        observe("replica", "'replica':2,'role':'leader','epoch':3,'leo':6,'hw':6");
        observe("replica", "'replica':3,'role':'follower','epoch':3,'leo':6,'hw':6");
        observe("replica", "'replica':3,'truncated-to':" + truncatedTo);
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals(expected, ticket(SyntheticRun.header(version), List.of()));
    }

    /** Broker 2 leads in epoch 1 from offset 3, and in epoch 3 from offset 6. Broker 3 leads in between, and truncates. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            both wrote a record at offset 5     | 6 | 3 | new
            broker 2 had the record of broker 3 | 3 | 3 | KAFKA-18991
            broker 3 had the record of broker 2 | 6 | 6 | KAFKA-18991
            """)
    void theTruncationOfADivergedLogIsNoStaleResponse(String name, int followedAt, int electedAt, String expected) {
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'follower','epoch':2,'leo':" + followedAt + ",'hw':3");
        observe("replica", "'replica':3,'role':'leader','epoch':2,'leo':" + electedAt + ",'hw':3");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[5,1]]]");
        observe("replica", "'replica':2,'role':'leader','epoch':3,'leo':6,'hw':3");
        observe("replica", "'replica':3,'role':'follower','epoch':3,'leo':6,'hw':3");
        observe("replica", "'replica':3,'truncated-to':3");
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("3.9.0"), List.of()), name);
    }

    /** Broker 3 leads in epoch 0. It follows broker 2 only from that broker's second epoch on, and truncates. */
    @Test
    void theTruncationOfADeposedLeaderIsNoStaleResponse() {
        observe("replica", "'replica':3,'role':'leader','epoch':0,'leo':0,'hw':0");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[5,1]]]");
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'leader','epoch':2,'leo':6,'hw':3");
        observe("replica", "'replica':3,'role':'follower','epoch':2,'leo':6,'hw':3");
        observe("replica", "'replica':3,'truncated-to':3");
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals("new", ticket(SyntheticRun.header("3.9.0"), List.of()));
    }

    /**
     * Broker 2 leads in epoch 1 from offset 3, and in epoch 3 from offset 6. Broker 3 leads in between, and truncates a
     * log that ends before the lost offset 5.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            both wrote a record at offset 3     | 4 | new
            broker 2 had the record of broker 3 | 3 | KAFKA-18991
            """)
    void aLogThatDivergedAtTheFirstTruncatedOffsetIsRightlyTruncated(String name, int followedAt, String expected) {
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'follower','epoch':2,'leo':" + followedAt + ",'hw':3");
        observe("replica", "'replica':3,'role':'leader','epoch':2,'leo':3,'hw':3");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[5,1]]]");
        observe("replica", "'replica':2,'role':'leader','epoch':3,'leo':6,'hw':3");
        observe("replica", "'replica':3,'role':'follower','epoch':3,'leo':4,'hw':3");
        observe("replica", "'replica':3,'truncated-to':3");
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("3.9.0"), List.of()), name);
    }

    /** Broker 3 truncates and is elected. Broker 2, which still had offset 5 afterwards, then follows it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the leader's truncation was stale     | 3 | 3 | 3 | KAFKA-18991
            it was not to an earlier epoch        | 4 | 4 | 4 | new
            the leader had caught up in between   | 3 | 6 | 3 | new
            the follower truncated somewhere else | 3 | 3 | 2 | new
            """)
    void aFollowerInheritsTheStaleTruncationOfItsLeader(
            String name, int leaderTruncatedTo, int electedAt, int followerTruncatedTo, String expected) {
        observe("replica", "'replica':2,'role':'leader','epoch':1,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'follower','epoch':2,'leo':3,'hw':3");
        observe("replica", "'replica':2,'role':'leader','epoch':3,'leo':6,'hw':6");
        observe("replica", "'replica':3,'role':'follower','epoch':3,'leo':6,'hw':6");
        observe("replica", "'replica':3,'truncated-to':" + leaderTruncatedTo);
        observe("replica", "'replica':2,'epoch':3,'leo':6,'hw':6");
        add(1, "invoke", "send", "[['send','orders-0',1]]");
        add(1, "ok", "send", "[['send','orders-0',[5,1]]]");
        observe("replica", "'replica':3,'role':'leader','epoch':4,'leo':" + electedAt + ",'hw':3");
        observe("replica", "'replica':2,'role':'follower','epoch':4,'leo':6,'hw':6");
        observe("replica", "'replica':2,'truncated-to':" + followerTruncatedTo);
        add(1, "invoke", "send", "[['send','orders-0',2]]");
        add(1, "ok", "send", "[['send','orders-0',[5,2]]]");
        poll("[[5,2]]");

        assertEquals(expected, ticket(SyntheticRun.header("3.9.0"), List.of()), name);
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

    @ParameterizedTest
    @CsvSource({"4.1.1, info, KAFKA-19012", "4.1.2, info, new", "4.1.1, ok, new"})
    void onlyAnExpiredSendOfAnOldClientExplainsARecordInTheWrongPartition(
            String client, String completion, String expected) {
        add(1, "invoke", "send", "[['send','orders-0',1]],'producer':1");
        add(1, completion, "send", "[['send','orders-0'," + (completion.equals("ok") ? "[0,1]" : "1") + "]]");
        add(2, "invoke", "send", "[['send','invoices-0',2]],'producer':1");
        add(2, "ok", "send", "[['send','invoices-0',[0,2]]]");
        poll("[[0,1],[1,2]]");

        String header =
                SyntheticRun.header("4.4.0").replace("clients','version':'4.4.0", "clients','version':'" + client);
        assertEquals(expected, ticket(header, List.of()));
    }
}
