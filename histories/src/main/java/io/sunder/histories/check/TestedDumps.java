package io.sunder.histories.check;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.DumpCoverage;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports which offsets of dumped logs were checked and compared, and which guarantees a dump cannot show. */
final class TestedDumps {
    private static final int MAX_PARTITIONS_IN_HEADLINE = 2;
    private static final int MAX_PARTITIONS_IN_TABLE = 12;

    private final List<DumpCoverage> dumps;

    TestedDumps(CheckResult checked) {
        dumps = checked.partitions().stream()
                .flatMap(partition -> partition.dumps().stream())
                .toList();
    }

    static void check(RunEvidence run, Report report) {
        TestedDumps tested = new TestedDumps(run.partitions());
        if (tested.isEmpty()) {
            return;
        }
        long compared = tested.dumps.stream()
                .map(DumpCoverage::compared)
                .mapToLong(DumpCoverage::size)
                .sum();
        tested.offsets(DumpCoverage::compared, MAX_PARTITIONS_IN_TABLE)
                .ifPresent(offsets ->
                        report.compared(Guarantee.REPLICATION, compared, "offset", "the replicas agree on " + offsets));
        tested.offsets(DumpCoverage::alone, MAX_PARTITIONS_IN_TABLE)
                .ifPresent(offsets ->
                        report.untested(Guarantee.REPLICATION, "other replicas", "only one dump has " + offsets));
        tested.producers(report);
        if (run.history().okPolls() == 0) {
            withoutClients(report);
        }
    }

    private void producers(Report report) {
        long batches = dumps.stream().mapToLong(DumpCoverage::producerBatches).sum();
        long markers = dumps.stream().mapToLong(DumpCoverage::markers).sum();
        Stream.of(Guarantee.NO_DUPLICATES, Guarantee.ORDER)
                .forEach(guarantee -> report.compared(guarantee, batches, "dumped write", "%s with a producer id"));
        report.compared(Guarantee.AVAILABILITY, markers, "dumped marker", "%s, and no transaction hangs");
    }

    private static void withoutClients(Report report) {
        String why = "a dump does not show what ";
        report.untested(Guarantee.DURABILITY, "writes", why + "was acknowledged");
        report.untested(Guarantee.NO_DUPLICATES, "writes without a producer id", why + "was sent");
        report.untested(Guarantee.ORDER, "writes without a producer id", why + "was sent");
        Stream.of(Guarantee.MONOTONIC_READS, Guarantee.CONSISTENT_READS, Guarantee.ATOMICITY, Guarantee.PROCESSING)
                .forEach(guarantee -> report.untested(guarantee, "reads", why + "consumers received"));
        report.untested(Guarantee.AVAILABILITY, "outages", why + "clients waited for");
    }

    boolean isEmpty() {
        return dumps.isEmpty();
    }

    /** Returns the clause about the dumps for the first line of a result, or empty if there are none. */
    Optional<String> headline() {
        return offsets(DumpCoverage::compared, MAX_PARTITIONS_IN_HEADLINE)
                .map(offsets -> "the dumps were compared on " + offsets)
                .or(() -> offsets(DumpCoverage::alone, MAX_PARTITIONS_IN_HEADLINE)
                        .map(offsets -> "only one replica was checked, on " + offsets));
    }

    /** Returns a text such as {@code offsets 0-9 of orders-0}, or only numbers if there are too many partitions. */
    private Optional<String> offsets(Function<DumpCoverage, List<OffsetRange>> ranges, int maxPartitions) {
        List<DumpCoverage> some =
                dumps.stream().filter(one -> !ranges.apply(one).isEmpty()).toList();
        if (some.size() > maxPartitions) {
            long offsets =
                    some.stream().map(ranges).mapToLong(DumpCoverage::size).sum();
            return Optional.of(counted(offsets, "offset") + " of " + counted(some.size(), "partition"));
        }
        return Optional.of(some.stream()
                        .map(one -> DumpCoverage.describe(ranges.apply(one)) + " of " + one.partition())
                        .collect(Collectors.joining(" and ")))
                .filter(text -> !text.isEmpty());
    }
}
