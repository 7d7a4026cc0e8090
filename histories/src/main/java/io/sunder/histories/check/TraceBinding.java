package io.sunder.histories.check;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceFile.Fingerprint;
import java.util.Optional;

/**
 * Decides whether a trace is the intact trace of a history. The history of a finished run records the checksum of its
 * trace. Before that, the trace's header names the history. Simulations can share a name, so their traces must also fit
 * the clock and the event indexes of the history. The files of other tools need neither a checksum nor a name.
 */
public final class TraceBinding {
    private final TraceFile trace;
    private final HistoryIndex history;
    private Optional<TraceEntry> contradiction = Optional.empty();

    private TraceBinding(TraceFile trace, HistoryIndex history) {
        this.trace = trace;
        this.history = history;
    }

    /**
     * Returns the trace, which is verified on first use. It has a problem, and reads as absent, if it is damaged,
     * belongs to another run, or is missing although the history records its checksum.
     */
    public static TraceFile bind(TraceFile trace, HistoryIndex history) {
        return trace.verifiedBy(new TraceBinding(trace, history)::problem);
    }

    private Optional<String> problem() {
        if (trace.path().isEmpty() && history.expectations().complete()) {
            return history.faults()
                    .notes()
                    .traceChecksum()
                    .map(checksum -> "is not next to the history, which records its checksum");
        }
        try {
            return trace.fingerprint().flatMap(this::problem);
        } catch (HistoryException e) {
            return Optional.of("is damaged: " + e.getMessage());
        }
    }

    private Optional<String> problem(Fingerprint found) {
        Optional<String> recorded = history.faults().notes().traceChecksum();
        if (found.complete() && recorded.equals(Optional.of(found.checksum()))) {
            return Optional.empty();
        }
        boolean named = found.history().isPresent();
        if (named && !found.history().equals(history.header().map(HistoryHeader::identity))) {
            return Optional.of("belongs to another run: " + found.history().get());
        }
        boolean finished = recorded.isPresent()
                || (!named && history.summary().truncation().isEmpty());
        if (finished && !found.complete()) {
            return Optional.of("is empty or truncated, although its history is complete");
        }
        if (recorded.isPresent()) {
            return Optional.of("is damaged or belongs to another run: its checksum is " + found.checksum()
                    + ", but the history has recorded " + recorded.get());
        }
        return contradiction(named)
                .map(entry -> named
                        ? "belongs to another run: its entry " + entry.sequence() + " at "
                                + EventTimes.seconds(entry.timeNanos()) + " does not fit the events of the history"
                        : "does not name its history, although Sunder has recorded that history");
    }

    /** Parses all entries, so that no check sees the start of a malformed trace. */
    private Optional<TraceEntry> contradiction(boolean named) {
        Optional<Provenance> tested = history.header()
                .filter(header ->
                        header.started().isPresent() && header.expectations().complete())
                .flatMap(HistoryHeader::provenance);
        boolean simulated = tested.filter(Provenance::simulated).isPresent();
        trace.read(entry -> {
            boolean foreign = named ? simulated && !fits(entry) : tested.isPresent();
            if (foreign && contradiction.isEmpty()) {
                contradiction = Optional.of(entry);
            }
        });
        return contradiction;
    }

    /** In a simulation, an entry counts exactly the events that precede it. */
    private boolean fits(TraceEntry entry) {
        long events = history.summary().events();
        long before = entry.eventsBefore();
        if (before > events) {
            return true; // the history has no checksum, so it is unfinished
        }
        EventTimes times = history.times();
        return (before == 0 || times.earliestNanos(before - 1) <= entry.timeNanos())
                && (before == events || entry.timeNanos() <= times.latestNanos(before));
    }
}
