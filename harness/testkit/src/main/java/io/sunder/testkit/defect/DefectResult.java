package io.sunder.testkit.defect;

import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.testkit.defect.GradedRun.Grade;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of the self-test for one planted defect.
 *
 * @param with the run of its scenario with the defect
 * @param without the run of its scenario without the defect
 */
public record DefectResult(PlantedDefect defect, GradedRun with, GradedRun without) {
    /** Returns whether the expected anomaly was found. */
    public boolean found() {
        return with.grade() == Grade.CORRECT;
    }

    /** Returns whether both runs had the correct result. */
    public boolean passed() {
        return found() && without.grade() == Grade.CORRECT;
    }

    /** Returns the heading for {@link #row}. */
    public static String heading() {
        return String.format(
                Locale.ROOT, "%-12s %-22s %-7s %9s   %s", "defect", "expected", "result", "seconds", "verdicts");
    }

    /** Returns one line with the result and both verdicts. */
    public String row() {
        return String.format(
                Locale.ROOT,
                "%-12s %-22s %-7s %9.1f   with it %s; without %s",
                defect.id(),
                defect.anomaly(),
                label(),
                with.seconds() + without.seconds(),
                with.text(),
                without.text());
    }

    private String label() {
        if (without.grade() == Grade.FALSE_ALARM) {
            return "ALARM";
        }
        if (!found()) {
            return "MISSED";
        }
        return passed() ? "found" : "UNCLEAR";
    }

    /** Returns one line with the numbers of found defects, false alarms and inconclusive runs. */
    public static String summary(List<DefectResult> results) {
        return results.stream().filter(DefectResult::found).count() + " of " + results.size() + " found, "
                + count(results, Grade.FALSE_ALARM) + " false alarms, " + count(results, Grade.UNPROVEN)
                + " inconclusive runs without a defect";
    }

    private static long count(List<DefectResult> results, Grade grade) {
        return results.stream()
                .filter(result -> result.without.grade() == grade)
                .count();
    }

    /**
     * Returns one line of JSON:
     * {@code {"defects":[{"id":"KIP-101","expected":"lost-write","found":true,"seconds":12.3}],"false-alarms":0}}.
     * {@code seconds} is the duration of the run with the defect. The field {@code unproven} is added if runs without a
     * defect were inconclusive.
     */
    public static String json(List<DefectResult> results) {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        ArrayNode defects = root.putArray("defects");
        for (DefectResult result : results) {
            defects.addObject()
                    .put("id", result.defect.id())
                    .put("expected", result.defect.anomaly())
                    .put("found", result.found())
                    .put("seconds", Math.round(result.with.seconds() * 10) / 10.0);
        }
        root.put("false-alarms", count(results, Grade.FALSE_ALARM));
        if (count(results, Grade.UNPROVEN) > 0) {
            root.put("unproven", count(results, Grade.UNPROVEN));
        }
        return root.toString();
    }
}
