package io.sunder.harness.campaign.runs;

import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.io.files.StoredFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The file {@value #NAME}, with the {@link JobIdentity} of the results in a directory: one for each scenario of a
 * campaign, and one for any other job. It prevents a job from resuming with other settings, which would mix the results
 * of two experiments. All methods throw {@link RunException} if the file cannot be read or written.
 */
public final class JobFile {
    public static final String NAME = "job.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-job", 1);

    private final Path directory;
    private final Path file;

    private record Content(Map<String, JobIdentity> jobs) {}

    public JobFile(Path directory) {
        this.directory = directory;
        this.file = directory.resolve(NAME);
    }

    public boolean exists() {
        return RunException.wrapIo(directory + " cannot be used", () -> StateFile.exists(file));
    }

    /** Returns the saved identities by name. */
    public Map<String, JobIdentity> read() {
        return JsonFile.read(file, FORMAT, Content.class).map(Content::jobs).orElse(Map.of());
    }

    /**
     * Saves the identities of the jobs that start or resume here, and keeps those of others.
     *
     * @param withResults the names of the jobs of which the directory has results
     * @param advice what the user can do if the results do not count
     * @throws UsageException if such a job had another identity, or if its identity was not saved
     */
    public void register(Map<String, JobIdentity> jobs, Collection<String> withResults, String advice) {
        Map<String, JobIdentity> saved = new LinkedHashMap<>(read());
        for (String name : withResults) {
            JobIdentity earlier = saved.get(name);
            List<String> differences = earlier == null
                    ? List.of(file + " does not say what it ran with")
                    : jobs.getOrDefault(name, earlier).differencesFrom(earlier);
            if (!differences.isEmpty()) {
                throw new UsageException(directory + " has results of other settings for " + name + ": "
                        + String.join("; ", differences) + ". " + advice);
            }
        }
        saved.putAll(jobs);
        write(saved);
    }

    /** Replaces all saved identities. */
    public void write(Map<String, JobIdentity> jobs) {
        JsonFile.write(file, FORMAT, new Content(jobs));
    }

    public void clear() {
        if (exists()) {
            RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file));
        }
    }

    /** Returns one line for each way in which jobs differ from the earlier ones of the same names, with those names. */
    public static List<String> differences(Map<String, JobIdentity> earlier, Map<String, JobIdentity> jobs) {
        Map<List<String>, List<String>> namesByDifferences = new LinkedHashMap<>();
        jobs.forEach((name, now) -> namesByDifferences
                .computeIfAbsent(now.differencesFrom(earlier.getOrDefault(name, now)), _ -> new ArrayList<>())
                .add(name));
        return namesByDifferences.entrySet().stream()
                .filter(entry -> !entry.getKey().isEmpty())
                .map(entry -> "other settings (" + String.join("; ", entry.getKey()) + "): "
                        + String.join(", ", entry.getValue()))
                .toList();
    }
}
