package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the anomalies of one partition by exhaustive search, directly from their definitions. Supports histories
 * without faults in which the final consumer requests the end offsets itself. For histories with faults, the second
 * opinion is {@code SimulatedHistoriesTest} in the module {@code target-broker}.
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
    private final EndOffsetReference endOffsets;
    private final Set<Occurrence> violations = new HashSet<>();
    private final Set<Occurrence> missing = new HashSet<>();
    /** The missing records that the log's cleanup policy cannot have deleted. */
    private final Set<Occurrence> lost = new HashSet<>();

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
        endOffsets = new EndOffsetReference(this, history, story);
        finalAnswer = story.answers.getLast();
        long reached = story.reads.stream()
                .filter(r -> r.process() == finalAnswer.process() && r.event() > finalAnswer.event())
                .mapToLong(PartitionEvents.Read::offset)
                .max()
                .orElse(-1);
        boolean markersOnly = history.events().stream()
                        .anyMatch(row -> row instanceof GeneratedEvent.Records r && r.kind() == OperationKind.TXN)
                && finalAnswer.endOffset() - reached - 1 <= 1_000
                && story.between(reached + 1, finalAnswer.endOffset()).findAny().isEmpty();
        finalComplete = reached + 1 >= finalAnswer.endOffset() || markersOnly || leaderHasNothingFrom(reached + 1);
    }

    /** Returns whether the last read of the leader, broker 1, explains why the final read ended early. */
    private boolean leaderHasNothingFrom(long offset) {
        long end = finalAnswer.endOffset();
        return history.events().stream()
                .skip(finalAnswer.event())
                .flatMap(event -> event instanceof GeneratedEvent.ReplicaRead read && read.replica() == 1
                        ? Stream.ofNullable(read.logs().get(story.key))
                        : Stream.empty())
                .reduce((earlier, later) -> later)
                .filter(log -> log.highWatermark() >= end
                        && (log.start() <= end || log.records().isEmpty()))
                .filter(log -> log.records().stream().noneMatch(one -> offset <= one.offset() && one.offset() < end))
                .isPresent();
    }

    static List<Finding> findings(String key, GeneratedHistory history) {
        ReferenceChecker checker = new ReferenceChecker(key, history);
        checker.run();
        return checker.findings;
    }

    private void run() {
        collectPasses();
        story.occurrences.stream().filter(o -> !o.duplicated()).forEach(this::unread);
        story.occurrences.forEach(this::replaced);
        Set<Occurrence> displaced = conflicts();
        values().forEach(value -> duplicate(story.of(value).toList(), displaced));
        story.occurrences.stream().filter(Occurrence::duplicated).forEach(this::unread);
        story.occurrences.forEach(this::vanished);
        story.occurrences.stream().filter(Occurrence::duplicated).forEach(this::lostCopy);
        values().forEach(value ->
                story.of(value).filter(Occurrence::wasRead).findFirst().ifPresent(this::origin));
        passes.stream().filter(pass -> !movedByGroup(pass)).forEach(this::skip);
        stepsBack();
        new GroupReference(this, history, story).run();
        sendOrder();
        endOffsets.run();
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
        // Generated histories do not observe the offsets topic, so they cannot rule out an unclean election there.
        boolean undecided = kind == AnomalyKind.LOST_COMMIT && contract.uncleanLeaderElection();
        AnomalyClass otherwise = undecided ? AnomalyClass.UNDECIDED : AnomalyClass.VIOLATION;
        add(kind, allowed ? AnomalyClass.ALLOWED : otherwise, offset, value);
    }

    private void collectPasses() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<PartitionEvents.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            long farthest = -1;
            long wentBackFrom = -1;
            for (int i = 0; i < reads.size(); i++) {
                PartitionEvents.Read read = reads.get(i);
                PartitionEvents.Read previous = reads.get(Math.max(0, i - 1));
                boolean counts = i > 0 || story.sessions.get(s).fromBeginning();
                boolean forward = i == 0 || read.offset() > previous.offset();
                long from = i == 0 ? -1 : farthestInPoll(reads, previous);
                // After a step back, a consumer may return to where it was, unless the log is another one.
                if (from < wentBackFrom
                        && wentBackFrom < read.offset()
                        && !isReused(read.offset(), read.event())
                        && !isReused(wentBackFrom, read.event())) {
                    from = wentBackFrom;
                }
                if (counts && forward && read.offset() > from + 1) {
                    pass(
                            reads,
                            read,
                            from,
                            i == 0,
                            i == 0 ? story.sessions.get(s).began() : previous.event());
                }
                if (!forward
                        && !isRetry(previous, read)
                        && !story.sessions.get(s).ofGroup()) {
                    wentBackFrom = farthest;
                }
                farthest = Math.max(farthest, read.offset());
            }
        }
        passes.sort(Comparator.comparingInt(Pass::event));
    }

    private boolean isReused(long offset, int event) {
        return offset >= 0 && story.at(offset).filter(one -> seen(one) <= event).count() > 1;
    }

    /** Returns the highest offset that a poll has returned up to one of its records. */
    private static long farthestInPoll(List<PartitionEvents.Read> session, PartitionEvents.Read read) {
        return session.stream()
                .filter(r -> r.event() == read.event() && r.place() <= read.place())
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

    private Stream<Long> values() {
        return story.occurrences.stream().map(Occurrence::value).distinct();
    }

    /** Transactions always use acks=all. */
    Acks acks(Occurrence record) {
        return record.inTransaction() ? Acks.ALL : contract.acks();
    }

    /** Without an election, a record may be absent only if nothing promised that it was written. */
    private boolean mayBeAbsent(Occurrence record) {
        return acks(record) == Acks.NONE && !record.wasRead();
    }

    boolean hasViolation(Occurrence record) {
        return violations.contains(record) || record.send().isEmpty();
    }

    boolean isLost(Occurrence record) {
        return lost.contains(record);
    }

    /** Returns whether consumers should receive a record: one did, and it has no violation of its own. */
    boolean sound(Occurrence record) {
        return record.wasRead() && !record.failed() && !hasViolation(record);
    }

    private void judge(Occurrence record, boolean allowed) {
        if (!allowed) {
            violations.add(record);
        }
    }

    private void markMissing(Occurrence record, boolean deleted, boolean allowed) {
        missing.add(record);
        if (!deleted) {
            lost.add(record);
        }
        judge(record, allowed);
    }

    /**
     * Compaction keeps the newest record of each record key. Generated records have no keys, so only the newest record
     * is certain to remain. Retention deletes the oldest records, so none at or above the one that a later consumer
     * reads first.
     */
    boolean deleted(boolean within, Occurrence record, int shown) {
        return (contract.cleanupPolicy() == CleanupPolicy.COMPACT && mayCompact(record, shown))
                || (contract.retention() == RecordRetention.LIMITED
                        && !within
                        && !startFoundAtOrBelow(record.offset(), shown));
    }

    boolean startFoundAtOrBelow(long offset, int shown) {
        return IntStream.range(0, story.sessions.size())
                .filter(s -> !contract.followerReads()) // each replica applies retention by itself
                .filter(s -> story.sessions.get(s).fromBeginning()
                        && story.sessions.get(s).began() > shown)
                .anyMatch(s -> story.reads.stream()
                        .filter(r -> r.session() == s)
                        .findFirst()
                        .filter(r -> r.offset() <= offset)
                        .isPresent());
    }

    private boolean mayCompact(Occurrence record, int shown) {
        boolean ofFinalRead = finalComplete && finalAnswer.event() == shown;
        boolean provenCommitted =
                record.wasRead() && !record.failed() && contract.isolation() == Isolation.READ_COMMITTED;
        return !record.hasOffset()
                || (record.inTransaction() && !record.sendSucceeded() && !provenCommitted)
                || ((ofFinalRead || record.invoked() < shown) // nothing is removed before it is sent
                        && story.occurrences.stream()
                                .filter(other -> !other.failed() && (ofFinalRead || other.invoked() < shown))
                                .anyMatch(other -> mayFollow(other, record)));
    }

    private boolean mayFollow(Occurrence other, Occurrence record) {
        boolean mayBeInFinalLog = other.hasOffset()
                ? other.offset() > record.offset()
                : !finalComplete || Math.max(other.invoked(), other.completed()) >= finalAnswer.requested();
        boolean mayBeUnseen =
                !other.hasOffset() || (!contract.idempotence() && contract.retries() && !other.inTransaction());
        return mayBeInFinalLog || (mayBeUnseen && hasRoomForCompactedRecordAfter(record));
    }

    /** A record that no client saw needs an offset without a committed record, and a later record that replaced it. */
    private boolean hasRoomForCompactedRecordAfter(Occurrence record) {
        long end = Math.max(
                story.answers.stream()
                        .mapToLong(answer -> answer.endOffset())
                        .max()
                        .orElse(0),
                story.occurrences.stream().mapToLong(Occurrence::offset).max().orElse(0) + 1);
        Predicate<Occurrence> committed =
                one -> one.wasRead() || (one.acknowledged() && (contract.acks() == Acks.ALL || one.inTransaction()));
        return story.occurrences.stream().anyMatch(later -> !later.failed() && later.offset() > record.offset())
                && LongStream.range(record.offset() + 1, end)
                        .anyMatch(offset -> story.occurrences.stream()
                                .noneMatch(one -> one.offset() == offset && committed.test(one)));
    }

    private Stream<Pass> passesOver(Occurrence record) {
        return passes.stream().filter(p -> !movedByGroup(p) && p.from < record.offset() && record.offset() < p.to);
    }

    private void unread(Occurrence record) {
        if (!record.acknowledged() || record.wasRead() || hasViolation(record)) {
            return;
        }
        Optional<PartitionEvents.Read> beyond = story.reads.stream()
                .filter(r -> !story.sessions.get(r.session()).placed()
                        && !story.sessions.get(r.session()).ofGroup())
                .max(Comparator.comparingLong(PartitionEvents.Read::offset))
                .filter(r -> record.hasOffset() && r.offset() > record.offset());
        boolean ended = finalComplete && record.completed() < finalAnswer.requested();
        boolean pastEnd = record.offset() >= finalAnswer.endOffset();
        if (story.at(record.offset()).anyMatch(Occurrence::wasRead)) {
            loss(record, false);
        } else if (passesOver(record).findAny().isPresent()) {
            loss(
                    record,
                    passesOver(record)
                            .limit(mayBeAbsent(record) ? 1 : passes.size())
                            .allMatch(p -> deleted(p.within, record, p.event)));
        } else if (beyond.isPresent()) {
            loss(record, deleted(false, record, beyond.get().event()));
        } else if (ended && !(pastEnd && mayWait(record))) {
            loss(record, !pastEnd && deleted(false, record, finalAnswer.event()));
        } else if (!record.duplicated()) {
            add(AnomalyKind.UNSEEN, AnomalyClass.NOTE, record.offset(), record.value());
        }
    }

    /** Consumers may have to wait for an open transaction, or for replication of a record acknowledged with acks=1. */
    private boolean mayWait(Occurrence record) {
        return endOffsets.heldBack(finalAnswer)
                || (acks(record) == Acks.LEADER
                        && endOffsets
                                .first(record.offset(), false, finalAnswer.requested())
                                .filter(evidence -> evidence.event() > record.invoked())
                                .isEmpty());
    }

    /** A partially observed transaction is torn. Its missing records are not reported as separate losses. */
    private void loss(Occurrence record, boolean deleted) {
        boolean allowed = deleted || mayBeAbsent(record);
        markMissing(record, deleted, allowed);
        long value = record.value();
        if (!matesSeen.contains(value)
                && !strangers.contains(value)
                && !(allowed && record.duplicated() && !noCopyRemains(record))) {
            addAnomaly(allowed ? AnomalyKind.LEGAL_LOSS : AnomalyKind.LOST_WRITE, allowed, record.offset(), value);
        }
    }

    /** The copies of a forbidden duplicate are also reported as missing if none is left, and no conflict says so. */
    private void lostCopy(Occurrence copy) {
        if (hasViolation(copy)
                && !missing.contains(copy)
                && story.at(copy.offset()).count() == 1
                && noCopyRemains(copy)) {
            if (copy.wasRead()) {
                vanished(copy, false);
            } else {
                loss(copy, false);
            }
        }
    }

    private boolean noCopyRemains(Occurrence record) {
        Predicate<Occurrence> gone = copy -> copy.lastRead() < finalAnswer.requested()
                && (copy.offset() < finalAnswer.endOffset()
                        ? !deleted(false, copy, finalAnswer.event())
                        : !endOffsets.heldBack(finalAnswer));
        return record.send().isPresent()
                && !record.failed()
                && story.of(record.value())
                        .allMatch(gone.and(copy -> finalComplete).or(this::isLost));
    }

    private void replaced(Occurrence record) {
        boolean before = record.sendSucceeded() && record.wasRead() && record.lastRead() < finalAnswer.requested();
        if (finalComplete && before && story.lastReadAt(record.offset()).lastRead() > finalAnswer.requested()) {
            vanished(record, false);
        }
    }

    private void vanished(Occurrence record) {
        if (!sound(record) || missing.contains(record)) {
            return;
        }
        List<Pass> proofs = proofsOfLoss(record);
        if (!proofs.isEmpty()) {
            boolean deleted = proofs.stream().allMatch(p -> deleted(p.within, record, p.event));
            vanished(record, deleted);
        } else if (finalComplete
                && record.offset() >= finalAnswer.endOffset()
                && record.lastRead() < finalAnswer.requested()) {
            vanished(record, false);
        }
    }

    private void vanished(Occurrence record, boolean deleted) {
        markMissing(record, deleted, deleted);
        addAnomaly(AnomalyKind.VANISHED_READ, deleted, record.offset(), record.value());
    }

    /**
     * A record has vanished if a consumer skipped it after a later seek to the beginning, or two other consumers did.
     */
    private List<Pass> proofsOfLoss(Occurrence record) {
        List<Pass> over =
                passesOver(record).filter(p -> !maybeShared(p, record)).toList();
        Predicate<Pass> restarted = p -> p.session.fromBeginning() && p.session.began() > record.lastRead();
        List<Pass> continued = over.stream()
                .filter(p -> !restarted.test(p) && p.before > record.lastRead())
                .toList();
        return over.stream()
                .filter(p -> restarted.test(p)
                        || (continued.contains(p)
                                && p.session.process()
                                        != continued.get(0).session.process()))
                .toList();
    }

    /**
     * Reports one of some skipped records: the first that may not be skipped, or else the first that is not already
     * reported as missing.
     */
    void addSkip(AnomalyKind kind, List<Occurrence> skipped, Predicate<Occurrence> allowed) {
        reportable(skipped, allowed)
                .ifPresent(o ->
                        addAnomaly(kind, allowed.test(o), o.offset(), kind == AnomalyKind.LOST_COMMIT ? 0 : o.value()));
    }

    private Optional<Occurrence> reportable(List<Occurrence> skipped, Predicate<Occurrence> allowed) {
        return Stream.concat(
                        skipped.stream().filter(allowed.negate()),
                        skipped.stream().filter(o -> !missing.contains(o)))
                .findFirst();
    }

    private void skip(Pass pass) {
        AnomalyKind kind = pass.within ? AnomalyKind.INT_POLL_SKIP : AnomalyKind.POLL_SKIP;
        List<Occurrence> skipped =
                story.between(pass.from + 1, pass.to).filter(this::sound).toList();
        Predicate<Occurrence> allowed = o -> deleted(pass.within, o, pass.event);
        reportable(skipped, allowed)
                .filter(o -> maybeShared(pass, o))
                .ifPresentOrElse(
                        o -> add(kind, AnomalyClass.NOTE, o.offset(), o.value()),
                        () -> addSkip(kind, skipped, allowed));
    }

    /** A record that one member skips within a poll and some member receives may have been reassigned. */
    private boolean maybeShared(Pass pass, Occurrence record) {
        return pass.within
                && pass.session.ofGroup()
                && history.events().stream()
                        .noneMatch(
                                row -> row instanceof GeneratedEvent.Commit || row instanceof GeneratedEvent.Rebalance)
                && story.reads.stream()
                        .anyMatch(r -> r.offset() == record.offset()
                                && story.sessions.get(r.session()).ofGroup());
    }

    /** Reports the offsets with several values. Returns the records that legally gave way to another. */
    private Set<Occurrence> conflicts() {
        Set<Occurrence> displaced = new HashSet<>();
        for (long offset : story.between(0, Long.MAX_VALUE)
                .map(Occurrence::offset)
                .distinct()
                .toList()) {
            List<Occurrence> rivals = story.at(offset)
                    .filter(o -> !isLost(o))
                    .sorted(Comparator.comparing(this::mayBeAbsent))
                    .toList();
            if (rivals.size() > 1) {
                boolean allowed = mayBeAbsent(rivals.get(1));
                rivals.forEach(o -> judge(o, allowed));
                rivals.stream().skip(1).filter(o -> allowed).forEach(displaced::add);
                addAnomaly(AnomalyKind.INCONSISTENT_OFFSETS, allowed, offset, 0);
            }
        }
        displaced.forEach(o -> markMissing(o, false, true));
        return displaced;
    }

    private void duplicate(List<Occurrence> copies, Set<Occurrence> displaced) {
        boolean allowed = (!contract.idempotence() && contract.retries())
                || copies.stream().filter(o -> !mayBeAbsent(o)).count() < 2;
        if (copies.size() > 1
                && copies.stream().noneMatch(o -> violations.contains(o) || (allowed && displaced.contains(o)))) {
            copies.forEach(o -> judge(o, allowed));
            addAnomaly(
                    AnomalyKind.DUPLICATE,
                    allowed,
                    copies.get(1).offset(),
                    copies.get(1).value());
        }
    }

    private void origin(Occurrence record) {
        if (record.send().isEmpty() || record.readTooEarly()) {
            if (history.events().stream().anyMatch(ReferenceChecker::sends)) {
                add(AnomalyKind.PHANTOM, AnomalyClass.VIOLATION, record.offset(), record.value());
            }
        } else if (record.failed()) {
            boolean visible = record.inTransaction() && contract.isolation() == Isolation.READ_UNCOMMITTED;
            judge(record, visible);
            addAnomaly(AnomalyKind.G1A, visible, record.offset(), record.value());
        }
    }

    private static boolean sends(GeneratedEvent event) {
        return event instanceof GeneratedEvent.Records records
                && records.ops().stream().anyMatch(MicroOp.Send.class::isInstance);
    }

    private void stepsBack() {
        for (int s = 0; s < story.sessions.size(); s++) {
            int session = s;
            List<PartitionEvents.Read> reads =
                    story.reads.stream().filter(r -> r.session() == session).toList();
            for (int i = 1; i < reads.size(); i++) {
                if (isRetry(reads.get(i - 1), reads.get(i))) {
                    retry(reads.get(i));
                } else if (reads.get(i).offset() <= reads.get(i - 1).offset()) {
                    stepBack(reads.get(i - 1), reads.get(i));
                }
            }
        }
    }

    /** Returns the offsets to which a client may have rewound before a poll, because the reads from there aborted. */
    private NavigableSet<Long> restarts(PartitionEvents.Read read) {
        TreeSet<Long> restarts = new TreeSet<>();
        long next = -1;
        for (List<PartitionEvents.Read> poll : story.reads.stream()
                .filter(r -> r.session() == read.session() && r.event() < read.event())
                .collect(Collectors.groupingBy(PartitionEvents.Read::event, TreeMap::new, Collectors.toList()))
                .values()) {
            LongSummaryStatistics offsets =
                    poll.stream().mapToLong(PartitionEvents.Read::offset).summaryStatistics();
            boolean rewound = restarts.floor(offsets.getMin()) != null && offsets.getMin() < next;
            restarts.removeIf(offset -> poll.get(0).kept() || offset > offsets.getMin());
            if (!poll.get(0).kept()) {
                restarts.add(offsets.getMin());
                restarts.add(rewound || next < 0 ? offsets.getMin() : next);
            }
            next = offsets.getMax() + 1;
        }
        return restarts;
    }

    private long lowestInPoll(PartitionEvents.Read read) {
        return story.reads.stream()
                .filter(r -> r.session() == read.session() && r.event() == read.event())
                .mapToLong(PartitionEvents.Read::offset)
                .min()
                .orElseThrow();
    }

    /** Returns whether a poll begins among the reads that have aborted before it. */
    private boolean isRetry(PartitionEvents.Read before, PartitionEvents.Read read) {
        return read.place() == 0
                && !before.kept()
                && lowestInPoll(read) <= before.offset()
                && restarts(read).floor(lowestInPoll(read)) != null;
    }

    private void retry(PartitionEvents.Read read) {
        long offset = lowestInPoll(read);
        addSkip(
                AnomalyKind.POLL_SKIP,
                story.between(restarts(read).floor(offset), offset)
                        .filter(this::sound)
                        .toList(),
                o -> deleted(false, o, read.event()));
    }

    private void stepBack(PartitionEvents.Read before, PartitionEvents.Read read) {
        long value = read.value();
        if (story.at(read.offset()).anyMatch(o -> o.value() == value && hasViolation(o))) {
            return;
        }
        if (before.event() == read.event()) {
            add(AnomalyKind.INT_NONMONOTONIC_POLL, AnomalyClass.VIOLATION, read.offset(), value);
        } else if (!story.sessions.get(read.session()).ofGroup()) {
            addAnomaly(AnomalyKind.NONMONOTONIC_POLL, false, read.offset(), value);
        }
    }

    /** Returns the records whose place in the log is known, and that have no violation of their own. */
    List<Occurrence> standing() {
        return story.occurrences.stream()
                .filter(o -> o.hasOffset() && !o.failed() && !o.readTooEarly() && !isLost(o) && !hasViolation(o))
                .toList();
    }

    /** Returns the first event that shows a record in the log. With acks=0, a send succeeds before the write. */
    int seen(Occurrence record) {
        return Math.min(
                isWrittenByCompletion(record) ? record.completed() : Integer.MAX_VALUE,
                record.wasRead() ? record.firstRead() : Integer.MAX_VALUE);
    }

    private boolean isWrittenByCompletion(Occurrence record) {
        return record.acknowledged()
                && (acks(record) != Acks.NONE || record.send().orElseThrow().offset() != PartitionEvents.UNKNOWN);
    }

    private void sendOrder() {
        List<Occurrence> all = standing();
        for (int i = 0; i < all.size(); i++) {
            Occurrence record = all.get(i);
            List<Occurrence> own = all.subList(0, i).stream()
                    .filter(o -> isSequential(o) && isSequential(record))
                    .filter(o -> o.send().orElseThrow().process()
                            == record.send().orElseThrow().process())
                    .toList();
            if (own.stream().anyMatch(o -> o.offset() >= record.offset())) {
                Occurrence before = own.getLast();
                if (before.offset() > record.offset() && before.invoked() != record.invoked()) {
                    reordered(AnomalyKind.NONMONOTONIC_SEND, before, record);
                }
            } else {
                all.stream()
                        .filter(o -> seen(o) < record.invoked() && o.offset() > record.offset())
                        .min(Comparator.comparingInt(this::seen).thenComparingLong(Occurrence::offset))
                        .ifPresentOrElse(
                                o -> reordered(AnomalyKind.REALTIME_REORDER, o, record), () -> belowEndOffset(record));
            }
        }
        // A decrease within one transaction is not compared here, but it is a violation that can explain others.
        List<Occurrence> rest = standing().stream().filter(o -> !o.duplicated()).toList();
        for (int i = 1; i < rest.size(); i++) {
            Occurrence before = rest.get(i - 1);
            judge(
                    rest.get(i),
                    before.invoked() != rest.get(i).invoked()
                            || before.offset() <= rest.get(i).offset());
        }
    }

    /** A send that timed out cannot take an offset that was below an end offset before the send began. */
    private void belowEndOffset(Occurrence record) {
        if (!record.sendSucceeded()
                && !record.duplicated()
                && !story.sharesOffset(record)
                && story.answers.stream()
                        .anyMatch(a -> a.endOffset() > record.offset() && a.event() < record.invoked())) {
            judge(record, false);
            addAnomaly(AnomalyKind.REALTIME_REORDER, false, record.offset(), record.value());
        }
    }

    /** A send that timed out or used acks=0, or a copy, may be written after its process's next send. */
    private boolean isSequential(Occurrence record) {
        return isWrittenByCompletion(record) && !record.duplicated();
    }

    private void reordered(AnomalyKind kind, Occurrence before, Occurrence record) {
        boolean allowed = mayBeAbsent(before) || mayBeAbsent(record);
        judge(record, allowed);
        addAnomaly(kind, allowed, record.offset(), record.value());
    }
}
