package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories in which very many findings concern the same records. A quadratic check of one takes many minutes. */
@Tag("ci")
class RepetitiveHistoriesTest {
    private static final int RECORDS = 50_000;
    private static final int JUMPS = 10_000;

    @TempDir
    Path folder;

    @Test
    void eachJumpOfAConsumerCountsAllRecordsInBetween() {
        Verdict verdict = check(sends(value -> value) + readAll(value -> value) + jumps());

        assertThat(count(verdict, AnomalyKind.POLL_SKIP)).isEqualTo(JUMPS);
        assertThat(verdict.toJson()).contains("at offset 1 and " + (RECORDS - 3) + " more");
    }

    @Test
    void eachJumpOfAGroupIsASkip() {
        Verdict verdict = check(
                sends(value -> value) + readAll(value -> value) + "2: subscribe a\n2: rebalanced a=0\n" + jumps());

        assertThat(count(verdict, AnomalyKind.GROUP_SKIP)).isEqualTo(JUMPS);
    }

    @Test
    void aValueAtVeryManyOffsetsIsOneDuplicate() {
        assertThat(count(check("1: send a 7 @ 0\n" + readAll(offset -> 7)), AnomalyKind.DUPLICATE))
                .isEqualTo(1);
    }

    @Test
    void allSendsAtOneOffsetAreOneConflict() {
        Verdict verdict = check(sends(value -> 0) + readAll(value -> value));

        assertThat(count(verdict, AnomalyKind.INCONSISTENT_OFFSETS)).isEqualTo(1);
    }

    private static String sends(IntFunction<Integer> offsetOfValue) {
        return joined(value -> "1: send a " + value + " @ " + offsetOfValue.apply(value) + "\n");
    }

    private static String readAll(IntFunction<Integer> valueAtOffset) {
        return "3: read a" + joined(offset -> " " + offset + "=" + valueAtOffset.apply(offset)) + "\n";
    }

    private static String jumps() {
        return "2: read a 0=0\n2: read a %1$d=%1$d\n".formatted(RECORDS - 1).repeat(JUMPS);
    }

    private static String joined(IntFunction<String> part) {
        return IntStream.range(0, RECORDS).mapToObj(part).collect(Collectors.joining());
    }

    private Verdict check(String text) {
        return HistoryCheck.check(HistoryText.write(folder, text));
    }

    private static long count(Verdict verdict, AnomalyKind kind) {
        return verdict.findings().stream()
                .filter(found -> found.kind() == kind)
                .mapToLong(Findings::count)
                .sum();
    }
}
