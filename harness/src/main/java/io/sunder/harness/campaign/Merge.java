package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.campaign.WorkShard.ShardFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The folders of the shards of one campaign or hunt, joined into a new one. They are only read. What a shard did not do, also one
 * whose folder is missing, counts as not run, so that a machine which died never makes a night green.
 */
public final class Merge {
    private static final String MARK = "merged.json";

    private final List<ShardFolder> shards;
    private final ShardFile first;

    private record ShardFolder(Path path, ShardFile file, List<CaseResult> results) {
        static ShardFolder read(Path path) {
            ShardFile file = ShardFile.read(path)
                    .orElseThrow(() -> new IllegalArgumentException(path
                            + (Files.isDirectory(path)
                                    ? " is no folder of a campaign or a hunt: it has no " + ShardFile.NAME
                                    : " is no folder")));
            return new ShardFolder(path, file, new ResultFile(path).last());
        }
    }

    /**
     * Reads at least one folder.
     *
     * @throws IllegalArgumentException if they are not different shards of the same work
     */
    public Merge(List<Path> folders) {
        shards = folders.stream()
                .map(ShardFolder::read)
                .sorted(Comparator.comparingInt(folder -> folder.file.shard().number()))
                .toList();
        first = shards.get(0).file;
        for (int i = 1; i < shards.size(); i++) {
            String both = shards.get(i - 1).path + " and " + shards.get(i).path;
            mismatch(shards.get(i - 1).file, shards.get(i).file).ifPresent(why -> {
                throw new IllegalArgumentException(both + " can't be merged: " + why);
            });
        }
    }

    private static Optional<String> mismatch(ShardFile one, ShardFile other) {
        Map<String, String> settings = one.plan().settings();
        Map<String, String> others = other.plan().settings();
        if (one.shard().count() != other.shard().count() || one.shard().equals(other.shard())) {
            return Optional.of("they are the shards " + one.shard() + " and " + other.shard());
        }
        if (!settings.keySet().equals(others.keySet())) {
            return Optional.of("they ran " + settings.keySet() + " and " + others.keySet());
        }
        if (!one.plan().seeds().equals(other.plan().seeds())) {
            return Optional.of("they have the seeds " + one.plan().seeds() + " and "
                    + other.plan().seeds());
        }
        return settings.keySet().stream()
                .filter(name -> !settings.get(name).equals(others.get(name)))
                .map(name -> name + " ran with: " + settings.get(name) + "; and with: " + others.get(name))
                .findFirst();
    }

    /** Whether a merge made this folder. */
    public static boolean isMerged(Path folder) {
        return Files.exists(folder.resolve(MARK));
    }

    /** What all shards together were to do. */
    public CampaignPlan plan() {
        return first.plan();
    }

    /** The target, if it is a hunt. */
    public Optional<String> hunted() {
        return first.hunted();
    }

    /** The shards that are missing, have cases left, or as a hunt have no result or were cut off. */
    public List<WorkShard> unfinished() {
        Set<WorkShard> finished = shards.stream()
                .filter(folder -> hunted().isPresent()
                        ? !folder.results.isEmpty() && folder.file.ended()
                        : plan().withCases(folder.file.shard().of(plan().cases()))
                                .notRun(folder.results)
                                .isEmpty())
                .map(folder -> folder.file.shard())
                .collect(Collectors.toSet());
        int count = first.shard().count();
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new WorkShard(number, count))
                .filter(shard -> !finished.contains(shard))
                .toList();
    }

    /** A line for the summaries. */
    public String words() {
        String merged = "merged from " + shards.size() + " of " + first.shard().count() + " shards";
        String left = unfinished().stream().map(WorkShard::toString).collect(Collectors.joining(", "));
        return left.isEmpty() ? merged : merged + "; missing or unfinished: " + left + ". Run them, then merge again";
    }

    /**
     * Writes results, settings and runs into a folder, in place of those of an earlier merge. The caller holds its lock.
     *
     * @throws IllegalArgumentException if the folder has anything else
     */
    public void into(Path folder) throws IOException {
        try (Stream<Path> there = Files.list(folder)) {
            if (!isMerged(folder) && there.anyMatch(file -> !file.endsWith("lock"))) {
                throw new IllegalArgumentException(
                        folder + " has files that no merge made; name another with --folder");
            }
        }
        JsonFile.write(
                folder.resolve(MARK),
                shards.stream().map(shard -> shard.path.toString()).toList());
        RunFolders runs = new RunFolders(folder.resolve("runs"));
        runs.removeAllBut(Set.of());
        List<CaseResult> all = new ArrayList<>();
        for (ShardFolder shard : shards) {
            for (CaseResult result : shard.results) {
                all.add(new RunFolders(shard.path.resolve("runs")).copy(result, folder.resolve("runs")));
            }
        }
        // Earlier commands with other seeds may have left a case in two shards. The last result counts, so failures go
        // last.
        all.sort(Comparator.comparingLong((CaseResult result) -> result.key().seed())
                .thenComparing(result -> result.meaning() == Meaning.FAILED));
        runs.unlink();
        new ResultFile(folder).write(all);
        CampaignSettings settings = new CampaignSettings(folder);
        settings.clear();
        settings.add(plan().settings());
    }
}
