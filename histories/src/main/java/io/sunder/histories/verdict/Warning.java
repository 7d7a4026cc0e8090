package io.sunder.histories.verdict;

/**
 * A message that leaves the decision alone. It is the only type that the channels of warnings accept, so each new
 * message needs either a kind of {@link Advice}, or a place in the decision: an {@link UnknownReason}, an item of the
 * job, or a refusal. <b>Whatever the user asked for and Sunder did not test belongs in the decision.</b>
 */
public record Warning(Advice advice, String text) {
    /** The kinds of warnings. Each says why it hides nothing that was asked for. */
    public enum Advice {
        /** An early notice of something that the decision has as an item, such as a failed recovery. */
        ALSO_DECIDED,
        /** The scenario is tested as written, but its author may have meant something else. */
        PROBABLY_UNINTENDED,
        /** More could be tested than the user has asked for. */
        NOT_REQUESTED,
        /** Sunder says how it does what was asked, such as the runtime or the image that it has chosen. */
        METHOD,
        /** An effect of the faults or of the machine, which the checkers have taken into account. */
        OBSERVATION,
        /** Input that could only have excused an anomaly was ignored, which makes the check stricter. */
        IGNORED_EXCUSE,
        /** A file that no verdict depends on could not be saved, or something could not be cleaned up. */
        HOUSEKEEPING;

        /** Returns a warning of this kind. */
        public Warning of(String text) {
            return new Warning(this, text);
        }
    }
}
