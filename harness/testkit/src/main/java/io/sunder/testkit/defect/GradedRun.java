package io.sunder.testkit.defect;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Collectors;

/**
 * One run of the self-test, compared with the result that it must have.
 *
 * @param text the verdict in one phrase, such as {@code invalid: 23 lost-write}, or the reason why there is none
 * @param seconds the duration of the run
 */
public record GradedRun(Grade grade, String text, double seconds) {
    public enum Grade {
        /** The run showed the expected symptom with the bug, or was valid without it. */
        CORRECT,
        /** The run with the bug did not show the expected symptom. */
        MISSED,
        /** The run without the bug showed a violation or the symptom. */
        FALSE_ALARM,
        /** The run without the bug was unknown, or could not be carried out. */
        UNPROVEN
    }

    /** Grades the result of a run with the bug ({@code affected}) or without it. */
    static GradedRun of(RunSummary result, Symptom symptom, boolean affected) {
        boolean shown = symptom.isShownBy(result);
        Grade grade;
        if (affected) {
            grade = shown ? Grade.CORRECT : Grade.MISSED;
        } else if (shown || result.hasVerdict(Outcome.INVALID)) {
            grade = Grade.FALSE_ALARM;
        } else {
            grade = result.hasVerdict(Outcome.VALID) ? Grade.CORRECT : Grade.UNPROVEN;
        }
        return new GradedRun(grade, describe(result), result.seconds());
    }

    private static String describe(RunSummary result) {
        if (!result.hasVerdict()) {
            return "no verdict: " + result.message();
        }
        return switch (result.outcome().checked().verdict()) {
            case VALID -> "valid";
            case INVALID ->
                result.violations().entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey())
                        .collect(Collectors.joining(", ", "invalid: ", ""));
            case UNKNOWN -> "unknown: " + result.message();
        };
    }
}
