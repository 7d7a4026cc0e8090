package io.sunder.harness.hunt;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.JsonFile;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.hunt.Hunt.HuntState;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.target.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jacoco.core.tools.ExecFileLoader;

/** What the shards of a hunt have besides results: each learns in a corpus of its own, in its folder, and a merge joins them. */
public final class HuntShards {
    /** In a hunt's folder. */
    public static final String CORPUS = "corpus";

    private HuntShards() {}

    /**
     * Adds to a corpus what others have learned. Doing so twice changes nothing.
     *
     * @return whether there is any coverage
     */
    public static boolean learn(Path corpus, List<Path> others) throws IOException {
        Corpus plans = new Corpus(Files.createDirectories(corpus));
        others.forEach(other -> plans.add(new Corpus(other)));
        plans.save();
        ExecFileLoader coverage = new ExecFileLoader();
        for (Path each : Stream.concat(Stream.of(corpus), others.stream()).toList()) {
            if (Files.exists(each.resolve(Coverage.FILE))) {
                coverage.load(each.resolve(Coverage.FILE).toFile());
            }
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        coverage.save(bytes);
        WholeFile.write(corpus.resolve(Coverage.FILE), bytes.toByteArray());
        return !coverage.getExecutionDataStore().getContents().isEmpty();
    }

    /**
     * Completes a folder that has the shards' results already, and reports on it as on one hunt. The first episode of an
     * unfinished shard counts as not run.
     *
     * @throws IllegalArgumentException if the target, which the report of coverage needs, is not on this machine
     */
    public static CampaignReport merge(Merge merge, List<Path> shards, Path folder, Path corpus, Console console)
            throws IOException {
        boolean guided = learn(
                corpus, shards.stream().map(shard -> shard.resolve(CORPUS)).toList());
        JsonFile.write(
                folder.resolve(Hunt.STATE),
                shards.stream()
                        .flatMap(shard -> JsonFile.read(shard.resolve(Hunt.STATE), HuntState.class).stream())
                        .reduce(new HuntState(0, 0, 0, 0, Map.of()), HuntShards::sideBySide));
        HuntSettings settings = new HuntSettings(
                merge.hunted().orElseThrow(),
                Map.of(),
                List.of(),
                Duration.ZERO,
                1,
                0,
                guided,
                Set.of(),
                false,
                folder,
                corpus);
        CampaignReport report = new Hunt(settings, new OngoingRuns(), console)
                .report(merge.plan().settings());
        List<CampaignCase> cases = new ArrayList<>(report.plan().cases());
        merge.unfinished().forEach(shard -> cases.add(new CampaignCase(Hunt.NAME, "", shard.episode(1))));
        return new CampaignReport(
                report.at(),
                report.plan().withCases(cases),
                report.results(),
                report.files(),
                report.remarks(),
                report.comparison());
    }

    private static HuntState sideBySide(HuntState one, HuntState other) {
        Map<String, List<Long>> findings = new LinkedHashMap<>(one.findings());
        other.findings()
                .forEach((symptom, episodes) -> findings.merge(
                        symptom,
                        episodes,
                        (known, more) ->
                                Stream.concat(known.stream(), more.stream()).toList()));
        return new HuntState(
                one.episodes() + other.episodes(),
                Math.max(one.seconds(), other.seconds()),
                Math.max(one.lastNewSeconds(), other.lastNewSeconds()),
                one.vacuous() + other.vacuous(),
                findings);
    }
}
