package io.sunder.histories.check;

import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.check.ReplicaTimeline.LogCut;
import io.sunder.histories.check.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Extent.OffsetRange;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Where and when the findings of one kind and class are in one partition: all of them, also those that were never worded. Puts them
 * together by what made them final.
 *
 * <p>A loss is final with the first leader whose log ends at or before the offset: from then on all others truncate to its log
 * (KIP-101). That leader comes after the record, unless a deposed leader had taken the record.
 */
public final class AnomalyPlaces {
    private static final long NO_VALUE = Long.MAX_VALUE;

    /** How late the observer may notice that a broker answers again. */
    private static final long NOTICED_NANOS = 1_000_000_000L;

    private final AnomalyKind kind;
    private final AnomalyClass anomalyClass;
    private final String key;
    private final LongArrayList offsets = new LongArrayList();
    private final LongArrayList lastOffsets = new LongArrayList();
    private final LongArrayList values = new LongArrayList();
    private final LongArrayList firstEvents = new LongArrayList();
    private final LongArrayList lastEvents = new LongArrayList();

    AnomalyPlaces(AnomalyKind kind, AnomalyClass anomalyClass, String key) {
        this.kind = kind;
        this.anomalyClass = anomalyClass;
        this.key = key;
    }

    void add(AnomalyEvidence evidence) {
        List<Long> events = evidence.events();
        offsets.add(evidence.offset());
        lastOffsets.add(evidence.lastOffset());
        values.add(evidence.value().orElse(NO_VALUE));
        firstEvents.add(events.isEmpty() ? 0L : Collections.min(events).longValue());
        lastEvents.add(events.isEmpty() ? 0L : Collections.max(events).longValue());
    }

    AnomalyPlaces and(AnomalyPlaces more) {
        offsets.addAll(more.offsets);
        lastOffsets.addAll(more.lastOffsets);
        values.addAll(more.values);
        firstEvents.addAll(more.firstEvents);
        lastEvents.addAll(more.lastEvents);
        return this;
    }

    public AnomalyKind kind() {
        return kind;
    }

    public AnomalyClass anomalyClass() {
        return anomalyClass;
    }

    public String key() {
        return key;
    }

    /** The values that the findings are about, by their numbers in the history's index. */
    public LongStream values() {
        return values.longStream().filter(value -> value != NO_VALUE);
    }

    /** One extent for each cause, by time. */
    List<Extent> extents(HistoryIndex history) {
        Records records = history.key(history.keyNumbers().id(key)).records();
        Causes causes = new Causes(key, kind.followsTruncation() ? history.replicas() : new ReplicaTimeline());
        Map<Optional<Cause>, Episode> episodes = new LinkedHashMap<>();
        for (int i = 0; i < offsets.size(); i++) {
            long known = history.times().time(known(i, records));
            long shown = history.times().time(lastEvents.getLong(i));
            episodes.computeIfAbsent(causes.decisive(offsets.getLong(i), known, shown), cause -> new Episode())
                    .add(offsets.getLong(i), lastOffsets.getLong(i), known, shown);
        }
        return episodes.entrySet().stream()
                .map(each -> each.getValue().extent(causes, each.getKey()))
                .sorted(Comparator.comparingLong(Extent::from))
                .toList();
    }

    /** The event since which the record surely stood at its offset. What was truncated while its send was under way is another. */
    private long known(int i, Records records) {
        int row = values.getLong(i) == NO_VALUE ? Records.NONE : records.rowOf(values.getLong(i));
        boolean fromItsSend = row != Records.NONE
                && records.acked(row)
                && (kind.losesAcknowledged() || records.invoked(row) == firstEvents.getLong(i));
        return fromItsSend ? records.completed(row) : firstEvents.getLong(i);
    }

    /** Findings with one cause. */
    private final class Episode {
        private final LongArrayList firsts = new LongArrayList();
        private final LongArrayList lasts = new LongArrayList();
        private long count;
        private long from = Long.MAX_VALUE;
        private long to = Long.MIN_VALUE;
        private long shown = Long.MAX_VALUE;

        void add(long first, long last, long knownAt, long shownAt) {
            count++;
            if (first >= 0) {
                firsts.add(first);
                lasts.add(last);
            }
            from = Math.min(from, knownAt);
            to = Math.max(to, knownAt);
            shown = Math.min(shown, shownAt);
        }

        Extent extent(Causes causes, Optional<Cause> decisive) {
            long[] starts = firsts.longStream().sorted().toArray();
            long[] ends = lasts.longStream().sorted().toArray();
            List<OffsetRange> ranges = new ArrayList<>();
            int first = 0;
            for (int i = 1; i <= starts.length; i++) {
                if (i == starts.length || starts[i] - ends[i - 1] > 1) {
                    ranges.add(new OffsetRange(starts[first], ends[i - 1]));
                    first = i;
                }
            }
            // A lost record's last copy may go after the loss showed; nothing makes an offset go back afterwards.
            boolean regression =
                    kind == AnomalyKind.HIGH_WATERMARK_REGRESSION || kind == AnomalyKind.END_OFFSET_REGRESSION;
            List<Cause> all = decisive.stream()
                    .flatMap(cause -> causes.with(cause, starts[0], ends[ends.length - 1], from).stream())
                    .filter(cause -> !regression || cause.time() <= shown)
                    .toList();
            return new Extent(key, count, ranges, from, to, shown, all);
        }
    }

    /** The elections and truncations of one partition. */
    private static final class Causes {
        private final List<ReplicaReport> roles;
        private final List<LogCut> cuts;
        private final Map<Integer, NavigableMap<Long, Boolean>> answers = new HashMap<>();

        private final Map<ReplicaReport, Cause> elections = new LinkedHashMap<>();

        Causes(String key, ReplicaTimeline timeline) {
            this.roles = timeline.roles(key);
            this.cuts = timeline.cuts(key);

            timeline.of(key)
                    .forEach(report -> answers.computeIfAbsent(report.broker(), broker -> new TreeMap<>())
                            .put(report.time(), report.logEnd() >= 0 || report.truncatedTo() >= 0));
            timeline.elections(key).forEach(start -> elections.put(start, ReplicaTimeline.election(key, start)));
        }

        Optional<Cause> decisive(long offset, long known, long shown) {
            if (offset < 0) {
                return Optional.empty();
            }

            List<Cause> taking = cuts.stream()
                    .filter(cut -> cut.cause().time() >= known && cut.takes(offset, offset))
                    .map(LogCut::cause)
                    .toList();
            return elections.keySet().stream()
                    .filter(start -> start.logEnd() <= offset && start.time() <= shown)
                    .filter(start -> start.time() >= known
                            || (!taking.isEmpty()
                                    && servedBefore(start, taking.get(0).broker(), known)))
                    .filter(start -> !wasUndone(start, offset, taking, shown))
                    .findFirst()
                    .map(elections::get)
                    .or(() -> taking.stream().filter(cut -> cut.time() <= shown).findFirst());
        }

        /** Whether a broker was up at a time, and still in an epoch before an election. One that was dead took no record. */
        private boolean servedBefore(ReplicaReport start, int broker, long time) {
            return (answered(broker, time) || answered(broker, time + NOTICED_NANOS))
                    && roles.stream()
                            .filter(role -> role.broker() == broker && role.time() <= time)
                            .reduce((earlier, later) -> later)
                            .filter(role -> role.epoch() < start.epoch())
                            .isPresent();
        }

        private boolean answered(int broker, long time) {
            return Optional.ofNullable(answers.get(broker))
                    .map(times -> times.floorEntry(time))
                    .map(Map.Entry::getValue)
                    .orElse(false);
        }

        /** Whether a later leader had the record all the time, and brought it back. */
        private boolean wasUndone(ReplicaReport start, long offset, List<Cause> taking, long shown) {
            return elections.keySet().stream()
                    .filter(later -> later.time() > start.time()
                            && later.time() <= shown
                            && later.logEnd() > offset
                            && later.broker() != start.broker())
                    .anyMatch(later -> endAtFirstRoleSince(start, later.broker()) > offset
                            && taking.stream()
                                    .noneMatch(cut -> cut.broker() == later.broker() && cut.time() <= later.time()));
        }

        private long endAtFirstRoleSince(ReplicaReport start, int broker) {
            return roles.stream()
                    .filter(role -> role.broker() == broker && role.epoch() >= start.epoch())
                    .mapToLong(ReplicaReport::logEnd)
                    .findFirst()
                    .orElse(ReplicaTimeline.UNTOLD);
        }

        /** With each broker's truncations, until it has none of the offsets; what it truncates there later are other records. */
        List<Cause> with(Cause decisive, long first, long last, long known) {
            Set<Cause> all = new LinkedHashSet<>();
            Map<Integer, Long> left = new HashMap<>();
            for (LogCut cut : cuts) {
                Cause cause = cut.cause();
                long highest = left.getOrDefault(cause.broker(), last);
                boolean ofLaterTerm =
                        decisive.election() && cause.broker() == decisive.broker() && cause.time() > decisive.time();
                if (cause.time() >= known && !ofLaterTerm && highest >= first && cut.takes(first, highest)) {
                    all.add(cause);
                    left.put(cause.broker(), cut.to() - 1);
                }
            }
            all.add(decisive);
            return all.stream().sorted(Comparator.comparingLong(Cause::time)).toList();
        }
    }
}
