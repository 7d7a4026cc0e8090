package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the anomalies of one partition by exhaustive search, directly from their definitions. Supports histories
 * without faults in which the final consumer requests the end offsets itself.
 */
final class ReferenceChecker {
    /** A range of offsets that one consumer skipped, and the circumstances. */
    private record Pass(
            PartitionEvents.Session session,
            long from,
            long to,
            boolean within,
            boolean fresh,
            int before,
            int event) {}

    private final GeneratedHistory history;
    private final PartitionEvents story;
    private final Contract contract;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Pass> passes = new ArrayList<>();
    private final Set<Long> values = new TreeSet<>();
    private final Map<Long, List<Long>> valuesByOffset = new HashMap<>();
    private final Set<Long> gone = new HashSet<>();
    /** The subset that the log's cleanup policy may have deleted. */
    private final Set<Long> deletedOnes = new HashSet<>();

    /** The values for which another value of the same transaction, in any partition, was read after it was sent. */
    private final Set<Long> matesSeen;
    /** The values that were read from another partition, to which they were never sent. */
    private final Set<Long> strangers;

    private final PartitionEvents.EndOffsetResponse finalAnswer;
    private final boolean finalComplete;

    ReferenceChecker(String key, GeneratedHistory history) {
        this.history = history;
        contract = history.header().contract();
        matesSeen = Transactions.matesSeen(history);
        strangers = Transactions.strangers(history, key);
        story = new PartitionEvents(key, history, contract.assignment() == Assignment.SUBSCRIBE);
        story.sends.forEach(s -> values.add(s.value()));
        story.reads.forEach(r -> values.add(r.value()));
        finalAnswer = story.answers.get(story.answers.size() - 1);
        long reached = story.reads.stream()
                .filter(r -> r.process() == finalAnswer.process() && r.event() > finalAnswer.event())
                .mapToLong(PartitionEvents.Read::offset)
                .max()
                .orElse(-1);
        boolean markersOnly = history.events().stream()
                        .anyMatch(row -> row instanceof GeneratedEvent.Records r && r.kind() == OperationKind.TXN)
                && finalAnswer.endOffset() - reached - 1 <= 1_000
                && values.stream()
                        .flatMap(v -> story.sightings(v).stream())
                        .noneMatch(seen -> seen[1] > reached && seen[1] < finalAnswer.endOffset());
        finalComplete = reached + 1 >= finalAnswer.endOffset() || markersOnly;
    }

    static List<Finding> findings(String key, GeneratedHistory history) {
        ReferenceChecker checker = new ReferenceChecker(key, history);
        checker.run();
        return checker.findings;
    }

    private void run() {
        collectPasses();
        values.forEach(this::lost);
        values.forEach(this::vanished);
        replaced();
        skips();
        conflicts();
        values.forEach(this::origin);
        values.forEach(this::duplicate);
        stepsBack();
        new GroupReference(this, history, story).run();
        sendOrder();
        endOffsets();
        new ProcessingReference(this, history, story).run();
    }

    PartitionEvents story() {
        return story;
    }

    /** Returns whether the final read reached the end offset. */
    boolean finalComplete() {
        return finalComplete;
    }

    void add(AnomalyKind kind, AnomalyClass anomalyClass, long offset, long value) {
        findings.add(new Finding(kind, anomalyClass, story.key, offset, value));
    }

    void addAnomaly(AnomalyKind kind, boolean allowed, long offset, long value) {
        add(kind, allowed ? AnomalyClass.ALLOWED : AnomalyClass.VIOLATION, offset, value);
    }

    private void collectPasses() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<PartitionEvents.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            long farthest = -1;
            for (int i = 0; i < reads.size(); i++) {
                PartitionEvents.Read read = reads.get(i);
                boolean counts = i > 0 || story.sessions.get(s).fromBeginning();
                long from =
                        read.place() > 0 && story.sessions.get(s).ofGroup() ? farthestInPoll(reads, read) : farthest;
                boolean forward = i == 0 || read.offset() > reads.get(i - 1).offset();
                if (counts && forward && read.offset() > from + 1) {
                    int before = i == 0
                            ? story.sessions.get(s).began()
                            : reads.get(i - 1).event();
                    pass(reads, read, from, i == 0, before);
                }
                farthest = Math.max(farthest, read.offset());
            }
        }
        passes.sort(Comparator.comparingInt(Pass::event));
    }

    /** A rebalance may have moved a member back. In that case only the poll's own records matter. */
    private static long farthestInPoll(List<PartitionEvents.Read> session, PartitionEvents.Read read) {
        return session.stream()
                .filter(r -> r.event() == read.event() && r.place() < read.place())
                .mapToLong(PartitionEvents.Read::offset)
                .max()
                .orElseThrow();
    }

    /** An offset that the same poll returns later was not skipped. */
    private void pass(
            List<PartitionEvents.Read> session, PartitionEvents.Read read, long farthest, boolean fresh, int before) {
        TreeSet<Long> cuts = new TreeSet<>();
        session.stream()
                .filter(r -> r.event() == read.event() && r.place() > read.place())
                .filter(r -> r.offset() > farthest && r.offset() < read.offset())
                .forEach(r -> cuts.add(r.offset()));
        cuts.add(read.offset());
        long from = farthest;
        int last = before;
        boolean within = read.place() > 0;
        for (long to : cuts) {
            passes.add(new Pass(
                    story.sessions.get(read.session()), from, to, within, fresh && !within, last, read.event()));
            from = to;
            last = read.event();
            within = true;
        }
    }

    private boolean movedByGroup(Pass pass) {
        return pass.session.ofGroup() && !pass.within && !pass.fresh;
    }

    private boolean electedAfter(int event) {
        return story.elections.stream().anyMatch(e -> e > event);
    }

    boolean uncleanAfter(int event) {
        return contract.uncleanLeaderElection()
                && story.uncleanElections.stream().anyMatch(e -> e > event);
    }

    private boolean lossAllowed(PartitionEvents.Send send) {
        return acks(send) == Acks.NONE
                || (acks(send) == Acks.LEADER && electedAfter(send.invoked()))
                || uncleanAfter(send.invoked());
    }

    /** Transactions always use acks=all. */
    private Acks acks(PartitionEvents.Send send) {
        return send.inTransaction() ? Acks.ALL : contract.acks();
    }

    /**
     * Compaction keeps the newest record of each record key. Generated records have no keys, so only the newest record
     * is certain to remain. Retention deletes the oldest records, so never one above a record that a later consumer
     * reads first.
     */
    boolean deleted(boolean within, long value, int shown) {
        boolean limited = contract.retention() == RecordRetention.LIMITED;
        return (contract.cleanupPolicy() == CleanupPolicy.COMPACT && (limited || newerThan(value)))
                || (limited && !within && !olderFound(story.home(value), shown));
    }

    boolean olderFound(long offset, int shown) {
        return IntStream.range(0, story.sessions.size())
                .filter(s -> story.sessions.get(s).fromBeginning()
                        && story.sessions.get(s).began() > shown)
                .anyMatch(s -> story.reads.stream()
                        .filter(r -> r.session() == s)
                        .findFirst()
                        .filter(r -> r.offset() < offset)
                        .isPresent());
    }

    private boolean newerThan(long value) {
        return values.stream()
                .filter(other -> !failed(other))
                .anyMatch(other -> atTwoOffsets(other)
                        || (story.home(other) == PartitionEvents.UNKNOWN
                                ? !finalComplete
                                        || Math.max(
                                                        story.send(other)
                                                                .orElseThrow()
                                                                .invoked(),
                                                        story.send(other)
                                                                .orElseThrow()
                                                                .completed())
                                                >= finalAnswer.requested()
                                : story.home(other) > story.home(value)));
    }

    private void lost(long value) {
        Optional<PartitionEvents.Send> send = story.send(value).filter(PartitionEvents.Send::acked);
        if (send.isEmpty() || !story.readsOf(value).isEmpty()) {
            return;
        }
        long offset = send.get().offset();
        boolean known = offset != PartitionEvents.UNKNOWN;
        boolean replaced = known
                // necessarily another value, because this one was never read
                && story.reads.stream().anyMatch(r -> r.offset() == offset);
        Optional<Pass> passed = passes.stream()
                .filter(p -> known && !movedByGroup(p) && p.from < offset && offset < p.to)
                .findFirst();
        Optional<PartitionEvents.Read> beyond = story.reads.stream()
                .filter(r -> !story.sessions.get(r.session()).placed()
                        && !story.sessions.get(r.session()).ofGroup())
                .max(Comparator.comparingLong(PartitionEvents.Read::offset)
                        .thenComparing(Comparator.comparingInt(PartitionEvents.Read::event)
                                .reversed()))
                .filter(r -> known && r.offset() > offset);
        boolean ended = finalComplete && send.get().completed() < finalAnswer.requested();
        boolean allowed = lossAllowed(send.get());
        if (replaced) {
            loss(AnomalyKind.LOST_WRITE, allowed, offset, value);
        } else if (passed.isPresent()) {
            loss(allowed, deleted(passed.get().within, value, passed.get().event), offset, value);
        } else if (beyond.isPresent()) {
            loss(allowed, deleted(false, value, beyond.get().event()), offset, value);
        } else if (ended && known && offset >= finalAnswer.endOffset() && mayWait(send.get())) {
            add(AnomalyKind.UNSEEN, AnomalyClass.NOTE, offset, value);
        } else if (ended && known && offset >= finalAnswer.endOffset()) {
            loss(AnomalyKind.UNSEEN, allowed, offset, value);
        } else if (ended) {
            loss(allowed, deleted(false, value, finalAnswer.event()), offset, value);
        } else {
            add(AnomalyKind.UNSEEN, AnomalyClass.NOTE, offset, value);
        }
    }

    /** Consumers may have to wait for an open transaction, or for replication of a record acknowledged with acks=1. */
    private boolean mayWait(PartitionEvents.Send send) {
        return heldBack(finalAnswer, Integer.MAX_VALUE) || (acks(send) == Acks.LEADER && !electedAfter(send.invoked()));
    }

    private void loss(boolean allowed, boolean deleted, long offset, long value) {
        if (deleted) {
            deletedOnes.add(value);
        }
        loss(AnomalyKind.LOST_WRITE, allowed || deleted, offset, value);
    }

    /** A partially observed transaction is torn. Its missing records are not reported as separate losses. */
    private void loss(AnomalyKind kind, boolean allowed, long offset, long value) {
        gone.add(value);
        if (matesSeen.contains(value) || strangers.contains(value)) {
            return;
        }
        addAnomaly(allowed ? AnomalyKind.LEGAL_LOSS : kind, allowed, offset, value);
    }

    boolean atTwoOffsets(long value) {
        return story.sightings(value).stream()
                        .mapToLong(seen -> seen[1])
                        .distinct()
                        .count()
                > 1;
    }

    boolean sharesAnOffset(long value) {
        return story.sightings(value).stream()
                .anyMatch(seen -> valuesAt(seen[1]).size() > 1);
    }

    /** Returns the values observed at an offset, in order of observation. */
    List<Long> valuesAt(long offset) {
        return valuesByOffset.computeIfAbsent(offset, this::findValuesAt);
    }

    private List<Long> findValuesAt(long offset) {
        record Seen(long event, long value) {}
        return values.stream()
                .flatMap(v -> story.sightings(v).stream()
                        .filter(seen -> seen[1] == offset)
                        .limit(1)
                        .map(seen -> new Seen(seen[0], v)))
                .sorted(Comparator.comparingLong(Seen::event))
                .map(Seen::value)
                .toList();
    }

    /** Returns the value at an offset: the first that was read there, or else the first that was acknowledged. */
    Optional<Long> standsAt(long offset) {
        return story.reads.stream()
                .filter(read -> read.offset() == offset)
                .map(PartitionEvents.Read::value)
                .findFirst()
                .or(() -> valuesAt(offset).stream().findFirst());
    }

    int firstRead(long value) {
        return story.readsOf(value).stream()
                .mapToInt(PartitionEvents.Read::event)
                .min()
                .orElse(PartitionEvents.NEVER);
    }

    private int lastRead(long value) {
        return story.readsOf(value).stream()
                .mapToInt(PartitionEvents.Read::event)
                .max()
                .orElse(PartitionEvents.NEVER);
    }

    private boolean failed(long value) {
        return story.send(value).filter(s -> s.type() == EventType.FAIL).isPresent();
    }

    boolean sound(long value) {
        return story.send(value).isPresent()
                && firstRead(value) != PartitionEvents.NEVER
                && !failed(value)
                && !atTwoOffsets(value)
                && !sharesAnOffset(value)
                && !gone.contains(value);
    }

    private void vanished(long value) {
        if (!sound(value)) {
            return;
        }
        long offset = story.home(value);
        boolean allowed = uncleanAfter(story.send(value).orElseThrow().invoked());
        Optional<Pass> passed = provenGone(value, lastRead(value));
        boolean beyond =
                finalComplete && offset >= finalAnswer.endOffset() && lastRead(value) < finalAnswer.requested();
        if (passed.isPresent()) {
            gone.add(value);
            boolean deleted = deleted(passed.get().within, value, passed.get().event);
            if (deleted) {
                deletedOnes.add(value);
            }
            addAnomaly(AnomalyKind.VANISHED_READ, allowed || deleted, offset, value);
        } else if (beyond) {
            gone.add(value);
            addAnomaly(AnomalyKind.VANISHED_READ, allowed, offset, value);
        }
    }

    /**
     * A record has vanished if a consumer skipped it after a later seek to the beginning, or two other consumers did.
     */
    private Optional<Pass> provenGone(long value, int lastRead) {
        long offset = story.home(value);
        Optional<Integer> first = Optional.empty();
        for (Pass pass : passes) {
            boolean over = !movedByGroup(pass) && pass.from < offset && offset < pass.to && !maybeShared(pass, value);
            if (over && pass.session.fromBeginning() && pass.session.began() > lastRead) {
                return Optional.of(pass);
            }
            if (over && pass.before > lastRead) {
                if (first.filter(other -> other != pass.session.process()).isPresent()) {
                    return Optional.of(pass);
                }
                first = first.or(() -> Optional.of(pass.session.process()));
            }
        }
        return Optional.empty();
    }

    private Set<Long> sharedOffsets() {
        Set<Long> shared = new TreeSet<>();
        values.forEach(v -> story.sightings(v).forEach(seen -> {
            if (valuesAt(seen[1]).size() > 1) {
                shared.add(seen[1]);
            }
        }));
        return shared;
    }

    private void replaced() {
        for (long offset : finalComplete ? sharedOffsets() : Set.<Long>of()) {
            List<Long> both = valuesAt(offset).subList(0, 2);
            replaced(both.get(0), both.get(1));
            replaced(both.get(1), both.get(0));
        }
    }

    private void replaced(long value, long other) {
        boolean acked = story.send(value).filter(PartitionEvents.Send::acked).isPresent();
        boolean before = acked
                && firstRead(value) != PartitionEvents.NEVER
                && !gone.contains(value)
                && lastRead(value) < finalAnswer.requested();
        if (before && lastRead(other) > finalAnswer.requested()) {
            gone.add(value);
            addAnomaly(
                    AnomalyKind.VANISHED_READ,
                    uncleanAfter(story.send(value).orElseThrow().invoked()),
                    story.home(value),
                    value);
        }
    }

    private void skips() {
        for (Pass pass : passes) {
            values.stream()
                    .filter(v -> sound(v) && !movedByGroup(pass))
                    .filter(v -> pass.from < story.home(v) && story.home(v) < pass.to)
                    .min(Comparator.comparingLong(story::home))
                    .ifPresent(v -> skip(pass, v));
        }
    }

    private void skip(Pass pass, long value) {
        AnomalyKind kind = pass.within ? AnomalyKind.INT_POLL_SKIP : AnomalyKind.POLL_SKIP;
        if (maybeShared(pass, value)) {
            add(kind, AnomalyClass.NOTE, story.home(value), value);
        } else {
            boolean allowed = deleted(pass.within, value, pass.event) || uncleanAfter(firstRead(value));
            addAnomaly(kind, allowed, story.home(value), value);
        }
    }

    /** A record that one member skips within a poll and some member receives may have been reassigned. */
    private boolean maybeShared(Pass pass, long value) {
        return pass.within
                && pass.session.ofGroup()
                && history.events().stream()
                        .noneMatch(
                                row -> row instanceof GeneratedEvent.Commit || row instanceof GeneratedEvent.Rebalance)
                && story.reads.stream()
                        .anyMatch(r -> r.offset() == story.home(value)
                                && story.sessions.get(r.session()).ofGroup());
    }

    private void conflicts() {
        for (long offset : sharedOffsets()) {
            List<Long> both = valuesAt(offset).subList(0, 2);
            if (both.stream().noneMatch(v -> gone.contains(v) && !deletedOnes.contains(v))) {
                Optional<Long> unread = both.stream()
                        .filter(v -> story.reads.stream().noneMatch(r -> r.offset() == offset && r.value() == v))
                        .findFirst();
                boolean allowed = unread.isPresent()
                        ? lossAllowed(story.send(unread.get()).orElseThrow())
                        : uncleanAfter(Math.min(earliest(both.get(0)), earliest(both.get(1))));
                addAnomaly(AnomalyKind.INCONSISTENT_OFFSETS, allowed, offset, 0);
            }
        }
    }

    private int earliest(long value) {
        return Math.min(firstSeen(value), firstRead(value));
    }

    private int firstSeen(long value) {
        return story.send(value)
                .filter(PartitionEvents.Send::acked)
                .map(PartitionEvents.Send::completed)
                .orElseGet(() -> firstRead(value));
    }

    private void origin(long value) {
        Optional<PartitionEvents.Send> send = story.send(value);
        int read = firstRead(value);
        if (read == PartitionEvents.NEVER) {
            return;
        }
        if (send.isEmpty() || read < send.get().invoked()) {
            add(AnomalyKind.PHANTOM, AnomalyClass.VIOLATION, story.home(value), value);
        } else if (failed(value)) {
            boolean visible = send.get().inTransaction() && contract.isolation() == Isolation.READ_UNCOMMITTED;
            addAnomaly(AnomalyKind.G1A, visible, story.home(value), value);
        }
    }

    private void duplicate(long value) {
        if (sharesAnOffset(value)) {
            return; // the record moved, which is reported instead
        }
        long home = story.home(value);
        story.sightings(value).stream()
                .filter(seen -> seen[1] != home)
                .findFirst()
                .ifPresent(second -> addAnomaly(
                        AnomalyKind.DUPLICATE,
                        !contract.idempotence()
                                || uncleanAfter((int) Math.min(
                                        firstRead(value) == PartitionEvents.NEVER ? firstSeen(value) : earliest(value),
                                        second[0])),
                        second[1],
                        value));
    }

    private void stepsBack() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<PartitionEvents.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            for (int i = 1; i < reads.size(); i++) {
                if (reads.get(i).offset() <= reads.get(i - 1).offset()) {
                    stepBack(reads.get(i - 1), reads.get(i));
                }
            }
        }
    }

    /** Returns a consumer's position if the preceding polls were rolled back: after the last poll that was kept. */
    private long takenBackTo(PartitionEvents.Read read) {
        long to = Long.MAX_VALUE;
        long last = -1;
        int event = PartitionEvents.NEVER;
        for (PartitionEvents.Read earlier : story.reads) {
            if (earlier.session() == read.session() && earlier.event() < read.event()) {
                if (earlier.event() != event) {
                    to = earlier.kept() ? Long.MAX_VALUE : Math.min(to, last);
                    event = earlier.event();
                }
                last = earlier.offset();
            }
        }
        return to;
    }

    private void stepBack(PartitionEvents.Read before, PartitionEvents.Read read) {
        long value = read.value();
        if (before.event() != read.event() && read.offset() > takenBackTo(read)) {
            return;
        }
        if (atTwoOffsets(value) || sharesAnOffset(value) || story.send(value).isEmpty()) {
            return;
        }
        if (before.event() == read.event()) {
            add(AnomalyKind.INT_NONMONOTONIC_POLL, AnomalyClass.VIOLATION, read.offset(), value);
        } else if (!story.sessions.get(read.session()).ofGroup()) {
            addAnomaly(AnomalyKind.NONMONOTONIC_POLL, uncleanAfter(before.event()), read.offset(), value);
        }
    }

    /** Returns whether a send is acknowledged with a known offset and has no finding of its own. */
    List<PartitionEvents.Send> standing() {
        return story.sends.stream()
                .filter(s -> s.acked() && story.home(s.value()) != PartitionEvents.UNKNOWN)
                .filter(s -> s.offset() != PartitionEvents.UNKNOWN || acks(s) != Acks.NONE)
                .filter(s -> firstRead(s.value()) == PartitionEvents.NEVER || firstRead(s.value()) > s.invoked())
                .filter(s -> !gone.contains(s.value()) && !atTwoOffsets(s.value()) && !sharesAnOffset(s.value()))
                .toList();
    }

    private void sendOrder() {
        List<PartitionEvents.Send> all = standing();
        for (PartitionEvents.Send send : all) {
            long offset = story.home(send.value());
            List<PartitionEvents.Send> own = all.stream()
                    .filter(s -> s.process() == send.process())
                    .filter(s -> all.indexOf(s) < all.indexOf(send))
                    .toList();
            boolean belowOwn = own.stream().anyMatch(s -> story.home(s.value()) > offset);
            if (belowOwn) {
                PartitionEvents.Send before = own.get(own.size() - 1);
                if (story.home(before.value()) > offset && before.invoked() != send.invoked()) {
                    addAnomaly(AnomalyKind.NONMONOTONIC_SEND, reuse(before.invoked()), offset, send.value());
                }
            } else {
                all.stream()
                        .filter(s -> s.completed() < send.invoked() && story.home(s.value()) > offset)
                        .min(firstAcked())
                        .ifPresent(s ->
                                addAnomaly(AnomalyKind.REALTIME_REORDER, reuse(s.invoked()), offset, send.value()));
            }
        }
    }

    /** Orders sends by acknowledgement. Within one transaction, the highest offset comes first. */
    private Comparator<PartitionEvents.Send> firstAcked() {
        return Comparator.comparingInt(PartitionEvents.Send::completed)
                .thenComparing(Comparator.<PartitionEvents.Send>comparingLong(s -> story.home(s.value()))
                        .reversed());
    }

    private boolean reuse(int from) {
        return (contract.acks() != Acks.ALL && electedAfter(from)) || uncleanAfter(from);
    }

    private void endOffsets() {
        for (PartitionEvents.EndOffsetResponse response : story.answers) {
            Optional<PartitionEvents.EndOffsetResponse> before = story.answers.stream()
                    .filter(a -> a.process() == response.process() && a.event() < response.event())
                    .reduce((a, b) -> b);
            if (before.filter(a -> a.endOffset() > response.endOffset()).isPresent()) {
                regression(before.get(), response);
            } else if (contract.acks() == Acks.ALL) {
                stale(response);
            }
        }
    }

    private void regression(PartitionEvents.EndOffsetResponse before, PartitionEvents.EndOffsetResponse response) {
        boolean explained = values.stream()
                .filter(v -> gone.contains(v) || sharesAnOffset(v))
                .mapToLong(story::home)
                .anyMatch(o -> o != PartitionEvents.UNKNOWN && o >= response.endOffset() && o < before.endOffset());
        if (!explained) {
            addAnomaly(AnomalyKind.END_OFFSET_REGRESSION, uncleanAfter(before.event()), response.endOffset(), 0);
        }
    }

    /**
     * Returns whether the returned end offset may be that of an open transaction's first record. That requires that
     * no client had passed the offset, and that its record is the first of a transaction, or is unknown and was
     * written while a transaction was open.
     *
     * @param beyond an event at which the log extended past the offset
     */
    private boolean heldBack(PartitionEvents.EndOffsetResponse response, int beyond) {
        long end = response.endOffset();
        boolean passed = story.reads.stream()
                        .filter(r -> story.home(r.value()) == r.offset() && r.offset() >= end)
                        .filter(r -> !atTwoOffsets(r.value()) && !sharesAnOffset(r.value()))
                        .anyMatch(r -> r.event() < response.requested())
                || story.answers.stream().anyMatch(a -> a.endOffset() > end && a.event() < response.requested());
        if (contract.isolation() != Isolation.READ_COMMITTED || passed) {
            return false;
        }
        Optional<Long> there = standsAt(end);
        if (there.isPresent()) {
            return story.send(there.get())
                    .filter(s -> s.inTransaction() && s.invoked() <= Math.min(response.event(), beyond))
                    .filter(s -> story.home(s.value()) == end && isFirst(s))
                    .isPresent();
        }
        int below = sentBelow(end);
        return story.sends.stream()
                .filter(s -> s.inTransaction() && story.home(s.value()) == PartitionEvents.UNKNOWN)
                .filter(s -> s.invoked() <= Math.min(response.event(), beyond))
                .anyMatch(s -> s.type() == EventType.INFO || s.completed() > below);
    }

    private boolean isFirst(PartitionEvents.Send send) {
        return story.sends.stream()
                .filter(s -> s.inTransaction() && s.invoked() == send.invoked())
                .mapToLong(s -> story.home(s.value()))
                .noneMatch(o -> o != PartitionEvents.UNKNOWN && o < story.home(send.value()));
    }

    private int sentBelow(long end) {
        for (long offset = end - 1; offset >= 0 && offset >= end - 8; offset--) {
            Optional<Long> below = standsAt(offset);
            if (below.isPresent()) {
                return story.send(below.get())
                        .map(PartitionEvents.Send::invoked)
                        .orElse(PartitionEvents.NEVER);
            }
        }
        return PartitionEvents.NEVER;
    }

    private void stale(PartitionEvents.EndOffsetResponse response) {
        boolean toldBeyond = story.sends.stream()
                .anyMatch(s -> s.acked() && s.offset() >= response.endOffset() && s.completed() < response.requested());
        if (!toldBeyond) {
            return;
        }
        standing().stream()
                .filter(s -> s.completed() < response.requested() && story.home(s.value()) >= response.endOffset())
                .min(firstAcked())
                .ifPresent(s -> addAnomaly(
                        AnomalyKind.STALE_END_OFFSET,
                        heldBack(response, s.completed()) || uncleanAfter(s.invoked()),
                        story.home(s.value()),
                        s.value()));
    }
}
