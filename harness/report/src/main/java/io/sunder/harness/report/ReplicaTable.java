package io.sunder.harness.report;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.report.PartitionLanes.LeaderState;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition's replicas: a row for each broker, a column for each leader epoch with an election or a
 * truncation, and a column for the final log on disk.
 *
 * @param note describes omitted epochs; may be empty
 */
record ReplicaTable(String key, boolean open, List<TableColumn> columns, List<BrokerRow> rows, String note) {
    private static final int MAX_EPOCHS = 8;

    record TableColumn(String title, List<String> details) {}

    record BrokerRow(int broker, List<List<CellLine>> cells) {}

    /** One line of a cell. {@code tone} is a class in page.css, or empty. */
    record CellLine(String text, String tone) {}

    /**
     * Returns the table, or empty if the brokers reported nothing.
     *
     * @param states the partition's leaders according to the cluster's metadata
     * @param disks the replica dumps by broker
     * @param causes the causes of the partition's violations, which are highlighted
     * @param example a finding whose offset is looked up in each dump
     */
    static Optional<ReplicaTable> of(
            String key,
            ReplicaTimeline timeline,
            List<LeaderState> states,
            Map<Integer, ReplicaDump> disks,
            List<Cause> causes,
            Optional<AnomalyExample> example) {
        List<ReplicaReport> reports = timeline.of(key);
        // The first report of each epoch: preferably that of its leader.
        NavigableMap<Long, ReplicaReport> starts = new TreeMap<>();
        timeline.elections(key).forEach(election -> starts.put(election.epoch(), election));
        Map<Long, List<LogTruncation>> truncations = new HashMap<>();
        for (LogTruncation truncation : timeline.truncations(key)) {
            epochOf(truncation, reports).ifPresent(entered -> {
                starts.putIfAbsent(entered.epoch(), entered);
                truncations
                        .computeIfAbsent(entered.epoch(), epoch -> new ArrayList<>())
                        .add(truncation);
            });
        }
        List<ReplicaReport> epochs = List.copyOf(starts.values());
        long decisive = causes.isEmpty() ? Long.MIN_VALUE : causes.get(0).timeNanos();
        int before =
                (int) epochs.stream().filter(start -> start.time() < decisive).count();
        int first = Math.max(0, Math.min(before - 2, epochs.size() - MAX_EPOCHS));
        int end = Math.min(epochs.size(), first + MAX_EPOCHS);
        List<TableColumn> columns = new ArrayList<>();
        epochs.subList(first, end).forEach(start -> columns.add(column(start, states)));
        if (!disks.isEmpty()) {
            columns.add(new TableColumn("On disk at the end", List.of()));
        }
        Set<Integer> brokers = new TreeSet<>(disks.keySet());
        reports.forEach(report -> brokers.add(report.broker()));
        List<BrokerRow> rows = new ArrayList<>();
        for (int broker : brokers) {
            List<ReplicaReport> ownReports =
                    reports.stream().filter(report -> report.broker() == broker).toList();
            List<List<CellLine>> cells = new ArrayList<>();
            for (ReplicaReport start : epochs.subList(first, end)) {
                cells.add(Stream.concat(
                                state(ownReports, start).stream(),
                                truncations.getOrDefault(start.epoch(), List.of()).stream()
                                        .filter(truncation -> truncation.cause().broker() == broker)
                                        .map(truncation -> line(truncation, causes)))
                        .toList());
            }
            if (!disks.isEmpty()) {
                cells.add(disk(disks.get(broker), example));
            }
            rows.add(new BrokerRow(broker, cells));
        }
        String note = end - first < epochs.size()
                ? (end - first) + " of " + epochs.size() + " epochs are listed; the timeline shows all of them."
                : "";
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicaTable(key, example.isPresent(), columns, rows, note));
    }

    /**
     * Returns the report of the epoch that the truncating broker was in. The time of the leader's election cannot
     * decide this, because a follower may enter an epoch before its leader, or still be in an earlier one. Only if the
     * broker has reported no epoch, the last one of any broker is used.
     */
    private static Optional<ReplicaReport> epochOf(LogTruncation truncation, List<ReplicaReport> reports) {
        Cause cause = truncation.cause();
        List<ReplicaReport> known = reports.stream()
                .filter(report -> report.epoch() >= 0 && report.time() <= cause.timeNanos())
                .filter(report -> !report.role().isEmpty() || report.event() == truncation.event())
                .toList();
        return known.stream()
                .filter(report -> report.broker() == cause.broker())
                .reduce((one, later) -> later)
                .or(() -> known.stream().max(Comparator.comparingLong(ReplicaReport::epoch)));
    }

    /** Names both times at which an epoch begins: a leader that is cut off learns of its election much later. */
    private static TableColumn column(ReplicaReport start, List<LeaderState> states) {
        Optional<LeaderState> elected =
                states.stream().filter(state -> state.epoch() == start.epoch()).findFirst();
        int leader = start.leads()
                ? start.broker()
                : elected.map(LeaderState::leader).orElse(-1);
        List<String> details = new ArrayList<>();
        elected.filter(state -> !state.equals(states.get(0)))
                .filter(state -> !start.leads() || state.time() < start.time())
                .ifPresent(state -> details.add((leader < 0 ? "from " : "elected at ") + seconds(state.time())));
        if (start.leads()) {
            details.add(start.time() < 0 ? "from the start" : "leading from " + seconds(start.time()));
        }
        return new TableColumn("Epoch " + start.epoch() + (leader < 0 ? "" : ": leader " + leader), details);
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
                    new CellLine(role.role().orElseThrow() + late, role.leads() ? "strong" : ""),
                    new CellLine(offsets(role), ""));
        }
        if (ownReports.stream().anyMatch(report -> report.epoch() == election.epoch())) {
            return List.of(new CellLine("in this epoch; role not logged", "faint"));
        }
        List<ReplicaReport> earlier = ownReports.stream()
                .filter(report -> report.time() <= election.time() && report.truncatedTo() < 0)
                .toList();
        boolean silent = earlier.isEmpty() || earlier.getLast().logEnd() < 0;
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
                                .limit(MAX_EPOCHS)
                                .map(Object::toString)
                                .collect(Collectors.joining(", "))
                        + (dump.epochs().size() > MAX_EPOCHS ? ", ..." : ""),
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
