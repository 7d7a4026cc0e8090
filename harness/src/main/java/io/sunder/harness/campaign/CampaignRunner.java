package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CaseResult.Ending;
import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryRecorder.HistoryWriteException;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs single cases. */
public final class CampaignRunner {
    private final Function<CampaignCase, RunSettings> settings;
    private final OngoingRuns runs;
    private final KeepPolicy evidence;

    /**
     * @param settings what to run for a case
     * @param runs carries the runs out
     * @param evidence decides what is kept of their folders
     */
    public CampaignRunner(Function<CampaignCase, RunSettings> settings, OngoingRuns runs, KeepPolicy evidence) {
        this.settings = settings;
        this.runs = runs;
        this.evidence = evidence;
    }

    /**
     * Runs a case once; there is no second try. May be called by several threads.
     *
     * @return empty if it was asked to stop before it had shown an anomaly: then the case is still to be run
     */
    public Optional<CaseResult> run(CampaignCase one) throws InterruptedException {
        long begun = System.nanoTime();
        RunSettings wanted = settings.apply(one);
        Ending expected = Ending.of(wanted.scenario().expect());
        AtomicReference<RunDirectory> folder = new AtomicReference<>();
        try {
            ScenarioRun.Result result = runs.execute(wanted, folder::set);
            // A run that was cut short can't show that all is well, but an anomaly that it shows is one.
            return runs.isStopped() && result.verdict().outcome() != Outcome.INVALID
                    ? stopped(folder)
                    : Optional.of(judged(one, expected, result, begun));
        } catch (StoppedException e) {
            return stopped(folder);
        } catch (RuntimeException e) {
            if (runs.isStopped()) {
                return stopped(folder);
            }
            // The other cases go on, whatever is wrong with this one.
            String message = isForeseen(e) ? e.getMessage() : "unexpected error: " + e;
            CaseResult failed = new CaseResult(
                    one.key(), Ending.HARNESS_ERROR, expected, Map.of(), message, since(begun), path(folder));
            return Optional.of(Optional.ofNullable(folder.get())
                    .map(directory -> evidence.keep(failed, directory))
                    .orElse(failed));
        }
    }

    private static boolean isForeseen(RuntimeException e) {
        return e instanceof RunException
                || e instanceof ScenarioException
                || e instanceof ClusterException
                || e instanceof LinkException
                || e instanceof HistoryException
                || e instanceof HistoryWriteException;
    }

    private CaseResult judged(CampaignCase one, Ending expected, ScenarioRun.Result run, long begun) {
        return evidence.keep(resultOf(one.key(), expected, run, begun), run.directory());
    }

    /** What a run comes to that has just ended; {@code begun} is by {@link System#nanoTime}. */
    public static CaseResult resultOf(CaseKey key, Ending expected, ScenarioRun.Result run, long begun) {
        Verdict verdict = run.verdict();
        return new CaseResult(
                key,
                Ending.of(verdict.outcome().json()),
                expected,
                violations(verdict),
                message(verdict),
                since(begun),
                run.directory().path().toString(),
                details(verdict));
    }

    private static double since(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }

    /** The case is to be run again; half a run is no evidence that all is well. */
    private static Optional<CaseResult> stopped(AtomicReference<RunDirectory> folder) {
        Optional.ofNullable(folder.get()).ifPresent(RunDirectory::delete);
        return Optional.empty();
    }

    private static String path(AtomicReference<RunDirectory> folder) {
        return Optional.ofNullable(folder.get())
                .map(directory -> directory.path().toString())
                .orElse("");
    }

    private static Map<String, Long> violations(Verdict verdict) {
        Map<String, Long> violations = new LinkedHashMap<>();
        verdict.findings().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .forEach(found -> violations.merge(found.kind().json(), found.count(), Long::sum));
        return violations;
    }

    private static String message(Verdict verdict) {
        return switch (verdict.outcome()) {
            case VALID -> "";
            case UNKNOWN -> String.join("; ", verdict.unknown());
            case INVALID ->
                gravest(verdict)
                        .map(found -> found.extents().get(0).headline(found.kind()))
                        .orElse("");
        };
    }

    private static Optional<Findings> gravest(Verdict verdict) {
        return verdict.findings().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .findFirst();
    }

    private static List<String> details(Verdict verdict) {
        List<String> lines = new ArrayList<>();
        gravest(verdict).ifPresent(found -> {
            found.extents().get(0).causes().forEach(cause -> lines.add(cause.text()));
            lines.add("for example, " + found.examples().get(0).explanation());
            found.examples().get(0).around().forEach(what -> lines.add("around it: " + what));
        });
        return lines;
    }

    /**
     * What a campaign keeps of its runs, so that its disk doesn't fill up: nothing of those that ended as expected, everything of the
     * first that ended otherwise, and of further ones that a scenario ended the same way all but what their nodes left. Thread-safe.
     */
    public static final class KeepPolicy {
        private static final Logger LOG = LoggerFactory.getLogger(KeepPolicy.class);

        private final boolean all;
        private final int most;
        /** How many runs are kept whole, by scenario and ending. */
        private final Map<String, Integer> whole = new HashMap<>();

        /**
         * @param all whether everything is kept of all runs
         * @param most how many runs of a scenario that ended the same way are kept whole
         * @param before results whose runs are kept already; cases that ended in a harness error are run again, and don't count
         */
        public KeepPolicy(boolean all, int most, List<CaseResult> before) {
            this.all = all;
            this.most = most;
            before.stream()
                    .filter(result -> !result.folder().isEmpty() && result.meaning() != Meaning.HARNESS_ERROR)
                    .forEach(this::count);
        }

        /**
         * Removes what is no evidence.
         *
         * @return the result, which names its run's folder if that is still there
         */
        CaseResult keep(CaseResult result, RunDirectory directory) {
            if (all) {
                return result;
            }
            if (result.meaning() == Meaning.AS_EXPECTED) {
                directory.delete();
                return result.withoutFolder();
            }
            if (count(result) > most) {
                letGoOfNodes(directory);
            }
            return result;
        }

        /** What can't be removed is no reason to lose a result. */
        private static void letGoOfNodes(RunDirectory directory) {
            try {
                directory.deleteNodes();
            } catch (RunException e) {
                LOG.warn("the nodes' files stay", e);
            }
        }

        private synchronized int count(CaseResult result) {
            return whole.merge(result.key().scenario() + " " + result.ending().json(), 1, Integer::sum);
        }
    }
}
