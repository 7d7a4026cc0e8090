package io.sunder.harness.hunt;

import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CampaignRunner;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.CaseResult.Ending;
import io.sunder.harness.campaign.Proportion;
import io.sunder.harness.campaign.ShrinkFolder;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.run.FailedStartException;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.RunSettings.Containers;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.Script;
import io.sunder.harness.run.Script.LiveRun;
import io.sunder.harness.run.StandingCluster;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.explain.DeltaDebugging;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One job of a hunt: it plays episodes on its cluster, and looks into what they find. */
final class Hunter implements AutoCloseable {
    /** Then the cluster is replaced, which bounds its disk. */
    private static final int EPISODES_A_CLUSTER = 40;

    private static final int TRIES = 4;
    private static final int MOST_ERRORS_IN_A_ROW = 3;
    private static final int MOST_UNFIT_IN_A_ROW = 50;

    private final Hunt hunt;
    private final HuntSettings settings;
    private final OngoingRuns runs;
    private final List<String> jvmOptions;
    private @Nullable StandingCluster cluster;
    private Optional<Episode> next = Optional.empty();
    private int played;
    private int topics;

    private record Episode(int number, EpisodePlan plan, String topic) {}

    Hunter(Hunt hunt, HuntSettings settings, OngoingRuns runs, List<String> jvmOptions) {
        this.hunt = hunt;
        this.settings = settings;
        this.runs = runs;
        this.jvmOptions = jvmOptions;
    }

    /** Until the hunt is over. */
    void work() throws InterruptedException, IOException {
        int errors = 0;
        int unfit = 0;
        while (!hunt.isOver()) {
            if (played >= EPISODES_A_CLUSTER) {
                close();
            }
            Episode episode = next.orElseGet(this::draw);
            next = Optional.empty();
            RunDirectory directory = directory();
            try {
                episode(episode, directory);
                errors = 0;
                unfit = 0;
            } catch (ScenarioException e) { // the target lacks what this plan needs
                directory.delete();
                if (++unfit == MOST_UNFIT_IN_A_ROW) {
                    throw e;
                }
            } catch (RunException | ClusterException | LinkException | StoppedException e) {
                if (runs.isStopped()) {
                    return;
                }
                if (cluster != null && !Files.exists(directory.nodes())) {
                    cluster.endInto(directory, Optional.empty());
                }
                close();
                hunt.brokeOff(episode.number, e, directory);
                if (++errors == MOST_ERRORS_IN_A_ROW) {
                    throw e;
                }
            }
        }
    }

    private RunDirectory directory() {
        return RunDirectory.create(settings.folder().resolve("runs"), Hunt.NAME, Instant.now());
    }

    private Episode draw() {
        int number = hunt.nextEpisode();
        return new Episode(number, hunt.plan(number), newTopic());
    }

    private String newTopic() {
        return "orders" + ++topics;
    }

    private Scenario scenario(Episode episode) {
        return episode.plan.scenario(episode.topic, settings.target(), settings.cluster(), episode.number);
    }

    /** While an episode is read and checked, the next one gets its topic. Its faults must wait: they would disturb the read. */
    private void beginNext() {
        if (hunt.isOver() || played >= EPISODES_A_CLUSTER) {
            return;
        }
        next = Optional.of(draw());
        try {
            Objects.requireNonNull(cluster).prepare(scenario(next.get()));
        } catch (ScenarioException e) {
            // The target lacks what this plan needs, which is nothing against the episode that ends.
            next = Optional.empty();
        }
    }

    private void episode(Episode episode, RunDirectory directory) throws InterruptedException, IOException {
        long begun = System.nanoTime();
        int number = episode.number;
        EpisodePlan plan = episode.plan;
        CheckedHistory checked;
        try {
            checked = play(episode, directory, this::beginNext);
        } catch (FailedStartException e) {
            neverReady(number, directory, begun);
            return;
        }
        StandingCluster used = Objects.requireNonNull(cluster);
        hunt.learn(plan, checked, used.nodes());
        Diagnosis diagnosis = Diagnosis.of(checked.verdict(), settings.known());
        CaseResult result = CampaignRunner.resultOf(
                new CaseKey(Hunt.NAME, number),
                diagnosis.known() ? Ending.INVALID : Ending.VALID,
                new ScenarioRun.Result(directory, diagnosis.verdict()),
                begun);
        Optional<String> symptom =
                diagnosis.symptom().filter(found -> !runs.isStopped() || !found.equals(Diagnosis.NO_RECOVERY));
        boolean kept = hunt.ended(result, symptom);
        boolean isNew = kept && !diagnosis.known() && hunt.first(result.key()) == number;
        if (!kept) {
            directory.delete();
            replaceIfBroken(checked.verdict());
        } else if (isNew || Diagnosis.isBroken(checked.verdict()) || used.hasSmallDisks()) {
            used.endInto(directory, Optional.of(checked));
            close();
        } else { // a new cluster for each episode of a frequent bug would take most of the hunt
            used.copyInto(directory, checked);
        }
        if (isNew && !settings.firstOnly()) {
            lookInto(plan, result, directory);
        }
    }

    /** No fault has struck yet, so there is nothing to try again or to shrink. */
    private void neverReady(int number, RunDirectory directory, long begun) {
        Verdict verdict = HistoryCheck.examine(directory.history()).verdict();
        if (!hunt.ended(
                CampaignRunner.resultOf(
                        new CaseKey(Hunt.NAME, number),
                        Ending.VALID,
                        new ScenarioRun.Result(directory, verdict),
                        begun),
                Optional.of("never-ready"))) {
            directory.delete();
        }
    }

    private void replaceIfBroken(Verdict verdict) {
        if (Diagnosis.isBroken(verdict)) {
            close();
        }
    }

    private CheckedHistory play(Episode episode, RunDirectory directory, Runnable whenHealed)
            throws InterruptedException {
        Scenario scenario = scenario(episode);
        if (cluster != null && !cluster.suits(scenario)) {
            close();
        }
        played++;
        if (cluster == null) {
            cluster = new StandingCluster(
                    new RunSettings(
                            scenario,
                            "",
                            settings.folder().resolve(Hunt.CLUSTERS),
                            new LinkEngine.Embedded(),
                            Duration.ofMinutes(2),
                            new Containers(RuntimeKind.PROCESS, ImageSettings.none()),
                            jvmOptions),
                    runs,
                    directory);
        }
        return cluster.play(scenario, directory, new UntilHealed(whenHealed));
    }

    /** Ends the load a moment after the last fault. */
    private static final class UntilHealed implements Script {
        private final Runnable whenHealed;
        private Optional<LiveRun> live = Optional.empty();

        UntilHealed(Runnable whenHealed) {
            this.whenHealed = whenHealed;
        }

        @Override
        public void healed() {
            whenHealed.run();
        }

        @Override
        public boolean sendsWhileRecovering() {
            return false;
        }

        @Override
        public void begun(LiveRun run) {
            live = Optional.of(run);
        }

        @Override
        public boolean isOver(Duration elapsed) {
            LiveRun run = live.orElseThrow();
            long healed = run.nemesis().struck().stream()
                    .flatMap(fault -> fault.ended().stream())
                    .filter(end -> elapsed.minus(end).toMillis() > 150)
                    .count();
            return elapsed.compareTo(run.scenario().limits().time()) >= 0
                    || (healed == run.scenario().faults().size() && elapsed.toSeconds() >= 1);
        }
    }

    /** Tries a finding again on a fresh cluster, takes away the faults that it doesn't need, and writes down what is left. */
    private void lookInto(EpisodePlan plan, CaseResult found, RunDirectory directory) throws InterruptedException {
        found.violations().keySet().stream()
                .findFirst()
                .flatMap(AnomalyKind::named)
                .ifPresent(kind -> new ShrinkFolder(directory.path()).writeHistory(directory.path(), kind));
        Proportion again = rate(plan, found, TRIES);
        EpisodePlan smallest = again.hits() == 0
                ? plan
                : new EpisodePlan(
                        plan.load(),
                        DeltaDebugging.minimal(
                                plan.strikes(),
                                fewer -> rate(new EpisodePlan(plan.load(), fewer), found, 1)
                                                .hits()
                                        > 0,
                                2 * plan.strikes().size()));
        String words = again.tries() == 0
                ? "the hunt ended before it was tried again"
                : "on a fresh cluster it showed again in " + again;
        if (!smallest.equals(plan)) {
            Proportion shown = rate(smallest, found, TRIES);
            // What showed it once, by luck, is worse than the whole.
            if (shown.hits() == 0) {
                smallest = plan;
            } else {
                words += "; shrunk to " + smallest.strikes().size() + " of "
                        + plan.strikes().size() + " faults, in " + shown;
            }
        }
        RunDirectory.write(
                directory.path().resolve(Hunt.SHRUNK),
                "# " + found.message() + "\n# " + words + "\n"
                        + ScenarioWriter.text(scenario(new Episode(number(found), smallest, "orders"))));
        hunt.lookedInto(found, words);
    }

    /** A try in which the harness fails counts for nothing. */
    private Proportion rate(EpisodePlan plan, CaseResult found, int enoughHits) throws InterruptedException {
        int hits = 0;
        int tries = 0;
        for (int attempt = 0; attempt < TRIES && hits < enoughHits && !hunt.isOver(); attempt++) {
            RunDirectory directory = directory();
            try {
                Verdict verdict = play(new Episode(number(found), plan, newTopic()), directory, () -> {})
                        .verdict();
                if (!runs.isStopped()) {
                    tries++;
                    hits += shows(verdict, found) ? 1 : 0;
                }
                replaceIfBroken(verdict);
            } catch (RunException | ClusterException | LinkException | StoppedException | ScenarioException e) {
                close();
            } finally {
                directory.delete();
            }
        }
        return new Proportion(hits, tries);
    }

    private static int number(CaseResult found) {
        return Math.toIntExact(found.key().seed());
    }

    private static boolean shows(Verdict verdict, CaseResult found) {
        return found.violations().keySet().stream()
                .findFirst()
                .flatMap(AnomalyKind::named)
                .map(kind -> verdict.count(kind, AnomalyClass.VIOLATION) > 0)
                .orElseGet(() -> Diagnosis.isBroken(verdict));
    }

    /** Ends its cluster; the next episode starts another. */
    @Override
    public void close() {
        StandingCluster ending = cluster;
        cluster = null;
        played = 0;
        if (ending != null) {
            ending.close();
        }
    }
}
