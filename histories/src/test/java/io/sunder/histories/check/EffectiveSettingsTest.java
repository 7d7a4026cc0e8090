package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletions and retries are judged by the settings of their own topic and producer. */
class EffectiveSettingsTest {
    private static final String LOST = "invalid lost-write/violation*1";
    private static final String DELETED = "valid legal-loss/allowed*1";
    private static final String UNDECIDED = "unknown lost-write/undecided*1";

    @TempDir
    Path directory;

    private final List<String> events = new ArrayList<>();
    private long nowMs;
    private boolean timed = true;

    @Test
    void sizeRetentionNeedsEnoughLaterRecords() throws Exception {
        sends(0, 4);
        finalRead(1, 4);

        assertEquals(DELETED, check("'contract':{'retention-bytes':300,'max-record-bytes':100}"));
        assertEquals(LOST, check("'contract':{'retention-bytes':301,'max-record-bytes':100}"));
        assertEquals(DELETED, check("'contract':{'retention':'limited'}"));
    }

    @Test
    void aSendOfUnknownOutcomeMayHaveFilledTheLog() throws Exception {
        sends(0, 4);
        event("2", "invoke", "send", "[['send','a-0',99]]");
        event("2", "info", "send", "[['send','a-0',99]]");
        read(5, 1, 4);

        assertEquals(
                DELETED,
                check("'contract':{'retention-bytes':400,'max-record-bytes':100},'expect':{'final-read':false}"));
    }

    @Test
    void recordsThatAreSentAfterTheDeletionDoNotExcuseIt() throws Exception {
        sends(0, 2);
        read(5, 1, 2);
        sends(2, 6);
        finalRead(1, 6);

        assertEquals(LOST, check("'contract':{'retention-bytes':300,'max-record-bytes':100}"));
    }

    @Test
    void timeRetentionNeedsAnOldRecord() throws Exception {
        sends(0, 2);
        nowMs += 5000;
        finalRead(1, 2);

        assertEquals(DELETED, check("'contract':{'retention-ms':5000}"));
        assertEquals(LOST, check("'contract':{'retention-ms':5100}"));
    }

    @Test
    void anAgeIsUndecidedWithoutTimes() throws Exception {
        timed = false;
        sends(0, 2);
        finalRead(1, 2);

        assertEquals(UNDECIDED, check("'contract':{'retention-ms':5000}"));
    }

    @Test
    void anAgeIsUndecidedAfterAClockSkew() throws Exception {
        sends(0, 2);
        event(
                "'nemesis'",
                "info",
                "clock-skew",
                "{'id':'f1','phase':'begin','targets':['1'],'effects':{'clock-skew':[1]}}");
        event("'nemesis'", "info", "clock-skew", "{'id':'f1','phase':'end','witness':'seen'}");
        finalRead(1, 2);

        assertEquals(UNDECIDED, check("'contract':{'retention-ms':5000}"));
        assertEquals(LOST, check("'contract':{'retention-bytes':5000,'max-record-bytes':100}"));
    }

    @Test
    void aRecordThatALaterReaderFindsWasNotDeleted() throws Exception {
        sends(0, 2);
        read(5, 1, 2);
        finalRead(0, 2);

        assertEquals("invalid poll-skip/violation*1", check("'contract':{'retention':'limited'}"));
    }

    @Test
    void retentionAppliesOnlyToItsTopic() throws Exception {
        sends(0, 2);
        finalRead(1, 2);
        String header = "'topics':[{'name':'%s','contract':{'retention':'limited'}}]";

        assertEquals(DELETED, check(header.formatted("a")));
        assertEquals(LOST, check(header.formatted("b")));
        assertEquals(
                Set.of("b"), verdict(header.formatted("b")).topicContracts().keySet());
    }

    @Test
    void anIdempotentProducerMayNotDuplicateUnderAWeakerContract() throws Exception {
        duplicate("send", ",'idempotence':true");

        assertEquals("invalid duplicate/violation*1", check("'contract':{'idempotence':false}"));
    }

    @Test
    void aProducerWithoutIdempotenceMayDuplicateUnlessItIsAssumed() throws Exception {
        duplicate("send", ",'idempotence':false");

        assertEquals("valid duplicate/allowed*1", check("'contract':{'idempotence':true}"));
        assertEquals(
                "invalid duplicate/violation*1",
                check("'contract':{'idempotence':false},'assume':{'idempotence':true}"));
    }

    @Test
    void assumedIdempotenceAppliesEvenIfTheContractHasIt() throws Exception {
        duplicate("send", ",'idempotence':false");

        assertEquals(
                "invalid duplicate/violation*1",
                check("'contract':{'idempotence':true},'assume':{'idempotence':true}"));
    }

    @Test
    void assumedAcksApplyEvenIfTheContractHasThem() throws Exception {
        sends(0, 1);
        event("1", "invoke", "send", "[['send','a-0',7]],'acks':'0'");
        event("1", "ok", "send", "[['send','a-0',[null,7]]]");
        finalRead(0, 1);

        assertEquals("valid legal-loss/allowed*1", check("'contract':{'acks':'all'}"));
        assertEquals("invalid lost-write/violation*1", check("'contract':{'acks':'all'},'assume':{'acks':'all'}"));
    }

    @Test
    void aWeakerAssumptionDoesNotExcuseTheLossOfASend() throws Exception {
        sends(0, 1);
        event("1", "invoke", "send", "[['send','a-0',7]],'acks':'all'");
        event("1", "ok", "send", "[['send','a-0',[null,7]]]");
        finalRead(0, 1);

        assertEquals(LOST, check("'contract':{'acks':'0'},'assume':{'acks':'0'}"));
        assertEquals(LOST, check("'contract':{'acks':'all'},'assume':{'acks':'0'}"));
    }

    @Test
    void aWeakerAssumptionDoesNotExcuseTheDuplicateOfASend() throws Exception {
        duplicate("send", ",'idempotence':true");

        assertEquals(
                "invalid duplicate/violation*1",
                check("'contract':{'idempotence':false},'assume':{'idempotence':false}"));
    }

    @Test
    void aTransactionIsAlwaysIdempotent() throws Exception {
        duplicate("txn", "");

        assertEquals("invalid duplicate/violation*1", check("'contract':{'idempotence':false}"));
    }

    private void duplicate(String f, String fields) {
        event("1", "invoke", f, "[['send','a-0',7]]" + fields);
        event("1", "ok", f, "[['send','a-0',[1,7]]]");
        endOffset(2);
        poll(9, "[0,7],[1,7]");
    }

    /** Sends the values of a range, each acknowledged at the offset that equals it. */
    private void sends(int fromOffset, int toOffset) {
        for (int offset = fromOffset; offset < toOffset; offset++) {
            event("1", "invoke", "send", "[['send','a-0'," + offset + "]]");
            event("1", "ok", "send", "[['send','a-0',[" + offset + "," + offset + "]]]");
        }
    }

    private void finalRead(int fromOffset, int toOffset) {
        endOffset(toOffset);
        read(9, fromOffset, toOffset);
    }

    private void endOffset(int offset) {
        event("9", "invoke", "end-offsets", "['a-0']");
        event("9", "ok", "end-offsets", "{'a-0':" + offset + "}");
    }

    private void read(int process, int fromOffset, int toOffset) {
        List<String> records = new ArrayList<>();
        for (int offset = fromOffset; offset < toOffset; offset++) {
            records.add("[" + offset + "," + offset + "]");
        }
        poll(process, String.join(",", records));
    }

    private void poll(int process, String records) {
        String reader = Integer.toString(process);
        event(reader, "invoke", "assign", "['a-0'],'seek-to-beginning?':true");
        event(reader, "ok", "assign", "['a-0'],'seek-to-beginning?':true");
        event(reader, "invoke", "poll", "[['poll']]");
        event(reader, "ok", "poll", "[['poll',{'a-0':[" + records + "]}]]");
    }

    private void event(String process, String type, String f, String value) {
        String time = timed ? ",'time':" + nowMs++ * 1_000_000 : "";
        events.add("{'index':" + events.size() + time + ",'process':" + process + ",'type':'" + type + "','f':'" + f
                + "','value':" + value + "}");
    }

    private String check(String headerFields) throws IOException, InterruptedException {
        return HistoryCases.summary(verdict(headerFields));
    }

    private Verdict verdict(String headerFields) throws IOException, InterruptedException {
        String text = "{'format':'sunder-history/1'," + headerFields + "}\n" + String.join("\n", events) + "\n";
        Path file = Files.writeString(directory.resolve("history.jsonl"), text.replace('\'', '"'));
        HistorySource source = HistorySource.of(file).requiring(Requirements.CONTRACT);
        Verdict verdict = HistoryCheck.check(source);
        assertEquals(verdict, MultiPassCheck.check(source, Findings.DEFAULT_EXAMPLES, directory, 1, line -> {}));
        return verdict;
    }
}
