package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.scenario.Racks;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {

    private static final Contract SOUND = Contract.strictest().withEligibleLeaderReplicas(true);

    private static FailureRun run(String failure, Configuration configuration, Harm harm, Contract contract) {
        return Trials.harmed(Trials.all(failure, configuration).get(0), harm, 30, contract);
    }

    private static Remedy firstRemedy(FailureRun run) {
        return Advice.untried(List.of(run)).get(0).nextRemedy().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            coordinator-disk-lost | SKIP | "properties: {offsets.topic.replication.factor: 1}" | offsets.topic.replication.factor=3 | __consumer_offsets
            transaction-coordinator-crash | OUTAGE | "properties: {transaction.state.log.replication.factor: 1}" | transaction.state.log.replication.factor=3 | __transaction_state
            consumer-stalls | SKIP | "workload: {name: group, consumer: {enable.auto.commit: true}}" | enable.auto.commit=false |
            leader-cut-off | FAILED_SENDS | "workload: {name: group, producer: {delivery.timeout.ms: 8000}}" | delivery.timeout.ms=120000 |
            leader-cut-off | FAILED_SENDS | "workload: {name: group, producer: {retries: 0}}" | retries= |
            """)
    void theRemedyUndoesTheWeakSetting(String failure, Harm harm, String cluster, String text, String step) {
        Remedy remedy = firstRemedy(run(failure, Trials.configuration(cluster), harm, SOUND));

        assertThat(remedy.text()).startsWith(text);
        assertThat(remedy.steps()).allMatch(each -> each.contains(step));
        assertThat(remedy.steps().isEmpty()).isEqualTo(step == null);
    }

    @ParameterizedTest
    @CsvSource({"kafka:4.4.0, false", "kafka:3.9.1, true"})
    void eligibleLeaderReplicasAreAFeatureToEnable(String target, boolean upgrades) {
        Configuration old = Trials.configuration("target: '" + target + "'");

        Remedy remedy =
                firstRemedy(run("cut-followers-disk-lost", old, Harm.LOSS, SOUND.withEligibleLeaderReplicas(false)));

        assertThat(remedy.text().contains("Kafka 4")).isEqualTo(upgrades);
        assertThat(remedy.steps()).anyMatch(step -> step.contains("--feature eligible.leader.replicas.version=1"));
    }

    @Test
    void controllersInOneZoneAreSpread() {
        Configuration zoned = Trials.inZones(Trials.configuration("controllers: 3"), "abc", "aaa");

        Remedy remedy = firstRemedy(run("zone-failure", zoned, Harm.OUTAGE, SOUND));

        assertThat(remedy.change().apply(zoned).zones())
                .isEqualTo(Trials.inZones(zoned, "abc", "abc").zones());
    }

    @Test
    void theZoneThatFailedRemainsOneOfThree() {
        Configuration zoned = Trials.inZones(Trials.configuration("controllers: 3, racks: [a, b]"), "aba", "abc");

        Remedy remedy = firstRemedy(run("zone-failure", zoned, Harm.OUTAGE, SOUND));

        assertThat(Racks.of(remedy.change().apply(zoned).scenario())).containsExactly("a", "b", "c");
    }

    @Test
    void aPowerLossGetsNoAdviceAndALesserHarmOnlyWhereItIsGreatest() {
        Configuration configuration = Trials.configuration("brokers: 3");
        FailureRun few = Trials.harmed(Trials.all("disk-lost", configuration).get(0), Harm.FAILED_SENDS, 1, SOUND);
        FailureRun many = run("leader-crash", configuration, Harm.FAILED_SENDS, SOUND);
        FailureRun power = run("power-loss", configuration, Harm.LOSS, SOUND.withAcks(Acks.LEADER));

        assertThat(Advice.untried(List.of(few, many, power)))
                .map(Advice::before)
                .containsExactly(many);
    }

    @Test
    void aRemedyThatBringsAWorseHarmIsNoCure() {
        Configuration configuration = Trials.configuration("brokers: 3");
        FailureRun outage = run("leader-crash", configuration, Harm.OUTAGE, SOUND);
        FailureRun loss = run("leader-crash", configuration, Harm.LOSS, SOUND);

        assertThat(new Advice(Harm.OUTAGE, outage, List.of(), loss).cures()).isFalse();
        assertThat(new Advice(Harm.LOSS, loss, List.of(), outage).cures()).isTrue();
    }
}
