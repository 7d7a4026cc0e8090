package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a recorded run, the controller's states bound the ISR with which a leader can have acknowledged a send. */
class LeaderIsrTest {
    private static final String HISTORY = """
            {'format':'sunder-history/1','started':'2026-01-01T00:00:00Z','contract':{'min-insync-replicas':2}}
            {'index':0,'process':'observer','type':'info','f':'controller','value':{'a':{'leader':1,'epoch':0,'isr':[1,2,3],'as-of':0}}}
            {'index':1,'process':'observer','type':'info','f':'controller','value':{'a':{'leader':2,'epoch':1,'isr':%s,'as-of':1}}}
            {'index':2,'process':'observer','type':'info','f':'controller','value':{'a':{'leader':2,'epoch':1,'isr':[2],'as-of':2}}}
            {'index':3,'process':'observer','type':'info','f':'replica','value':{'a':{'replica':1,'epoch':%d,'leo':0,'hw':0,'as-of':3}}}
            {'index':4,'process':1,'type':'invoke','f':'send','value':[['send','a',10]]}
            {'index':5,'process':1,'type':'ok','f':'send','value':[['send','a',[0,10]]]}
            {'index':6,'process':'observer','type':'info','f':'controller','value':{'a':{'leader':2,'epoch':1,'isr':[2],'as-of':%d}}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [2]   | 1 | 6 | 1 | the leader has been alone since its election
            [2,3] | 1 | 6 | 0 | the leader may not know that the ISR has shrunk
            [2]   | 0 | 6 | 0 | the deposed leader may have acknowledged it
            [2]   | 1 | 4 | 0 | the ISR may have grown during the send
            """)
    void reportsAnAcknowledgementThatNoLeaderMayGive(
            String firstIsr,
            int epochOfOldLeader,
            long asOfEvent,
            long violations,
            String reason,
            @TempDir Path directory)
            throws IOException {
        String history =
                HISTORY.formatted(firstIsr, epochOfOldLeader, asOfEvent).replace('\'', '"');
        Path file = Files.writeString(directory.resolve("history.jsonl"), history);

        assertEquals(violations, HistoryCheck.check(file).count(AnomalyKind.ACK_BELOW_MIN_ISR), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [1,2] | [2]   | 1 | the deposed leader would need a fetch of the new one
            [1,3] | [2,3] | 1 | broker 3 has followed the new leader meanwhile
            [1,3] | [2]   | 0 | the deposed leader and broker 3 may not know of the unclean election
            """)
    void aDeposedLeaderStopsOnceAMemberOfItsIsrHasLeftIt(
            String oldIsr, String laterIsr, long violations, String reason, @TempDir Path directory)
            throws IOException {
        String history = """
                {'format':'sunder-history/1','contract':{'min-insync-replicas':2,'unclean-leader-election':true}}
                {'index':0,'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':1,'epoch':0,'isr':%s}}}
                {'index':1,'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':2,'epoch':1,'isr':[2]}}}
                {'index':2,'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':2,'epoch':1,'isr':%s}}}
                {'index':3,'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':2,'epoch':1,'isr':[2]}}}
                {'index':4,'process':1,'type':'invoke','f':'send','value':[['send','a',10]]}
                {'index':5,'process':1,'type':'ok','f':'send','value':[['send','a',[0,10]]]}
                {'index':6,'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':2,'epoch':1,'isr':[2]}}}
                """.formatted(oldIsr, laterIsr).replace('\'', '"');
        Path file = Files.writeString(directory.resolve("history.jsonl"), history);

        assertEquals(violations, HistoryCheck.check(file).count(AnomalyKind.ACK_BELOW_MIN_ISR), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill  | 1 | begin witness elect send end | 1 | the deposed leader is dead
            kill  | 1 | begin witness elect end elect send | 1 | it has restarted, and knows of the election
            kill  | 1 | begin witness end elect send | 1 | it has restarted, and so has lost its epoch
            kill  | 1 | elect send begin witness end | 0 | it was killed only after the send
            pause | 1 | begin witness elect send end | 1 | it is paused
            pause | 1 | begin witness elect end elect send | 0 | it continues, and may not know of the election
            kill  | 3 | begin witness elect send end | 1 | it cannot remove its dead follower from the ISR
            kill  | 3 | begin witness end elect send | 0 | its follower has restarted before the election
            kill  | 4 | begin witness elect send end | 0 | it does not need that broker
            """)
    void aDeposedLeaderStopsOnceAMemberOfItsIsrHasStopped(
            String fault, int node, String steps, long violations, String reason, @TempDir Path directory)
            throws IOException {
        String cluster = "'process':'observer','type':'info','f':'cluster','value':{'a':{%s}}";
        String elected = cluster.formatted("'leader':2,'epoch':1,'isr':[2]");
        List<String> events = new ArrayList<>(List.of(cluster.formatted("'leader':1,'epoch':0,'isr':[1,3]")));
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "elect" -> events.add(elected);
                case "send" -> {
                    events.add("'process':1,'type':'invoke','f':'send','value':[['send','a',10]]");
                    events.add("'process':1,'type':'ok','f':'send','value':[['send','a',[0,10]]]");
                    events.add(elected);
                }
                default ->
                    events.add(
                            "'process':'nemesis','type':'info','f':'%s','value':{'id':'f','phase':'%s','targets':['%d']%s}"
                                    .formatted(fault, step, node, step.equals("witness") ? ",'witness':'seen'" : ""));
            }
        }
        String history =
                "{'format':'sunder-history/1','contract':{'min-insync-replicas':2,'unclean-leader-election':true}}\n"
                        + IntStream.range(0, events.size())
                                .mapToObj(i -> "{'index':" + i + "," + events.get(i) + "}\n")
                                .collect(Collectors.joining());
        Path file = Files.writeString(directory.resolve("history.jsonl"), history.replace('\'', '"'));

        assertEquals(violations, HistoryCheck.check(file).count(AnomalyKind.ACK_BELOW_MIN_ISR), reason);
    }

    @Test
    void reportsASendBetweenAnElectionAndItsObservation(@TempDir Path directory) throws IOException {
        String history = HISTORY.formatted("[2]", 1, 6).replaceAll("\\{'index':[12],.*\n", "");
        Path file = Files.writeString(directory.resolve("history.jsonl"), history.replace('\'', '"'));

        assertEquals(1, HistoryCheck.check(file).count(AnomalyKind.ACK_BELOW_MIN_ISR));
    }
}
