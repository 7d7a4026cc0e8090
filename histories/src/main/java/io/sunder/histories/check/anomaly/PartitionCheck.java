package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.finding.ServingBrokers;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ReplicaOffsets;
import io.sunder.histories.check.index.RowsByOffset;
import io.sunder.histories.check.index.ShareFetches;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.AbandonedFetches;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.InjectedResets;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Losses;
import io.sunder.histories.check.rule.PartitionEvidence;
import io.sunder.histories.check.rule.PartitionRules;
import io.sunder.histories.check.rule.Positions;
import io.sunder.histories.check.rule.Positions.Rewind;
import io.sunder.histories.check.rule.ReplicaLosses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checkers' view of one partition: its evidence, its rules, and the records that already have a finding. */
public final class PartitionCheck {
    private final Scope scope;
    private final int number;
    private final ReportedRecords reportedRecords;
    private final PartitionEvidence evidence;
    private final PartitionRules rules;
    private final long firstFaultEvent;
    private final long lastChangeEvent;
    private @Nullable EarliestSeen earliestSeen;

    private ReportedRecords newlyReported = new ReportedRecords();

    /**
     * The state that the checks of all partitions of a history share, and what the checkers of transactions examine.
     */
    public static final class Scope {
        private final HistoryIndex history;
        private final ShareFetches shareFetches;
        private final ServingBrokers servingBrokers;
        private final AbandonedFetches abandonedFetches;
        private final InjectedResets injectedResets;
        private final List<ReportedRecords> reportedRecords;
        private final Queue<MissingRecord> missing = new ConcurrentLinkedQueue<>();
        private final Queue<MissingRecord> lost = new ConcurrentLinkedQueue<>();
        private final Map<Integer, PartitionCheck> opened = new HashMap<>();

        public Scope(HistoryIndex history, TraceFile trace) {
            this.history = history;
            this.shareFetches = new ShareFetches(trace);
            this.servingBrokers = new ServingBrokers(trace);
            this.abandonedFetches = new AbandonedFetches(history, trace);
            this.injectedResets = new InjectedResets(trace);
            this.reportedRecords = Stream.generate(ReportedRecords::new)
                    .limit(history.transactions().any() ? history.partitionCount() : 0)
                    .toList();
        }

        public HistoryIndex history() {
            return history;
        }

        ShareFetches shareFetches() {
            return shareFetches;
        }

        /** Returns the records that have a finding, by partition. They are kept only if there are transactions. */
        public List<ReportedRecords> reportedRecords() {
            return reportedRecords;
        }

        /** Returns the missing records of transactions that had other records read, in no particular order. */
        public Queue<MissingRecord> missing() {
            return missing;
        }

        /** Returns the lost records of committed transactions, whether or not they had been read. */
        public Queue<MissingRecord> lost() {
            return lost;
        }

        /** Opens a partition for a checker of transactions. These run on one thread. */
        public PartitionCheck partition(int number) {
            return opened.computeIfAbsent(number, _ -> new PartitionCheck(this, number));
        }

        /** Calls {@link PartitionCheck#endCheck} for the partitions that were opened. */
        public void endCheck() {
            opened.values().forEach(PartitionCheck::endCheck);
        }
    }

    /** Creates the view of the partition with the given id, with the records that earlier checkers reported. */
    public PartitionCheck(Scope scope, int number) {
        this.scope = scope;
        this.number = number;
        this.reportedRecords = scope.reportedRecords().isEmpty()
                ? new ReportedRecords()
                : scope.reportedRecords().get(number);
        this.evidence = PartitionEvidence.of(scope.history(), number);
        this.rules = PartitionRules.of(evidence);
        this.firstFaultEvent = scope.history().faults().all().stream()
                .filter(RecordedFault::tookEffect)
                .mapToLong(RecordedFault::beginIndex)
                .findFirst()
                .orElse(Records.NONE);
        this.lastChangeEvent = Math.max(
                evidence.index().lastAcknowledgementEvent(),
                scope.history().faults().lastEnd().orElse(Records.NONE));
    }

    public HistoryIndex history() {
        return scope.history();
    }

    public AbandonedFetches abandonedFetches() {
        return scope.abandonedFetches;
    }

    public InjectedResets injectedResets() {
        return scope.injectedResets;
    }

    Scope scope() {
        return scope;
    }

    public int number() {
        return number;
    }

    public PartitionEvidence evidence() {
        return evidence;
    }

    /** Returns a text such as {@code " from broker 3"} for a poll, or an empty one if the trace does not say. */
    String servedBy(long process, long offset, long pollEvent) {
        return scope.servingBrokers
                .served(clients().consumer(process), name(), offset, pollEvent)
                .map(broker -> " from broker " + broker)
                .orElse("");
    }

    public ServingBrokers servingBrokers() {
        return scope.servingBrokers;
    }

    public PartitionRules rules() {
        return rules;
    }

    public ReplicaLosses replicaLosses() {
        return rules.replicaLosses();
    }

    public Losses losses() {
        return rules.losses();
    }

    Positions positions() {
        return rules.positions();
    }

    public PartitionTimeline timeline() {
        return evidence.timeline();
    }

    public PartitionIndex index() {
        return evidence.index();
    }

    public String name() {
        return index().name();
    }

    public Records records() {
        return index().records();
    }

    public Transactions transactions() {
        return scope.history().transactions();
    }

    /** Returns the contract against which the partition is checked. */
    public Contract contract() {
        return evidence.contract();
    }

    /** Returns the final read, if it was complete. */
    Optional<PartitionFinalRead> finalRead() {
        return evidence.finalRead();
    }

    /** Returns whether an event follows the last heal and the last acknowledgement; false if neither is recorded. */
    boolean followsAllChanges(long event) {
        return lastChangeEvent != Records.NONE && event > lastChangeEvent;
    }

    /** Returns whether a client that read between two events can have seen the log change, and the faults if any. */
    boolean overlapsChanges(long fromEvent, long toEvent) {
        return !followsAllChanges(fromEvent) && toEvent > firstFaultEvent;
    }

    public ReportedRecords reportedRecords() {
        return reportedRecords;
    }

    /** Returns the records that the running checker has reported. */
    public ReportedRecords newlyReported() {
        return newlyReported;
    }

    /**
     * Creates an anomaly of this partition. Its context is the time of its events.
     *
     * @param offset the affected offset, or {@link Event#UNKNOWN_OFFSET}
     * @param row the affected record, or {@link Records#NONE}
     * @param proof the events that prove it; {@link Records#NONE} is omitted
     */
    public Anomaly anomaly(
            AnomalyKind kind, Judgement ruling, long offset, int row, Supplier<String> text, long... proof) {
        Anomaly anomaly = Anomaly.of(kind, ruling, name(), text, proof).at(offset, offset);
        List<Long> events = anomaly.events().isEmpty() ? List.of(0L) : anomaly.events();
        return anomaly.withValue(
                        row == Records.NONE
                                ? Optional.empty()
                                : Optional.of(valueWithId(records().value(row))))
                .withContext(events.get(0), events.get(events.size() - 1));
    }

    /** Returns the value with the given id, for an anomaly. */
    public Anomaly.Value valueWithId(long id) {
        return new Anomaly.Value(text(id), OptionalLong.of(id));
    }

    /** Ends the work of a checker: the later ones see the records that it has reported. */
    public void endCheck() {
        reportedRecords.add(newlyReported);
        newlyReported = new ReportedRecords();
    }

    /** Returns whether a row exists and has been reported as a violation, or will be reported as a phantom. */
    public boolean hasViolation(int row) {
        return row != Records.NONE
                && (reportedRecords.hasViolation(row)
                        || (history().recordsSends() && !records().sent(row)));
    }

    /** Returns whether consumers should receive the record: one has read it, and it has no violation of its own. */
    public boolean isConsistent(int row) {
        return records().wasRead(row) && !records().failed(row) && !hasViolation(row);
    }

    /**
     * Returns whether a group must not pass a record without receiving it. The acknowledgement proves that the record
     * existed, so no other consumer need have read it, unless it is already reported as missing from the log.
     */
    boolean isDeliverable(int row) {
        return isConsistent(row)
                || (records().isAcknowledgedOccurrence(row)
                        && !records().failed(row)
                        && !reportedRecords.missing(row)
                        && !hasViolation(row)
                        && !timeline().mayHaveBeenRecreated(records().invoked(row), EventIndex.NEVER));
    }

    /** Returns the index of a record's first read or, without one, of its acknowledgement. */
    long existedEvent(int row) {
        return records().wasRead(row) ? records().firstRead(row) : records().completed(row);
    }

    /** Returns what a gap shows about the offsets inside it. */
    Absence absence(int gap) {
        return Absence.inGap(history(), index().gaps(), gap);
    }

    /**
     * Returns whether a gap shows a skip and not a loss, even if the committed record is deleted before anyone reads it
     * again: the log still had the record afterwards. What the final read skips is lost to consumers in any case.
     */
    boolean wasOnlySkipped(int row, int gap) {
        return mayBeOnlySkipped(row)
                && finalRead()
                        .filter(read -> read.includes(index().gaps(), gap))
                        .isEmpty()
                && rules.cleanup().wasKept(row, absence(gap));
    }

    /** Returns whether {@link #wasOnlySkipped} can hold for any gap. */
    boolean mayBeOnlySkipped(int row) {
        return rules.cleanup().deletes()
                && evidence.committedEvent(row) != EventIndex.NEVER
                && !records().failed(row)
                && !hasViolation(row);
    }

    /** Returns whether a committed record was in the log until the cleanup policy or a request deleted it. */
    boolean wasDeleted(int row) {
        return reportedRecords.missing(row)
                && !reportedRecords.lost(row)
                && !hasViolation(row)
                && !records().failed(row)
                && evidence.committedEvent(row) != EventIndex.NEVER;
    }

    /** Rules on the compaction of a record that a read of a replica did not find. */
    public Ruling compaction(int row, int replica, long requestEvent, long readEvent) {
        return rules.cleanup().deletion(row, Absence.onReplica(replica, requestEvent, readEvent));
    }

    /**
     * Returns the {@link #firstUnexcused} committed record in a range of offsets past which a replica had moved its log
     * start offset before a read. A record that has a finding of its own does not count.
     */
    public Optional<RuledRecord> deletedTooEarly(long fromOffset, long toOffset, int replica, ReplicaOffsets read) {
        if (timeline().mayHaveBeenRecreated(EventIndex.NONE, read.event())) {
            return Optional.empty();
        }
        Absence absence = new Absence(OptionalInt.of(replica), read.requestEvent(), read.event(), false);
        return firstUnexcused(
                fromOffset,
                toOffset,
                row -> records().sent(row)
                        && evidence.committedEvent(row) != EventIndex.NEVER
                        && !hasViolation(row)
                        && !reportedRecords.lost(row),
                row -> rules.cleanup()
                        .deletion(row, absence)
                        .or(() -> losses().ofAnotherLog(row, read.requestEvent(), read.event()))
                        .or(() -> losses().ofRecordAt(records().offset(row)))
                        .or(() -> losses().ofRemoteSegment(records().invoked(row), read.event()))
                        .or(() -> replicaLosses()
                                .ofOutdatedReplica(replica, records().offset(row), read.requestEvent(), read.event())));
    }

    /**
     * Searches the matching records from {@code fromOffset} (inclusive) to {@code toOffset} (exclusive). Returns the
     * first whose ruling is forbidden, or else the first whose ruling is undecided; empty only if all are permitted.
     */
    public Optional<RuledRecord> firstUnexcused(
            long fromOffset, long toOffset, IntPredicate filter, IntFunction<Ruling> rule) {
        List<RuledRecord> undecided = new ArrayList<>(0);
        int forbidden = records().firstBetween(fromOffset, toOffset, row -> {
            if (!filter.test(row)) {
                return false;
            }
            Ruling ruling = rule.apply(row);
            if (undecided.isEmpty() && ruling.answer() == Ruling.Answer.UNDECIDED) {
                undecided.add(new RuledRecord(row, ruling, 1, records().offset(row)));
            }
            return ruling.isForbidden();
        });
        return forbidden == Records.NONE
                ? undecided.stream().findFirst()
                : Optional.of(new RuledRecord(
                        forbidden, Ruling.FORBIDDEN, 1, records().offset(forbidden)));
    }

    /**
     * Returns the {@link StrictestRuling} on the matching records from {@code fromOffset} (inclusive) to {@code
     * toOffset} (exclusive).
     */
    Optional<RuledRecord> strictest(long fromOffset, long toOffset, IntPredicate filter, IntFunction<Ruling> rule) {
        StrictestRuling strictest = new StrictestRuling(records(), reportedRecords(), rule);
        records().forEachBetween(fromOffset, toOffset, row -> {
            if (filter.test(row)) {
                strictest.add(row);
            }
        });
        return strictest.result();
    }

    /**
     * Rules on a reader that went on to a later offset without receiving a record in between.
     *
     * @param lostPosition the ruling on the reader's loss of its previous position
     */
    Ruling skip(int row, Supplier<Ruling> lostPosition, long toOffset, Absence absence) {
        return rules.cleanup()
                .deletion(row, absence)
                // A consumer resets its position only between polls.
                .or(() -> absence.hole() ? Ruling.FORBIDDEN : lostPosition.get())
                .or(() -> skipInAnotherLog(row, toOffset, absence));
    }

    /**
     * Rules on a reader that passed a record because it was reset to the start of a log that a truncation then
     * discarded. Such a position has no leader epoch, so the next leader cannot correct it (KIP-320).
     */
    Ruling resetInDiscardedLog(int row, long positionEvent, long detectedEvent) {
        long offset = records().offset(row);
        return positions()
                .ofDeletedOffset(
                        offset,
                        positionEvent,
                        detectedEvent,
                        event -> rules.cleanup().retention(offset, event));
    }

    /**
     * Rules on a reader that resumed at a lower offset.
     *
     * @param lostPosition the ruling on the reader's loss of its previous position
     */
    Ruling rewind(Ruling lostPosition, Rewind step) {
        return lostPosition.and(() -> positions().isPossible(step)
                ? lostPosition
                : toLogStart(lostPosition, step.offset(), Absence.by(step.detectedEvent())));
    }

    /**
     * Rules on a group that went to the end of the log because its position had been deleted.
     *
     * @param afterEvent index of an event that preceded the reset
     */
    Ruling resetToEnd(long position, long toOffset, long afterEvent, long detectedEvent) {
        return Ruling.permittedIf(
                        !contract().resetsToEarliest() && mayBeLogEnd(toOffset, afterEvent),
                        new Setting("auto.offset.reset", "latest", "the group's position may have been deleted"))
                .and(() -> rules.cleanup().retention(position, detectedEvent));
    }

    /** Returns whether the log may have ended at an offset after an event. */
    boolean mayBeLogEnd(long offset, long afterEvent) {
        int row = firstSeenAtOrBeyond(offset);
        return row == Records.NONE || seenEvent(row) >= afterEvent;
    }

    /** Rules on a reset that took a reader to an offset as the start of the log. All records below it must be gone. */
    Ruling toLogStart(Ruling reset, long offset, Absence absence) {
        return reset.and(
                () -> retainedBelow(offset, absence).map(RuledRecord::ruling).orElse(reset));
    }

    /** Returns the {@link #firstUnexcused} record below an offset at which a reader started. */
    Optional<RuledRecord> retainedBelow(long offset, Absence absence) {
        return firstUnexcused(0, offset, this::isConsistent, row -> skip(row, () -> Ruling.FORBIDDEN, offset, absence));
    }

    /**
     * Rules on a skip by a reader of another log than the record's. A truncation must have removed the record or the
     * one that the reader received, and the reader's log must have had a marker or a cleaned record at the skipped
     * offset.
     */
    private Ruling skipInAnotherLog(int row, long toOffset, Absence absence) {
        long detectedEvent = absence.toEvent();
        Ruling removal = losses().ofVisibleRecord(row, detectedEvent).or(() -> losses().ofRecordAt(toOffset));
        if (evidence.mayHaveInvisibleOffsets()) {
            return removal;
        }
        return removal.and(() -> rules.cleanup().ofAnother(row, absence))
                .or(() -> losses().ofRemoteSegment(records().invoked(row), detectedEvent));
    }

    /**
     * Returns whether a record can be used to check order: it was observed at a known offset of the current log, and
     * has no violation. With acks=0 a send succeeds before the write, so only a read counts.
     */
    boolean ordered(int row) {
        Records records = records();
        return records.sent(row)
                && !records.failed(row)
                && records.offset(row) != Event.UNKNOWN_OFFSET
                && seenEvent(row) != Records.NONE
                && !records.readTooEarly(row)
                && !reportedRecords.lost(row)
                && !reportedRecords.hasViolation(row);
    }

    /** Returns the index of the first event that showed a record in the log, or {@link Records#NONE}. */
    long seenEvent(int row) {
        return evidence.acks(row) == Acks.NONE && !records().ackedWithOffset(row)
                ? records().firstRead(row)
                : records().firstSeen(row);
    }

    /**
     * Returns the {@linkplain #ordered ordered} row at or beyond an offset that was seen first, or
     * {@link Records#NONE}. Call this only after all losses have been detected.
     */
    int firstSeenAtOrBeyond(long offset) {
        if (earliestSeen == null) {
            earliestSeen = new EarliestSeen(new RowsByOffset(records(), this::ordered), this::seenEvent);
        }
        return earliestSeen.atOrBeyond(offset);
    }

    public RecordValue value(int row) {
        return evidence.value(row);
    }

    /** Returns the value with the given id. */
    public RecordValue text(long id) {
        return history().value(id);
    }

    /** Describes an event, for example {@code event 40 at 3.204 s}. */
    public String at(long event) {
        return scope.history().times().describe(event);
    }

    /** Returns the names of the clients. */
    public ClientNames clients() {
        return history().clients();
    }

    /** Describes how a reader skipped the offsets of a gap. */
    String describeGap(int gap) {
        Gaps gaps = index().gaps();
        String reader = clients().consumer(gaps.process(gap));
        return switch (gaps.kind(gap)) {
            case WITHIN_POLL ->
                reader + " read offset " + gaps.from(gap) + " and then " + gaps.to(gap) + " within one poll ("
                        + at(gaps.completed(gap)) + ")";
            case BETWEEN_POLLS, BETWEEN_POLLS_OF_GROUP ->
                reader + " read offset " + gaps.from(gap) + " (event " + gaps.before(gap) + ") and then " + gaps.to(gap)
                        + " (" + at(gaps.completed(gap)) + ")";
            case FROM_BEGINNING ->
                reader + " read from the beginning, and the first offset it received was " + gaps.to(gap) + " ("
                        + at(gaps.completed(gap)) + ")";
        };
    }
}
