package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.ResultLine;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.StoredFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What earlier jobs have learned about a reference, and which of their findings are still pending. The name of its
 * file depends on the reference's jars and on Sunder's build, so a change of either starts afresh.
 *
 * @param scenarios the most recently used first
 */
record ReferenceCache(List<Entry> scenarios) {

    /** The variable that names the directory of these files. The default is in Sunder's cache. */
    static final String VARIABLE = "SUNDER_REFERENCE_CACHE";

    private static final StoredFormat FORMAT = new StoredFormat("sunder-reference", 1);

    private static final int MAX_SCENARIOS = 500;

    /**
     * What is known about one scenario.
     *
     * @param build identifies the build under test, whose samples count only as long as it is unchanged
     * @param pending the results that the next job continues, as in {@code results.jsonl}
     */
    record Entry(
            String fingerprint,
            String work,
            List<ComparedRun> ofReference,
            String build,
            List<ComparedRun> ofBuild,
            List<JsonNode> pending) {
        Entry {
            pending.forEach(ResultLine::fromJson); // rejects a damaged file while it is read
        }
    }

    static Path directory() {
        String named = System.getenv().getOrDefault(VARIABLE, "");
        return named.isEmpty() ? CacheDirectory.find().resolve("references") : Path.of(named);
    }

    /** Throws {@link RunException} if the file is damaged. */
    static ReferenceCache read(Path file) {
        return JsonFile.read(file, FORMAT, ReferenceCache.class).orElse(new ReferenceCache(List.of()));
    }

    /** Returns the runs of a scenario on the reference, from the job that has the most. */
    List<ComparedRun> ofReference(String fingerprint) {
        return entries(fingerprint)
                .map(Entry::ofReference)
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** Returns the runs of a scenario on a build. There are none if the build has no identity. */
    List<ComparedRun> ofBuild(String fingerprint, String build) {
        return entries(fingerprint)
                .filter(entry -> !build.isEmpty() && entry.build.equals(build))
                .findFirst()
                .map(Entry::ofBuild)
                .orElse(List.of());
    }

    private Stream<Entry> entries(String fingerprint) {
        return scenarios.stream().filter(entry -> entry.fingerprint.equals(fingerprint));
    }

    /**
     * Adds entries to a file, which jobs for other builds may share. They replace those of the same scenario and work.
     * If there are too many, those without a pending finding go first.
     */
    static void add(Path file, List<Entry> newer) {
        Set<List<String>> seen = new HashSet<>();
        List<Entry> all = Stream.concat(newer.stream(), read(file).scenarios.stream())
                .filter(entry -> seen.add(List.of(entry.fingerprint, entry.work)))
                .sorted(Comparator.comparing(entry -> entry.pending.isEmpty()))
                .limit(MAX_SCENARIOS)
                .toList();
        RunException.wrapIo(
                file + " cannot be written",
                () -> Files.createDirectories(file.toAbsolutePath().getParent()));
        JsonFile.write(file, FORMAT, new ReferenceCache(all));
    }
}
