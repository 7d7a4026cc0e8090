package io.sunder.histories.check.timeline;

import java.util.Set;

/**
 * The replicas that may have been outside the ISR between two reports, although neither shows that.
 *
 * @param all whether any replica may have been
 */
record IsrGap(boolean all, Set<Integer> replicas) {
    /** No state between the reports is missing. */
    static final IsrGap NONE = of(Set.of());

    static final IsrGap ALL = new IsrGap(true, Set.of());

    static IsrGap of(Set<Integer> replicas) {
        return new IsrGap(false, Set.copyOf(replicas));
    }

    boolean includes(int replica) {
        return all || replicas.contains(replica);
    }

    boolean isEmpty() {
        return !all && replicas.isEmpty();
    }
}
