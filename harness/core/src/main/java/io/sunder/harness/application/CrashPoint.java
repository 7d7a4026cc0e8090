package io.sunder.harness.application;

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
 * @param effect the name of a Kafka API, or a description of another write
 * @param occurrence counts this effect of this instance since the start of the schedule, from 1
 * @param followsFetch whether the instance has sent a Fetch request since its previous effect
 * @param inSchedule false while the application catches up, when no fault can be injected
 * @param hash of the times and the data of all effects up to this one; it is reproducible only in a simulation
 * @param frame the application's stack frame; empty except at the point of a simulated crash
 */
public record CrashPoint(
        int number,
        long millis,
        int instance,
        String effect,
        boolean after,
        int occurrence,
        boolean followsFetch,
        boolean inSchedule,
        long hash,
        String frame) {
    /** The file with one point per line, in the application's directory of a run. */
    static final String FILE = "crash-points.jsonl";

    /** Returns a text such as {@code after EndTxn}. */
    public String describe() {
        return (after ? "after " : "before ") + effect;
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
