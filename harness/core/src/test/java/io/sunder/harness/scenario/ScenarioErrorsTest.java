package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the error messages for invalid scenario files. */
class ScenarioErrorsTest {
    private static List<String> mistakes(String text) {
        return assertThrows(ScenarioException.class, () -> ScenarioFile.parse("s.yaml", "name: x\n" + text))
                .getMessage()
                .lines()
                .map(String::strip)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{at: 1s, kil: 1}]                    | kill
            faults: [{at: 1s, kil: 1, restart-after: 2s}] | kill
            faults: [{at: 1s, kill: 1, restart-afer: 2s}] | restart-after
            workload: {name: txns}                        | txn
            nemesis: {kinds: [paus]}                      | pause
            """)
    void aTypoGetsASuggestionInsteadOfAList(String text, String meant) {
        assertThat(mistakes(text)).singleElement().asString().contains("did you mean '" + meant + "'?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            faults: [{at: 1s, partition: 1}]                    | did you mean 'isolate' or 'halves'?
            faults: [{at: 1s, latency: 100ms}]                  | did you mean 'delay'? For example: 'delay: {link: 2-to-1
            faults: [{at: 1s, restart: 1}]                      | did you mean 'kill', 'stop' or 'rolling-restart'?
            faults: [{at: 1s, kill: 1, restart: 5s}]            | did you mean 'restart-after'?
            faults: [{at: 1s, pause: 1, duration: 5s}]          | did you mean 'for'?
            faults: [{at: 1s, type: kill, node: 1}]             | the key, as in 'kill: leader(orders-0), restart-after: 4s'
            runtime: docker                                     | give it on the command line, as --runtime
            faults: [{at: 1s, explode: 1}]                      | unknown fault kind 'explode'; 'sunder list faults' shows all
            faults: [{at: 1s, cut: {link: 2-to-1, for: 5s}}]    | unknown key 'for'; it belongs one level up
            faults: [{at: 1s, isolate: 1, effect: cut}]         | it belongs under 'isolate'
            faults: [{at: 1s, kill: leader}]                    | did you mean 'leader(orders-0)'?
            faults: [{at: 1s, kill: folower(orders-1)}]         | did you mean 'follower(orders-1)'?
            faults: [{at: 1s, kill: leader(orders)}]            | did you mean 'leader(orders-0)'?
            faults: [{at: 1s, kill: controller-1}]              | controller-101
            faults: [{at: 1s, cut: {from: 1, to: client}}]      | write 'from: client' and 'direction: response'
            duration: 2m                                        | did you mean 'time-limit'?
            producer: {acks: all}                               | it belongs under 'workload'
            workload: {acks: all}                               | it belongs under 'producer'
            topics: [{name: a, min.insync.replicas: 2}]         | it belongs under 'config'
            contract: {acks: every}                                | acks must be one of 0, 1, all
            require: [durable]                                    | is not a guarantee; expected durability
            require: [acks=all]                                 | is a setting, not a guarantee
            expect: {invalid: [monotonic-read]}                 | did you mean 'monotonic-reads'?
            """)
    void aCommonMistakeGetsTheRightForm(String text, String advice) {
        assertThat(mistakes(text)).singleElement().asString().contains(advice);
    }

    @Test
    void keysThatOnlySunderWritesAreNotListed() {
        assertThat(mistakes("colour: red\nfaults: [{at: 1s, kill: 1, colour: red}]"))
                .hasSize(2)
                .allMatch(line -> line.contains("known: "))
                .noneMatch(line -> line.matches(".*\\b(run|not-injected|planned|targets|problem|witness)\\b.*"));
    }

    @Test
    void anErrorHidesNoOther() {
        List<String> messages = mistakes("""
                brokers: 3
                controllers: one
                duration: 20s
                properties: {replica.lag.time.max: 3000, log.dirs: x}
                topics: [{name: a, replication-factor: 4, config: {retention.mss: 1}}]
                workload: {rate: fast, producer: {ack: all, linger.ms: soon}}
                faults:
                  - {at: 30s, delay: {from: 9, to: leader(b-0), latancy: 5}, restart-after: 1s}
                  - {after: f7, pasue: broker-4, for: long}
                """);

        assertThat(messages)
                .map(line -> line.split(": ", -1)[1].replace("scenario.", ""))
                .containsExactly(
                        "controllers",
                        "duration",
                        "properties.replica.lag.time.max",
                        "properties.log.dirs",
                        "topics[0]",
                        "topics[0].config.retention.mss",
                        "workload.rate",
                        "workload.producer.ack",
                        "workload.producer.linger.ms",
                        "faults[0].at",
                        "faults[0].delay.from",
                        "faults[0].delay.to",
                        "faults[0].delay.latancy",
                        "faults[0].delay.latancy",
                        "faults[0].restart-after",
                        "faults[1].after",
                        "faults[1].pasue",
                        "faults[1].pasue",
                        "faults[1].for");
    }

    @Test
    void allErrorsAreReportedTogetherInFileOrder() {
        List<String> messages = mistakes("""
                faults:
                  - {at: 1s, kil: 1}
                  - {at: 2s, kill: 1}
                  - {at: soon, kill: 1}
                workload: {name: txns}
                sed: 3
                """);

        assertThat(messages).map(line -> line.split(":", -1)[1]).containsExactly("3", "5", "6", "7");
    }

    @Test
    void aFollowUpErrorIsNotReported() {
        assertThat(mistakes("brokrs: 5\nfaults: [{at: 1s, kill: 5}]")).hasSize(1);
        assertThat(mistakes("brokers: five\nfaults: [{at: 1s, kill: 5}]")).hasSize(1);
        assertThat(mistakes("faults: [{id: a, at: 1s, kil: 1}, {after: a, kill: 2}]"))
                .hasSize(1);
    }
}
