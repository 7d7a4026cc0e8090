package io.sunder.harness.run.observe;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.event.PartitionReport.Polled;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the observers' reports that the history needs, so that it grows with the changes and not with the partitions.
 * A report that repeats its predecessor proves only how long a state has lasted, so the last repetition stands for all.
 * It is recorded just before the change that ends the state, with its own {@code as-of}.
 *
 * <p>Two kinds of repetition are evidence at once: the first after a {@link #confirmAll}, and that of a replica whose
 * log ends before one that has grown since. Not thread-safe.
 */
final class ChangedReports {
    /** The brokers' metadata, the controller or one replica, for one partition. */
    private record Key(Source source, PartitionName partition, int broker) {}

    /** The last recorded report of a source, and its latest repetition unless that was recorded. */
    private record Series(PartitionReport recorded, Optional<PartitionReport> repetition) {}

    /** The log end offset of the replica that has last grown beyond the others, and an event after that. */
    private record LogEnd(long offset, long event) {}

    private final Map<Key, Series> series = new LinkedHashMap<>();
    private final Map<PartitionName, LogEnd> logEnds = new HashMap<>();
    private long confirmedEvent = -1;

    /** Returns the number of states that are followed. */
    int size() {
        return series.size();
    }

    /** Selects the next report of each source, provided that it was requested after this event. */
    void confirmAll(long event) {
        confirmedEvent = event;
    }

    /** Returns the events to record for one poll, which may have no reports. {@code event} is the next unused index. */
    List<PartitionReports> select(Source source, Map<PartitionName, PartitionReport> reports, long event) {
        Map<PartitionName, PartitionReport> ended = new LinkedHashMap<>();
        Map<PartitionName, PartitionReport> selected = new LinkedHashMap<>();
        reports.forEach((partition, report) -> {
            if (report instanceof Leadership || report instanceof Polled) {
                Key key = new Key(source, partition, report instanceof Polled polled ? polled.broker() : -1);
                Series before = series.get(key);
                boolean repeated = before != null && repeats(report, before.recorded);
                if (before != null && repeated && !needsConfirmation(partition, before.recorded)) {
                    series.put(key, new Series(before.recorded, Optional.of(report)));
                    return;
                } else if (before != null && !repeated && !hasOnlyGrown(before.recorded, report)) {
                    before.repetition.ifPresent(last -> ended.put(partition, last));
                }
                series.put(key, new Series(report, Optional.empty()));
                noteLogEnd(partition, report, event);
            }
            selected.put(partition, report);
        });
        return Stream.of(ended, selected)
                .filter(some -> !some.isEmpty())
                .map(some -> new PartitionReports(source, some))
                .toList();
    }

    /** Returns the events with the repetitions that are not recorded yet, and forgets all states. */
    List<PartitionReports> flush() {
        Map<List<?>, PartitionReports> events = new LinkedHashMap<>();
        series.forEach((key, last) -> last.repetition.ifPresent(report -> events.computeIfAbsent(
                        List.of(key.source, key.broker), _ -> new PartitionReports(key.source, new LinkedHashMap<>()))
                .reports()
                .put(key.partition, report)));
        series.clear();
        return List.copyOf(events.values());
    }

    private boolean needsConfirmation(PartitionName partition, PartitionReport recorded) {
        if (recorded instanceof Polled polled) {
            LogEnd longest = logEnds.getOrDefault(partition, new LogEnd(0, -1));
            boolean behind = polled.logEnd().orElse(0) < longest.offset;
            return polled.asOf().orElse(-1) <= Math.max(confirmedEvent, behind ? longest.event : -1);
        }
        return ((Leadership) recorded).asOf().orElse(-1) <= confirmedEvent;
    }

    private void noteLogEnd(PartitionName partition, PartitionReport report, long event) {
        if (report instanceof Polled polled && polled.logEnd().isPresent()) {
            logEnds.merge(
                    partition,
                    new LogEnd(polled.logEnd().getAsLong(), event),
                    (old, next) -> next.offset > old.offset ? next : old);
        }
    }

    private static boolean repeats(PartitionReport report, PartitionReport before) {
        if (report instanceof Polled now && before instanceof Polled old) {
            return now.epoch().equals(old.epoch())
                    && now.logEnd().equals(old.logEnd())
                    && now.highWatermark().equals(old.highWatermark());
        }
        // The controller gives a change no as-of, and may return to the same state.
        return report instanceof Leadership now
                && before instanceof Leadership old
                && now.asOf().isPresent()
                && now.leader() == old.leader()
                && now.epoch() == old.epoch()
                && now.isr().equals(old.isr())
                && now.elr().equals(old.elr())
                && now.topicId().equals(old.topicId())
                && now.reportedBy().equals(old.reportedBy());
    }

    /** A log that has grown within its epoch says all that its last repetition would, unless it was behind. */
    private static boolean hasOnlyGrown(PartitionReport before, PartitionReport report) {
        return report instanceof Polled now
                && before instanceof Polled old
                && now.epoch().equals(old.epoch())
                && now.logEnd().orElse(-1) >= old.logEnd().orElse(Long.MAX_VALUE);
    }
}
