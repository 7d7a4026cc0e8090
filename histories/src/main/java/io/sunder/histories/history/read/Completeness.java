package io.sunder.histories.history.read;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the events that a history lacks: those between its indexes, and those after its last line. They may be the ones
 * that show or explain an anomaly.
 */
final class Completeness {
    private boolean slice;
    private boolean awaitsEnd;
    private long missingEvents;
    private long firstMissingEvent;

    void header(HistoryHeader header) {
        slice = !header.expectations().complete();
        awaitsEnd = header.expectations().end();
    }

    /** Processes an event; {@code previousEvent} is -1 for the first one, whose index may be 0 or 1. */
    void event(Event event, long previousEvent) {
        slice |= event.inSlice;
        long skipped = event.index() - previousEvent - 1;
        event.followsGap = skipped > 0 && event.index() > 1 && !slice;
        if (event.followsGap) {
            firstMissingEvent = missingEvents == 0 ? previousEvent + 1 : firstMissingEvent;
            missingEvents += skipped;
        }
        if (event.process() == Event.NEMESIS && event.f().equals(NemesisEvent.END.f())) {
            awaitsEnd = false;
        }
    }

    /** Returns what is missing, given the evidence that the file is truncated. */
    List<MissingEvidence> missing(Optional<String> truncation) {
        List<MissingEvidence> missing = new ArrayList<>();
        truncation
                .or(() -> Optional.of("its header declares the event " + NemesisEvent.END.f() + ", which is absent")
                        .filter(why -> awaitsEnd && !slice))
                .ifPresent(why -> missing.add(MissingEvidence.ofTruncation(why)));
        if (missingEvents > 0) {
            missing.add(MissingEvidence.of(
                    "a part of the history",
                    "the indexes skip " + missingEvents + " event(s), starting with event " + firstMissingEvent));
        }
        return missing;
    }
}
