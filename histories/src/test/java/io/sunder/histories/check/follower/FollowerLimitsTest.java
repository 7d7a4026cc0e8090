package io.sunder.histories.check.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 3 lags by 5 s, is outside the ISR for 4.5 s, and is back 2.5 s after the heal. Broker 2 keeps up. */
class FollowerLimitsTest {
    private FollowedRun run;

    @BeforeEach
    void cutBroker3(@TempDir Path directory) {
        run = new FollowedRun(directory);
        run.events = """
                @0.5s
                nemesis: cut f1 begin 3>1
                nemesis: cut f1 witness cut
                @2s
                controller: orders-0 1 epoch=0 isr=1,2
                @4s
                nemesis: cut f1 end 3>1
                @6.5s
                controller: orders-0 1 epoch=0 isr=1,2,3
                """;
        run.write(1000, 2);
        run.trace.at(6000, 0);
        run.copy(3, 0, 1);
    }

    private List<UnknownReason.Kind> unknown() {
        return run.verdict().unknown().stream().map(UnknownReason::kind).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            max-follower-lag-ms={'all':4900}           | FOLLOWER_LAG
            max-follower-lag-ms={'all':9000,'3':4900}  | FOLLOWER_LAG
            max-out-of-isr-ms={'all':4400}             | OUT_OF_ISR
            max-out-of-isr-ms={'3':0}                  | OUT_OF_ISR
            max-catch-up-ms={'all':2400}               | SLOW_CATCH_UP
            """)
    void aFigureAboveItsLimitIsAViolationOfThatBroker(String limits, AnomalyKind kind) {
        run.limits = limits;
        assertThat(run.verdict().violations()).singleElement().returns(kind, Findings::kind);
        assertThat(run.verdict().violations().getFirst().byPartition()).containsOnlyKeys("broker-3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            max-follower-lag-ms={'all':5100}
            max-follower-lag-ms={'all':100,'3':5100}
            max-out-of-isr-ms={'all':4600}
            max-out-of-isr-ms={'2':0}
            max-catch-up-ms={'all':2600}
            """)
    void figuresWithinTheirLimitsPass(String limits) {
        run.limits = limits;
        assertThat(run.verdict().unknownMessages()).isEmpty();
        assertThat(run.verdict().outcome()).isEqualTo(Verdict.Outcome.VALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            max-follower-lag-ms={'1':9000}
            max-follower-lag-ms={'all':9000,'unbound':9000}
            max-catch-up-ms={'2':9000}
            """)
    void aLimitWithoutAFigureDoesNotPass(String limits) {
        run.limits = limits;
        assertThat(unknown()).containsExactly(UnknownReason.Kind.LIMIT_NOT_MEASURED);
    }

    @Test
    void aWaitThatEndsInVainGivesTheFiguresOfItsFollower() {
        run.lastLines = List.of("""
                {"index":99,"time":20100000000,"process":"nemesis","type":"info","f":"wait","value":{"id":"wait",\
                "phase":"note","targets":[],"nanos":1,"reached":false,"description":"waited",\
                "followers":[{"broker":3,"partition":"orders-0"}]}}""");
        assertThat(run.verdict().unknownMessages())
                .contains(
                        "broker 3 was up to 1 record behind in orders-0 (5.0 s, 100 B), and outside the ISR for 4.5 s");
    }

    @Test
    void aLimitOnLagDoesNotPassWithoutATraceOrPolls() {
        run.limits = "max-follower-lag-ms={'all':60000}";
        run.traced = false;
        assertThat(unknown()).contains(UnknownReason.Kind.LIMIT_NOT_MEASURED);
    }

    @Test
    void aLimitDoesNotPassWhileTheFollowerIsStillOutside() {
        run.limits = "max-out-of-isr-ms={'all':60000}";
        run.events += "@19s\ncontroller: orders-0 1 epoch=0 isr=1,3\n";
        assertThat(unknown()).containsExactly(UnknownReason.Kind.LIMIT_NOT_MEASURED);
    }

    @Test
    void anExcessThatASuspensionMayExplainIsNoViolation() {
        run.limits = "max-follower-lag-ms={'all':4000}";
        run.events += "nemesis: harness h note 2s to 4s\n";
        assertThat(run.verdict().followers().suspendedMs()).isEqualTo(2_000);
        assertThat(run.verdict().violations()).isEmpty();
        assertThat(unknown()).contains(UnknownReason.Kind.LIMIT_NOT_MEASURED);
    }
}
