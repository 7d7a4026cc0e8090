package io.sunder.testkit.oracle;

import static io.sunder.testkit.oracle.LogEntry.NEVER;

import io.sunder.testkit.oracle.ClientOperations.Ack;
import io.sunder.testkit.oracle.ClientOperations.Receipt;
import io.sunder.testkit.oracle.ClientOperations.Succession;
import io.sunder.testkit.oracle.LogEntry.Kind;
import io.sunder.testkit.oracle.RunTruth.ConsumerStep;
import io.sunder.testkit.oracle.RunTruth.RecordFate;
import io.sunder.testkit.oracle.RunTruth.Survival;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules on the records of one partition, and on the steps of its consumers. */
final class PartitionTruth {
    private static final long END = NEVER - 1;

    private final String partition;
    private final LogTree tree;
    private final ElectionTruth elections;
    private final Map<Long, Ack> acks = new HashMap<>();
    private final SortedSet<Long> values = new TreeSet<>();

    /** The values that a consumer passed without permission. */
    private final Map<Long, Truth> withheld = new HashMap<>();

    private final List<ConsumerStep> steps = new ArrayList<>();

    PartitionTruth(
            String partition, LogTree tree, ControllerDecisions metadata, ClientOperations clients, LogStarts starts) {
        this.partition = partition;
        this.tree = tree;
        this.elections = new ElectionTruth(partition, metadata, clients.faults());
        tree.entries().forEach(entry -> entry.committedNanos = elections.committedNanos(entry));
        extendToPrefixes();
        clients.acks.stream().filter(ack -> ack.partition().equals(partition)).forEach(this::acknowledged);
        clients.receipts.stream()
                .filter(read -> read.partition().equals(partition))
                .forEach(this::received);
        extendToPrefixes();
        CleanupTruth cleanup = new CleanupTruth(partition, tree, metadata, starts);
        clients.faults().forEach(cleanup::markDeleted);
        // A restarted broker cleans its log before it has registered.
        tree.drops().stream()
                .filter(drop -> elections
                        .downBy(drop.node(), drop.nanos())
                        .filter(crash -> drop.nanos() <= crash.endNanos())
                        .isEmpty())
                .forEach(cleanup::markCleaned);
        Set<Integer> epochs =
                tree.entries().stream().map(entry -> entry.content.epoch()).collect(Collectors.toSet());
        tree.entries().forEach(entry -> elections.markLosses(entry, epochs));
        tree.entries().forEach(cleanup::markExpired);
        tree.entries().forEach(entry -> elections.markBranch(entry, tree));
        clients.successions.stream()
                .filter(step -> step.partition().equals(partition))
                .forEach(this::judge);
    }

    /** What holds for an entry also holds for those before it in its log. */
    private void extendToPrefixes() {
        List<LogEntry> newestFirst = new ArrayList<>(tree.entries());
        Collections.reverse(newestFirst);
        for (LogEntry entry : newestFirst) {
            entry.parent.ifPresent(parent -> {
                parent.committedNanos = Math.min(parent.committedNanos, entry.committedNanos);
                parent.promisedNanos = Math.min(parent.promisedNanos, entry.promisedNanos);
            });
        }
    }

    private void acknowledged(Ack ack) {
        acks.put(ack.value(), ack);
        values.add(ack.value());
        tree.find(ack.offset(), ack.value(), ack.acks().equals("0") ? NEVER : ack.nanos())
                .ifPresent(entry -> {
                    entry.acknowledged = true;
                    entry.promisedNanos =
                            Math.min(entry.promisedNanos, ack.acks().equals("all") ? ack.nanos() : NEVER);
                });
    }

    private void received(Receipt receipt) {
        LogEntry entry = entry(receipt);
        values.add(receipt.value());
        entry.read = true;
        entry.promisedNanos = Math.min(entry.promisedNanos, receipt.nanos());
    }

    private LogEntry entry(Receipt receipt) {
        return tree.find(receipt.offset(), receipt.value(), receipt.nanos())
                .orElseThrow(() -> new IllegalStateException("no replica ever had " + receipt));
    }

    /** Returns whether a replica ends with an entry where the final leader has another, or has skipped an entry. */
    boolean diverged(List<Integer> replicas) {
        return tree.entries().stream()
                .anyMatch(entry -> replicas.stream()
                        .anyMatch(node -> differs(entry, node) || startsTooLate(entry, node, replicas)));
    }

    private boolean differs(LogEntry entry, int node) {
        return entry.isHeld(elections.finalLeader(), END)
                && tree.between(entry.offset() - 1, entry.offset() + 1).stream()
                        .anyMatch(other -> !other.equals(entry) && other.isHeld(node, END));
    }

    /** Returns whether a replica went on from its own discarded entry to this one, and lacks the entry before. */
    private boolean startsTooLate(LogEntry entry, int node, List<Integer> replicas) {
        return entry.holdings.stream()
                .filter(held -> held.node() == node)
                .anyMatch(held -> entry.parent
                        .filter(parent -> !parent.isHeld(node, held.fromNanos()))
                        .filter(parent -> replicas.stream().anyMatch(other -> parent.isHeld(other, held.fromNanos())))
                        .filter(parent -> tree.between(parent.offset() - 1, entry.offset()).stream()
                                .anyMatch(rival ->
                                        !rival.equals(parent) && rival.firstHeldNanos(node) < held.fromNanos()))
                        .isPresent());
    }

    List<ConsumerStep> steps() {
        return steps;
    }

    /** Returns the fate of each value that was acknowledged or read. */
    List<RecordFate> records() {
        return values.stream().map(this::fate).toList();
    }

    private RecordFate fate(long value) {
        List<LogEntry> copies = tree.copiesOf(value);
        List<LogEntry> seen =
                copies.stream().filter(copy -> copy.acknowledged || copy.read).toList();
        Stream<Truth> removals = seen.isEmpty()
                ? Stream.of(unwritten(acks.get(value)))
                : seen.stream().flatMap(this::removals);
        Optional<Truth> truth = Truth.strictest(Stream.concat(removals, Stream.ofNullable(withheld.get(value))));
        Survival survival = copies.stream()
                .map(this::survival)
                .min(Comparator.naturalOrder())
                .orElse(Survival.LOST);
        if (survival == Survival.LOST && acks.containsKey(value) && isObscured(acks.get(value))) {
            survival = Survival.CLEANED_OR_LOST;
        }
        List<Culprit> culprits = seen.stream()
                .flatMap(copy -> Stream.concat(Stream.of(copy), copy.markers(Kind.COMMIT).stream()))
                .flatMap(LogEntry::culprits)
                .toList();
        return new RecordFate(partition, value, acks.containsKey(value), survival, truth, culprits);
    }

    /**
     * Returns whether a record may seem cleaned: no consumer read the entry that took its offset, or that offset is
     * unknown.
     */
    private boolean isObscured(Ack ack) {
        return tree.entries().stream().anyMatch(entry -> entry.cleanup.isPresent())
                && (ack.offset() < 0
                        || tree.between(ack.offset() - 1, ack.offset() + 1).stream()
                                .anyMatch(rival -> !rival.read && (rival.cleanup.isPresent() || !rival.acknowledged)));
    }

    private static Truth unwritten(Ack ack) {
        return new Truth(
                ack.acks().equals("0") ? Mechanism.UNCOMMITTED : Mechanism.FORBIDDEN, "no replica ever had " + ack);
    }

    private Stream<Truth> removals(LogEntry entry) {
        return Stream.of(entry.lossBy(END), lostCommit(entry, END), entry.cleanupBy(END))
                .flatMap(Optional::stream);
    }

    /** A committed transaction loses its records if its marker is lost, or is an abort marker. */
    private static Optional<Truth> lostCommit(LogEntry entry, long nanos) {
        List<LogEntry> commits = entry.markers(Kind.COMMIT);
        if (commits.isEmpty() && entry.acknowledged && !entry.markers.isEmpty() && entry.losses.isEmpty()) {
            return Optional.of(
                    Truth.forbidden("the transaction of " + entry + " was committed, but has an abort marker"));
        }
        return Truth.strictest(commits.stream().flatMap(commit -> commit.lossBy(nanos).stream()));
    }

    private Survival survival(LogEntry entry) {
        int leader = elections.finalLeader();
        if (entry.cleanup.isPresent()) {
            boolean truncated = !entry.losses.isEmpty()
                    || lostCommit(entry, END).isPresent()
                    || entry.offset() >= tree.endOffset(leader)
                    || tree.between(entry.offset() - 1, entry.offset() + 1).size() > 1;
            return truncated ? Survival.CLEANED_OR_LOST : Survival.CLEANED;
        }
        boolean aborted = entry.markers(Kind.ABORT).stream().anyMatch(abort -> abort.isHeld(leader, END));
        return entry.isHeld(leader, END) && !aborted ? Survival.KEPT : Survival.LOST;
    }

    private void judge(Succession step) {
        long from = step.from().map(Receipt::offset).orElseGet(() -> beforeDiscardedStart(step));
        long to = step.to().map(Receipt::offset).orElse(from);
        Optional<Truth> mixed = to <= from ? Optional.empty() : mixedBranches(step);
        Optional<Truth> truth = to <= from
                ? rewind(step)
                : skip(from, entry(step.to().orElseThrow()), step.nanos()).map(mixed::orElse);
        if (to > from) {
            LogEntry next = entry(step.to().orElseThrow());
            mixed.ifPresent(found -> passed(from, next)
                    .filter(passed -> passed.isHeld(next.author, next.writtenNanos))
                    .forEach(passed -> withheld.put(passed.content.value(), found)));
            withhold(from, next, step.nanos());
        }
        List<Culprit> culprits = to <= from && step.from().isPresent()
                ? culprits(entry(step.from().get()))
                : List.of();
        truth.ifPresent(found -> steps.add(new ConsumerStep(partition, step.event(), from, to, found, culprits)));
    }

    /** A consumer's position lies behind its last record, and may lie behind later markers and aborted records. */
    private List<Culprit> culprits(LogEntry last) {
        Stream<LogEntry> invisible =
                tree.between(last.offset(), Long.MAX_VALUE).stream().filter(later -> later.visibleNanos() == NEVER);
        return Stream.concat(last.culprits(), invisible.flatMap(later -> later.elections.stream()))
                .distinct()
                .toList();
    }

    /**
     * A consumer may have learned its first offset from a log that an election then discarded. Returns -1 otherwise.
     */
    private long beforeDiscardedStart(Succession step) {
        return tree.between(-1, step.to().orElseThrow().offset()).stream()
                .filter(entry -> entry.cleanupBy(step.nanos())
                        .filter(truth -> truth.mechanism() != Mechanism.COMPACTION)
                        .isPresent())
                .filter(entry -> entry.truncationBy(step.assignedNanos()).isEmpty())
                .filter(entry -> entry.truncationBy(step.nanos())
                        .filter(truth -> !truth.isForbidden())
                        .isPresent())
                .mapToLong(LogEntry::offset)
                .max()
                .orElse(-1);
    }

    /** No loss and no cleanup lets the leader epoch fall within one log (KIP-101). */
    private Optional<Truth> mixedBranches(Succession step) {
        LogEntry next = entry(step.to().orElseThrow());
        int leader = elections.finalLeader();
        return step.from()
                .map(this::entry)
                .filter(last -> last.content.epoch() > next.content.epoch()
                        && last.isHeld(leader, END)
                        && next.isHeld(leader, END))
                .map(last -> Truth.forbidden("the final log has " + last + " before " + next));
    }

    /**
     * A consumer may go back if its last record was lost, to the point at which the logs diverge (KIP-320) or to the
     * start of the log. Its position may also lie behind markers and aborted records that were lost.
     */
    private Optional<Truth> rewind(Succession step) {
        LogEntry last = entry(step.from().orElseThrow());
        if (step.to().isEmpty()) {
            return last.truncationBy(step.nanos())
                    .or(() -> tree.between(last.offset(), Long.MAX_VALUE).stream()
                            .filter(later -> later.visibleNanos() == NEVER)
                            .flatMap(later -> later.truncationBy(step.nanos()).stream())
                            .findFirst())
                    .or(() -> Optional.of(Truth.forbidden("the leader still had " + last)));
        }
        LogEntry next = entry(step.to().get());
        Optional<Truth> loss = last.truncationBy(step.nanos());
        if (loss.isEmpty()) {
            return Optional.of(Truth.forbidden("the leader still had " + last));
        }
        boolean diverged = tree.between(-1, next.offset() + 1).stream()
                .flatMap(entry -> Stream.concat(entry.losses.stream(), entry.branch.stream()))
                .anyMatch(removal -> last.writtenNanos < removal.nanos() && removal.nanos() <= step.nanos());
        boolean ofOtherBranch = !next.isHeld(last.author, last.writtenNanos);
        boolean atStart =
                skip(-1, next, step.nanos()).filter(Truth::isForbidden).isEmpty();
        return diverged || ofOtherBranch || atStart
                ? loss
                : Optional.of(Truth.forbidden("both logs have " + next + " and records before it"));
    }

    /** Returns the strictest ruling on the records that a consumer passed; empty if no client knows of any. */
    private Optional<Truth> skip(long fromOffset, LogEntry next, long nanos) {
        return Truth.strictest(passed(fromOffset, next).map(passed -> passing(passed, next, nanos)));
    }

    private void withhold(long fromOffset, LogEntry next, long nanos) {
        passed(fromOffset, next).forEach(passed -> {
            Truth truth = passing(passed, next, nanos);
            if (truth.isForbidden()) {
                withheld.putIfAbsent(passed.content.value(), truth);
            }
        });
    }

    private Stream<LogEntry> passed(long fromOffset, LogEntry next) {
        return tree.between(fromOffset, next.offset()).stream()
                .filter(passed -> (passed.acknowledged || passed.read) && passed.visibleNanos() != NEVER)
                // In the reader's log it may have been aborted, although another branch commits it.
                .filter(passed -> passed.markers(Kind.ABORT).stream()
                        .noneMatch(abort -> abort.writtenNanos < passed.visibleNanos()));
    }

    private static Truth passing(LogEntry passed, LogEntry next, long nanos) {
        Optional<Truth> cleanup = passed.cleanupBy(nanos).filter(_ -> passed.replacedNanos <= nanos);
        Stream<Optional<Truth>> branches = passed.isHeld(next.author, next.writtenNanos)
                ? Stream.of(passed.lossBy(nanos).filter(Truth::isForbidden))
                : Stream.of(passed.lossBy(nanos), next.truncationBy(NEVER));
        return Truth.mostLenient(Stream.concat(Stream.of(cleanup, lostCommit(passed, nanos)), branches)
                        .flatMap(Optional::stream))
                .orElseGet(() -> Truth.forbidden("nothing had removed " + passed + " from the log of " + next));
    }
}
