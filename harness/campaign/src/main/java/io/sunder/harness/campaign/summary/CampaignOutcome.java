package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunSummary;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * The outcome of a campaign or hunt, in ascending severity. It passes if its verdicts are the expected ones, which need
 * not be valid.
 */
public enum CampaignOutcome {
    PASSED,
    /** It would pass if the reference turned out to have some of its findings. */
    UNDECIDED,
    UNKNOWN,
    /** The harness itself failed. */
    ERROR,
    FAILED;

    /** Returns the worst outcome of some results. It is at least unknown unless they are complete. */
    public static CampaignOutcome of(List<RunSummary> results, boolean complete) {
        return results.stream()
                .map(result -> switch (result.category()) {
                    case AS_EXPECTED -> PASSED;
                    case FAILED -> FAILED;
                    case UNKNOWN -> result.isUndecided() ? UNDECIDED : UNKNOWN;
                    case HARNESS_ERROR -> ERROR;
                })
                .reduce(complete ? PASSED : UNKNOWN, BinaryOperator.maxBy(Comparator.<CampaignOutcome>naturalOrder()));
    }
}
