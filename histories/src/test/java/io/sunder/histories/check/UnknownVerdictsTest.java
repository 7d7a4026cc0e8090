package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.StandardError;
import io.sunder.histories.check.finding.Checker;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Category;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which histories have an unknown verdict, and for which reasons. */
class UnknownVerdictsTest extends HistoryCases {
    @Test
    void unknownReasonsDescribeFaultAndRecoveryProblems() {
        Verdict verdict = verdict("""
                header min=1
                1: send a 10 @ 0
                nemesis: kill f1 begin 1 ! broker-3 was spared
                nemesis: kill f1 witness dead
                nemesis: kill f1 end 1 ! broker-1 does not start
                nemesis: cut f2 end 2>1 ! no such link
                nemesis: recovery recovery note broker-2 ended by itself; not whole again: a-0
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """);
        assertEquals(
                List.of(
                        "fault f1 (kill 1) failed: broker-3 was spared; broker-1 does not start",
                        "fault f2 (cut) failed without having been injected: no such link",
                        "recovery: broker-2 ended by itself",
                        "recovery: not whole again: a-0"),
                verdict.unknownMessages());
        assertEquals(
                List.of(Kind.FAULT_FAILED, Kind.FAULT_FAILED, Kind.NOT_RECOVERED, Kind.NOT_RECOVERED),
                verdict.unknown().stream().map(UnknownReason::kind).toList());
    }

    @Test
    void aHealThatTheClusterFailedIsNotAHarnessFailure(@TempDir Path store) throws IOException {
        Path file = HistoryText.write(
                store, "1: send a 10 @ 0\nnemesis: config f1 begin 1\nnemesis: config f1 end 1 ! timed out\n");
        assertEquals(Kind.FAULT_FAILED, failureOfTheFault(file));
        Files.writeString(
                file, Files.readString(file).replace("\"error\":", "\"error-source\":\"cluster\",\"error\":"));
        assertEquals(Kind.NOT_RECOVERED, failureOfTheFault(file));
    }

    @ParameterizedTest
    @CsvSource({
        "3000, 93000, '', 11, UNKNOWN",
        "3000, 12000, '', 11, VALID",
        "50000, 93000, '', 11, VALID",
        "3000, 93000, 3s to 90s, 11, VALID",
        "3000, 93000, 3s to 6s, 11, UNKNOWN",
        "3000, 93000, '', 12, INVALID"
    })
    void aFaultThatLastedMuchLongerThanAskedCannotPass(
            long askedMs, long lastedMs, String pause, int read, Verdict.Outcome expected, @TempDir Path store)
            throws IOException {
        Path file = HistoryText.write(
                store, """
                1: send a 10 @ 0
                1: send a 11 @ 1
                nemesis: stall f1 begin 2>1
                nemesis: stall f1 witness held
                @93s
                %s
                nemesis: stall f1 end 2>1
                2: read a 0=10 1=%d
                """.formatted(pause.isEmpty() ? "" : "nemesis: harness h note " + pause, read));
        String overrun = "\"overrun\":{\"asked-ms\":%d,\"lasted-ms\":%d},".formatted(askedMs, lastedMs);
        Files.writeString(file, Files.readString(file).replace("\"phase\":\"end\"", overrun + "\"phase\":\"end\""));

        Verdict verdict = HistoryCheck.check(file);
        assertEquals(expected, verdict.outcome(), verdict.unknown()::toString);
    }

    private static Kind failureOfTheFault(Path history) {
        return HistoryCheck.check(history).unknown().stream()
                .filter(reason -> reason.message().endsWith("timed out"))
                .findFirst()
                .orElseThrow()
                .kind();
    }

    @Test
    void unknownReasonsAreTyped() {
        String traffic = "1: send a 10 @ 0\n2: read a 0=10\n";

        assertEquals(List.of(Kind.TOO_FEW_ACKNOWLEDGED, Kind.NO_SUCCESSFUL_POLL), kinds(""));
        assertEquals(List.of(Kind.NO_FINAL_READ), kinds("header\n" + traffic));
        assertEquals(List.of(Kind.UNREAD_RECORDS), kinds(traffic + "1: send a 11 @ 1"));
        assertEquals(
                List.of(Kind.FAULT_WITHOUT_EFFECT, Kind.FAULT_NOT_HEALED, Kind.NOT_READ_AFTER_FAULT),
                kinds(traffic + "nemesis: cut f1 begin 1>2"));
        assertEquals(
                List.of(Kind.TOO_FEW_EFFECTIVE_FAULTS),
                kinds(traffic + "nemesis: cut f1 begin 1>2 ?\nnemesis: cut f1 end 1>2 ?"));
    }

    @Test
    void aFaultWithoutAWitnessIsReportedWithItsNote() throws IOException {
        Path file =
                HistoryText.write(directory, "1: send a 10 @ 0\nnemesis: cut f1 begin 1>2\nnemesis: cut f1 end 1>2");
        Files.writeString(
                file,
                Files.readString(file).replace("\"phase\":\"end\"", "\"phase\":\"end\",\"note\":\"it missed a\""));

        assertThat(HistoryCheck.examine(file).verdict().unknown())
                .filteredOn(reason -> reason.kind() == Kind.FAULT_WITHOUT_EFFECT)
                .singleElement()
                .asString()
                .contains("has no observed effect: it missed a");
    }

    @Test
    void aCrashedCheckerIsAHarnessFailure() {
        HistoryIndex history = HistoryIndex.of(HistoryText.write(directory, "1: send a 10 @ 0\n2: read a 0=10"));
        Report report = new Report(history, 1, Optional.empty());
        Checker<String> broken = (subject, _) -> {
            throw new IllegalStateException(subject);
        };
        String printed = StandardError.of(
                () -> new Checkers.Entry<>("cycles", broken, List.of(Guarantee.ATOMICITY)).run("no edge", "", report));
        assertThat(printed)
                .containsSubsequence("the checker for cycles crashed", "no edge", "\tat ", "UnknownVerdictsTest.java:");

        Verdict verdict = HistoryCheck.verdict("history", history, report.result());

        assertEquals(Verdict.Outcome.UNKNOWN, verdict.outcome());
        assertEquals(
                Status.UNDECIDED, verdict.guarantees().of(Guarantee.ATOMICITY).status());
        assertTrue(verdict.hasUnknown(Category.HARNESS));
        assertFalse(verdict.hasUnknown(Category.CLUSTER));
        String expected =
                "\"unknown\":[\"the checker for cycles crashed: java.lang.IllegalStateException: no edge\"],\"unknown-kinds\":[\"checker-crashed\"]";
        assertTrue(verdict.toJson().contains(expected), verdict::toJson);
    }

    private List<Kind> kinds(String history) {
        return verdict(history).unknown().stream().map(UnknownReason::kind).toList();
    }

    @Test
    void stoppingTheRunEarlyIsAnUnknownReason() {
        Verdict verdict = verdict("""
                header min=1
                1: send a 10 @ 0
                nemesis: stopped stopped note stopped at 4.7 s of 14 s, before these faults had begun: f3
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """);
        assertEquals(List.of("stopped at 4.7 s of 14 s, before these faults had begun: f3"), verdict.unknownMessages());
    }

    @TestFactory
    Stream<DynamicTest> unknowns() {
        return Stream.of(
                historyCase("an empty history", "unknown", ""),
                historyCase("no poll", "unknown unseen/note*1", "1: send a 10 @ 0"),
                historyCase("too few acknowledgements", "unknown", """
                        header min=2
                        1: send a 10 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("enough acknowledgements and a complete final read", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("a history with a header but no final read", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        4: read a 0=10
                        """),
                historyCase("the final read stopped early", "unknown unseen/note*1", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("the latest attempt counts", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10
                        3: end a=2
                        5: assign-beginning a
                        5: read a 0=10 1=11
                        """),
                historyCase("a read before the heal is not a final read", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: kill f1 begin 1
                        nemesis: kill f1 witness process 4711 is gone
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        nemesis: kill f1 end 1
                        """),
                historyCase("a fault with a witness, then a final read", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: kill f1 begin 1
                        nemesis: kill f1 witness process 4711 is gone
                        nemesis: kill f1 end 1
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("a fault without a witness is vacuous", "unknown", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1
                        nemesis: cut f1 end 2>1
                        2: read a 0=10
                        """),
                historyCase("half of the optional faults may have no effect", "valid", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1 ?
                        nemesis: cut f1 witness 3 connections reset
                        nemesis: cut f1 end 2>1
                        nemesis: cut f2 begin 3>1 ?
                        nemesis: cut f2 end 3>1
                        2: read a 0=10
                        """),
                historyCase("a single optional fault may have no effect if another fault had one", "valid", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1
                        nemesis: cut f1 witness 3 connections reset
                        nemesis: cut f1 end 2>1
                        nemesis: cut f2 begin 3>1 ?
                        nemesis: cut f2 end 3>1
                        2: read a 0=10
                        """),
                historyCase("the only fault is optional and had no effect", "unknown", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 3>1 ?
                        nemesis: cut f1 end 3>1
                        2: read a 0=10
                        """),
                historyCase("most optional faults had no effect", "unknown", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1 ?
                        nemesis: cut f1 witness 3 connections reset
                        nemesis: cut f1 end 2>1
                        nemesis: cut f2 begin 3>1 ?
                        nemesis: cut f2 end 3>1
                        nemesis: cut f3 begin 3>1 ?
                        nemesis: cut f3 end 3>1
                        2: read a 0=10
                        """),
                historyCase("a required fault needs a witness even if an optional one has one", "unknown", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1 ?
                        nemesis: cut f1 witness 3 connections reset
                        nemesis: cut f1 end 2>1
                        nemesis: cut f2 begin 3>1
                        nemesis: cut f2 end 3>1
                        2: read a 0=10
                        """),
                historyCase("an optional fault that could not be healed", "unknown", """
                        1: send a 10 @ 0
                        nemesis: kill f1 begin 1 ?
                        nemesis: kill f1 witness dead
                        nemesis: kill f1 end 1 ! broker-1 does not start
                        2: read a 0=10
                        """),
                historyCase("a fault that was never healed", "unknown", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1
                        nemesis: cut f1 witness 3 connections reset
                        2: read a 0=10
                        """),
                historyCase("a violation takes precedence over unknown reasons", "invalid phantom/violation*1", """
                        1: send a 10 @ 0
                        nemesis: cut f1 begin 2>1
                        2: read a 0=10 1=11
                        """),
                historyCase("a fault that could not be fully healed", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: kill f1 begin 1
                        nemesis: kill f1 witness dead
                        nemesis: kill f1 end 1 ! broker-1 does not start
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("a fault that could not be fully injected", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: kill f1 begin 1 ! broker-2 was spared
                        nemesis: kill f1 witness dead
                        nemesis: kill f1 end 1
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("a failed end event without a begin event", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: kill f1 end 1 ! no such broker
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("the cluster had not recovered before the final read", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        nemesis: recovery recovery note broker-2 ended by itself
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("a recovery note without problems does not invalidate the final read", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        nemesis: recovery recovery note
                        """),
                historyCase(
                        "a reader without its own end offsets does not replace one that requested them", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        4: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=11
                        5: assign-beginning a
                        5: read a 0=10
                        """),
                historyCase("a later attempt that stops early does not replace a complete one", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=11
                        5: assign-beginning a
                        5: read a 0=10
                        """),
                historyCase("an incomplete attempt of the same reader does not replace a complete one", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        4: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=11
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase(
                        "a reader with its own end offsets takes precedence even if it stops early", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        4: end a=2
                        4: assign-beginning a
                        4: read a 0=10
                        5: assign-beginning a
                        5: read a 0=10 1=11
                        """),
                historyCase("a later fault invalidates a complete final read", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        4: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        nemesis: kill f1 begin 1
                        nemesis: kill f1 witness dead
                        nemesis: kill f1 end 1
                        5: assign-beginning a
                        5: read a 0=10
                        """),
                historyCase("after a later fault, a reader may use another process's end offsets", "valid", """
                        header min=1
                        1: send a 10 @ 0
                        4: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        nemesis: kill f1 begin 1
                        nemesis: kill f1 witness dead
                        nemesis: kill f1 end 1
                        3: end a=1
                        5: assign-beginning a
                        5: read a 0=10
                        """),
                historyCase("a partition omitted from the final read", "unknown", """
                        header min=1
                        1: send a 10 @ 0
                        1: send b 20 @ 0
                        2: read b 0=20
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """));
    }
}
