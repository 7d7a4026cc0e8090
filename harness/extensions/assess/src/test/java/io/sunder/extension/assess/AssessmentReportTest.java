package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Result;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessmentReportTest {

    private static final Configuration CONFIGURATION =
            new Configuration(ScenarioFile.parse("a", "name: a"), false, false, Map.of(), List.of());
    private static final Failure TRIED = Failure.standard().get(0);
    private static final Failure SURVIVED = Failure.standard().get(1);

    /** The first failure has the given result. A second one is required, and was survived. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | valid    | false | PASSED  | PASSED  no required failure lost
            true  | loss     | true  | FAILED  | FAILED  leader-crash lost
            true  | valid    | true  | UNKNOWN | UNKNOWN  the settings permit a loss in leader-crash
            true  | unknown  | false | UNKNOWN | UNKNOWN  leader-crash
            true  | invalid  | true  | FAILED  | FAILED  leader-crash
            true  | not run  | false | UNKNOWN | UNKNOWN  leader-crash was not run
            false | valid    | true  | PASSED  | PASSED  no required failure lost
            false | loss     | true  | PASSED  | ALLOWED  only allowed losses
            false | invalid  | false | FAILED  | FAILED  leader-crash
            false | unknown  | false | UNKNOWN | UNKNOWN  leader-crash
            false | not run  | false | UNKNOWN | UNKNOWN  leader-crash was not run
            false | error    | false | ERROR   | ERROR  leader-crash
            """)
    void everyFailureMustBeTriedAndARequiredOneSurvived(
            boolean required, String run, boolean permitted, Result result, String firstLine) {
        Set<String> names = required ? Set.of(TRIED.name(), SURVIVED.name()) : Set.of(SURVIVED.name());

        AssessmentReport report = report(names, run(TRIED, run, permitted), run(SURVIVED, "valid", false));

        assertThat(report.decision().result()).isEqualTo(result);
        assertThat(report.decision().firstLine()).startsWith(firstLine);
        assertThat(AssessmentFiles.junit(report).contains("failures=\"0\" errors=\"0\""))
                .isEqualTo(result == Result.PASSED);
    }

    @Test
    void anAssessmentWithoutARequiredFailureDoesNotPass() {
        AssessmentReport report = report(Set.of(), run(TRIED, "valid", false));

        assertThat(report.decision().result()).isEqualTo(Result.UNKNOWN);
        assertThat(AssessmentFiles.junit(report)).contains("errors=\"1\"", "no required failure applies");
    }

    private static FailureRun run(Failure failure, String kind, boolean permitted) {
        String name = failure.name();
        RunSummary result = switch (kind) {
            case "valid" -> Results.valid(name, 1);
            case "loss" -> Results.allowedLoss(name, 1);
            case "invalid" -> Results.invalid(name, 1);
            case "error" -> Results.inconclusive(name, 1, Status.HARNESS_ERROR);
            default -> Results.inconclusive(name, 1, Status.UNKNOWN);
        };
        Damage damage = new Damage(result.guarantees().records().lost(), 0, false, 0, 0, permitted, List.of());
        return new FailureRun(
                new FailureScenario(failure, CONFIGURATION, true),
                Path.of(name + ".yaml"),
                result,
                kind.equals("not run") || kind.equals("error") ? Optional.empty() : Optional.of(damage));
    }

    private static AssessmentReport report(Set<String> required, FailureRun... rows) {
        Assessment.Options options =
                new Assessment.Options(Failure.standard(), Set.of(), RuntimeChoice.NONE, 1, 1, Path.of("results"));
        return new AssessmentReport(CONFIGURATION, options, required, List.of(rows), Map.of(), List.of());
    }
}
