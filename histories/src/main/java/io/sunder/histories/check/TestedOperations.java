package io.sunder.histories.check;

import static io.sunder.histories.verdict.GuaranteeText.counted;

import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Reports the operations on which the checkers of the partitions have tested each guarantee. */
final class TestedOperations {
    private TestedOperations() {}

    static void check(RunEvidence run, Report report) {
        HistoryIndex history = run.history();
        long records = run.partitions().records().acknowledged();
        long polls = history.okPolls();
        if (polls == 0) {
            return;
        }
        tested(report, Guarantee.DURABILITY, records, "record");

        tested(report, Guarantee.NO_DUPLICATES, records, "record");
        if (run.partitions().partitions().stream().anyMatch(PartitionSummary::lacksOffsets)) {
            String why = "the history has reads without offsets";
            report.untested(Guarantee.DURABILITY, "losses after a read", why);
            Stream.of(Guarantee.MONOTONIC_READS, Guarantee.ORDER, Guarantee.CONSISTENT_READS)
                    .forEach(guarantee -> report.untested(guarantee, "positions in the log", why));
        } else {
            tested(report, Guarantee.MONOTONIC_READS, polls, "poll");
            tested(report, Guarantee.ORDER, records, "record");
            tested(report, Guarantee.CONSISTENT_READS, polls, "poll");
        }
        tested(
                report,
                Guarantee.ATOMICITY,
                count(history, OperationKind.TXN, all -> all.ok() + all.fail() + all.info()),
                "transaction");
        tested(report, Guarantee.ATOMICITY, count(history, OperationKind.SEND, CompletionCounts::fail), "failed send");
        tested(report, Guarantee.PROCESSING, history.groups().all().size(), "group");
        List<Availability> partitions = run.partitions().partitions().stream()
                .flatMap(partition -> partition.availability().stream())
                .toList();
        if (records > 0 && history.times().advances()) {
            report.tested(Guarantee.AVAILABILITY, "longest outage " + longest(partitions, Availability::longestMs));
            report.tested(
                    Guarantee.AVAILABILITY,
                    "longest read delay " + longest(partitions, Availability::longestReadDelayMs));
        }
    }

    private static long count(HistoryIndex history, OperationKind kind, ToLongFunction<CompletionCounts> outcome) {
        return Optional.ofNullable(history.tally().counts().get(kind.json())).stream()
                .mapToLong(outcome)
                .sum();
    }

    private static void tested(Report report, Guarantee guarantee, long count, String noun) {
        if (count > 0) {
            report.tested(guarantee, counted(count, noun));
        }
    }

    private static String longest(List<Availability> partitions, ToLongFunction<Availability> millis) {
        return Extent.seconds(TimeUnit.MILLISECONDS.toNanos(
                partitions.stream().mapToLong(millis).max().orElse(0)));
    }

    /** Returns why a guarantee was not checked, if no checker has given a reason. */
    static Gap lackOfEvidence(Guarantee guarantee) {
        return switch (guarantee) {
            case DURABILITY, NO_DUPLICATES, ORDER -> new Gap("writes", "no acknowledged record was read back");
            case MONOTONIC_READS, CONSISTENT_READS -> new Gap("reads", "no poll succeeded");
            case ATOMICITY -> new Gap("transactions", "the history has no transaction or failed send");
            case PROCESSING -> new Gap("committed offsets and results", "the history has no group or application");
            case REPLICATION -> new Gap("the invariants", "the trace has no fetches of followers");
            case AVAILABILITY -> new Gap("outages", "there are no acknowledgements with times");
        };
    }
}
