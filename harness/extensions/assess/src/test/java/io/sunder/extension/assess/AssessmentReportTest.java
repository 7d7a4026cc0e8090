package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessmentReportTest {

    private static final Configuration CONFIGURATION = Trials.configuration("controllers: 3, workload: {name: group}");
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
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of(new Note(Note.Kind.UNTESTED, "acks at app.yaml:3; add the producer's properties")));

        AssessmentReport report = report(guessed, Set.of(), run(TRIED, run, false));

        assertThat(report.decision().result()).isEqualTo(result);
        assertThat(report.decision().sentence()).contains("acks at app.yaml:3", "default client");
        assertThat(AssessmentFiles.junit(report)).doesNotContain("failures=\"0\" errors=\"0\"");
    }

    /** {@code after} is the result of the run with the first remedy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cut-followers-disk-lost | 4.4.0 | LEADER | valid   | false | FAILED
            cut-followers-disk-lost | 4.4.0 | LEADER | valid   | true  | PASSED
            cut-followers-disk-lost | 4.4.0 | LEADER | not run | false | UNKNOWN
            cut-followers-disk-lost | 4.4.0 | LEADER |         | false | UNKNOWN
            cut-followers-disk-lost | 4.4.0 | ALL    | valid   | false | FAILED
            cut-followers-disk-lost | 4.4.0 | ALL    | loss    | false | PASSED
            cut-followers-disk-lost | 3.9.1 | ALL    | valid   | false | PASSED
            power-loss              | 4.4.0 | LEADER |         | false | PASSED
            """)
    void aLossThatOtherSettingsPreventFailsUnlessTheUserNamesTheFailures(
            String failure, String release, Acks acks, String after, boolean named, Result result) {
        Configuration configuration = Trials.configuration("controllers: 3, target: 'kafka:" + release + "'");
        Trial trial = Trials.all(failure, configuration).get(0);
        Contract contract = Contract.strictest().withAcks(acks).withEligibleLeaderReplicas(false);
        FailureRun row = Trials.harmed(trial, Harm.LOSS, 5, contract);
        List<Advice> advice = after == null ? List.of() : List.of(advised(row, after));
        Assessment.Options options = options(named ? Set.of(SURVIVED.name()) : Set.of());

        AssessmentReport report = new AssessmentReport(
                configuration, options, List.of(row, run(SURVIVED, "valid", false)), Map.of(), advice);

        assertThat(report.decision().result()).isEqualTo(result);
        assertThat(report.result(row)).isEqualTo(result);
    }

    private static Advice advised(FailureRun row, String result) {
        Advice untried = Advice.untried(List.of(row)).get(0);
        Remedy remedy = untried.nextRemedy().orElseThrow();
        Trial changed = row.trial().on(remedy.change().apply(row.trial().configuration()));
        FailureRun after = run(row.failure(), result, false);
        return untried.with(
                remedy,
                new FailureRun(new FailureScenario(changed, true), after.file(), after.result(), after.damage()));
    }

    @Test
    void aQuorumThatNoRunDestroysDoesNotPassByDefault() {
        Configuration single = Trials.configuration("controllers: 1");
        Configuration ephemeral = Trials.configuration("controllers: 3", Configuration.Property.EPHEMERAL_CONTROLLERS);
        FailureRun survived = run(SURVIVED, "valid", false);
        FailureRun spared =
                Trials.harmed(Trials.all("all-nodes-crash", ephemeral).get(0), Harm.LOSS, 0, Contract.strictest());

        assertThat(List.of(report(single, Set.of(), survived), report(ephemeral, Set.of(), survived, spared)))
                .allMatch(report -> report.decision().result() == Result.UNKNOWN);
        assertThat(List.of(
                        report(single, Set.of(SURVIVED.name()), survived),
                        report(ephemeral, Set.of(SURVIVED.name()), survived, spared)))
                .allMatch(report -> report.decision().result() == Result.PASSED);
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
        return new AssessmentReport(configuration, options(required), List.of(rows), Map.of(), List.of());
    }

    private static Assessment.Options options(Set<String> required) {
        return new Assessment.Options(
                Failure.bundled(), required, RuntimeChoice.NONE, 1, 1, Path.of("results"), List.of());
    }
}
