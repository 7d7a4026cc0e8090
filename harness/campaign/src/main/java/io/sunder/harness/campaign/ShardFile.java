package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.summary.CampaignPlan;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code shard.json}, which identifies the work and the shard of a directory. It is written before anything
 * runs, so that a merge can determine the missing results from any one directory.
 *
 * @param plan the plan of all shards together; it has no entries in a hunt
 * @param hunted the target, if the work is a hunt
 * @param ended whether a hunt has used up its budget; a hunt has no list of runs that would reveal an interruption
 */
public record ShardFile(WorkShard shard, CampaignPlan plan, Optional<String> hunted, boolean ended) {
    static final String NAME = "shard.json";

    public ShardFile {
        if (hunted.isEmpty() && plan.entries().isEmpty()) {
            throw new IllegalArgumentException("a campaign has at least one run");
        }
    }

    /** Returns the part of the plan that is assigned to this shard. */
    CampaignPlan ownPlan() {
        return plan.withEntries(shard.of(plan.entries()));
    }

    public ShardFile asEnded() {
        return new ShardFile(shard, plan, hunted, true);
    }

    /** Returns the file in a directory, or empty if there is none. */
    public static Optional<ShardFile> read(Path directory) {
        return JsonFile.read(directory.resolve(NAME), ShardFile.class);
    }

    public void write(Path directory) {
        JsonFile.write(directory.resolve(NAME), this);
    }
}
