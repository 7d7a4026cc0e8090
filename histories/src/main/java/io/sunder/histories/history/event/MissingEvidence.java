package io.sunder.histories.history.event;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.List;

/**
 * Evidence that was declared but is absent, that a run has lost, or that a reader has skipped, cut or guessed. It makes
 * the verdict unknown, unless there is a violation or the user waives it. A recorder or a converter writes it as an
 * event, so that it stays with the history.
 *
 * @param what the part that could not be checked, such as {@code the end of the history}
 * @param why a clause such as {@code line 7, the last, is truncated}
 * @param guarantees those that it leaves undecided; none stands for all
 */
public record MissingEvidence(
        String what, String why, @OmittedIfEmpty List<Guarantee> guarantees) implements NemesisEvent {
    static final String F = "missing-evidence";

    public MissingEvidence {
        guarantees = List.copyOf(guarantees);
    }

    /** Returns missing evidence for some guarantees, or for all if none is given. */
    public static MissingEvidence of(String what, String why, Guarantee... guarantees) {
        return new MissingEvidence(what, why, List.of(guarantees));
    }

    /** Returns the evidence that a history lacks if its file ends early. */
    public static MissingEvidence ofTruncation(String why) {
        return of("the end of the history", why);
    }

    /** Returns the evidence that a run lacks if the trace or an observer of the cluster fails. */
    public static MissingEvidence ofObserver(String why) {
        return of("the states of the replicas", why, Guarantee.REPLICATION);
    }

    /** Returns the guarantees that are undecided without it. */
    public List<Guarantee> undecided() {
        return guarantees.isEmpty() ? List.of(Guarantee.values()) : guarantees;
    }

    /** Returns one line for people. */
    public String describe() {
        return "evidence for " + what + " is missing: " + why;
    }

    @Override
    public String f() {
        return F;
    }
}
