package io.sunder.harness.hunt;

import io.sunder.harness.campaign.Merge;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.RunException;
import io.sunder.harness.summary.CampaignPlan.CampaignCase;
import io.sunder.harness.summary.CampaignReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Merges the files that the shards of a hunt have in addition to their results: state, corpus and coverage. */
public final class HuntShards {
    /** The name of the default corpus directory inside a hunt's directory. */
    public static final String CORPUS = "corpus";

    private HuntShards() {}

    /** Adds other corpora to a corpus, and returns whether it has any code coverage. Idempotent. */
    static boolean mergeCorpora(Path corpus, List<Path> others, Console console) throws IOException {
        Corpus plans = new Corpus(Files.createDirectories(corpus), console);
        others.forEach(other -> plans.add(new Corpus(other, console)));
        plans.save();
        return Coverage.merge(corpus, others);
    }

    /**
     * Completes a directory that already has the shards' results, and reports on it as on a single hunt. The first
     * episode of an unfinished shard counts as not run.
     *
     * @throws IllegalArgumentException if the target, which the coverage report needs, is not on this machine
     */
    public static CampaignReport merge(Merge merge, List<Path> shards, Path directory, Path corpus, Console console)
            throws IOException {
        boolean guided = mergeCorpora(
                corpus, shards.stream().map(shard -> shard.resolve(CORPUS)).toList(), console);
        HuntState state = shards.stream()
                .map(shard -> HuntState.read(shard)
                        .orElseThrow(() -> new RunException(
                                shard.resolve(HuntState.FILE) + " is missing; copy the shard's entire directory")))
                .reduce(HuntState.EMPTY, HuntState::merge);
        state.write(directory);
        Optional<Coverage> coverage = guided ? Coverage.of(merge.hunted().orElseThrow(), corpus) : Optional.empty();
        CampaignReport report =
                state.report(directory, merge.plan().settings(), new Corpus(corpus, console), coverage, console);
        List<CampaignCase> cases = new ArrayList<>(report.plan().cases());
        merge.unfinished().forEach(shard -> cases.add(new CampaignCase(Hunt.NAME, shard.episode(1), Hunt.NAME)));
        return report.withPlan(report.plan().withCases(cases));
    }
}
