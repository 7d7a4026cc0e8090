package io.sunder.harness.report;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.harness.evidence.ReplicaDump;
import io.sunder.histories.check.ReplicaTimeline;
import io.sunder.histories.check.ReplicaTimeline.LogCut;
import io.sunder.histories.check.ReplicaTimeline.ReplicaReport;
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
 * Who had what of one partition: a row for each broker, a column for each election, and one for the disk at the end.
 *
 * @param note what is left out; may be empty
 */
record WhoTable(String key, boolean open, List<String> columns, List<BrokerRow> rows, String note) {
    private static final int MOST_ELECTIONS = 8;

    record BrokerRow(int broker, List<List<CellLine>> cells) {}

    /** @param tone a class of page.css, or empty */
    record CellLine(String text, String tone) {}

    /**
     * The table; empty if the brokers told nothing.
     *
     * @param disks by broker
     * @param causes those of the partition's findings, which stand out
     * @param example a finding whose offset is looked up on each disk
     */
    static Optional<WhoTable> of(
            String key,
            ReplicaTimeline timeline,
            Map<Integer, ReplicaDump> disks,
            List<Cause> causes,
            Optional<AnomalyExample> example) {
        List<ReplicaReport> reports = timeline.of(key);
        List<LogCut> cuts = timeline.cuts(key);
        List<ReplicaReport> elections = timeline.elections(key);
        long decisive = causes.isEmpty() ? Long.MIN_VALUE : causes.get(0).time();
        int before = (int) elections.stream()
                .filter(election -> election.time() < decisive)
                .count();
        int first = Math.max(0, Math.min(before - 2, elections.size() - MOST_ELECTIONS));
        int end = Math.min(elections.size(), first + MOST_ELECTIONS);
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
            List<ReplicaReport> own =
                    reports.stream().filter(report -> report.broker() == broker).toList();
            List<List<CellLine>> cells = new ArrayList<>();
            for (int i = first; i < end; i++) {
                ReplicaReport election = elections.get(i);
                long until = i + 1 < elections.size() ? elections.get(i + 1).time() : Long.MAX_VALUE;
                cells.add(Stream.concat(
                                state(own, election).stream(),
                                cuts.stream()
                                        .filter(cut -> cut.cause().broker() == broker
                                                && cut.cause().time() >= election.time()
                                                && cut.cause().time() < until)
                                        .map(cut -> line(cut, causes)))
                        .toList());
            }
            if (!disks.isEmpty()) {
                cells.add(disk(disks.get(broker), example));
            }
            rows.add(new BrokerRow(broker, cells));
        }
        String note = end - first < elections.size()
                ? "Elections " + (first + 1) + " to " + end + " of " + elections.size()
                        + "; the time axis has them all."
                : "";
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(new WhoTable(key, example.isPresent(), columns, rows, note));
    }

    private static CellLine line(LogCut cut, List<Cause> causes) {
        return new CellLine(
                "truncated " + (cut.from() < 0 ? "to " : cut.from() + " \u2192 ") + cut.to() + " at "
                        + seconds(cut.cause().time()),
                causes.contains(cut.cause()) ? "bad" : "");
    }

    /** As the broker entered the epoch; if it never did, as it was last seen before. */
    private static List<CellLine> state(List<ReplicaReport> own, ReplicaReport election) {
        Optional<ReplicaReport> entered = own.stream()
                .filter(report -> !report.role().isEmpty() && report.epoch() == election.epoch())
                .findFirst();
        if (entered.isPresent()) {
            ReplicaReport role = entered.get();
            String late = role.time() - election.time() > 1_000_000_000 ? " from " + seconds(role.time()) : "";
            return List.of(
                    new CellLine(role.role() + late, role.leads() ? "strong" : ""), new CellLine(offsets(role), ""));
        }
        List<ReplicaReport> earlier = own.stream()
                .filter(report -> report.time() <= election.time() && report.truncatedTo() < 0)
                .toList();
        boolean silent = earlier.isEmpty() || earlier.get(earlier.size() - 1).logEnd() < 0;
        return Stream.concat(
                        Stream.of(silent ? "no answer" : "missed this epoch"),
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
                                .limit(MOST_ELECTIONS)
                                .map(Object::toString)
                                .collect(Collectors.joining(", "))
                        + (dump.epochs().size() > MOST_ELECTIONS ? ", ..." : ""),
                ""));
        example.filter(one -> one.offset().isPresent())
                .flatMap(one -> recordAt(dump, one))
                .ifPresent(lines::add);
        dump.damage().forEach(damage -> lines.add(new CellLine(damage, "bad")));
        return lines;
    }

    /** Empty where the dump has left the offset out. */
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
