package io.sunder.extension.application.crash;

import io.sunder.extension.application.deployment.CrashPoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the ends of the unsafe windows, by trying the points around each unsafe one. */
final class WindowSearch {

    /** Beyond this many points, the search leaps to the next point of another kind. */
    private static final int MAX_STEPS = 6;

    /** The crashes that have been tried, and more on demand. */
    interface Crashes {

        boolean wasTried(CrashPoint point);

        /** Returns whether a point was tried, and is neither safe nor unsafe. */
        boolean isUndecided(CrashPoint point);

        /** Returns what a crash at a point does, or an empty text unless it is unsafe. It is tried if necessary. */
        String consequence(CrashPoint point) throws InterruptedException;
    }

    /**
     * Successive points of one instance, of which the first and the last were tried, and have the same consequence.
     *
     * @param bounded whether the points just before and after them were tried too, and are known to have another
     */
    record Window(List<CrashPoint> points, String consequence, boolean bounded) {

        CrashPoint first() {
            return points.get(0);
        }

        CrashPoint last() {
            return points.getLast();
        }
    }

    private record End(int index, boolean observed) {}

    private final PointSequence sequence;
    private final Crashes crashes;

    WindowSearch(PointSequence sequence, Crashes crashes) {
        this.sequence = sequence;
        this.crashes = crashes;
    }

    /** Returns the windows around some points that were tried. A window that recurs in each cycle is returned once. */
    List<Window> around(List<CrashPoint> tried) throws InterruptedException {
        List<Window> windows = new ArrayList<>();
        for (CrashPoint point : tried) {
            String consequence = crashes.consequence(point);
            if (!consequence.isEmpty() && windows.stream().noneMatch(known -> has(known, point, consequence))) {
                List<CrashPoint> own = sequence.ofInstance(point.instance());
                End first = end(own, own.indexOf(point), -1, consequence);
                End last = end(own, own.indexOf(point), 1, consequence);
                windows.add(new Window(
                        own.subList(first.index, last.index + 1), consequence, first.observed && last.observed));
            }
        }
        // Frameworks reach one effect from several call sites.
        Set<List<String>> described = new HashSet<>();
        windows.removeIf(window -> !described.add(List.of(
                sequence.site(window.first()).program(),
                window.first().describe(),
                window.last().describe(),
                window.consequence)));
        return windows;
    }

    private boolean has(Window window, CrashPoint point, String consequence) {
        return window.consequence.equals(consequence)
                && window.points.stream().map(sequence::site).anyMatch(sequence.site(point)::equals);
    }

    private End end(List<CrashPoint> points, int start, int direction, String consequence) throws InterruptedException {
        Set<PointSequence.Kind> unsafe = new HashSet<>();
        int inside = start;
        int steps = 0;
        for (int next = start; next >= 0 && next < points.size(); next += direction) {
            CrashPoint point = points.get(next);
            boolean isNewKind = unsafe.add(sequence.kind(point));
            if (isNewKind || crashes.wasTried(point) || steps++ < MAX_STEPS) {
                if (!crashes.consequence(point).equals(consequence)) {
                    return bisect(points, inside, next, consequence);
                }
                inside = next;
            }
        }
        return new End(inside, false);
    }

    /** Returns a point with the consequence, whose neighbour towards {@code outside} lacks it if that is known. */
    private End bisect(List<CrashPoint> points, int inside, int outside, String consequence)
            throws InterruptedException {
        if (crashes.isUndecided(points.get(outside))) {
            return new End(inside, false);
        } else if (Math.abs(inside - outside) == 1) {
            return new End(inside, true);
        }
        int middle = (inside + outside) / 2;
        return crashes.consequence(points.get(middle)).equals(consequence)
                ? bisect(points, middle, outside, consequence)
                : bisect(points, inside, middle, consequence);
    }
}
