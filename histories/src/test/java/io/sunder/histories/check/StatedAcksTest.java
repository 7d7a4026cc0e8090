package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorder.ProducerInfo;
import io.sunder.histories.history.write.PolledRecords;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A send whose event specifies acks is checked against that setting, regardless of the contract. */
class StatedAcksTest {
    @TempDir
    Path directory;

    private Requirements assumed = Requirements.DEFAULT;

    @Test
    void anAcksAllLossIsAViolationUnderAnAcksOneContract() {
        Verdict verdict = lossAfterChangeOfLeader(Acks.LEADER, Acks.ALL);
        assertEquals(Outcome.INVALID, verdict.outcome());
        assertEquals(Map.of("lost-write", "violation"), kinds(verdict));
    }

    @Test
    void anAcksOneLossIsAllowedUnderAnAcksAllContract() {
        assertEquals(Map.of("legal-loss", "allowed"), kinds(lossAfterChangeOfLeader(Acks.ALL, Acks.LEADER)));
    }

    @Test
    void anAcksZeroLossIsAllowedRegardlessOfTheContract() {
        assertEquals(Map.of("legal-loss", "allowed"), kinds(lossAfterChangeOfLeader(Acks.LEADER, Acks.NONE)));
    }

    @Test
    void anAssumedContractOverridesTheAcksOfAllSends() {
        assumed = Requirements.assuming(Map.of("acks", "all"));
        assertEquals(Map.of("lost-write", "violation"), kinds(lossAfterChangeOfLeader(Acks.LEADER, Acks.LEADER)));
    }

    /** Value 10 is acknowledged, another leader is elected, and a reader finds another record at its offset. */
    private Verdict lossAfterChangeOfLeader(Acks contract, Acks stated) {
        Path file = directory.resolve("history.jsonl");
        HistoryHeader header = new HistoryHeader(
                        "run-1",
                        1,
                        "kafka:4.4.0",
                        Contract.strictest().withAcks(contract),
                        List.of(new HeaderTopic("orders", 1, 3)),
                        Expectations.none())
                .requiring(assumed);
        try (HistoryRecorder recorder = HistoryRecorder.create(file, header, new AtomicLong()::incrementAndGet)) {
            recorder.record(new PartitionReports(
                    Source.CLUSTER, Map.of(new PartitionName("orders-0"), Leadership.of(1, 1, List.of(1, 2, 3)))));
            recorder.invokeSend(1, "orders-0", 10, new ProducerInfo(1, Optional.of(stated), Optional.empty()), null, 0);
            recorder.completeSend(EventType.OK, 1, "orders-0", 0, 10, null);
            recorder.record(new PartitionReports(
                    Source.CLUSTER, Map.of(new PartitionName("orders-0"), Leadership.of(2, 2, List.of(2, 3)))));
            recorder.invokeSend(
                    1, "orders-0", 11, new ProducerInfo(1, Optional.of(Acks.ALL), Optional.empty()), null, 0);
            recorder.completeSend(EventType.OK, 1, "orders-0", 0, 11, null);
            recorder.assign(EventType.INVOKE, 2, List.of("orders-0"), true, null);
            recorder.assign(EventType.OK, 2, List.of("orders-0"), true, null);
            PolledRecords records = new PolledRecords();
            records.add("orders-0", 0, 11);
            recorder.invokePoll(2);
            recorder.okPoll(2, records);
        }
        return HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT));
    }

    private static Map<String, String> kinds(Verdict verdict) {
        return verdict.findings().stream()
                .collect(Collectors.toMap(
                        found -> found.kind().json(),
                        found -> found.anomalyClass().json()));
    }
}
