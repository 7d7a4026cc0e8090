package io.sunder.histories.explain;

import java.util.ArrayList;
import java.util.List;

/**
 * Minimizes a list while a test still holds, for example the events of a history or the faults of a scenario. The
 * algorithm is ddmin (A. Zeller, R. Hildebrandt, "Simplifying and isolating failure-inducing input", 2002), restricted
 * to reduction to complements: it removes half of the units, then smaller and smaller chunks. Chunks are not tested on
 * their own, because that rarely succeeds if two distant units are needed, and a negative result can be expensive: a
 * run must be repeated several times before it is rejected.
 */
public final class DeltaDebugging {
    private DeltaDebugging() {}

    /** Tests whether the remaining units still have the property of interest. */
    @FunctionalInterface
    public interface Test<T, E extends Exception> {
        boolean holds(List<T> remaining) throws E;
    }

    /**
     * Returns the required units, in their original order. The result is 1-minimal unless the test budget ran out.
     *
     * @param units units for which the test is known to hold
     * @param maxTests the maximum number of test calls
     */
    public static <T, E extends Exception> List<T> minimal(List<T> units, Test<T, E> test, int maxTests) throws E {
        List<T> remaining = units;
        int chunk = Math.max(1, (remaining.size() + 1) / 2);
        int tests = 0;
        boolean again = !remaining.isEmpty();
        while (again) {
            boolean removed = false;
            for (int from = 0; from < remaining.size() && tests < maxTests; ) {
                List<T> fewer = without(remaining, from, Math.min(remaining.size(), from + chunk));
                tests++;
                if (test.holds(fewer)) {
                    remaining = fewer;
                    removed = true;
                } else {
                    from += chunk;
                }
            }
            // A unit that was needed in a larger list may be removable now.
            again = tests < maxTests && !remaining.isEmpty() && (chunk > 1 || removed);
            chunk = Math.max(1, Math.min(chunk, remaining.size()) / 2);
        }
        return remaining;
    }

    private static <T> List<T> without(List<T> units, int from, int to) {
        List<T> fewer = new ArrayList<>(units.size() - (to - from));
        fewer.addAll(units.subList(0, from));
        fewer.addAll(units.subList(to, units.size()));
        return List.copyOf(fewer);
    }
}
