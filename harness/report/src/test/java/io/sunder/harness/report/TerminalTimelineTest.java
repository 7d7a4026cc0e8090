package io.sunder.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.TerminalTimeline.Entry;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TerminalTimelineTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    @TempDir
    private Path folder;

    private final List<String> events = new ArrayList<>();

    private void event(long millis, String process, String f, String value) {
        events.add("{'index':%d,'time':%d,'process':'%s','type':'info','f':'%s','value':{%s}}"
                .formatted(events.size(), millis * NANOS_PER_MILLI, process, f, value)
                .replace('\'', '"'));
    }

    private void state(long millis, String partition, int leader, int epoch, String isr) {
        event(
                millis,
                "observer",
                "controller",
                "'%s':{'leader':%d,'epoch':%d,'isr':[%s]}".formatted(partition, leader, epoch, isr));
    }

    private void logged(long millis, long loggedMillis, int broker, String change) {
        event(
                millis,
                "observer",
                "replica",
                "'a-0':{'replica':%d,'at':%d,%s}".formatted(broker, loggedMillis * NANOS_PER_MILLI, change));
    }

    private void fault(long millis, String phase, String rest) {
        event(millis, "nemesis", "kill", "'id':'f','phase':'%s','targets':['broker-1']%s".formatted(phase, rest));
    }

    private TerminalTimeline timeline() throws IOException {
        return new TerminalTimeline(HistoryIndex.of(Files.write(folder.resolve("history.jsonl"), events)));
    }

    private static List<String> printed(TerminalTimeline timeline, List<Entry> entries, int width) {
        List<String> rows = new ArrayList<>();
        timeline.print(entries, width, row -> rows.add(row.text().strip()));
        return rows;
    }

    private static List<String> lines(List<Entry> entries) {
        return entries.stream()
                .map(entry -> entry.nanos() / NANOS_PER_MILLI + " " + entry.label() + " " + entry.text())
                .toList();
    }

    @Test
    void anUncleanElectionHasItsOffsetAndPrecedesItsTruncations() throws IOException {
        state(0, "a-0", 1, 0, "1,2,3");
        state(1000, "a-0", 1, 0, "1,3");
        fault(2000, "begin", ",'wording':{'injected':'it dies','healed':'it restarts'}");
        logged(3000, 2900, 2, "'role':'leader','epoch':1,'leo':100");
        logged(3010, 2950, 3, "'truncated-to':100,'leo':517");
        state(3100, "a-0", 2, 1, "2");
        logged(3200, 3150, 1, "'truncated-to':100,'leo':517");
        fault(4000, "end", ",'witness':'gone'");

        assertThat(lines(timeline().complete()))
                .containsExactly(
                        "0 KAFKA broker 1 leads a-0",
                        "1000 KAFKA broker 2 leaves the ISR of a-0 (now 1,3)",
                        "2000 FAULT it dies",
                        "2900 KAFKA broker 2 is elected for a-0 outside the ISR, offset 100",
                        "2950 KAFKA brokers 1 and 3 truncate a-0 from 517 to 100",
                        "4000 HEAL it restarts");
    }

    @Test
    void aPartitionThatIsAddedLaterHasNoLeaderAtTheStart() throws IOException {
        state(10, "a-0", 1, 0, "1,2,3");
        state(20, "b-0", 3, 0, "1,2,3");
        fault(2000, "begin", ",'wording':{'injected':'a partition is added'}");
        state(2100, "a-1", 2, 0, "1,2,3");

        assertThat(lines(timeline().complete())).first().isEqualTo("0 KAFKA broker 1 leads a-0, broker 3 leads b-0");
    }

    @Test
    void nodesHaveTheirNamesAndOnlyAFailedWaitIsShown() throws IOException {
        state(0, "a-0", 1, 0, "1,2,3");
        event(500, "nemesis", "name", "'phase':'note','name':'slow','role':'follower(a-0)','nodes':['broker-2']");
        state(1000, "a-0", 1, 0, "1");
        event(1100, "nemesis", "wait", "'phase':'note','nanos':1,'reached':true,'description':'waited'");
        event(
                9000,
                "nemesis",
                "wait",
                "'phase':'note','nanos':1,'reached':false,'description':'broker 2 (slow) never led'");

        TerminalTimeline timeline = timeline();

        assertThat(printed(timeline, timeline.complete(), 80))
                .containsExactly(
                        "0.0 s  kafka  broker 1 leads a-0",
                        "1.0 s  kafka  brokers 2 (slow) and 3 leave the ISR of a-0 (now 1)",
                        "9.0 s  wait   broker 2 (slow) never led");
    }

    @Test
    void aNameIsNotRepeatedWhereThatTakesAnotherRow() throws IOException {
        event(500, "nemesis", "name", "'phase':'note','name':'slow','role':'follower(a-0)','nodes':['broker-2']");
        Entry entry = new Entry(0, TerminalTimeline.Label.KAFKA, "broker 2 joins the ISR");

        assertThat(printed(timeline(), List.of(entry, entry), 40))
                .containsExactly(
                        "0.0 s  kafka  broker 2 (slow) joins", "the ISR", "0.0 s  kafka  broker 2 joins the ISR");
    }

    @Test
    void theLongestOutagesAreListedAndFollowTheirFault() throws IOException {
        fault(90_100, "begin", "");
        List<Outage> outages = LongStream.rangeClosed(1, 9)
                .mapToObj(i -> new Outage(
                        Outage.Kind.WRITES,
                        "a-0",
                        10_000 * i,
                        11_000 * i,
                        1_000 * i,
                        OptionalLong.empty(),
                        List.of(new Outage.Part(new OutageCause.NoLeader(), 10_000 * i, 1_000 * i, 0))))
                .toList();

        assertThat(lines(timeline().outages(outages, 2)))
                .containsExactly(
                        "10000 NONE 7 more outages from here on, of up to 7.0 s; --verbose shows all",
                        "80000 OUTAGE no writes to a-0 for 8.0 s: there is no leader",
                        "90100 OUTAGE no writes to a-0 for 9.0 s: there is no leader");
    }

    @Test
    void aFaultWithoutAWitnessSaysSo() throws IOException {
        fault(1000, "begin", "");
        fault(2000, "end", "");

        assertThat(lines(timeline().complete()))
                .containsExactly(
                        "1000 FAULT kill begins on broker 1 (no effect was seen)", "2000 HEAL kill ends on broker 1");
    }

    @Test
    void theChangesOfManyPartitionsShareALine() throws IOException {
        for (int i = 0; i < 60; i++) {
            state(0, "a-" + i, 1, 0, "1,2,3");
        }
        for (int i = 0; i < 60; i++) {
            state(5000 + i, "a-" + i, 2 + i % 2, 1, "2,3");
        }

        assertThat(lines(timeline().summarized(OptionalLong.empty())))
                .containsExactly(
                        "5000 KAFKA broker 1 leaves the ISR of 60 partitions (now 2,3)",
                        "5000 KAFKA broker 2 is elected for 30 partitions",
                        "5001 KAFKA broker 3 is elected for 30 partitions");
    }

    @Test
    void flappingIsCountedExceptAroundTheFinding() throws IOException {
        for (int i = 0; i <= 41; i++) {
            state(100L * i, "a-0", 1, 0, i % 2 == 0 ? "1,2" : "1");
        }
        state(9000, "a-0", 2, 1, "2");

        assertThat(lines(timeline().summarized(OptionalLong.of(9000 * NANOS_PER_MILLI))))
                .containsExactly(
                        "0 KAFKA broker 1 leads a-0",
                        "100 KAFKA 41 ISR changes, until 4.1 s",
                        "9000 KAFKA broker 2 is elected for a-0 outside the ISR");
    }

    @Test
    void aTimeJustBeforeTheStartHasNoSign() {
        assertThat(Extent.seconds(-20 * NANOS_PER_MILLI)).isEqualTo("0.0 s");
        assertThat(Extent.seconds(-200 * NANOS_PER_MILLI)).isEqualTo("-0.2 s");
    }

    @Test
    void ofManyFaultsThoseBeforeTheFindingRemain() throws IOException {
        for (int i = 0; i < 100; i++) {
            fault(1000L * i, "begin", "");
            fault(1000L * i + 500, "end", ",'witness':'gone'");
        }

        assertThat(lines(timeline().summarized(OptionalLong.of(50_000 * NANOS_PER_MILLI))))
                .hasSize(TerminalTimeline.MAX_ENTRIES + 2)
                .startsWith("0 NONE 83 more lines, with 42 faults; --verbose shows all")
                .contains("50000 FAULT kill begins on broker 1")
                .endsWith("53500 NONE 93 more lines, with 46 faults; --verbose shows all");
    }
}
