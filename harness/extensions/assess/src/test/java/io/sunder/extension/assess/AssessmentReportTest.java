package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessmentReportTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | VALID         | 0  | false | VALID         | no failure of a single node or disk lost
            true  | VALID         | 7  | true  | INVALID       | 1 of 1 failure lost acknowledged records
            true  | UNKNOWN       | 7  | true  | INVALID       | 1 of 1 failure lost acknowledged records
            true  | VALID         | 0  | true  | UNKNOWN       | the settings permit a loss in leader-crash
            true  | UNKNOWN       | 0  | false | UNKNOWN       | no result for leader-crash
            true  | INVALID       | 0  | false | INVALID       | Kafka violated a guarantee in leader-crash
            false | VALID         | 7  | true  | VALID         | leader-crash lost records
            false | INVALID       | 0  | false | VALID         | Kafka violated a guarantee in leader-crash
            false | UNKNOWN       | -1 | false | UNKNOWN       | no result for leader-crash
            false | HARNESS_ERROR | -1 | false | HARNESS_ERROR | no result for leader-crash
            """)
    void onlyASurvivedFailureOrOneThatIsNotRequiredPasses(
            boolean required, Status verdict, long lost, boolean permitted, Status expected, String headline) {
        Configuration configuration =
                new Configuration(ScenarioFile.parse("a", "name: a"), false, false, Map.of(), List.of());
        Failure failure = Failure.standard().get(0);
        FailureRun run = new FailureRun(
                new FailureScenario(failure, configuration, true),
                Path.of("leader-crash.yaml"),
                RunSummary.of(new RunKey(failure.name(), 1), verdict, Status.VALID, Map.of(), ""),
                lost < 0 ? Optional.empty() : Optional.of(new Damage(lost, 0, false, 0, 0, permitted, List.of())));

        AssessmentReport report = new AssessmentReport(
                configuration,
                new Assessment.Options(List.of(failure), Set.of(), RuntimeChoice.NONE, 1, 1, Path.of("results")),
                required ? Set.of(failure.name()) : Set.of(),
                List.of(run),
                Map.of(),
                List.of());

        assertThat(report.status()).isEqualTo(expected);
        assertThat(report.headline()).contains(headline);
    }
}
