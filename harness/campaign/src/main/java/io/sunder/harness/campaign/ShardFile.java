package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.Migrations;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.io.files.StoredFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The file {@code shard.json}, which identifies the work and the shard of a directory. It is written before anything
 * runs, so that a merge can determine the missing results from any one directory.
 *
 * @param plan the plan of all shards together; it has no entries in a hunt
 * @param hunted the target, if the work is a hunt
 * @param untested remarks on what the runs assume or leave out, such as the faults that no episode of a hunt has
 * @param ended the number of lines in the journal of a hunt that has used up its budget. A hunt has no list of runs
 *     that would reveal an interruption, or an incomplete copy
 */
public record ShardFile(
        WorkShard shard, CampaignPlan plan, Optional<String> hunted, List<String> untested, OptionalInt ended) {
    static final String NAME = "shard.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-shard", 1, Migrations::shard);

    public ShardFile {
        if (hunted.isEmpty() && plan.entries().isEmpty()) {
            throw new IllegalArgumentException("a campaign has at least one run");
        }
        if (ended.orElse(0) < 0) {
            throw new IllegalArgumentException("a journal cannot have " + ended.getAsInt() + " lines");
        }
    }

    /** Returns the part of the plan that is assigned to this shard. */
    CampaignPlan ownPlan() {
        return plan.withEntries(shard.of(plan.entries()));
    }

    /** Returns the file of a hunt that has ended with a journal of this many lines. */
    public ShardFile asEnded(int lines) {
        return new ShardFile(shard, plan, hunted, untested, OptionalInt.of(lines));
    }

    /** Returns the file in a directory, or empty if there is none. */
    public static Optional<ShardFile> read(Path directory) {
        return JsonFile.read(directory.resolve(NAME), FORMAT, ShardFile.class);
    }

    public void write(Path directory) {
        JsonFile.write(directory.resolve(NAME), FORMAT, this);
    }
}
