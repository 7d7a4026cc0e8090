package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.io.files.StateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A moment just before or after an effect of an instance.
 *
 * @param number counts the points of all instances since the start of the schedule, from 1
 * @param millis the time since the start of the schedule
 * @param instance the instance's number
 * @param occurrence counts the points with this {@linkplain #describe description} since the first start of the
 *     instance, from 1
 * @param place its position among equal effects in a row, such as {@code 2 since OffsetCommit}; empty if the instance
 *     has had no other effect
 * @param followsFetch whether a simulated instance has sent a Fetch request since its previous effect
 * @param inSchedule false while the application catches up, when no fault can be injected
 * @param inputs the number of inputs since the start of the schedule
 * @param hash of the times and the data of all effects up to this one; it is reproducible only in a simulation
 * @param callSite the application's stack frames, the innermost first; empty outside a simulation
 */
public record CrashPoint(
        int number,
        long millis,
        int instance,
        ProgramEffect effect,
        boolean after,
        int occurrence,
        String place,
        boolean followsFetch,
        boolean inSchedule,
        long inputs,
        long hash,
        List<String> callSite) {

    /** The file with one point per line, in the application's directory of a run. */
    static final String FILE = "crash-points.jsonl";

    /** Returns a text such as {@code after EndTxn}. */
    public String describe() {
        return describe(effect, after);
    }

    static String describe(ProgramEffect effect, boolean after) {
        return (after ? "after " : "before ") + effect.text();
    }

    /** Returns the points in the application's directory of a run, or none if it has no such file. */
    public static List<CrashPoint> read(Path directory) throws IOException {
        List<CrashPoint> points = new ArrayList<>();
        for (String line :
                StateFile.text(directory.resolve(FILE)).orElse("").lines().toList()) {
            points.add(StateFile.json(line.getBytes(StandardCharsets.UTF_8), CrashPoint.class));
        }
        return points;
    }
}
