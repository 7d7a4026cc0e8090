package io.sunder.harness.report;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.evidence.ReplicaDump;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition's replicas: a row for each broker, a column for each election, and a column for the final
 * log on disk.
 *
 * @param note describes omitted elections; may be empty
 */
record ReplicaTable(String key, boolean open, List<String> columns, List<BrokerRow> rows, String note) {
    private static final int MAX_ELECTIONS = 8;

    record BrokerRow(int broker, List<List<CellLine>> cells) {}

    /** One line of a cell. {@code tone} is a class in page.css, or empty. */
    record CellLine(String text, String tone) {}

    /**
     * Returns the table, or empty if the brokers reported nothing.
     *
     * @param disks the replica dumps by broker
     * @param causes the causes of the partition's findings, which are highlighted
     * @param example a finding whose offset is looked up in each dump
     */
    static Optional<ReplicaTable> of(
            String key,
            ReplicaTimeline timeline,
            Map<Integer, ReplicaDump> disks,
            List<Cause> causes,
            Optional<AnomalyExample> example) {
        List<ReplicaReport> reports = timeline.of(key);
        List<LogTruncation> truncations = timeline.truncations(key);
        List<ReplicaReport> elections = timeline.elections(key);
        long decisive = causes.isEmpty() ? Long.MIN_VALUE : causes.get(0).timeNanos();
        int before = (int) elections.stream()
                .filter(election -> election.time() < decisive)
                .count();
        int first = Math.max(0, Math.min(before - 2, elections.size() - MAX_ELECTIONS));
        int end = Math.min(elections.size(), first + MAX_ELECTIONS);
        List<String> columns = new ArrayList<>();
        elections
                .subList(first, end)
                .forEach(election -> columns.add(seconds(Math.max(0, election.time())) + ": " + election.broker()
                        + " leads, epoch " + election.epoch()));
        if (!disks.isEmpty()) {
            columns.add("On disk at the end");
        }
        Set<Integer> brokers = new TreeSet<>(disks.keySet());
        reports.forEach(report -> brokers.add(report.broker()));
        List<BrokerRow> rows = new ArrayList<>();
        for (int broker : brokers) {
            List<ReplicaReport> ownReports =
                    reports.stream().filter(report -> report.broker() == broker).toList();
            List<List<CellLine>> cells = new ArrayList<>();
            for (int i = first; i < end; i++) {
                ReplicaReport election = elections.get(i);
                long until = i + 1 < elections.size() ? elections.get(i + 1).time() : Long.MAX_VALUE;
                cells.add(Stream.concat(
                                state(ownReports, election).stream(),
                                truncations.stream()
                                        .filter(truncation -> truncation.cause().broker() == broker
                                                && truncation.cause().timeNanos() >= election.time()
                                                && truncation.cause().timeNanos() < until)
                                        .map(truncation -> line(truncation, causes)))
                        .toList());
            }
            if (!disks.isEmpty()) {
                cells.add(disk(disks.get(broker), example));
            }
            rows.add(new BrokerRow(broker, cells));
        }
        String note = end - first < elections.size()
                ? "Elections " + (first + 1) + " to " + end + " of " + elections.size()
                        + "; the timeline shows all of them."
                : "";
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicaTable(key, example.isPresent(), columns, rows, note));
    }

    private static CellLine line(LogTruncation truncation, List<Cause> causes) {
        return new CellLine(
                "truncated " + (truncation.from() < 0 ? "to " : truncation.from() + " \u2192 ") + truncation.to()
                        + " at " + seconds(truncation.cause().timeNanos()),
                causes.contains(truncation.cause()) ? "bad" : "");
    }

    /** Returns the broker's state on entering the epoch, or its last known state if it never entered it. */
    private static List<CellLine> state(List<ReplicaReport> ownReports, ReplicaReport election) {
        Optional<ReplicaReport> entered = ownReports.stream()
                .filter(report -> !report.role().isEmpty() && report.epoch() == election.epoch())
                .findFirst();
        if (entered.isPresent()) {
            ReplicaReport role = entered.get();
            String late = role.time() - election.time() > 1_000_000_000 ? " from " + seconds(role.time()) : "";
            return List.of(
                    new CellLine(role.role() + late, role.leads() ? "strong" : ""), new CellLine(offsets(role), ""));
        }
        List<ReplicaReport> earlier = ownReports.stream()
                .filter(report -> report.time() <= election.time() && report.truncatedTo() < 0)
                .toList();
        boolean silent = earlier.isEmpty() || earlier.get(earlier.size() - 1).logEnd() < 0;
        return Stream.concat(
                        Stream.of(silent ? "no response" : "missed this epoch"),
                        earlier.stream()
                                .filter(report -> report.logEnd() >= 0)
                                .reduce((one, later) -> later)
                                .map(last -> "last seen: " + offsets(last))
                                .stream())
                .map(text -> new CellLine(text, "faint"))
                .toList();
    }

    private static String offsets(ReplicaReport report) {
        return "LEO " + report.logEnd() + (report.highWatermark() < 0 ? "" : ", HW " + report.highWatermark());
    }

    private static List<CellLine> disk(@Nullable ReplicaDump dump, Optional<AnomalyExample> example) {
        if (dump == null) {
            return List.of(new CellLine("no replica", "faint"));
        }
        if (dump.total() == 0 && !dump.damage().isEmpty()) {
            return List.of(new CellLine(dump.damage().get(0), "bad"));
        }
        List<CellLine> lines = new ArrayList<>();
        lines.add(new CellLine(
                "LEO " + dump.end() + "; epochs "
                        + dump.epochs().stream()
                                .limit(MAX_ELECTIONS)
                                .map(Object::toString)
                                .collect(Collectors.joining(", "))
                        + (dump.epochs().size() > MAX_ELECTIONS ? ", ..." : ""),
                ""));
        example.filter(one -> one.offset().isPresent())
                .flatMap(one -> recordAt(dump, one))
                .ifPresent(lines::add);
        dump.damage().forEach(damage -> lines.add(new CellLine(damage, "bad")));
        return lines;
    }

    /** Describes the record at the example's offset, or returns empty if the dump omits that offset. */
    private static Optional<CellLine> recordAt(ReplicaDump dump, AnomalyExample example) {
        long offset = example.offset().getAsLong();
        if (offset >= dump.end() || offset < dump.start()) {
            return Optional.of(new CellLine("offset " + offset + ": nothing", "strong"));
        }
        return dump.at(offset).map(batch -> {
            Long value = batch.values().get(offset);
            String which = example.value()
                    .map(found -> found.text().equals(String.valueOf(value)) ? "the record, " : "another record, ")
                    .orElse("");
            return new CellLine(
                    "offset " + offset + ": " + (value == null ? "" : which + "value " + value + ", ") + "epoch "
                            + batch.epoch() + (batch.transaction().isEmpty() ? "" : ", " + batch.transaction()),
                    "strong");
        });
    }
}
