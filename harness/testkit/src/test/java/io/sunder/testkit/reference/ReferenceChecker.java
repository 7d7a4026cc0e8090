package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.DrawnHistory;
import io.sunder.testkit.history.Row;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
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
 * The anomalies of one key as the design defines them, each by a search through everything. Knows histories without
 * faults, whose last reader asks for the end offsets itself.
 */
final class ReferenceChecker {
    /** Offsets that one reader passed over, and how. */
    private record Pass(
            KeyStory.Session session, long from, long to, boolean within, boolean fresh, int before, int event) {}

    private final DrawnHistory history;
    private final KeyStory story;
    private final Contract contract;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Pass> passes = new ArrayList<>();
    private final Set<Long> values = new TreeSet<>();
    private final Map<Long, List<Long>> valuesByOffset = new HashMap<>();
    private final Set<Long> gone = new HashSet<>();
    /** Those of them that the log's policy may have deleted. */
    private final Set<Long> deletedOnes = new HashSet<>();

    /** Values of which another one of the same transaction, of any key, was read after it was sent. */
    private final Set<Long> matesSeen;
    /** Values that were read in another key, to which nobody had sent them. */
    private final Set<Long> strangers;

    private final KeyStory.Answer finalAnswer;
    private final boolean finalComplete;

    ReferenceChecker(String key, DrawnHistory history) {
        this.history = history;
        contract = history.header().contract();
        matesSeen = Transactions.matesSeen(history);
        strangers = Transactions.strangers(history, key);
        story = new KeyStory(key, history, contract.assignment() == Assignment.SUBSCRIBE);
        story.sends.forEach(s -> values.add(s.value()));
        story.reads.forEach(r -> values.add(r.value()));
        finalAnswer = story.answers.get(story.answers.size() - 1);
        long reached = story.reads.stream()
                .filter(r -> r.process() == finalAnswer.process() && r.event() > finalAnswer.event())
                .mapToLong(KeyStory.Read::offset)
                .max()
                .orElse(-1);
        boolean markersOnly =
                history.rows().stream().anyMatch(row -> row instanceof Row.Records r && r.kind() == OperationKind.TXN)
                        && finalAnswer.endOffset() - reached - 1 <= 1_000
                        && values.stream()
                                .flatMap(v -> story.sightings(v).stream())
                                .noneMatch(seen -> seen[1] > reached && seen[1] < finalAnswer.endOffset());
        finalComplete = reached + 1 >= finalAnswer.endOffset() || markersOnly;
    }

    static List<Finding> findings(String key, DrawnHistory history) {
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

    KeyStory story() {
        return story;
    }

    /** Whether the final reader came to the end. */
    boolean finalComplete() {
        return finalComplete;
    }

    void add(AnomalyKind kind, AnomalyClass anomalyClass, long offset, long value) {
        findings.add(new Finding(kind, anomalyClass, story.key, offset, value));
    }

    void judge(AnomalyKind kind, boolean allowed, long offset, long value) {
        add(kind, allowed ? AnomalyClass.ALLOWED : AnomalyClass.VIOLATION, offset, value);
    }

    private void collectPasses() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<KeyStory.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            long farthest = -1;
            for (int i = 0; i < reads.size(); i++) {
                KeyStory.Read read = reads.get(i);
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

    /** A rebalance may have moved a member back; what matters then is what the poll itself returned. */
    private static long farthestInPoll(List<KeyStory.Read> session, KeyStory.Read read) {
        return session.stream()
                .filter(r -> r.event() == read.event() && r.place() < read.place())
                .mapToLong(KeyStory.Read::offset)
                .max()
                .orElseThrow();
    }

    /** What the same poll still brings afterwards was not passed over. */
    private void pass(List<KeyStory.Read> session, KeyStory.Read read, long farthest, boolean fresh, int before) {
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

    private boolean lossAllowed(KeyStory.Send send) {
        return acks(send) == Acks.NONE
                || (acks(send) == Acks.LEADER && electedAfter(send.invoked()))
                || uncleanAfter(send.invoked());
    }

    /** Transactions always wait for all in sync. */
    private Acks acks(KeyStory.Send send) {
        return send.inTransaction() ? Acks.ALL : contract.acks();
    }

    /**
     * Compaction keeps the newest record of each record key; drawn ones have none, so only the newest of all is sure.
     * Retention takes the oldest records: not one above another that somebody who began later still finds first.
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
                        || (story.home(other) == KeyStory.UNKNOWN
                                ? !finalComplete
                                        || Math.max(
                                                        story.send(other)
                                                                .orElseThrow()
                                                                .invoked(),
                                                        story.send(other)
                                                                .orElseThrow()
                                                                .completed())
                                                >= finalAnswer.asked()
                                : story.home(other) > story.home(value)));
    }

    private void lost(long value) {
        Optional<KeyStory.Send> send = story.send(value).filter(KeyStory.Send::acked);
        if (send.isEmpty() || !story.readsOf(value).isEmpty()) {
            return;
        }
        long offset = send.get().offset();
        boolean known = offset != KeyStory.UNKNOWN;
        boolean replaced = known
                && story.reads.stream().anyMatch(r -> r.offset() == offset); // another value, for nobody read this one
        Optional<Pass> passed = passes.stream()
                .filter(p -> known && !movedByGroup(p) && p.from < offset && offset < p.to)
                .findFirst();
        Optional<KeyStory.Read> beyond = story.reads.stream()
                .filter(r -> !story.sessions.get(r.session()).placed()
                        && !story.sessions.get(r.session()).ofGroup())
                .max(Comparator.comparingLong(KeyStory.Read::offset)
                        .thenComparing(
                                Comparator.comparingInt(KeyStory.Read::event).reversed()))
                .filter(r -> known && r.offset() > offset);
        boolean ended = finalComplete && send.get().completed() < finalAnswer.asked();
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

    /** Readers may have to wait for a transaction, or for the followers of a leader that acknowledged alone. */
    private boolean mayWait(KeyStory.Send send) {
        return heldBack(finalAnswer, Integer.MAX_VALUE) || (acks(send) == Acks.LEADER && !electedAfter(send.invoked()));
    }

    private void loss(boolean allowed, boolean deleted, long offset, long value) {
        if (deleted) {
            deletedOnes.add(value);
        }
        loss(AnomalyKind.LOST_WRITE, allowed || deleted, offset, value);
    }

    /** A transaction of which a part was seen is torn, and what it lacks is no loss of its own. */
    private void loss(AnomalyKind kind, boolean allowed, long offset, long value) {
        gone.add(value);
        if (matesSeen.contains(value) || strangers.contains(value)) {
            return;
        }
        judge(allowed ? AnomalyKind.LEGAL_LOSS : kind, allowed, offset, value);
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

    /** The values seen at an offset, in the order in which they were. */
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

    /** What is at an offset: what readers found there first, else what was acknowledged first. */
    Optional<Long> standsAt(long offset) {
        return story.reads.stream()
                .filter(read -> read.offset() == offset)
                .map(KeyStory.Read::value)
                .findFirst()
                .or(() -> valuesAt(offset).stream().findFirst());
    }

    int firstRead(long value) {
        return story.readsOf(value).stream()
                .mapToInt(KeyStory.Read::event)
                .min()
                .orElse(KeyStory.NEVER);
    }

    private int lastRead(long value) {
        return story.readsOf(value).stream()
                .mapToInt(KeyStory.Read::event)
                .max()
                .orElse(KeyStory.NEVER);
    }

    private boolean failed(long value) {
        return story.send(value).filter(s -> s.type() == EventType.FAIL).isPresent();
    }

    boolean sound(long value) {
        return story.send(value).isPresent()
                && firstRead(value) != KeyStory.NEVER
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
        boolean beyond = finalComplete && offset >= finalAnswer.endOffset() && lastRead(value) < finalAnswer.asked();
        if (passed.isPresent()) {
            gone.add(value);
            boolean deleted = deleted(passed.get().within, value, passed.get().event);
            if (deleted) {
                deletedOnes.add(value);
            }
            judge(AnomalyKind.VANISHED_READ, allowed || deleted, offset, value);
        } else if (beyond) {
            gone.add(value);
            judge(AnomalyKind.VANISHED_READ, allowed, offset, value);
        }
    }

    /** A reader that went to the beginning since passed over it, or two others did. */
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
        boolean acked = story.send(value).filter(KeyStory.Send::acked).isPresent();
        boolean before = acked
                && firstRead(value) != KeyStory.NEVER
                && !gone.contains(value)
                && lastRead(value) < finalAnswer.asked();
        if (before && lastRead(other) > finalAnswer.asked()) {
            gone.add(value);
            judge(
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
            judge(kind, allowed, story.home(value), value);
        }
    }

    /** What a member passes over within a poll, and some member receives, may have been shared out. */
    private boolean maybeShared(Pass pass, long value) {
        return pass.within
                && pass.session.ofGroup()
                && history.rows().stream().noneMatch(row -> row instanceof Row.Commit || row instanceof Row.Rebalance)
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
                judge(AnomalyKind.INCONSISTENT_OFFSETS, allowed, offset, 0);
            }
        }
    }

    private int earliest(long value) {
        return Math.min(firstSeen(value), firstRead(value));
    }

    private int firstSeen(long value) {
        return story.send(value)
                .filter(KeyStory.Send::acked)
                .map(KeyStory.Send::completed)
                .orElseGet(() -> firstRead(value));
    }

    private void origin(long value) {
        Optional<KeyStory.Send> send = story.send(value);
        int read = firstRead(value);
        if (read == KeyStory.NEVER) {
            return;
        }
        if (send.isEmpty() || read < send.get().invoked()) {
            add(AnomalyKind.PHANTOM, AnomalyClass.VIOLATION, story.home(value), value);
        } else if (failed(value)) {
            boolean visible = send.get().inTransaction() && contract.isolation() == Isolation.READ_UNCOMMITTED;
            judge(AnomalyKind.G1A, visible, story.home(value), value);
        }
    }

    private void duplicate(long value) {
        if (sharesAnOffset(value)) {
            return; // it moved, and that is the finding
        }
        long home = story.home(value);
        story.sightings(value).stream()
                .filter(seen -> seen[1] != home)
                .findFirst()
                .ifPresent(second -> judge(
                        AnomalyKind.DUPLICATE,
                        !contract.idempotence()
                                || uncleanAfter((int) Math.min(
                                        firstRead(value) == KeyStory.NEVER ? firstSeen(value) : earliest(value),
                                        second[0])),
                        second[1],
                        value));
    }

    private void stepsBack() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<KeyStory.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            for (int i = 1; i < reads.size(); i++) {
                if (reads.get(i).offset() <= reads.get(i - 1).offset()) {
                    stepBack(reads.get(i - 1), reads.get(i));
                }
            }
        }
    }

    /** Where a reader may stand if the polls before one were taken back: behind the last one that was kept. */
    private long takenBackTo(KeyStory.Read read) {
        long to = Long.MAX_VALUE;
        long last = -1;
        int event = KeyStory.NEVER;
        for (KeyStory.Read earlier : story.reads) {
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

    private void stepBack(KeyStory.Read before, KeyStory.Read read) {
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
            judge(AnomalyKind.NONMONOTONIC_POLL, uncleanAfter(before.event()), read.offset(), value);
        }
    }

    /** Acknowledged, its place known, with no finding that says why it may be odd. */
    List<KeyStory.Send> standing() {
        return story.sends.stream()
                .filter(s -> s.acked() && story.home(s.value()) != KeyStory.UNKNOWN)
                .filter(s -> s.offset() != KeyStory.UNKNOWN || acks(s) != Acks.NONE)
                .filter(s -> firstRead(s.value()) == KeyStory.NEVER || firstRead(s.value()) > s.invoked())
                .filter(s -> !gone.contains(s.value()) && !atTwoOffsets(s.value()) && !sharesAnOffset(s.value()))
                .toList();
    }

    private void sendOrder() {
        List<KeyStory.Send> all = standing();
        for (KeyStory.Send send : all) {
            long offset = story.home(send.value());
            List<KeyStory.Send> own = all.stream()
                    .filter(s -> s.process() == send.process())
                    .filter(s -> all.indexOf(s) < all.indexOf(send))
                    .toList();
            boolean belowOwn = own.stream().anyMatch(s -> story.home(s.value()) > offset);
            if (belowOwn) {
                KeyStory.Send before = own.get(own.size() - 1);
                if (story.home(before.value()) > offset && before.invoked() != send.invoked()) {
                    judge(AnomalyKind.NONMONOTONIC_SEND, reuse(before.invoked()), offset, send.value());
                }
            } else {
                all.stream()
                        .filter(s -> s.completed() < send.invoked() && story.home(s.value()) > offset)
                        .min(firstAcked())
                        .ifPresent(s -> judge(AnomalyKind.REALTIME_REORDER, reuse(s.invoked()), offset, send.value()));
            }
        }
    }

    /** Of those acknowledged at once, in one transaction, the farthest on. */
    private Comparator<KeyStory.Send> firstAcked() {
        return Comparator.comparingInt(KeyStory.Send::completed)
                .thenComparing(Comparator.<KeyStory.Send>comparingLong(s -> story.home(s.value()))
                        .reversed());
    }

    private boolean reuse(int from) {
        return (contract.acks() != Acks.ALL && electedAfter(from)) || uncleanAfter(from);
    }

    private void endOffsets() {
        for (KeyStory.Answer answer : story.answers) {
            Optional<KeyStory.Answer> before = story.answers.stream()
                    .filter(a -> a.process() == answer.process() && a.event() < answer.event())
                    .reduce((a, b) -> b);
            if (before.filter(a -> a.endOffset() > answer.endOffset()).isPresent()) {
                regression(before.get(), answer);
            } else if (contract.acks() == Acks.ALL) {
                stale(answer);
            }
        }
    }

    private void regression(KeyStory.Answer before, KeyStory.Answer answer) {
        boolean explained = values.stream()
                .filter(v -> gone.contains(v) || sharesAnOffset(v))
                .mapToLong(story::home)
                .anyMatch(o -> o != KeyStory.UNKNOWN && o >= answer.endOffset() && o < before.endOffset());
        if (!explained) {
            judge(AnomalyKind.END_OFFSET_REGRESSION, uncleanAfter(before.event()), answer.endOffset(), 0);
        }
    }

    /**
     * Whether the end offset that was told may be the place of an open transaction's first record: nobody had come
     * beyond it, and the record there is such a one; or nobody knows what is there, and a transaction was at work when
     * it was written.
     *
     * @param beyond an event at which something lay beyond it
     */
    private boolean heldBack(KeyStory.Answer answer, int beyond) {
        long end = answer.endOffset();
        boolean passed = story.reads.stream()
                        .filter(r -> story.home(r.value()) == r.offset() && r.offset() >= end)
                        .filter(r -> !atTwoOffsets(r.value()) && !sharesAnOffset(r.value()))
                        .anyMatch(r -> r.event() < answer.asked())
                || story.answers.stream().anyMatch(a -> a.endOffset() > end && a.event() < answer.asked());
        if (contract.isolation() != Isolation.READ_COMMITTED || passed) {
            return false;
        }
        Optional<Long> there = standsAt(end);
        if (there.isPresent()) {
            return story.send(there.get())
                    .filter(s -> s.inTransaction() && s.invoked() <= Math.min(answer.event(), beyond))
                    .filter(s -> story.home(s.value()) == end && isFirst(s))
                    .isPresent();
        }
        int below = sentBelow(end);
        return story.sends.stream()
                .filter(s -> s.inTransaction() && story.home(s.value()) == KeyStory.UNKNOWN)
                .filter(s -> s.invoked() <= Math.min(answer.event(), beyond))
                .anyMatch(s -> s.type() == EventType.INFO || s.completed() > below);
    }

    private boolean isFirst(KeyStory.Send send) {
        return story.sends.stream()
                .filter(s -> s.inTransaction() && s.invoked() == send.invoked())
                .mapToLong(s -> story.home(s.value()))
                .noneMatch(o -> o != KeyStory.UNKNOWN && o < story.home(send.value()));
    }

    private int sentBelow(long end) {
        for (long offset = end - 1; offset >= 0 && offset >= end - 8; offset--) {
            Optional<Long> below = standsAt(offset);
            if (below.isPresent()) {
                return story.send(below.get()).map(KeyStory.Send::invoked).orElse(KeyStory.NEVER);
            }
        }
        return KeyStory.NEVER;
    }

    private void stale(KeyStory.Answer answer) {
        boolean toldBeyond = story.sends.stream()
                .anyMatch(s -> s.acked() && s.offset() >= answer.endOffset() && s.completed() < answer.asked());
        if (!toldBeyond) {
            return;
        }
        standing().stream()
                .filter(s -> s.completed() < answer.asked() && story.home(s.value()) >= answer.endOffset())
                .min(firstAcked())
                .ifPresent(s -> judge(
                        AnomalyKind.STALE_END_OFFSET,
                        heldBack(answer, s.completed()) || uncleanAfter(s.invoked()),
                        story.home(s.value()),
                        s.value()));
    }
}
