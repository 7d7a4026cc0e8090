package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule that all known bugs share. Broker 1 leads until event 2, and broker 2 from then on. */
class RecognizersTest {
    private static final Violation LOSS = new Violation(AnomalyKind.LOST_WRITE, "orders-0", 5, Records.NONE, 3, 6);

    private final List<String> rows = new ArrayList<>();

    @TempDir
    private Path directory;

    private record Fake(KnownBug bug, Supplier<BugOccurrence> explanation) implements Recognizer {
        Fake(String ticket, Supplier<BugOccurrence> explanation) {
            this(new KnownBug(ticket, "", "any", AnomalyKind.LOST_WRITE), explanation);
        }

        @Override
        public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {
            return Stream.of(explanation.get());
        }
    }

    private void add(String process, String type, String f, String value) {
        rows.add("{'index':%d,'time':%d,'process':%s,'type':'%s','f':'%s','value':%s}\n"
                .formatted(rows.size(), rows.size() * 1_000_000L, process, type, f, value));
    }

    private void lead(int broker, int epoch) {
        add(
                "'observer'",
                "info",
                "controller",
                "{'orders-0':{'leader':%d,'epoch':%d,'isr':[1,2,3],'as-of':%d}}".formatted(broker, epoch, rows.size()));
    }

    private CheckedHistory check(String header) {
        return SyntheticRun.write(directory, (header + String.join("", rows)).replace('\'', '"'), List.of());
    }

    private List<String> bugs(Recognizer... recognizers) {
        for (int event = 0; event < 8; event++) {
            lead(event < 2 ? 1 : 2, event < 2 ? 0 : 1);
        }
        ViolatedRun run = new ViolatedRun(check(SyntheticRun.header("4.4.0")), Optional.empty());
        return Recognizers.recognize(LOSS, run, List.of(recognizers))
                .map(Signature::bugs)
                .orElse(List.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the leader has lost the offset       | 2 | orders-0 | 5 | 4 | 4 | true
            a follower that never leads has      | 3 | orders-0 | 5 | 4 | 4 | false
            a broker that led only before has    | 1 | orders-0 | 5 | 4 | 4 | false
            it is another partition              | 2 | orders-1 | 5 | 4 | 4 | false
            it is another offset                 | 2 | orders-0 | 6 | 4 | 4 | false
            the cause follows the finding        | 2 | orders-0 | 5 | 7 | 7 | false
            the record was written after the bug | 2 | orders-0 | 5 | 2 | 2 | false
            """)
    void aBugCoversOnlyWhatItCanHaveCaused(
            String name, int node, String partition, long offset, long causeEvent, long untilEvent, boolean covered) {
        BugOccurrence cause = new BugOccurrence(
                OptionalInt.of(node), partition, new OffsetRange(offset, 9), causeEvent, untilEvent, EventIndex.NEVER);
        assertThat(bugs(new Fake("A", () -> cause))).as(name).hasSize(covered ? 1 : 0);
    }

    /** Broker 2 loses the offset as a follower, and has it again before or after it is elected. */
    @ParameterizedTest
    @CsvSource({"0, 0", "4, 1"})
    void aReplicaThatWasRepairedBeforeItLedExplainsNothing(long repairedEvent, int bugs) {
        BugOccurrence cause =
                new BugOccurrence(OptionalInt.of(2), "orders-0", new OffsetRange(5, 9), 0, 4, repairedEvent);
        assertThat(bugs(new Fake("A", () -> cause))).hasSize(bugs);
    }

    @Test
    void aFailedRecognizerStopsNoOtherAndAConflictNamesBothBugs() {
        Supplier<BugOccurrence> covering = () -> BugOccurrence.at(LOSS, OptionalInt.empty(), 0);
        Recognizer failing = new Fake("A", () -> {
            throw new IllegalStateException("a bug in a recognizer");
        });
        assertThat(bugs(failing, new Fake("B", covering), new Fake("C", covering)))
                .containsExactly("B", "C");
    }

    /** Log recovery on broker 1 deletes an acknowledged record. A node is upgraded before or after that. */
    @ParameterizedTest
    @CsvSource({
        "kafka:4.5.0, 1, before, false",
        "kafka-home:/build, 1, before, false",
        "kafka:4.4.0, 1, before, true",
        "kafka:4.5.0, 2, before, true",
        "kafka:4.5.0, 1, after, true"
    })
    void theFaultyNodeMustHaveRunAnAffectedVersionAtTheTime(String upgrade, int node, String when, boolean known) {
        Runnable switchNode = () -> fault("upgrade", "'shutdown':[" + node + "]", () -> {});
        lead(1, 0);
        if (when.equals("before")) {
            switchNode.run();
        }
        add("1", "invoke", "send", "[['send','orders-0',1]]");
        add("1", "ok", "send", "[['send','orders-0',[0,1]]]");
        fault(
                "disk-error",
                "'exit':[1]",
                () -> add(
                        "'observer'",
                        "info",
                        "replica",
                        "{'orders-0':{'replica':1,'truncated-to':0,'recovery':true}}"));
        if (when.equals("after")) {
            switchNode.run();
        }
        add("1", "invoke", "send", "[['send','orders-0',2]]");
        add("1", "ok", "send", "[['send','orders-0',[0,2]]]");
        CheckedHistory checked =
                check(SyntheticRun.header("4.3.1").replace("'tested':{", "'tested':{'upgrades':['" + upgrade + "'],"));

        assertThat(Baseline.kafka()
                        .classify(
                                Signatures.of(checked, Optional.empty()),
                                "a",
                                checked.verdict().provenance()))
                .isNotEmpty()
                .allMatch(group -> group.isKnown() == known);
    }

    /** Log recovery deletes an acknowledged record, unless a consumer has already found another one in its place. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aRecordThatWasReplacedBeforeTheCauseIsNotExplained(boolean replaced, int bugs) {
        lead(1, 0);
        add("1", "invoke", "send", "[['send','orders-0',1]]");
        add("1", "ok", "send", "[['send','orders-0',[0,1]]]");
        if (replaced) {
            sendAndRead(2, 2);
        }
        fault(
                "disk-error",
                "'exit':[1]",
                () -> add(
                        "'observer'",
                        "info",
                        "replica",
                        "{'orders-0':{'replica':1,'truncated-to':0,'recovery':true}}"));
        sendAndRead(3, 3);

        assertThat(Signatures.of(check(SyntheticRun.header("4.4.0")), Optional.empty()))
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.LOST_WRITE)
                .isNotEmpty()
                .allMatch(group -> group.signature().bugs().size() == bugs);
    }

    private void sendAndRead(int consumer, int value) {
        add("1", "invoke", "send", "[['send','orders-0'," + value + "]]");
        add("1", "ok", "send", "[['send','orders-0',[0," + value + "]]]");
        add(Integer.toString(consumer), "invoke", "poll", "[['poll']]");
        add(Integer.toString(consumer), "ok", "poll", "[['poll',{'orders-0':[[0," + value + "]]}]]");
    }

    /** An entry accepts the loss of a record after a crash of the leader, broker 1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            the leader crashes                      | 'crash':[1]                     | true
            so does a follower, which is also slow  | 'crash':[1,3],'pause':[3]       | true
            only a follower that never leads does   | 'crash':[3]                     | false
            the leader is also cut off              | 'crash':[1],'partition':['2>1'] | false
            only the followers are cut off          | 'crash':[1],'partition':['2>3'] | true
            """)
    void theCircumstancesOfAnEntryObeyTheRule(String name, String effects, boolean known) throws IOException {
        lead(1, 0);
        add("1", "invoke", "send", "[['send','orders-0',1]]");
        add("1", "ok", "send", "[['send','orders-0',[0,1]]]");
        fault("kill", effects, () -> {});
        add("1", "invoke", "send", "[['send','orders-0',2]]");
        add("1", "ok", "send", "[['send','orders-0',[0,2]]]");
        CheckedHistory checked = check(SyntheticRun.header("4.4.0"));
        Path file = Files.writeString(directory.resolve("baseline.yaml"), """
                findings:
                  - {ticket: A-1, versions: {kafka: any}, anomalies: [lost-write, inconsistent-offsets], facts: after-crash, scenario: a}
                """);

        assertThat(Baseline.read(file)
                        .classify(
                                Signatures.of(checked, Optional.empty()),
                                "a",
                                checked.verdict().provenance()))
                .as(name)
                .isNotEmpty()
                .allMatch(group -> group.isKnown() == known);
    }

    private void fault(String kind, String effects, Runnable meanwhile) {
        add("'nemesis'", "info", kind, "{'id':'%s','phase':'begin','effects':{%s}}".formatted(kind, effects));
        meanwhile.run();
        add("'nemesis'", "info", kind, "{'id':'%s','phase':'end','witness':'seen'}".formatted(kind));
    }
}
