package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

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
    private @Nullable TimelineEntry firstOmitted;
    private long lastOmittedEvent;
    private long omitted;

    /** {@code noun} describes the entries in the plural, for example {@code polls that returned the record}. */
    Sample(int first, int last, String noun) {
        this.maxFirst = first;
        this.maxLast = last;
        this.noun = noun;
    }

    /** Adds an entry for a client's event. {@code action} follows the name of the client. */
    void add(String client, Event event, Kind kind, String action) {
        add(event.process(), event.index(), event.time(), kind, client + " " + action);
    }

    void add(long process, long event, long time, Kind kind, String text) {
        TimelineEntry entry = new TimelineEntry(event, time, kind, text);
        if (first.size() < maxFirst) {
            first.add(entry);
            return;
        }
        last.addLast(entry);
        if (processes.size() < MAX_PROCESSES) {
            processes.add(process);
        }
        if (last.size() > maxLast) {
            TimelineEntry oldest = last.removeFirst();
            firstOmitted = firstOmitted == null ? oldest : firstOmitted;
            lastOmittedEvent = oldest.event();
            omitted++;
        }
    }

    List<TimelineEntry> entries() {
        List<TimelineEntry> all = new ArrayList<>(first);
        if (firstOmitted != null) {
            String sources = processes.size() == 1 ? "one client" : processes.size() + " clients";
            String text = String.format(Locale.ROOT, "... %,d %s omitted", omitted, noun) + " (up to event "
                    + lastOmittedEvent + "; these and the following are from " + sources + ")";
            all.add(new TimelineEntry(firstOmitted.event(), firstOmitted.time(), Kind.OMITTED, text));
        }
        all.addAll(last);
        return all;
    }
}
