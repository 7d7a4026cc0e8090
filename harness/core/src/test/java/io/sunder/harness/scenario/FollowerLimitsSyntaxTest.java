package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.FollowerLimit;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerLimitsSyntaxTest {
    private static Scenario parse(String limits) {
        return ScenarioFile.parse("limits.yaml", "nodes: {slow: follower(orders-0), boss: controller}\n" + limits);
    }

    @Test
    void aLimitIsForAllFollowersOrByNodeAndSurvivesBeingWrittenOut() {
        Scenario scenario = parse("max-out-of-isr: 0s\nmax-follower-lag: {all: 1s, slow: 10s, broker-2: 2s}");
        Map<String, Duration> lag =
                Map.of("all", Duration.ofSeconds(1), "slow", Duration.ofSeconds(10), "2", Duration.ofSeconds(2));

        assertThat(scenario.limits().followers())
                .isEqualTo(Map.of(FollowerLimit.OUT_OF_ISR, Map.of("all", Duration.ZERO), FollowerLimit.LAG, lag))
                .isEqualTo(scenario.inFull().compile().limits().followers());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | no follower has a limit",
                "{9: 1s} | there is no broker",
                "{slwo: 1s} | slwo",
                "{boss: 1s} | have replicas",
                "{2: 1s, broker-2: 2s} | already has a limit",
                "100 | is not a duration"
            })
    void aLimitThatNoFollowerCanHaveIsRefused(String limit, String message) {
        assertThatThrownBy(() -> parse("max-catch-up: " + limit)).hasMessageContaining(message);
    }
}
