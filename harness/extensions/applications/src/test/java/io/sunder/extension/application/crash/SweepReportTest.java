package io.sunder.extension.application.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.application.crash.WindowSearch.Window;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepReportTest {
    private static final CrashPoint SEND = point(1, "send");
    private static final CrashPoint COMMIT = point(2, "commit");

    private static CrashPoint point(int number, String effect) {
        return new CrashPoint(
                number,
                9,
                1,
                new ProgramEffect(ProgramEffect.Kind.REQUEST, effect),
                false,
                1,
                "",
                false,
                true,
                1,
                0,
                List.of());
    }

    /** The first instance has two effects. The first two columns are the results of a crash before each of them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            safe    | safe    | command: x | PASSED  | PASSED  no unsafe window at 2 of 2 points
            safe    | unsafe  | command: x | FAILED  | FAILED  1 unsafe window at 2 of 2 points
            unknown | unsafe  | command: x | FAILED  | FAILED  1 unsafe window
            safe    | allowed | command: x | PASSED  | ALLOWED  only allowed losses
            safe    | unknown | command: x | UNKNOWN | UNKNOWN  point 2
            safe    | error   | command: x | ERROR   | ERROR  point 2
            safe    | untried | command: x | UNKNOWN | UNKNOWN  no crash was tried before commit
            untried | untried | command: x | UNKNOWN | UNKNOWN  the program
            safe    | safe    | programs: {a: {command: x}, b: {command: y}} | UNKNOWN | UNKNOWN  the program b was never crashed
            """)
    void aSweepPassesOnlyIfEveryEffectWasTriedAndIsSafe(
            String send, String commit, String programs, Result result, String firstLine) {
        Scenario scenario = ScenarioFile.parse(
                "s.yaml",
                "name: s\nworkload: {name: application, guarantee: exactly-once, reads: a, writes: b, " + programs
                        + "}");
        ApplicationSpec application = CrashSweep.applicationOf(scenario);
        SweepSchedule schedule = new SweepSchedule(scenario);
        List<CrashPoint> points = List.of(SEND, COMMIT);
        PointSequence sequence = new PointSequence(
                points,
                any -> true,
                schedule::situationOf,
                instance -> application.instances().get(instance - 1));
        Map<CrashPoint, RunSummary> results = new LinkedHashMap<>();
        add(results, SEND, send);
        add(results, COMMIT, commit);
        SweepReport report = new SweepReport(application, true, schedule, points, sequence, results);

        List<Window> windows =
                commit.equals("unsafe") ? List.of(new Window(List.of(COMMIT), "loses results", true)) : List.of();

        Decision decision = report.decision(windows);

        assertThat(decision.result()).isEqualTo(result);
        assertThat(decision.firstLine()).startsWith(firstLine);
        assertThat(report.junit("s", windows).contains("failures=\"0\" errors=\"0\""))
                .isEqualTo(result == Result.PASSED);
    }

    private static void add(Map<CrashPoint, RunSummary> results, CrashPoint point, String outcome) {
        if (!outcome.equals("untried")) {
            results.put(
                    point,
                    switch (outcome) {
                        case "safe" -> Results.valid("s", point.number());
                        case "allowed" -> Results.allowedLoss("s", point.number());
                        case "unsafe" -> Results.invalid("s", point.number());
                        case "unknown" -> Results.inconclusive("s", point.number(), Status.UNKNOWN);
                        default -> Results.inconclusive("s", point.number(), Status.HARNESS_ERROR);
                    });
        }
    }
}
