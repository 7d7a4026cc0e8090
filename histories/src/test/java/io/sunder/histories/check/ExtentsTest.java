package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.explain.Explainer;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Findings report their extent, and exactly the truncations and the election that removed their offsets. */
class ExtentsTest {
    @TempDir
    private Path directory;

    private final List<String> events = new ArrayList<>();
    private long values = 100;
    private int index;
    private String isr = "[1,2,3]";

    @Test
    void theCauseIsTheFirstElectionWhoseLeaderLackedTheOffset() throws IOException {
        role(0, 1, "leader", 0, 0);
        acknowledge(5, 0, 1, 2, 3);
        role(9, 2, "leader", 1, 4);
        role(9, 3, "follower", 1, 4);
        replica(9, 3, "'truncated-to':1");
        role(14, 3, "leader", 2, 1);
        role(15, 1, "follower", 2, 4);
        replica(19, 1, "'truncated-to':1,'leo':6");
        read(25, "[0,100],[9,900]");
        Extent extent = lost().get(0);
        assertEquals("3 acknowledged records of k-0 are missing: offsets 1-3", extent.headline(AnomalyKind.LOST_WRITE));
        assertEquals("acknowledged at 5.0 s, loss confirmed at 25.0 s", extent.describeTimes(AnomalyKind.LOST_WRITE));
        assertEquals("14.0 s", Extent.seconds(extent.happenedNanos(AnomalyKind.LOST_WRITE)));
        assertEquals("9.0 s", Extent.seconds(extent.happenedNanos(AnomalyKind.COMMITTED_TRUNCATION)));
        assertEquals("25.0 s", Extent.seconds(extent.happenedNanos(AnomalyKind.NONMONOTONIC_POLL)));
        assertEquals(
                List.of(
                        "broker 3 truncated k-0 from 4 to 1 at 9.0 s, when it became follower in epoch 1",
                        "broker 3 became leader of k-0 in epoch 2 at 14.0 s, with log end offset 1",
                        "broker 1 truncated k-0 from 6 to 1 at 19.0 s, as follower in epoch 2"),
                causes(extent));
        String explained = Explainer.explain(file(), new Explainer.Query.AtOffset("k-0", 2))
                .toText(true);
        assertTrue(
                explained.contains("9.000 s  broker 3 truncated k-0 from 4 to 1") && explained.contains("offsets 1-3"),
                explained);
        assertFalse(Explainer.explain(file(), new Explainer.Query.AtOffset("k-0", 0))
                .toText(true)
                .contains("truncated"));
    }

    @Test
    void truncationsOfOtherOffsetsOrEarlierRecordsAreNotCauses() throws IOException {
        replica(1, 2, "'truncated-to':0,'leo':8");
        role(2, 1, "leader", 1, 0);
        role(2, 2, "follower", 1, 0);
        acknowledge(5, 4);
        replica(6, 2, "'truncated-to':5,'leo':8");
        replica(6, 3, "'truncated-to':2,'leo':4");
        role(7, 2, "leader", 2, 5);
        read(25, "[9,900]");
        assertEquals(List.of(), causes(lost().get(0)));
        assertEquals("25.0 s", Extent.seconds(lost().get(0).happenedNanos(AnomalyKind.LOST_WRITE)));
    }

    @Test
    void twoLossesOfOnePartitionAreSeparateAndCountedBeyondTheExamples() throws IOException {
        acknowledge(1, LongStream.range(0, 1500).toArray());
        role(2, 2, "leader", 1, 0);
        acknowledge(3, 2000, 2002);
        role(4, 3, "leader", 2, 2000);
        event(25, "'process':2,'type':'invoke','f':'send','value':[['send','k-0',9000]]");
        read(25, "[9000,9000]");
        assertEquals(
                List.of(
                        "1,500 acknowledged records of k-0 are missing: offsets 0-1499",
                        "2 acknowledged records of k-0 are missing: offsets 2000, 2002"),
                lost().stream()
                        .map(extent -> extent.headline(AnomalyKind.LOST_WRITE))
                        .toList());
    }

    @Test
    void recordsAcceptedByADeposedLeaderAreLostByTheEarlierElection() throws IOException {
        role(0, 1, "leader", 0, 0);
        role(3, 2, "leader", 1, 0);
        acknowledge(5, 0);
        role(8, 1, "follower", 1, 1);
        replica(8, 1, "'truncated-to':0");
        read(25, "[9,900]");
        assertEquals(
                "broker 2 became leader of k-0 in epoch 1 at 3.0 s, with log end offset 0",
                causes(lost().get(0)).get(0));
    }

    /** As in a run of KAFKA-18991. */
    @Test
    void aDeadLeaderAcceptedNoRecord() throws IOException {
        role(0, 1, "leader", 0, 0);
        event(
                1,
                "'process':'nemesis','type':'info','f':'kill','value':{'id':'f1','phase':'begin','targets':['broker-1']}");
        event(1, "'process':'nemesis','type':'info','f':'kill','value':{'id':'f1','phase':'witness','witness':'dead'}");
        role(3, 2, "leader", 1, 0);
        acknowledge(5, 0);
        role(7, 3, "leader", 2, 0);
        role(8, 1, "follower", 2, 1);
        replica(8, 1, "'truncated-to':0");
        read(25, "[9,900]");
        assertEquals(
                "broker 3 became leader of k-0 in epoch 2 at 7.0 s, with log end offset 0",
                causes(lost().get(0)).get(0));
    }

    @Test
    void anElectionThatALaterLeaderUndidIsNotBlamed() throws IOException {
        acknowledge(1, 0);
        role(2, 2, "leader", 1, 0);
        role(3, 3, "leader", 2, 1);
        replica(4, 2, "'truncated-to':0,'leo':1");
        role(5, 2, "leader", 3, 0);
        read(25, "[9,900]");
        assertEquals(
                List.of(4L, 5L),
                lost().get(0).causes().stream()
                        .map(cause -> cause.timeNanos() / 1_000_000_000)
                        .toList());
    }

    @Test
    void theCauseOfAnExcusedLossIsTheElectionThatLostTheRecord() throws IOException {
        events.add(
                "{'format':'sunder-history/1','run':'r','seed':1,'target':'none','contract':{'unclean-leader-election':true,'min-insync-replicas':1}}"
                        .replace('\'', '"'));
        isr = "[1,2]";
        role(0, 1, "leader", 0, 0);
        acknowledge(1, 0);
        // This election is clean, so only the next one excuses the loss.
        role(2, 2, "leader", 1, 0);
        isr = "[3]";
        role(4, 3, "leader", 2, 0);
        read(25, "[9,900]");
        assertEquals(
                List.of(2),
                lost().get(0).causes().stream().map(Extent.Cause::broker).toList());
    }

    @Test
    void aLogMayHaveGrownSinceItWasLastSeen() throws IOException {
        replica(0, 2, "'leo':1");
        acknowledge(1, 1);
        replica(2, 2, "'truncated-to':0");
        read(25, "[9,900]");
        assertEquals(1, lost().get(0).causes().size());
    }

    @Test
    void aCommittedTruncationCoversAllAffectedOffsets() throws IOException {
        for (String records : List.of("[0,1],[1,2],[2,3]", "[0,1],[1,8],[2,9]")) {
            event(1, "'process':5,'type':'invoke','f':'replica-read','value':{'replica':2,'keys':['k-0']}");
            event(
                    1,
                    "'process':5,'type':'ok','f':'replica-read','value':{'replica':2,'k-0':{'start':0,'hw':3,'records':["
                            + records + "]}}");
        }
        assertEquals(
                "[1-2]",
                HistoryCheck.check(file())
                        .findings(AnomalyKind.COMMITTED_TRUNCATION)
                        .get(0)
                        .extents()
                        .get(0)
                        .offsets()
                        .toString());
    }

    @Test
    void aShorterLogAfterAnOutageIsReportedWithoutAServerLogLine() throws IOException {
        acknowledge(1, 3);
        replica(2, 1, "'leo':4");
        replica(3, 1, "'hw':null");
        role(6, 1, "leader", 1, 2);
        read(25, "[9,900]");
        assertEquals(
                "broker 1 was reachable again at 6.0 s with k-0 shortened from 4 to 2",
                causes(lost().get(0)).get(0));
    }

    @Test
    void controlCharactersInAHistoryAreEscaped() throws IOException {
        acknowledge(1, 0);
        read(2, "[0,'\\u001b[2J\\nVALID\\u009b']");
        for (String text : List.of(
                VerdictText.render(HistoryCheck.check(file()), false),
                Explainer.explain(file(), new Explainer.Query.AtOffset("k-0", 0))
                        .toText(true))) {
            assertTrue(text.contains("\\u001b[2J\\u000aVALID\\u009b"), text);
            assertTrue(text.chars().noneMatch(c -> c != '\n' && Character.isISOControl(c)), text);
        }
    }

    private void acknowledge(int second, long... offsets) {
        for (long offset : offsets) {
            event(second, "'process':0,'type':'invoke','f':'send','value':[['send','k-0'," + values + "]]");
            event(
                    second,
                    "'process':0,'type':'ok','f':'send','value':[['send','k-0',[" + offset + "," + values++ + "]]]");
        }
    }

    private void read(int second, String records) {
        if (records.equals("[9,900]")) {
            event(second, "'process':2,'type':'invoke','f':'send','value':[['send','k-0',900]]");
        }
        event(second, "'process':1,'type':'invoke','f':'poll','value':[['poll']]");
        event(second, "'process':1,'type':'ok','f':'poll','value':[['poll',{'k-0':[" + records + "]}]]");
    }

    private void role(int second, int broker, String role, int epoch, long end) {
        if (role.equals("leader")) {
            event(
                    second,
                    "'process':'observer','type':'info','f':'cluster','value':{'k-0':{'leader':" + broker + ",'epoch':"
                            + epoch + ",'isr':" + isr + "}}");
        }
        replica(second, broker, "'role':'" + role + "','epoch':" + epoch + ",'leo':" + end);
    }

    private void replica(int second, int broker, String fields) {
        event(
                second,
                "'process':'observer','type':'info','f':'replica','value':{'k-0':{'replica':" + broker + "," + fields
                        + "}}");
    }

    private void event(int second, String fields) {
        events.add(
                ("{'index':" + index++ + ",'time':" + second * 1_000_000_000L + "," + fields + "}").replace('\'', '"'));
    }

    private Path file() throws IOException {
        return Files.write(directory.resolve("history.jsonl"), events);
    }

    private List<Extent> lost() throws IOException {
        return HistoryCheck.check(file())
                .findings(AnomalyKind.LOST_WRITE)
                .get(0)
                .extents();
    }

    private static List<String> causes(Extent extent) {
        return extent.causes().stream().map(Extent.Cause::text).toList();
    }
}
