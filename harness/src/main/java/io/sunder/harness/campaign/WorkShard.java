package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of several machines' share of a campaign or a hunt. Shards never talk to each other: the same command gives each another share.
 *
 * @param number from 1 to {@code count}
 */
public record WorkShard(int number, int count) {
    /** All of the work. */
    public static final WorkShard WHOLE = new WorkShard(1, 1);

    private static final Pattern FORM = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

    public WorkShard {
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("there is no shard " + number + " of " + count + "; the first is 1");
        }
    }

    /**
     * Reads {@code 3/10}.
     *
     * @throws IllegalArgumentException if it is no shard
     */
    public static WorkShard parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no shard such as 3/10");
        }
        return new WorkShard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    /**
     * Its cases, in their order. They are dealt out scenario by scenario. Seed by seed, with as many scenarios as shards, one shard
     * would get all runs of the slowest.
     */
    public List<CampaignCase> of(List<CampaignCase> all) {
        List<CaseKey> sorted = all.stream()
                .map(CampaignCase::key)
                .sorted(Comparator.comparing(CaseKey::scenario).thenComparingLong(CaseKey::seed))
                .toList();
        Set<CaseKey> own = IntStream.iterate(number - 1, i -> i < sorted.size(), i -> i + count)
                .mapToObj(sorted::get)
                .collect(Collectors.toSet());
        return all.stream().filter(one -> own.contains(one.key())).toList();
    }

    /** The number in the whole hunt of this shard's n-th episode, both counted from 1. */
    public int episode(int n) {
        return (n - 1) * count + number;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }

    /**
     * {@code shard.json}: of which work a folder has which share. It is written before anything runs, so that a merge knows
     * what is missing from any one folder.
     *
     * @param plan of all shards together; a hunt's has no cases
     * @param hunted the target, if it is a hunt
     * @param ended whether a hunt has used up its budget: it has no cases by which one could tell that it was cut off
     */
    public record ShardFile(WorkShard shard, CampaignPlan plan, Optional<String> hunted, boolean ended) {
        static final String NAME = "shard.json";

        /** Of work that begins. */
        public static ShardFile begun(WorkShard shard, CampaignPlan plan, Optional<String> hunted) {
            return new ShardFile(shard, plan, hunted, false);
        }

        public ShardFile atItsEnd() {
            return new ShardFile(shard, plan, hunted, true);
        }

        static Optional<ShardFile> read(Path folder) {
            return JsonFile.read(folder.resolve(NAME), ShardFile.class);
        }

        /** Why this shard can't go on in a folder, if so. */
        public Optional<String> conflict(Path folder) {
            if (Merge.isMerged(folder)) {
                return Optional.of("It was made by 'sunder merge'");
            }
            return read(folder)
                    .filter(before -> !before.shard.equals(shard) && new ResultFile(folder).exists())
                    .map(before -> "They are of shard " + before.shard + ", and this is " + shard);
        }

        /** Leaves out the texts of scenarios, which may hold secrets. */
        public void write(Path folder) {
            List<CampaignCase> cases = plan.cases().stream()
                    .map(one -> new CampaignCase(one.scenario(), "", one.seed(), one.source()))
                    .toList();
            JsonFile.write(folder.resolve(NAME), new ShardFile(shard, plan.withCases(cases), hunted, ended));
        }
    }
}
