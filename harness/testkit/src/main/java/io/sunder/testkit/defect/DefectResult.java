package io.sunder.testkit.defect;

import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What became of one defect.
 *
 * @param defect which one
 * @param with its scenario, run with it
 * @param without its scenario, run without it
 */
public record DefectResult(PlantedDefect defect, Trial with, Trial without) {
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * One run.
     *
     * @param mark what it means
     * @param text the verdict, or why there is none, in one phrase
     * @param seconds how long it took from the empty folder to the verdict
     */
    public record Trial(Mark mark, String text, double seconds) {}

    /** What a run means for the test. */
    public enum Mark {
        /** What had to be: the expected anomaly with the defect, nothing without. */
        RIGHT,
        /** With the defect: the expected anomaly was not found. */
        MISSED,
        /** Without it: something was found. */
        FALSE_ALARM,
        /** Without it: the run proves nothing, or could not be carried out. */
        UNPROVEN
    }

    /** Whether the expected anomaly was found. */
    public boolean found() {
        return with.mark() == Mark.RIGHT;
    }

    /** Whether both runs are what they have to be. */
    public boolean right() {
        return found() && without.mark() == Mark.RIGHT;
    }

    /** The heading of {@link #row}. */
    public static String heading() {
        return String.format(
                Locale.ROOT, "%-12s %-22s %-7s %9s   %s", "defect", "expected", "result", "seconds", "verdicts");
    }

    /** One line for one defect; where something is wrong, what the runs said. */
    public String row() {
        double seconds = with.seconds() + without.seconds();
        return String.format(
                Locale.ROOT,
                "%-12s %-22s %-7s %9.1f   with it %s; without %s",
                defect.id(),
                defect.anomaly(),
                word(),
                seconds,
                with.text(),
                without.text());
    }

    private String word() {
        if (without.mark() == Mark.FALSE_ALARM) {
            return "ALARM";
        }
        if (!found()) {
            return "MISSED";
        }
        return right() ? "found" : "UNCLEAR";
    }

    /** How many are found and how many false alarms there were. */
    public static String summary(List<DefectResult> results) {
        return results.stream().filter(DefectResult::found).count() + " of " + results.size() + " found, "
                + count(results, Mark.FALSE_ALARM) + " false alarms, " + count(results, Mark.UNPROVEN)
                + " runs without a defect that prove nothing";
    }

    private static long count(List<DefectResult> results, Mark mark) {
        return results.stream().filter(r -> r.without().mark() == mark).count();
    }

    /**
     * One line: {@code {"defects":[{"id":"KIP-101","expected":"lost-write","found":true,"seconds":12.3}],"false-alarms":0}},
     * with {@code "unproven":N} behind if N runs without a defect prove nothing; seconds are those of the run with it.
     */
    public static String json(List<DefectResult> results) {
        ObjectNode root = JSON.createObjectNode();
        ArrayNode defects = root.putArray("defects");
        for (DefectResult result : results) {
            defects.addObject()
                    .put("id", result.defect().id())
                    .put("expected", result.defect().anomaly())
                    .put("found", result.found())
                    .put("seconds", Math.round(result.with().seconds() * 10) / 10.0);
        }
        root.put("false-alarms", count(results, Mark.FALSE_ALARM));
        if (count(results, Mark.UNPROVEN) > 0) {
            root.put("unproven", count(results, Mark.UNPROVEN));
        }
        return root.toString();
    }
}
