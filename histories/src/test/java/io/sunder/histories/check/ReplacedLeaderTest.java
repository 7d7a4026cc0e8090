package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.explain.Explainer;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.ReplacedLeader;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 is cut off from the controller with the ISR 1,3, and broker 2 is elected at 10 s with one record. */
class ReplacedLeaderTest {
    private static final String HEADER = """
            {"format":"sunder-history/1","contract":{"acks":"all","unclean-leader-election":true},\
            "topics":[{"name":"t","partitions":1,"replication-factor":3}],"tested":{"broker":{"name":"kafka"}}}""";

    @TempDir
    private Path directory;

    private final List<String> events = new ArrayList<>();
    private long resignedNanos = 15_000_000_000L;

    @Test
    void onlyTheAcknowledgementsAfterTheElectionCount() throws IOException {
        Verdict verdict = HistoryCheck.check(history(true));

        assertThat(verdict.guarantees().records().lost()).isEqualTo(3);
        assertThat(verdict.replacedLeader(election(verdict))).contains(new ReplacedLeader(1, 2, 13_000_000_000L, true));
        assertThat(verdict.reasons().get(0)).contains("broker 2 became leader", "broker 1 acknowledged 2");
    }

    @Test
    void aLateResponseDoesNotShowThatTheLeaderWentOn() throws IOException {
        Verdict verdict = HistoryCheck.check(history(false));

        assertThat(verdict.guarantees().records().lost()).isEqualTo(2);
        assertThat(verdict.replacedLeader(election(verdict))).isEmpty();
    }

    @Test
    void theSmallestIsrIsThatOfTheLeaderThatAcknowledged() throws IOException {
        assertThat(HistoryCheck.check(history(true)).guarantees().settings().smallestIsr())
                .contains(2);
    }

    @ParameterizedTest
    @CsvSource({"'[3]', 3", "'[2]', 1"})
    void aRecordThatSurvivesMayBeOfTheOldLeaderUntilTheNewOneKnows(String knownTo, int isr) throws IOException {
        state(0, "1,'epoch':0,'isr':[1,2,3]", "[1,2,3]");
        state(1, "2,'epoch':1,'isr':[2]", knownTo);
        send(2, 2, 0, 100);
        add(3, "'process':9,'type':'invoke','f':'read-complete','value':['t-0']");
        poll(3, "[0,100]");
        add(3, "'process':9,'type':'ok','f':'read-complete','value':['t-0']");
        events.addFirst(HEADER);
        Verdict verdict = HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), events));

        assertThat(verdict.guarantees().settings().smallestIsr()).contains(isr);
    }

    @Test
    void aConsumerThatWentBackIsNamedWithTheElection() throws IOException {
        Verdict verdict = HistoryCheck.check(history(true));

        Extent back =
                verdict.breaches(AnomalyKind.NONMONOTONIC_POLL).get(0).extents().get(0);
        assertThat(back.clients()).containsExactly("consumer 5");
        assertThat(back.decisive()).contains(election(verdict));
        assertThat(verdict.guarantees().of(Guarantee.MONOTONIC_READS).summary()).contains("consumer 5");
        assertThat(verdict.reasons().get(1)).contains("consumer 5", "that election");
    }

    @Test
    void theElectionIsAlsoNamedIfTheResponseArrivedAfterItsLeaderHadResigned() throws IOException {
        resignedNanos = 13_500_000_000L;
        Verdict verdict = HistoryCheck.check(history(true));

        Extent back =
                verdict.breaches(AnomalyKind.NONMONOTONIC_POLL).get(0).extents().get(0);
        assertThat(back.decisive()).contains(election(verdict));
        assertThat(election(verdict).election()).isTrue();
    }

    @Test
    void theStoryHasTheElectionAndBothReadsOfTheConsumer() throws IOException {
        var choice = new FindingChoice.Named(AnomalyKind.NONMONOTONIC_POLL, 1);
        var query = new Explainer.Query.OfAnomaly(Optional.of(choice), Optional.empty());

        assertThat(Explainer.explain(history(true), query).story())
                .extracting(TimelineEntry::time)
                .containsSubsequence(10_000_000_000L, 14_000_000_000L, 19_000_000_000L);
    }

    private static Extent.Cause election(Verdict verdict) {
        return verdict.leading().orElseThrow().extents().get(0).decisive().orElseThrow();
    }

    private Path history(boolean sendsAfterElection) throws IOException {
        state(0, "1,'epoch':0,'isr':[1,2,3]", "[1,2,3]");
        send(1, 1, 0, 100);
        state(2, "1,'epoch':0,'isr':[1,3]", "[1,3]");
        send(3, 3, 1, 101);
        observe(8, "controller", "'leader':1,'epoch':0,'isr':[1]");
        add(9, "'process':1,'type':'invoke','f':'send','value':[['send','t-0',102]]");
        state(10, "2,'epoch':1,'isr':[2]", "[2]");
        observe(10, "replica", "'replica':2,'at':10000000000,'role':'leader','epoch':1,'leo':1,'hw':1");
        add(11, "'process':1,'type':'ok','f':'send','value':[['send','t-0',[2,102]]]");
        if (sendsAfterElection) {
            send(12, 13, 3, 103);
        }
        poll(14, "[0,100],[1,101],[2,102]");
        observe(15, "replica", "'replica':1,'at':" + resignedNanos + ",'role':'follower','epoch':1,'leo':4,'hw':4");
        observe(15, "replica", "'replica':1,'at':15000000000,'truncated-to':1,'leo':4");
        state(16, "2,'epoch':1,'isr':[1,2,3]", "[1,2,3]");
        for (int offset = 1; offset <= 3; offset++) {
            send(17, 17, offset, 200 + offset);
        }
        poll(19, "[1,201],[2,202],[3,203]");
        events.add(0, HEADER);
        return Files.write(directory.resolve("history.jsonl"), events);
    }

    private void state(int second, String leader, String reporters) {
        observe(second, "controller", "'leader':" + leader);
        observe(second, "cluster", "'leader':" + leader + ",'reported-by':" + reporters);
    }

    private void observe(int second, String source, String fields) {
        add(second, "'process':'observer','type':'info','f':'" + source + "','value':{'t-0':{" + fields + "}}");
    }

    private void send(int invoked, int completed, int offset, int value) {
        add(invoked, "'process':1,'type':'invoke','f':'send','value':[['send','t-0'," + value + "]]");
        add(completed, "'process':1,'type':'ok','f':'send','value':[['send','t-0',[" + offset + "," + value + "]]]");
    }

    private void poll(int second, String records) {
        add(second, "'process':5,'type':'invoke','f':'poll','value':[['poll']]");
        add(second, "'process':5,'type':'ok','f':'poll','value':[['poll',{'t-0':[" + records + "]}]]");
    }

    private void add(int second, String fields) {
        events.add(("{'index':" + events.size() + ",'time':" + second * 1_000_000_000L + "," + fields + "}")
                .replace('\'', '"'));
    }
}
