package io.sunder.histories.verdict;

import java.util.List;
import java.util.Map;

/** Describes {@link Verdict#cleanedRecords()}, which shows whether a run tested compaction or retention. */
public final class CleanupText {
    private CleanupText() {}

    /** Returns one line for each topic. Those from which nothing was removed come first. */
    public static List<String> lines(Verdict verdict) {
        return verdict.cleanedRecords().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(topic -> line(topic.getKey(), topic.getValue()))
                .toList();
    }

    private static String line(String topic, long count) {
        String records = count == 0 ? "no record" : Plurals.counted(count, "record");
        return "compaction or retention removed " + records + " of " + topic;
    }
}
