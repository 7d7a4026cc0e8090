package io.sunder.histories.history.read;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the events that a history lacks: those between its indexes, and those after its last line. They may be the ones
 * that show or explain an anomaly. It also finds that a header was removed, which had the contract and the limits.
 */
final class Completeness {
    private boolean hasHeader;
    private boolean recorded;
    private boolean lacksHeader;
    private boolean slice;
    private boolean awaitsEnd;
    private long missingEvents;
    private long firstMissingEvent;
    private long unusableEvents;
    private String firstUnusable = "";
    private boolean afterUnusable;

    void header(HistoryHeader header) {
        hasHeader = true;
        recorded = header.started().isPresent() && header.provenance().isPresent();
        slice = !header.expectations().complete();
        awaitsEnd = header.expectations().end();
    }

    /** Processes an event; {@code previousEvent} is -1 for the first one, whose index other tools may give as 1. */
    void event(Event event, long previousEvent) {
        slice |= event.inSlice;
        long skipped = event.index() - previousEvent - 1;
        event.followsGap = skipped > 0 && (event.index() > 1 || recorded) && !slice;
        if (event.followsGap) {
            firstMissingEvent = missingEvents == 0 ? previousEvent + 1 : firstMissingEvent;
            missingEvents += skipped;
        }
        event.followsGap |= afterUnusable;
        afterUnusable = false;
        if (event.process() == Event.NEMESIS) {
            boolean end = event.f().equals(NemesisEvent.END.f());
            awaitsEnd &= !end;
            lacksHeader |= !hasHeader && (end || event.f().equals(NemesisEvent.TraceCompleted.F));
        }
    }

    /** Notes that an event of another tool cannot be used. It counts as a gap. */
    void unusable(Event event, long line, String reason) {
        if (unusableEvents++ == 0) {
            firstUnusable = "line " + line + ": " + reason;
        }
        event.followsGap = true;
        afterUnusable = true;
    }

    /** Returns what is missing, given the evidence that the file is truncated. */
    List<MissingEvidence> missing(Optional<String> truncation) {
        List<MissingEvidence> missing = new ArrayList<>();
        if (lacksHeader) {
            missing.add(MissingEvidence.of(
                    "the contract and the limits", "the history has no header, although Sunder has written its end"));
        }
        truncation
                .or(() -> Optional.of("its header declares the event " + NemesisEvent.END.f() + ", which is absent")
                        .filter(why -> awaitsEnd && !slice))
                .ifPresent(why -> missing.add(MissingEvidence.ofTruncation(why)));
        if (unusableEvents > 0) {
            missing.add(MissingEvidence.of(
                    "a part of the history",
                    unusableEvents + " event(s) cannot be used, starting with " + firstUnusable));
        }
        if (missingEvents > 0) {
            missing.add(MissingEvidence.of(
                    "a part of the history",
                    "the indexes skip " + missingEvents + " event(s), starting with event " + firstMissingEvent));
        }
        return missing;
    }
}
