package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.Optional;

/**
 * One violation.
 *
 * @param subject its partition, or the name of its node
 * @param offset the first affected offset; negative if it is unknown
 * @param row the affected record in {@link Records}, or {@link Records#NONE}. Of a duplicate, it is the later copy
 * @param firstEvent index of the first event that shows the affected data, or 0 if none does
 * @param lastEvent index of the last event that proves the violation
 * @param step for a broken invariant, its faulty step
 * @param exit for the exit of a node, that exit
 */
public record Violation(
        AnomalyKind kind,
        String subject,
        long offset,
        int row,
        long firstEvent,
        long lastEvent,
        Optional<FaultyStep> step,
        Optional<Exit> exit) {
    public Violation(AnomalyKind kind, String subject, long offset, int row, long firstEvent, long lastEvent) {
        this(kind, subject, offset, row, firstEvent, lastEvent, Optional.empty(), Optional.empty());
    }

    /** Returns a violation that was found at the end of a run, and has no place in a partition. */
    public static Violation unlocated(AnomalyKind kind, String subject) {
        return new Violation(kind, subject, Event.UNKNOWN_OFFSET, Records.NONE, 0, EventIndex.NEVER);
    }

    public static Violation of(Exit exit) {
        return new Violation(
                AnomalyKind.NODE_EXIT,
                exit.name(),
                Event.UNKNOWN_OFFSET,
                Records.NONE,
                exit.startedEvent(),
                exit.exitedEvent(),
                Optional.empty(),
                Optional.of(exit));
    }

    public static Violation ofInvariant(AnomalyKind kind, AnomalyExample example) {
        return new Violation(
                kind,
                example.partition(),
                example.offset().orElse(Event.UNKNOWN_OFFSET),
                Records.NONE,
                0,
                example.events().get(0),
                example.step(),
                Optional.empty());
    }

    public boolean hasRecord() {
        return row != Records.NONE;
    }

    /** Returns whether this is the exit of a node whose last error contains a text. */
    public boolean isExitWith(String error) {
        return exit.flatMap(Exit::error)
                .filter(logged -> logged.contains(error))
                .isPresent();
    }
}
