package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The cost of each fault, and the limits on the latency. */
class FaultImpactTest {
    private final StringBuilder text = new StringBuilder("observer: a 1 epoch=0 isr=1,2,3\n");
    private int offset;

    @TempDir
    Path directory;

    /** Adds a send in each second of an interval, which is acknowledged after a latency and then read. */
    private void sends(int fromSecond, int toSecond, int latencyMs) {
        for (int second = fromSecond; second < toSecond; second++) {
            text.append(String.format(
                    Locale.ROOT,
                    "@%d.1s\n1: send a %2$d\n@%3$.3fs\n1: ok %2$d\n8: read a %2$d=%2$d\n",
                    second,
                    offset++,
                    second + 0.1 + latencyMs / 1e3));
        }
    }

    private void begin(int second, String fault) {
        text.append("@%ds\nnemesis: %2$s begin 1\nnemesis: %2$s witness seen\n".formatted(second, fault));
    }

    private void end(int second, String fault) {
        text.append("@%ds\nnemesis: %s end 1\n".formatted(second, fault));
    }

    private void slowInTheMiddle() {
        sends(0, 100, 10);
        begin(100, "delay f1");
        sends(100, 110, 800);
        end(110, "delay f1");
        sends(110, 200, 10);
    }

    private Verdict check(String header) throws IOException, InterruptedException {
        String reread = Pattern.compile("8: read a (.*)")
                .matcher(text)
                .results()
                .map(read -> read.group(1))
                .collect(Collectors.joining(" "));
        Path file = HistoryText.write(
                directory, "header " + header + "\n" + text + (reread.isEmpty() ? "" : "9: read a " + reread));
        Verdict verdict = HistoryCheck.check(file);
        assertThat(MultiPassCheck.check(HistorySource.of(file), Findings.DEFAULT_EXAMPLES, directory, 1, message -> {})
                        .toJson())
                .isEqualTo(verdict.toJson());
        return verdict;
    }

    @Test
    void aFaultHasItsOwnLatencyAndRate() throws Exception {
        slowInTheMiddle();

        JsonNode json = JsonMapper.shared().readTree(check("").toJson());

        JsonNode impact = json.at("/faults/0/impact");
        assertThat(impact.get("send-p50-ms").asDouble()).isCloseTo(800, withinPercentage(1));
        assertThat(impact.get("acknowledged-per-second").asDouble()).isEqualTo(1);
        assertThat(json.at("/without-faults/send-p99-ms").asDouble()).isCloseTo(10, withinPercentage(11));
    }

    @ParameterizedTest
    @CsvSource({"9.9, 10, 5100", "3.9, 11100, 10"})
    void aSendCountsWhereItHasSpentMostOfItsWait(double sent, int withoutFaultsMs, int duringMs) throws Exception {
        sends(0, 3, 10);
        text.append("@%ss\n2: send b 900\n".formatted(sent));
        sends(4, 5, 10);
        begin(10, "cut f1");
        sends(10, 12, 10);
        text.append("@15s\n2: ok 0\n");
        end(16, "cut f1");

        assertThat(p99s())
                .satisfiesExactly(
                        ms -> assertThat(ms).isCloseTo(withoutFaultsMs, withinPercentage(15)),
                        ms -> assertThat(ms).isCloseTo(duringMs, withinPercentage(15)));
    }

    private List<Double> p99s() throws Exception {
        return check("").impacts().stream()
                .map(row -> row.latency().orElseThrow().p99Ms())
                .toList();
    }

    @Test
    void aFaultDoesNotPayForTheNextOneNorLoseASendToOneWithoutEffect() throws Exception {
        sends(0, 5, 10);
        begin(5, "delay f1");
        sends(5, 9, 200);
        text.append("@9.9s\n2: send b 900\n");
        end(10, "delay f1");
        begin(11, "cut f2");
        text.append("@15s\n2: ok 0\n2: send b 901\n");
        end(16, "cut f2");
        text.append("@17s\nnemesis: pause f3 begin 1 ?\n@25s\n2: ok 1\n");
        end(26, "pause f3");
        sends(26, 30, 10);

        assertThat(p99s())
                .map(ms -> Math.round(ms / 100))
                .satisfiesExactly(
                        tenths -> assertThat(tenths).isZero(),
                        tenths -> assertThat(tenths).isEqualTo(2),
                        tenths -> assertThat(tenths).isBetween(99L, 101L));
    }

    @Test
    void aHeldSendFailsForItsFaultAndStillCountsForTheLimit() throws Exception {
        sends(0, 10, 10);
        text.append("@9.9s\n2: send a 900\n");
        begin(10, "cut f1");
        text.append("@15s\n2: info\n8: read a " + offset++ + "=900\n");
        end(16, "cut f1");

        Verdict verdict = check("max-send-ms={'p99':500}");

        assertThat(verdict.impacts())
                .map(row -> List.of(row.failedSends(), row.writtenAnyway()))
                .containsExactly(List.of(0L, 0L), List.of(1L, 1L));
        assertThat(verdict.violations()).map(Findings::kind).containsExactly(AnomalyKind.SLOW_SENDS);
    }

    @Test
    void theLatencyCountsFromWhenASendWasDue() throws Exception {
        sends(0, 10, 10);
        List<String> lines = HistoryText.lines("header\n" + text).stream()
                .map(line -> line.replace(
                        "\"type\":\"invoke\",\"f\":\"send\"", "\"late\":50000000,\"type\":\"invoke\",\"f\":\"send\""))
                .toList();

        Verdict verdict = HistoryCheck.check(Files.write(directory.resolve("late.jsonl"), lines));

        assertThat(verdict.impacts().get(0).latency().orElseThrow().p50Ms()).isCloseTo(60, withinPercentage(3));
    }

    @Test
    void overlappingFaultsShareARowWithTheirOutageAndItsReason() throws Exception {
        sends(0, 10, 10);
        begin(10, "kill f1");
        text.append("observer: a -1 epoch=1 isr=1\n2: send a 900\n3: send a 901\n");
        begin(12, "pause f2");
        end(15, "kill f1");
        end(20, "pause f2");
        text.append("2: info\n3: info\n");
        text.append("observer: a 1 epoch=2 isr=1\n8: read a " + offset++ + "=900\n");
        sends(20, 23, 10);
        text.append("@23s\nobserver: a 1 epoch=2 isr=1,2,3\n");
        sends(23, 30, 10);

        List<FaultImpact> rows = check("").impacts();

        assertThat(rows).extracting(FaultImpact::label).containsExactly("no fault", "f1 (kill), f2 (pause)");
        FaultImpact row = rows.get(1);
        assertThat(row.writeOutage().orElseThrow().ms()).isBetween(9_900L, 11_100L);
        assertThat(row.writeOutage().orElseThrow().reason()).contains("there is no leader");
        assertThat(row.failedSends()).isEqualTo(2);
        assertThat(row.writtenAnyway()).isEqualTo(1);
        assertThat(row.isr().orElseThrow().ms()).hasValue(3000);
    }

    @ParameterizedTest
    @CsvSource({"p50, 500, true", "p50, 900, false", "p999, 900, false", "p999, 500, true"})
    void aLongRunDoesNotHideASlowFault(String percentile, int limitMs, boolean violated) throws Exception {
        slowInTheMiddle();

        Verdict verdict = check("max-send-ms={'%s':%d}".formatted(percentile, limitMs));

        assertThat(verdict.outcome()).isEqualTo(violated ? Outcome.INVALID : Outcome.VALID);
    }

    @Test
    void aSuspensionDuringAFaultLeavesTheLimitUndecided() throws Exception {
        slowInTheMiddle();
        text.append("nemesis: harness h note 103s to 106s\n");

        assertThat(check("max-send-ms={'p99':500}").outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"0, VALID", "30, UNKNOWN"})
    void sendsThatWereNeverInvokedMayHaveExceededTheLimit(int blockedSeconds, Outcome expected) throws Exception {
        sends(0, 100, 10);
        sends(100 + blockedSeconds, 500, 10);

        assertThat(check("max-send-ms={'p99':500} load={'rate':1,'open-loop':true}")
                        .outcome())
                .isEqualTo(expected);
    }

    @Test
    void aTransactionWhoseSendsFailedExceedsEveryLimit() throws Exception {
        sends(0, 10, 10);
        text.append("2: begin a 900\n2: abort\n");
        sends(10, 20, 10);

        assertThat(check("max-send-ms={'p99':5000}").outcome()).isEqualTo(Outcome.INVALID);
    }

    @Test
    void aSendThatTimesOutExceedsEveryLimit() throws Exception {
        sends(0, 10, 10);
        text.append("2: send a 900\n2: info TimeoutException\n");
        sends(10, 20, 10);

        assertThat(check("max-send-ms={'p99':5000}").violations())
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.kind()).isEqualTo(AnomalyKind.SLOW_SENDS);
                    assertThat(found.extents()).hasSize(1);
                });
    }

    @ParameterizedTest
    @CsvSource({"1, true, false", "5, true, true", "5, false, false"})
    void aRateThatAnOpenLoopCouldNotOfferIsReported(int rate, boolean openLoop, boolean reported) throws Exception {
        sends(0, 20, 10);

        Verdict verdict = check("load={'rate':%d,'open-loop':%b}".formatted(rate, openLoop));

        assertThat(verdict.toPrettyJson().contains("only 1 of the requested")).isEqualTo(reported);
    }

    private List<UnknownReason.Kind> unknownAtWrittenRate(int rate) throws Exception {
        return check("load={'rate':%d,'open-loop':true,'written':true}".formatted(rate)).unknown().stream()
                .map(UnknownReason::kind)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "1, true, true, VALID",
        "2, true, true, UNKNOWN",
        "500, true, false, VALID",
        "1, false, true, VALID",
        "2, false, true, UNKNOWN",
        "500, false, false, VALID"
    })
    void aLoopMustOfferItsShareOfAWrittenRate(int rate, boolean openLoop, boolean written, Verdict.Outcome outcome)
            throws Exception {
        sends(0, 20, 10);

        Verdict verdict = check("load={'rate':%d,'open-loop':%b,'written':%b}".formatted(rate, openLoop, written));

        assertThat(verdict.outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"4, VALID", "5, UNKNOWN"})
    void aQuarterOfAnUpperLimitMustBeOffered(int rate, Verdict.Outcome outcome) throws Exception {
        sends(0, 20, 10);

        Verdict verdict = check("load={'rate':%d,'open-loop':false,'written':true,'upper-limit':true}".formatted(rate));

        assertThat(verdict.outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"4, true, VALID", "5, true, UNKNOWN", "1, false, UNKNOWN"})
    void aSlowStartDoesNotCountAgainstAnUpperLimitThatIsReachedLater(int rate, boolean limit, Verdict.Outcome outcome)
            throws Exception {
        for (int second = 0; second < 20; second += 4) {
            sends(second, second + 1, 10);
        }
        begin(20, "delay f1");
        sends(20, 40, 10);
        end(40, "delay f1");

        Verdict verdict =
                check("load={'rate':%d,'open-loop':false,'written':true,'upper-limit':%b}".formatted(rate, limit));

        assertThat(verdict.outcome()).isEqualTo(outcome);
    }

    /** Adds 20 s in which a blocked producer invokes a send only when the previous one has been acknowledged. */
    private void blockedDuring(String fault, int latencySeconds, String atStart, String atEnd) {
        sends(0, 100, 10);
        text.append("@100s\nnemesis: %s\nnemesis: %s witness seen\n".formatted(fault, fault.split(" begin", 2)[0]));
        text.append(atStart);
        for (int second = 100; second < 120; second += latencySeconds) {
            sends(second, second + 1, 1000 * latencySeconds - 200);
        }
        end(120, fault.split(" begin", 2)[0]);
        text.append(atEnd);
        sends(120, 200, 10);
    }

    @ParameterizedTest
    @CsvSource({"4, true", "5, true", "20, false"})
    void oneOutageExplainsAShortfallButASlowLinkDoesNot(int latencySeconds, boolean unknown) throws Exception {
        blockedDuring("delay f1 begin 1", latencySeconds, "", "");

        assertThat(unknownAtWrittenRate(1))
                .isEqualTo(unknown ? List.of(UnknownReason.Kind.RATE_NOT_OFFERED) : List.of());
    }

    @Test
    void anOutageInWhichEachAttemptFailsExplainsAShortfall() throws Exception {
        sends(0, 100, 10);
        begin(100, "cut f1");
        for (int second = 100; second < 120; second += 5) {
            text.append("@%ds\n2: send a %d\n@%ds\n2: fail\n".formatted(second, 900 + second, second + 1));
        }
        end(120, "cut f1");
        sends(120, 200, 10);

        assertThat(unknownAtWrittenRate(1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "delay f1 begin 1                 | a -1 epoch=0 isr=1    | false",
                "delay f1 begin 1                 | a 1 epoch=0 isr=1     | false",
                "delay f1 begin 1                 | a 1 epoch=0 isr=1,2   | true",
                "pause f1 begin 1 effects pause=1 | a 1 epoch=0 isr=1,2,3 | false",
                "pause f1 begin 3 effects pause=3 | a 1 epoch=0 isr=1,2   | true"
            })
    void aPartitionThatCannotBeWrittenExplainsAShortfall(String fault, String state, boolean unknown) throws Exception {
        blockedDuring(fault, 5, "observer: " + state + "\n", "observer: a 1 epoch=1 isr=1,2,3\n");

        assertThat(unknownAtWrittenRate(1).contains(UnknownReason.Kind.RATE_NOT_OFFERED))
                .isEqualTo(unknown);
    }
}
