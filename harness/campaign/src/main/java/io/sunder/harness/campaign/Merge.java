package io.sunder.harness.campaign;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.CampaignTrend;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.histories.history.IoReason;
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

/**
 * Joins the directories of the shards of one campaign or hunt into a new directory, without changing them. The runs of
 * an unfinished or missing shard count as not done, so that a failed machine never makes a campaign pass.
 */
public final class Merge {
    private static final String MARKER = "merged.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-merge", 1);

    private final List<Shard> shards;
    private final ShardFile first;

    private record Shard(Path path, ShardFile file, List<RunSummary> results, int lines) {
        static Shard read(Path path) {
            String problem = Files.isDirectory(path)
                    ? " is not the directory of a campaign or hunt: it has no " + ShardFile.NAME
                    : " is not a directory";
            ShardFile file = ShardFile.read(path).orElseThrow(() -> new UsageException(path + problem));
            ResultFile journal = new ResultFile(path);
            return new Shard(path, file, journal.latest(), journal.read().size());
        }

        boolean isFinished() {
            if (file.hunted().isPresent()) {
                return !results.isEmpty() && file.ended().stream().anyMatch(written -> lines >= written);
            }
            return file.ownPlan().notRun(results).isEmpty();
        }
    }

    /** Merges the files that only hunts have, after their results and runs were merged. */
    @FunctionalInterface
    public interface HuntReporter {
        /** Returns the report of the merged hunt. */
        CampaignReport report(Merge merge) throws IOException;
    }

    /**
     * Reads at least one directory.
     *
     * @throws UsageException if the directories are not different shards of the same work
     */
    public Merge(List<Path> directories) {
        shards = directories.stream()
                .map(Shard::read)
                .sorted(Comparator.comparingInt(shard -> shard.file.shard().number()))
                .toList();
        first = shards.get(0).file;
        for (int i = 1; i < shards.size(); i++) {
            Optional<String> mismatch = mismatch(shards.get(i - 1).file, shards.get(i).file);
            if (mismatch.isPresent()) {
                throw new UsageException(
                        shards.get(i - 1).path + " and " + shards.get(i).path + " cannot be merged: " + mismatch.get());
            }
        }
    }

    private static Optional<String> mismatch(ShardFile one, ShardFile other) {
        Map<String, JobIdentity> settings = one.plan().identities();
        Map<String, JobIdentity> otherSettings = other.plan().identities();
        if (one.shard().count() != other.shard().count() || one.shard().equals(other.shard())) {
            return Optional.of("they are the shards " + one.shard() + " and " + other.shard());
        }
        if (!settings.keySet().equals(otherSettings.keySet())) {
            return Optional.of("they ran " + settings.keySet() + " and " + otherSettings.keySet());
        }
        if (!one.plan().seeds().equals(other.plan().seeds())) {
            return Optional.of("they have the seeds " + one.plan().seeds() + " and "
                    + other.plan().seeds());
        }
        return JobFile.differences(settings, otherSettings).stream().findFirst().map("they have "::concat);
    }

    /** Returns whether a merge wrote this directory. */
    public static boolean isMerged(Path directory) {
        return Files.exists(directory.resolve(MARKER));
    }

    /** Returns the plan of all shards together. */
    public CampaignPlan plan() {
        return first.plan()
                .withSkipped(shards.stream()
                        .flatMap(shard -> shard.file.plan().skipped().stream())
                        .distinct()
                        .toList());
    }

    /** Returns the target, if the work is a hunt. */
    public Optional<String> hunted() {
        return first.hunted();
    }

    /** Returns what the shards have assumed or left out. */
    public List<String> untested() {
        return shards.stream()
                .flatMap(shard -> shard.file.untested().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the shards that are missing or have runs left. A shard of a hunt is finished only if it has a result, has
     * recorded its end, and its journal still has all the lines that it had at that end.
     */
    public List<WorkShard> unfinished() {
        int count = first.shard().count();
        Set<WorkShard> finished = shards.stream()
                .filter(Shard::isFinished)
                .map(shard -> shard.file.shard())
                .collect(Collectors.toSet());
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new WorkShard(number, count))
                .filter(shard -> !finished.contains(shard))
                .toList();
    }

    /**
     * Writes the results, runs, settings and summaries to a directory, replacing those of an earlier merge.
     *
     * @param compareWith the directory of an earlier campaign to compare with, which may be the same directory
     * @param baseline the known findings; those that the shards used do not count
     * @param hunts called only if the work is a hunt
     * @throws UsageException if the directory is in use or has other files
     */
    public CampaignReport into(Path path, Optional<Path> compareWith, Baseline baseline, HuntReporter hunts) {
        List<Path> inputs = shards.stream().map(Shard::path).toList();
        try (CampaignDirectory directory = CampaignDirectory.lock(path, FolderKind.MERGE, inputs)) {
            Optional<EarlierCampaign> previous =
                    compareWith.map(earlier -> EarlierCampaign.read(earlier, plan(), baseline));
            copyInto(path, directory, baseline);
            previous.map(earlier -> earlier.trend().closed())
                    .orElse(CampaignTrend.EMPTY)
                    .write(path);
            CampaignReport all = hunted().isPresent()
                    ? hunts.report(this)
                    : CampaignReport.of(plan(), directory.results(), directory.runs());
            List<String> remarks = new ArrayList<>(List.of(describe()));
            remarks.addAll(all.remarks());
            remarks.addAll(hunted().isPresent() ? List.of() : untested()); // the report of a hunt has them
            boolean failedElsewhere = directory.results().latest().stream()
                    .anyMatch(result -> result.result() == Result.FAILED
                            && hunted().isEmpty()
                            && !all.results().contains(result));
            CampaignReport report = all.withBaseline(baseline)
                    .withShortfalls(
                            failedElsewhere ? List.of("a shard has a failed run that is not in the plan") : List.of())
                    .withRemarks(remarks);
            return directory.summarize(
                    previous.map(earlier -> earlier.compare(report)).orElse(report));
        } catch (IOException e) {
            throw new RunException("the shards cannot be merged into " + path + ": " + IoReason.of(e), e);
        }
    }

    private String describe() {
        String merged = "merged from " + shards.size() + " of " + first.shard().count() + " shards";
        String missing = unfinished().stream().map(WorkShard::toString).collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? merged
                : merged + "; missing or unfinished: " + missing + ". Run them, then merge again";
    }

    private void copyInto(Path path, CampaignDirectory directory, Baseline baseline) throws IOException {
        List<String> sources =
                shards.stream().map(shard -> shard.path.toString()).toList();
        JsonFile.write(path.resolve(MARKER), FORMAT, Map.of("shards", sources));
        RunStore runs = directory.runs();
        runs.removeAllBut(List.of());
        List<RunSummary> all = new ArrayList<>();
        for (Shard shard : shards) {
            for (RunSummary result : shard.results) {
                all.add(new RunStore(shard.path).copy(result.against(baseline), runs));
            }
        }
        // Two shards may have a result with the same key, from an earlier invocation or from a comparison. The journal
        // uses the last one, so pending and failed results are sorted last.
        all.sort(Comparator.comparingLong((RunSummary result) -> result.key().seed())
                .thenComparing(result -> result.result() == Result.FAILED)
                .thenComparing(RunSummary::hasCertainlyFailed)
                .thenComparing(RunSummary::isPending));
        runs.unlink();
        directory.results().write(all);
        new JobFile(path).write(plan().identities());
    }
}
