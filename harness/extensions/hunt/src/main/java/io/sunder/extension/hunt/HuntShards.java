package io.sunder.extension.hunt;

import io.sunder.extension.hunt.coverage.Coverage;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Merges the files that the shards of a hunt have in addition to their results: state and coverage. */
public final class HuntShards {
    private HuntShards() {}

    /**
     * Completes a directory that already has the shards' results, and reports on it as on a single hunt. The first
     * episode of an unfinished shard counts as not run.
     *
     * @throws IllegalArgumentException if the target, which the coverage report needs, is not on this machine
     */
    public static CampaignReport merge(Merge merge, List<Path> shards, Path directory, Console console)
            throws IOException {
        HuntState state = shards.stream()
                .map(shard -> HuntState.read(shard)
                        .orElseThrow(() -> new RunException(
                                shard.resolve(HuntState.FILE) + " is missing; copy the shard's entire directory")))
                .reduce(HuntState.EMPTY, HuntState::merge);
        state.write(directory);
        Optional<Coverage> coverage = Coverage.merge(directory, shards)
                ? Coverage.of(merge.hunted().orElseThrow(), directory)
                : Optional.empty();
        CampaignReport report = state.report(directory, merge.plan().identities(), coverage, console);
        List<RunKey> entries = new ArrayList<>(report.plan().entries());
        merge.unfinished().forEach(shard -> entries.add(new RunKey(Hunt.NAME, shard.episode(1))));
        return report.withPlan(report.plan().withEntries(entries));
    }
}
