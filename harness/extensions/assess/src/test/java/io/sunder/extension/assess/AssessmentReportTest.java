package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Result;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.histories.history.Contract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessmentReportTest {

    private static final Configuration CONFIGURATION = Trials.configuration("workload: {name: group}");
    private static final Failure TRIED = Trials.failure("leader-crash");
    private static final Failure SURVIVED = Trials.failure("rolling-restart");

    /** The first failure has the given result. A second one is required, and was survived. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | valid    | false | PASSED  | PASSED  2 required failures survived
            true  | loss     | true  | FAILED  | FAILED  leader-crash lost
            true  | valid    | true  | UNKNOWN | UNKNOWN  the settings permit a loss in leader-crash
            true  | unknown  | false | UNKNOWN | UNKNOWN  leader-crash
            true  | invalid  | true  | FAILED  | FAILED  leader-crash
            true  | not run  | false | UNKNOWN | UNKNOWN  leader-crash was not run
            false | valid    | true  | PASSED  | PASSED  1 required failure survived
            false | loss     | true  | PASSED  | ALLOWED  1 required failure survived, but leader-crash lost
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
        AssessmentReport report = report(Set.of(), run(Trials.failure("power-loss"), "valid", false));

        assertThat(report.decision().result()).isEqualTo(Result.UNKNOWN);
        assertThat(AssessmentFiles.junit(report)).contains("errors=\"1\"", "no required failure applies");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader-crash | SKIP         | 7  | FAILED | skip 7 records  | skipped
            leader-crash | OUTAGE       | 25 | FAILED | writes for 25 s | no writes
            leader-crash | OUTAGE       | 12 | PASSED | survived        | no writes
            leader-crash | FAILED_SENDS | 9  | PASSED | 9 sends fail    | failed
            leader-crash | DISORDER     | 2  | PASSED | 2 records       | duplicated
            transaction-coordinator-crash | OUTAGE | 35 | PASSED | stopped transactions for 35 s | no writes
            """)
    void eachHarmIsInTheFirstLineAndHasAColumn(
            String failure, Harm harm, long amount, Result result, String phrase, String column) {
        FailureRun row = Trials.harmed(Trials.all(failure, CONFIGURATION).get(0), harm, amount, Contract.strictest());

        AssessmentReport report = report(Set.of(), row, run(SURVIVED, "valid", false));

        assertThat(report.decision().result()).isEqualTo(result);
        assertThat(report.decision().sentence()).contains(phrase);
        assertThat(Column.of(report.rows)).map(each -> each.heading).containsExactly("lost", column);
    }

    @ParameterizedTest
    @CsvSource({"valid, UNKNOWN", "loss, FAILED"})
    void aSettingThatWasNotTestedIsInTheFirstLineAndNeverPasses(String run, Result result) {
        Configuration guessed = new Configuration(
                CONFIGURATION.scenario(),
                Map.of(),
                Set.of(Configuration.Property.DEFAULT_CLIENT),
                Map.of(),
                List.of(new Note(Note.Kind.UNTESTED, "acks at app.yaml:3; add the producer's properties")));

        AssessmentReport report = report(guessed, Set.of(), run(TRIED, run, false));

        assertThat(report.decision().result()).isEqualTo(result);
        assertThat(report.decision().sentence()).contains("acks at app.yaml:3", "default client");
        assertThat(AssessmentFiles.junit(report)).doesNotContain("failures=\"0\" errors=\"0\"");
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
        Damage damage = new Damage(
                result.guarantees().records().lost(), 0, 0, 0, 0, 0, false, 0, 0, permitted, Contract.strictest());
        return new FailureRun(
                new FailureScenario(Trial.all(failure, CONFIGURATION).get(0), true),
                Path.of(name + ".yaml"),
                result,
                kind.equals("not run") || kind.equals("error") ? Optional.empty() : Optional.of(damage));
    }

    private static AssessmentReport report(Set<String> required, FailureRun... rows) {
        return report(CONFIGURATION, required, rows);
    }

    private static AssessmentReport report(Configuration configuration, Set<String> required, FailureRun... rows) {
        Assessment.Options options =
                new Assessment.Options(Failure.bundled(), required, RuntimeChoice.NONE, 1, 1, Path.of("results"));
        return new AssessmentReport(configuration, options, List.of(rows), Map.of(), List.of());
    }
}
