package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the disk usage of a campaign or hunt. Runs that ended as expected are deleted, except for the first few with
 * known findings, and for one per scenario with an allowed loss, and one with allowed duplicates only. Of the other
 * runs, including those whose findings a reference may have too, the first few per scenario, status and causes are kept
 * completely, and the rest without their nodes' logs and data. Thread-safe.
 */
public final class KeepPolicy implements UnaryOperator<RunSummary> {
    private static final Logger LOG = LoggerFactory.getLogger(KeepPolicy.class);

    private final boolean keepAll;
    private final int runsWithNodes;
    private final Map<List<?>, Integer> keptByScenarioAndStatus = new ConcurrentHashMap<>();

    /**
     * Creates a policy that also counts the kept runs of earlier results. Harness errors are rerun and do not count.
     */
    public KeepPolicy(boolean keepAll, int runsWithNodes, List<RunSummary> earlier) {
        this.keepAll = keepAll;
        this.runsWithNodes = runsWithNodes;
        earlier.stream()
                .filter(result -> result.directory().isPresent() && result.hasVerdict())
                .filter(result -> !result.hasVerdict(Outcome.VALID) || hasAllowedDamage(result))
                .forEach(this::count);
    }

    /** Deletes the files that are not needed. Returns the result, without its run directory if that was deleted. */
    @Override
    public RunSummary apply(RunSummary result) {
        if (keepAll || result.directory().isEmpty()) {
            return result;
        }
        try {
            if (result.result() == Result.PASSED) {
                int kept = result.hasOnlyKnownFindings() ? runsWithNodes : hasAllowedDamage(result) ? 1 : 0;
                return kept > 0 && count(result) <= kept ? result : result.deleteRun();
            }
            if (count(result) > runsWithNodes) {
                result.directory().ifPresent(RunDirectory::deleteNodes);
            }
        } catch (RunException e) {
            // A failed deletion must not lose the result.
            LOG.warn("the files of a run could not be deleted", e);
        }
        return result;
    }

    private static boolean hasAllowedDamage(RunSummary result) {
        return result.hasVerdict(Outcome.VALID) && result.guarantees().hasAllowedDamage();
    }

    private int count(RunSummary result) {
        boolean allowedLoss = hasAllowedDamage(result)
                && result.guarantees().of(Guarantee.DURABILITY).isBroken();
        return keptByScenarioAndStatus.merge(
                List.of(
                        result.key().scenario(),
                        result.status(),
                        result.hasOnlyKnownFindings(),
                        allowedLoss,
                        FindingCause.allOf(result)),
                1,
                Integer::sum);
    }
}
