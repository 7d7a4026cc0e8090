package io.sunder.harness.run.phase;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScheduleEndTest {
    private static final Scenario SCENARIO =
            ScenarioFile.parse("s", "{name: s, time-limit: 60s, after-last-heal: 3s, min-acknowledged: 100}");
    private static final Limits LIMITS = SCENARIO.limits();
    private static final Optional<Duration> HEALED_AT_10 = Optional.of(ofSeconds(10));

    @Test
    void endsTheGivenTimeAfterTheLastHeal() {
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(12), HEALED_AT_10, 100)).isFalse();
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(13), HEALED_AT_10, 100)).isTrue();
    }

    @Test
    void continuesWhileAFaultIsPendingOrAcknowledgementsAreMissing() {
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(59), Optional.empty(), 100))
                .isFalse();
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(59), HEALED_AT_10, 99)).isFalse();
    }

    @Test
    void neverExceedsTheTimeLimit() {
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(60), Optional.empty(), 0))
                .isTrue();
        assertThat(ScheduleEnd.isOver(LIMITS, ofSeconds(60), Optional.of(ofSeconds(59)), 100))
                .isTrue();
    }

    @Test
    void runsToTheTimeLimitByDefault() {
        Limits limits = ScenarioFile.parse("s", "{name: s, time-limit: 60s}").limits();

        assertThat(ScheduleEnd.isOver(limits, ofSeconds(59), HEALED_AT_10, 1000))
                .isFalse();
    }

    @Test
    void survivesAnotherTimeLimitAndWriting() {
        String text = ScenarioWriter.text(
                SCENARIO.document().with("time-limit", "20s").compile());

        assertThat(ScenarioFile.parse("s", text).limits().afterLastHeal()).contains(ofSeconds(3));
    }
}
