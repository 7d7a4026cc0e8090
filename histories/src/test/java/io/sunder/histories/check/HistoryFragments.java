package io.sunder.histories.check;

/** Sequences of events that many histories share, in the test notation. */
final class HistoryFragments {
    private HistoryFragments() {}

    /** Returns a complete final read of partition a. */
    static String finalRead(int endOffset, String records) {
        return "9: end a=%d\n9: assign-beginning a\n9: read a %s\n".formatted(endOffset, records);
    }

    /** Returns a fault that begins, takes effect and ends. The target may be followed by explicit effects. */
    static String fault(String kind, String id, String target) {
        return """
                nemesis: %1$s %2$s begin %3$s
                nemesis: %1$s %2$s witness seen
                nemesis: %1$s %2$s end %3$s
                """.formatted(kind, id, target);
    }
}
