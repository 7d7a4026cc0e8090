package io.sunder.histories.explain;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects the observer events that a slice needs. For each source, these are the first event of a state, the first one
 * from each reporter, and the last confirmation, whose {@code as-of} bounds the next change.
 */
final class ObserverRows {
    private static final long NONE = -1;

    /** The brokers' metadata, the controller or one replica, for one partition. */
    private record Source(PartitionName partition, ObserverEvent.Source origin, int replica) {}

    /** Consecutive events of a source with the same state. */
    private static final class Series {
        private final List<?> state;
        private final Set<Integer> reporters = new HashSet<>();
        private long confirmedEvent = NONE;

        Series(List<?> state) {
            this.state = state;
        }
    }

    private final Map<Source, Series> current = new HashMap<>();
    private final LongArrayList selected = new LongArrayList();

    /** Considers what an observer event reports about a partition. */
    void add(long event, PartitionReports all, PartitionName partition) {
        PartitionReport report = all.reports().get(partition);
        boolean ofController = all.source() == ObserverEvent.Source.CONTROLLER;
        switch (report) {
            case null -> {}
            case Leadership state -> {
                Series series = series(
                        event,
                        new Source(partition, all.source(), -1),
                        List.of(state.leader(), state.epoch(), state.isr(), state.elr()));
                if (series.reporters.addAll(state.reportedBy().orElse(List.of())) || state.gap()) {
                    selected.add(event);
                }
                if (state.asOf().isPresent() || !ofController) {
                    series.confirmedEvent = event;
                }
            }
            case PartitionReport.Polled polled -> {
                if (polled.epoch().isPresent()) {
                    series(event, new Source(partition, all.source(), polled.broker()), List.of(polled.epoch()))
                            .confirmedEvent = event;
                }
            }
            case PartitionReport.Gone _, LoggedChange _ -> selected.add(event);
        }
    }

    /** Returns the series of a state, which an event begins if the source had another one. */
    private Series series(long event, Source source, List<?> state) {
        Series series = current.get(source);
        if (series == null || !series.state.equals(state)) {
            if (series != null && series.confirmedEvent != NONE) {
                selected.add(series.confirmedEvent);
            }
            series = new Series(state);
            current.put(source, series);
            selected.add(event);
        }
        return series;
    }

    /** Returns the indexes of the selected events, unordered and possibly repeated. */
    LongArrayList events() {
        LongArrayList events = new LongArrayList(selected);
        current.values().stream()
                .filter(series -> series.confirmedEvent != NONE)
                .forEach(series -> events.add(series.confirmedEvent));
        return events;
    }
}
