package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/** Keeps the first and last timeline entries of one type, and counts those in between. */
final class Sample {
    /** Maximum number of distinct processes to count. */
    private static final int MAX_PROCESSES = 10_000;

    private final int maxFirst;
    private final int maxLast;
    private final String noun;
    private final List<TimelineEntry> first = new ArrayList<>();
    private final Deque<TimelineEntry> last = new ArrayDeque<>();
    private final LongOpenHashSet processes = new LongOpenHashSet();
    private long between;
    private long betweenFrom;
    private long betweenTo;
    private long betweenTime;
    private TimelineEntry.Kind betweenKind = TimelineEntry.Kind.READ;

    /**
     * Creates an empty sample.
     *
     * @param noun a plural description of the entries, for example {@code polls that returned the record}
     */
    Sample(int first, int last, String noun) {
        this.maxFirst = first;
        this.maxLast = last;
        this.noun = noun;
    }

    void add(TimelineEntry timelineEntry, long process) {
        if (first.size() < maxFirst) {
            first.add(timelineEntry);
            return;
        }
        last.addLast(timelineEntry);
        if (processes.size() < MAX_PROCESSES) {
            processes.add(process);
        }
        if (last.size() > maxLast) {
            omit(last.removeFirst());
        }
    }

    private void omit(TimelineEntry timelineEntry) {
        if (between == 0) {
            betweenFrom = timelineEntry.event();
            betweenTime = timelineEntry.time();
            betweenKind = timelineEntry.kind();
        }
        between++;
        betweenTo = timelineEntry.event();
    }

    List<TimelineEntry> timelineEntries() {
        List<TimelineEntry> all = new ArrayList<>(first);
        if (between > 0) {
            String sources = processes.size() == 1 ? "one process" : processes.size() + " processes";
            all.add(new TimelineEntry(
                    betweenFrom,
                    betweenTime,
                    betweenKind,
                    String.format(
                            Locale.ROOT,
                            "... %,d %s omitted (up to event %d; these and the following are from %s)",
                            between,
                            noun,
                            betweenTo,
                            sources)));
        }
        all.addAll(last);
        return all;
    }
}
