package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;
import tools.jackson.databind.json.JsonMapper;

/** Simulates backlogs, many partitions, and the clusters and traffic that people have. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class ProductionSizesIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private TraceFile trace;

    /** Returns the verdict of a run, whose trace must be complete. */
    private Verdict simulate(String scenario, Outcome expected) {
        ReplayPass.Run run = new ReplayPass("sizes", store, List.of()).run("name: sizes\n" + scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        Verdict verdict = run.verdict().orElseThrow();
        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(expected);
        trace = TraceFile.of(run.directory().history());
        assertThat(trace.read(entry -> assertThat(entry).isNotInstanceOf(TraceGap.class))
                        .status())
                .isEqualTo(TraceSummary.Status.COMPLETE);
        return verdict;
    }

    @Test
    void aBugIsFoundAfterTenConsumersHaveCaughtUp() {
        Verdict verdict = simulate("""
                brokers: 2
                properties: {log.dirs: 'disk-a,disk-b', replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
                topics:
                  - {name: orders, partitions: 1, replication-factor: 2, replicas: [[1, 2]]}
                  - {name: bulk, partitions: 4, replication-factor: 1, replicas: [[1], [2], [1], [2]]}
                workload: {name: log, producers: 1, in-flight: 100, consumers: 10, rate: 30, record-size: 100000}
                time-limit: 12s
                min-acknowledged: 10
                faults:
                  - {id: consumers-lag, at: 500ms, hold: {links: client, api: Fetch, message: request, count: all}, for: 3s}
                  - {id: unreplicated, at: 5s, hold: {from: 1, to: 2, api: Fetch, message: request, count: all}, for: 3s}
                  - {id: second-leads, when: {injected: unreplicated}, elect: {partition: orders-0, leader: 2}}
                  - {id: idle, when: {injected: unreplicated, delay: 1s}, hold: {from: client, to: 1, api: Produce, message: request, count: all}, for: 4s}
                  - {id: late, when: {injected: idle}, hold: {from: 2, to: 1, api: Fetch, message: request, count: all}, for: 3s}
                  - {id: first-leads, when: {injected: idle, delay: 200ms}, elect: {partition: orders-0, leader: 1}}
                  - {id: move, when: {injected: first-leads, delay: 1s}, move-replicas: {nodes: 1, partition: orders-0, every: 1m}, for: 1s}
                """, Outcome.INVALID);

        assertThat(verdict.violations()).extracting(Findings::kind).contains(AnomalyKind.WRONG_EPOCH_END);
    }

    @Test
    void slowConsumersThatStartLateReadABacklogOfIncompressibleRecords() {
        simulate("""
                defaults: kafka
                topics: [{name: orders, partitions: 60, replication-factor: 1}]
                workload: {producers: 1, consumers: 6, rate: 25, record-size: 500000, max-record-size: 1000000,
                           random-percent: 100, consumer-start: 3s, consumer-rate: 10}
                time-limit: 4s
                min-acknowledged: 90
                """, Outcome.VALID);

        LongSummaryStatistics bytes = new LongSummaryStatistics();
        trace.read(entry -> {
            if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Response fetched) {
                bytes.accept(fetched.partitions().stream()
                        .mapToLong(FetchApi.Result::bytes)
                        .sum());
            }
        });
        assertThat(bytes.getMax()).as("the largest Fetch response").isGreaterThan(8_000_000);
    }

    @Test
    void theTraceOfAThousandPartitionsGrowsOnlyWithTheirChanges() throws IOException {
        simulate("""
                topics: [{name: orders, partitions: 1000, config: {min.insync.replicas: 2}}]
                workload: {rate: 200}
                time-limit: 4s
                faults: [{at: 500ms, cut: 2-to-1, for: 1s}]
                """, Outcome.VALID);

        StringWriter text = new StringWriter();
        trace.export(text);
        assertThat(text.getBuffer().length() / trace.summary().messages()).isLessThan(1500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", process.roles: 'broker,controller'"})
    void theInvariantsAreCheckedWithFiftyPartitionsOfOffsets(String roles) {
        Verdict verdict = simulate("""
                properties: {offsets.topic.num.partitions: 50%s}
                workload: {name: group, rate: 30}
                time-limit: 12s
                faults: [{at: 3s, kill: leader(orders-0), restart-after: 4s}]
                """.formatted(roles), Outcome.VALID);

        assertThat(JsonMapper.shared()
                        .readTree(verdict.toJson())
                        .at("/guarantees/replication/status")
                        .asString())
                .isEqualTo("held");
    }

    @Test
    void theRateIsOfferedThroughoutAnOutage() {
        Verdict verdict = simulate("""
                workload: {rate: 100, producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}}
                time-limit: 12s
                faults: [{at: 2s, hold: {links: client, api: Produce, message: request, count: all}, for: 7s}]
                """, Outcome.VALID);

        FaultImpact outage = verdict.impacts().get(1);
        assertThat(outage.offeredPerSecond()).isBetween(95.0, 105.0);
        assertThat(outage.failedSends()).isBetween(400L, 700L);
    }

    @Test
    void packetLossExceedsALimitOnTheLatency() {
        Verdict verdict = simulate("""
                workload: {rate: 100}
                max-send-latency: {p99: 150ms}
                time-limit: 8s
                faults: [{at: 2s, packet-loss: {links: nodes, percent: 5}, for: 4s}]
                """, Outcome.INVALID);

        assertThat(verdict.violations()).extracting(Findings::kind).containsExactly(AnomalyKind.SLOW_SENDS);
        assertThat(verdict.impacts().get(0).latency().orElseThrow().p50Ms()).isLessThan(50);
    }

    @ParameterizedTest
    @CsvSource({"log, 30s, VALID", "txn, 30s, VALID", "txn, 1s, INVALID"})
    void aLimitOnTheLatencyCoversTheSendsThatWereDueDuringAnOutage(String workload, String limit, Outcome expected) {
        simulate("""
                workload: {name: %s, rate: 20, producers: %d, producer: {delivery.timeout.ms: 30000}}
                max-send-latency: {p90: %s}
                time-limit: 20s
                faults: [{at: 4s, delay: {links: nodes, latency: 1ms}, for: 12s}, {at: 6s, stall: {links: client}, for: 3s}]
                """.formatted(workload, workload.equals("txn") ? 0 : 2, limit), expected);
    }
}
