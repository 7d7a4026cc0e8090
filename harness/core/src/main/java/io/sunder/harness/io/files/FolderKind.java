package io.sunder.harness.io.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A kind of result folder. Its command replaces and deletes only the entries that the kind names. */
public enum FolderKind {
    CAMPAIGN("run", Entries.CAMPAIGN),
    HUNT("hunt", Entries.CAMPAIGN + "|coverage|coverage\\.exec|changed-lines\\.json"),
    MERGE("merge", "(?!lock$).*"),
    SHRINK("shrink", Entries.JOB + "|other|scenario\\.yaml|summary\\.md|history\\.jsonl|\\.seal"),
    ASSESSMENT("assess", "runs|scenarios|assessment\\.json|junit\\.xml|summary\\.html"),
    CRASH_POINTS("crash-points", Entries.JOB + "|summary\\.json|junit\\.xml|window-\\d+\\.yaml|\\.seal"),
    SAVED_RUNS("selftest save", ".*");

    private static final String SHARD = "\\A\\{\"shard\":\\{\"number\":\\d+,\"count\":\\d+},\"plan\":.*\"hunted\":";
    private static final String RESULT = "\\A\\{\"scenario\":\"[^\"]*\",\"seed\":-?\\d+,\"status\":";

    /** A comment, and then a scenario with its name and seed, without further comments or blank lines. */
    private static final String GENERATED_SCENARIO = "(?s)\\A# (?!.*\n(#|\n))(?=.*\nname: )(?=.*\nseed: )";

    private static final class Entries {
        static final String JOB = "runs|results\\.jsonl|job\\.json";
        static final String CAMPAIGN =
                JOB + "|shard\\.json|nights\\.json|outcome\\.txt|junit\\.xml|summary\\.html|summary-table\\.csv";
    }

    final String command;
    private final Pattern entries;

    FolderKind(String command, String entries) {
        this.command = command;
        this.entries = Pattern.compile(entries);
    }

    /** Returns whether the command may write an entry of its folder. Some file systems ignore the case of names. */
    boolean writes(Path entry) {
        return entries.matcher(String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT))
                .matches();
    }

    /** Returns whether a folder has content that only this command writes. Earlier releases wrote no marker. */
    boolean isRecognizedIn(Path folder) throws IOException {
        return switch (this) {
            case CAMPAIGN -> has(folder, "shard.json", SHARD + "null");
            case HUNT -> has(folder, "shard.json", SHARD + "\"");
            case MERGE -> has(folder, "merged.json", "\\A\\[\".*\"]\\s*\\z") && isOfJob(folder);
            case SHRINK ->
                has(folder, "job.json", "\\A\\{\"jobs\":\\{\"shrink\":\\{")
                        || has(folder, "task.txt", ", \\d+ times.*, build \\w*\\s*\\z");
            case ASSESSMENT ->
                (has(folder, "assessment.json", "\"sunder-assessment/") || Files.exists(folder.resolve("lock")))
                        && hasOnlyGeneratedScenarios(folder.resolve("scenarios"));
            case SAVED_RUNS ->
                Ownership.entries(folder).stream()
                        .anyMatch(run -> Ownership.isRun(run) && Files.exists(run.resolve("complete")));
            case CRASH_POINTS -> folder.endsWith(command) && isOfJob(folder);
        };
    }

    private static boolean isOfJob(Path folder) throws IOException {
        return has(folder, "results.jsonl", RESULT)
                || has(folder, "job.json", "\\A\\{\"jobs\":\\{\"[^\"]*\":\\{\"target\":");
    }

    private static boolean hasOnlyGeneratedScenarios(Path directory) throws IOException {
        List<Path> scenarios = Ownership.entries(directory);
        for (Path scenario : scenarios) {
            if (!Ownership.contains(scenario, GENERATED_SCENARIO)) {
                return false;
            }
        }
        return !scenarios.isEmpty();
    }

    private static boolean has(Path folder, String file, String pattern) throws IOException {
        return Ownership.contains(folder.resolve(file), pattern);
    }
}
