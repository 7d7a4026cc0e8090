package io.sunder.extension.hunt;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.extension.hunt.coverage.Coverage;
import io.sunder.extension.hunt.feature.Features;
import io.sunder.harness.broker.InternalNames;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.io.console.Console;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Derives the report of a hunt, or of its merged shards, from the journal. */
final class HuntReport {
    /** The number of episodes that must reach a verdict. Fewer have drawn too few of the faults to mean anything. */
    static final int MIN_EPISODES = 10;

    private HuntReport() {}

    /** Returns a remark for each reason why no episode will have some feature, fault or evidence. */
    static List<String> untested(HuntSettings settings) {
        Target target = settings.target();
        List<String> remarks = new ArrayList<>(InternalNames.missingIn(target));
        List<String> ruledOut = settings.base().isPresent() ? List.of() : Features.ruledOutBy(target);
        if (!ruledOut.isEmpty()) {
            remarks.add("not tested (the target lacks them): " + String.join(", ", ruledOut));
        }
        if (!settings.features().excluded().isEmpty()) {
            remarks.add("not tested (--without): "
                    + String.join(", ", settings.features().excluded()));
        }
        if (settings.reference().isPresent() && !settings.measuresCoverage()) {
            remarks.add(
                    "not measured: which changed lines ran; that needs a hunt without a scenario, outside containers");
        }
        return remarks;
    }

    /** Returns the results of episodes, without those that the comparison with a reference has added. */
    static List<RunSummary> episodes(List<RunSummary> results) {
        return results.stream()
                .filter(result -> result.key().scenario().equals(Hunt.NAME))
                .toList();
    }

    /** Returns the report on a hunt's directory, with remarks on the hunt's thoroughness. Writes JaCoCo's report. */
    static CampaignReport of(
            Path directory, CampaignPlan plan, List<String> untested, Optional<Coverage> coverage, Console console)
            throws IOException {
        ResultFile journal = new ResultFile(directory);
        List<RunSummary> episodes = episodes(journal.latest());
        List<String> remarks = new ArrayList<>(List.of(describe(episodes)));
        untested.stream().map(Printable::line).forEach(remarks::add);
        if (coverage.isPresent() && !coverage.get().isEmpty()) {
            remarks.add(coverage.get().report(directory.resolve("coverage"), console::progress)
                    + ": see coverage/index.html");
            remarks.addAll(coverage.get().reportChanges(console::progress));
        }
        List<RunKey> entries = journal.latest().stream().map(RunSummary::key).toList();
        String seeds = "1.."
                + episodes.stream().mapToLong(result -> result.key().seed()).reduce(0, Math::max);
        return CampaignReport.of(new CampaignPlan(entries, seeds, plan.identities()), journal, new RunStore(directory))
                .asEpisodes()
                .withRemarks(remarks)
                .withShortfalls(stalls(episodes))
                .withShortfalls(tooFew(episodes, ""));
    }

    /**
     * Returns a shortfall if fewer than {@link #MIN_EPISODES} were judged, and none has failed.
     *
     * @param which follows the word "episodes" in the shortfall
     */
    static List<String> tooFew(List<RunSummary> episodes, String which) {
        long judged = new Criterion.Sample(
                        episodes.stream().map(RunSummary::criterion).toList())
                .judged();
        return judged >= MIN_EPISODES || episodes.stream().anyMatch(RunSummary::hasCertainlyFailed)
                ? List.of()
                : List.of("only " + counted(judged, "episode") + which + " reached a verdict, but a hunt needs "
                        + MIN_EPISODES + "; give it a longer --budget");
    }

    private static String describe(List<RunSummary> episodes) {
        long redrawn = episodes.stream()
                .flatMap(result -> result.origin().stream())
                .map(Origin::workSeed)
                .distinct()
                .skip(1)
                .count();
        return String.format(
                        Locale.ROOT,
                        "%s in %.1f min of all jobs' time, not counting reruns; %d with an unknown verdict",
                        counted(episodes.size(), "episode"),
                        episodes.stream().mapToDouble(RunSummary::seconds).sum() / 60,
                        episodes.stream()
                                .filter(result -> result.hasVerdict(Outcome.UNKNOWN))
                                .count())
                + (redrawn == 0
                        ? ""
                        : "; " + redrawn + " drawn again to avoid repeated findings or unsupported faults");
    }

    /**
     * Returns a shortfall for each cause by which a cluster did not start or recover. Such an episode has no violation,
     * so it would otherwise merely count as not judged.
     */
    private static List<String> stalls(List<RunSummary> episodes) {
        Map<FindingCause, String> first = new LinkedHashMap<>();
        episodes.forEach(result -> FindingCause.ofCluster(result)
                .ifPresent(cause -> first.putIfAbsent(cause, Printable.line(result.key() + " found " + cause))));
        return List.copyOf(first.values());
    }

    /**
     * Completes a directory that already has the results of all shards, and reports on it as on a single hunt. The
     * first episode of an unfinished shard counts as not run.
     *
     * @throws IllegalArgumentException if the target, which the coverage report needs, is not on this machine
     */
    static CampaignReport ofShards(Merge merge, List<Path> shards, Path directory, Console console) throws IOException {
        Optional<Coverage> coverage = Coverage.merge(directory, shards)
                ? Coverage.of(Target.parse(merge.hunted().orElseThrow()), directory)
                : Optional.empty();
        CampaignReport report = of(directory, merge.plan(), merge.untested(), coverage, console);
        List<RunKey> entries = new ArrayList<>(report.plan().entries());
        merge.unfinished().forEach(shard -> entries.add(new RunKey(Hunt.NAME, shard.episode(1))));
        return report.withPlan(report.plan().withEntries(entries));
    }
}
