package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an error that a link has put into a response explains, and what it does not. */
class InjectedErrorsTest extends TracedRun {
    private static final String FENCED = "FENCED_LEADER_EPOCH";
    private static final String FAULT = """
            header
            node: 3 started
            observer: orders-0 1 epoch=0 isr=1,2,3
            nemesis: error f begin 3>1 effects injected-error=3>1
            nemesis: error f end 3>1
            """;
    private static final String STALLED = """
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[\
            {"partition":"orders-0","recovered":false,"leader":1,"idle-ms":60000,"replicas":[\
            {"node":1,"in-sync":true,"leo":9,"idle-ms":0},{"node":2,"in-sync":true,"leo":9,"idle-ms":60000},\
            {"node":3,"in-sync":false,"leo":4,"idle-ms":61000}]}]}
            """;
    private static final String CLIENTS_ADVANCED = "nemesis: progress p note\n";

    @BeforeEach
    void start() {
        history = FAULT + STALLED + CLIENTS_ADVANCED;
        trace.state(1, 0, 1, 2, 3);
        trace.at(10, 4);
    }

    private void inject(int follower, String error) {
        trace.fetchFailed(trace.fetch(follower, 1, 0, 0, -1), error);
        trace.injected();
    }

    private String stall() {
        Verdict verdict = verdict();
        return Stream.concat(
                        verdict.findings().stream()
                                .filter(found -> found.kind() == AnomalyKind.NO_PROGRESS)
                                .map(found -> found.anomalyClass().json()),
                        verdict.unknown().stream()
                                .filter(reason -> reason.kind() == UnknownReason.Kind.NOT_RECOVERED)
                                .map(reason -> "unknown"))
                .collect(Collectors.joining(", "));
    }

    @Test
    void aFencedFollowerMayStallAndItsLaterRecordsAreNotChecked() {
        inject(3, FENCED);
        assertThat(stall()).isEqualTo("allowed");
        assertThat(verdict().guarantees().of(Guarantee.REPLICATION).gaps())
                .anyMatch(gap -> gap.what().contains("orders-0 on broker 3"));
    }

    @Test
    void theLeadersOwnErrorExcusesNothing() {
        trace.fetchFailed(trace.fetch(3, 1, 0, 0, -1), FENCED);
        assertThat(stall()).isEqualTo("violation");
    }

    @Test
    void anotherErrorNodeOrPartitionExcusesNothing() {
        inject(3, "NOT_LEADER_OR_FOLLOWER");
        inject(2, FENCED);
        trace.partition("orders-1");
        inject(3, FENCED);
        assertThat(stall()).isEqualTo("violation");
    }

    @Test
    void anErrorThatWasLostOrAfterWhichTheFollowerFetchedExcusesNothing() {
        inject(3, FENCED);
        var next = trace.fetch(3, 1, 0, 0, -1);
        trace.next(Handling.DROPPED).fetchFailed(next, FENCED);
        trace.injected();
        assertThat(stall()).isEqualTo("violation");
    }

    @Test
    void aNewEpochOrARestartEndsTheExcuse() {
        inject(3, FENCED);
        history = FAULT + "observer: orders-0 1 epoch=1 isr=1,2\n" + STALLED + CLIENTS_ADVANCED;
        assertThat(stall()).isEqualTo("violation");
        history = FAULT + "node: 3 exited harness\nnode: 3 started 2\n" + STALLED + CLIENTS_ADVANCED;
        assertThat(stall()).isEqualTo("violation");
    }

    @Test
    void aSecondStalledFollowerIsNotExcused() {
        inject(3, FENCED);
        history = history.replace(
                "{\"node\":3,", "{\"node\":4,\"in-sync\":false,\"leo\":4,\"idle-ms\":61000},{\"node\":3,");
        assertThat(stall()).isEqualTo("violation");
    }

    @Test
    void withoutTheWaitForTheClientsOrACompleteTraceTheStallIsUnknown() {
        inject(3, FENCED);
        history = FAULT + STALLED;
        assertThat(stall()).isEqualTo("unknown");
        history += CLIENTS_ADVANCED;
        trace.truncate("its limit");
        assertThat(stall()).isEqualTo("unknown");
    }

    @ParameterizedTest
    @CsvSource({"3, 0, true, 0", "3, 0, false, 1", "2, 0, true, 1", "3, 1, true, 1"})
    void aMemberMayRestartOnlyAtTheLogStartAndOnlyIfItsPositionGotAnInjectedError(
            long fetchOffset, int next, boolean injected, int violations) {
        history = """
                header assignment=subscribe
                nemesis: error f begin client>1 effects injected-error=client>1
                1: send orders-0 10 @ 0
                1: send orders-0 11 @ 1
                1: send orders-0 12 @ 2
                2: subscribe orders
                2: rebalanced orders-0=0
                2: read orders-0 0=10 1=11 2=12
                2: read orders-0 %d=1%d
                """.formatted(next, next);
        trace.fetchFailed(trace.fetch(CLIENT, 1, fetchOffset, 0, -1), "OFFSET_OUT_OF_RANGE");
        if (injected) {
            trace.injected();
        }
        assertThat(verdict().count(AnomalyKind.NONMONOTONIC_POLL)).isEqualTo(violations);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void anInjectedErrorExplainsOneReturnToTheLogStart(int errors, int violations) {
        history = """
                header assignment=subscribe
                nemesis: error f begin client>1 effects injected-error=client>1
                1: send orders-0 10 @ 0
                1: send orders-0 11 @ 1
                2: subscribe orders
                2: rebalanced orders-0=0
                2: read orders-0 0=10 1=11
                2: read orders-0 0=10 1=11
                2: read orders-0 0=10
                """;
        for (int i = 0; i < errors; i++) {
            trace.fetchFailed(trace.fetch(CLIENT, 1, 2, 0, -1), "OFFSET_OUT_OF_RANGE");
            trace.injected();
        }
        assertThat(verdict().count(AnomalyKind.NONMONOTONIC_POLL)).isEqualTo(violations);
    }

    @Test
    void anInjectedErrorIsNoEvidenceAboutTheLeader() {
        history = "header";
        trace.at(20, 0);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.fetchFailed(trace.fetch(CLIENT, 2, 10, 1, -1), "OFFSET_OUT_OF_RANGE");
        assertThat(verdict().count(AnomalyKind.PREMATURE_END_OFFSET)).isOne();
        trace.injected();
        assertLegal();
    }
}
