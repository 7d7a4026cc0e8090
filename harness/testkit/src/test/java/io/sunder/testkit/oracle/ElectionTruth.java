package io.sunder.testkit.oracle;

import static io.sunder.testkit.oracle.LogEntry.NEVER;

import io.sunder.testkit.oracle.ClientOperations.InjectedFault;
import io.sunder.testkit.oracle.ControllerDecisions.IsrState;
import io.sunder.testkit.oracle.LogEntry.Holding;
import io.sunder.testkit.oracle.LogEntry.Removal;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when an entry was committed, which leaders lost it, and whether they were permitted to. The sources are
 * "Replication" in Kafka's design documentation, and KIP-966.
 */
final class ElectionTruth {
    /** The period in which the controller had one broker as the leader. */
    private record Reign(IsrState before, IsrState first, long untilNanos) {
        int leader() {
            return first.leader();
        }

        long nanos() {
            return first.nanos();
        }

        Culprit asCulprit() {
            return new Culprit.ElectedWithout(leader(), first.epoch());
        }
    }

    private final String partition;
    private final ControllerDecisions metadata;
    private final Collection<InjectedFault> faults;
    private final List<IsrState> states;
    private final List<Reign> reigns = new ArrayList<>();

    ElectionTruth(String partition, ControllerDecisions metadata, Collection<InjectedFault> faults) {
        this.partition = partition;
        this.metadata = metadata;
        this.faults = faults;
        this.states = metadata.states(partition);
        for (int i = 0; i < states.size(); i++) {
            IsrState state = states.get(i);
            IsrState before = states.get(Math.max(0, i - 1));
            if (state.leader() != ControllerDecisions.NO_LEADER && (i == 0 || state.epoch() != before.epoch())) {
                long until = states.stream()
                        .filter(later -> later.epoch() > state.epoch())
                        .mapToLong(IsrState::nanos)
                        .min()
                        .orElse(NEVER);
                reigns.add(new Reign(before, state, until));
            }
        }
    }

    int finalLeader() {
        return reigns.getLast().leader();
    }

    /**
     * A fault without a witness has ended a broker's process only if the broker registers again before its next crash.
     */
    private boolean crashed(int node, InjectedFault fault) {
        long registeredNanos = metadata.registeredAfter(node, fault.beginNanos());
        return fault.crashes(node)
                && (fault.witnessed()
                        || (registeredNanos != NEVER
                                && faults.stream()
                                        .noneMatch(other -> other.witnessed()
                                                && other.crashes(node)
                                                && fault.beginNanos() < other.beginNanos()
                                                && other.beginNanos() < registeredNanos)));
    }

    /** Returns the fault that has ended a broker's process, if the broker has not registered again by a time. */
    Optional<InjectedFault> downBy(int node, long nanos) {
        return faults.stream()
                .filter(fault -> crashed(node, fault) && fault.beginNanos() <= nanos)
                .filter(fault -> nanos < metadata.registeredAfter(node, fault.beginNanos()))
                .findFirst();
    }

    /**
     * Returns the first time at which the whole ISR, and {@code min.insync.replicas} replicas, had received an entry.
     * The last ISR of an epoch stays in force, because its leader may not know of its successor.
     */
    long committedNanos(LogEntry entry) {
        long enoughNanos = metadata.replicas(partition).stream()
                .mapToLong(entry::firstHeldNanos)
                .sorted()
                .skip(minIsr(entry.writtenNanos, NEVER) - 1L)
                .findFirst()
                .orElseThrow();
        long first = NEVER;
        for (int i = 0; i < states.size(); i++) {
            IsrState state = states.get(i);
            if (state.leader() != ControllerDecisions.NO_LEADER && state.epoch() >= entry.content.epoch()) {
                long nanos = state.isr().stream()
                        .mapToLong(entry::firstHeldNanos)
                        .reduce(Math.max(state.nanos(), enoughNanos), Math::max);
                boolean replaced = i + 1 < states.size()
                        && states.get(i + 1).epoch() == state.epoch()
                        && states.get(i + 1).nanos() < nanos;
                first = replaced ? first : Math.min(first, nanos);
            }
        }
        return first;
    }

    private int minIsr(long fromNanos, long toNanos) {
        return metadata.setting(partition, "min.insync.replicas", "1", fromNanos, toNanos).stream()
                .mapToInt(Integer::parseInt)
                .reduce(metadata.replicas(partition).size(), Math::min);
    }

    /** Records each time that the entry left the log of the partition's leader, other than by a permitted cleanup. */
    void markLosses(LogEntry entry, Set<Integer> epochsWithWrites) {
        boolean present = true;
        boolean undecided = true;
        for (Reign reign : reigns) {
            if (reign.first.epoch() < entry.content.epoch()) {
                continue;
            }
            boolean held = reign.first.epoch() == entry.content.epoch() || holds(reign, entry);
            if (present && !held && entry.cleanupBy(reign.nanos()).isEmpty()) {
                entry.losses.add(new Removal(reign.nanos(), rule(reign, entry)));
            } else if (present && held) {
                markDroppedByLeader(reign, entry);
            }
            if (undecided && !held) {
                entry.elections.add(reign.asCulprit());
            }
            undecided = held || (undecided && mayNotHaveServed(reign, epochsWithWrites));
            present = held;
        }
    }

    /** A leader that has written nothing may never have learned of its election, and then its successor decides. */
    private boolean mayNotHaveServed(Reign reign, Set<Integer> epochsWithWrites) {
        return downBy(reign.leader(), reign.nanos()).isPresent() || !epochsWithWrites.contains(reign.first.epoch());
    }

    /**
     * Records when a log branched off at or below a cleaned entry. That loses no record, but the position of a consumer
     * that had read it. The branch shows in the first write of a later leader, or in the final log end offset.
     */
    void markBranch(LogEntry entry, LogTree tree) {
        int epoch = tree.between(-1, entry.offset() + 1).stream()
                .mapToInt(other -> other.content.epoch())
                .filter(later -> later > entry.content.epoch())
                .min()
                .orElse(tree.endOffset(finalLeader()) <= entry.offset() ? Integer.MAX_VALUE : -1);
        List<Reign> possible = reigns.stream()
                .filter(reign -> entry.cleanupBy(reign.nanos()).isPresent())
                .filter(reign -> entry.content.epoch() < reign.first.epoch() && reign.first.epoch() <= epoch)
                .toList();
        possible.forEach(reign -> entry.elections.add(reign.asCulprit()));
        entry.branch = possible.stream()
                .map(reign -> new Removal(reign.nanos(), rule(reign, entry)))
                .min(Comparator.comparing(removal -> removal.truth().isForbidden()));
    }

    /**
     * The controller can elect a broker that has just crashed. It never serves, so what its disk has lost does not
     * count yet. And a broker fetches from the old leader until it learns of its own election.
     */
    private boolean holds(Reign reign, LogEntry entry) {
        long nanos = downBy(reign.leader(), reign.nanos())
                .map(crash -> crash.beginNanos() - 1)
                .orElse(reign.nanos());
        long receivedNanos = entry.firstHeldNanos(reign.leader());
        return entry.isHeld(reign.leader(), nanos)
                || (receivedNanos > nanos
                        && receivedNanos != NEVER
                        && reigns.stream()
                                .filter(later -> later.nanos() > reign.nanos() && later.nanos() < receivedNanos)
                                .noneMatch(later -> entry.firstHeldNanos(later.leader()) < receivedNanos));
    }

    private void markDroppedByLeader(Reign reign, LogEntry entry) {
        for (Holding held : entry.holdings) {
            long nanos = held.untilNanos();
            if (held.node() == reign.leader()
                    && reign.nanos() < nanos
                    && nanos < reign.untilNanos
                    && downBy(held.node(), nanos).isEmpty()
                    && entry.cleanupBy(nanos).isEmpty()) {
                entry.losses.add(new Removal(
                        nanos,
                        Truth.forbidden(
                                "leader " + held.node() + " removed " + entry + " in epoch " + reign.first.epoch())));
            }
        }
    }

    private Truth rule(Reign reign, LogEntry entry) {
        int leader = reign.leader();
        String facts = "broker " + leader + " was elected in epoch " + reign.first.epoch() + " without " + entry
                + ", after the ISR " + reign.before.isr() + " and the ELR " + reign.before.elr();
        long restoredNanos = reigns.stream()
                .filter(later -> later.first.epoch() > reign.first.epoch() && holds(later, entry))
                .mapToLong(Reign::nanos)
                .min()
                .orElse(NEVER);
        boolean promised = entry.promisedNanos < restoredNanos;
        boolean candidate = reign.before.candidates().contains(leader);
        boolean received = entry.firstHeldNanos(leader) < reign.nanos();
        Optional<Mechanism> damage = damage(reign, entry);
        if (promised && entry.promisedNanos < entry.committedNanos) {
            return Truth.forbidden(facts + "; a client saw it before the ISR had it");
        }
        // A replica may join the ISR without a record that the others have, as long as no client has been promised it.
        if (!promised && (entry.committedNanos >= restoredNanos || (candidate && !received))) {
            return leader == entry.author && damage.isEmpty()
                    ? Truth.forbidden(facts + "; it had written it, and no fault permits its loss")
                    : new Truth(Mechanism.UNCOMMITTED, facts);
        }
        if (!candidate && mayBeUnclean(reign)) {
            return new Truth(damage.orElse(Mechanism.UNCLEAN_ELECTION), facts);
        }
        return damage.filter(_ -> noOtherCandidate(reign))
                .map(mechanism -> new Truth(mechanism, facts))
                .orElse(Truth.forbidden(facts + "; no setting or fault permits that"));
    }

    private boolean mayBeUnclean(Reign reign) {
        return metadata.setting(partition, "unclean.leader.election.enable", "false", reign.nanos() - 1, reign.nanos())
                        .contains("true")
                || faults.stream()
                        .anyMatch(fault -> fault.beginNanos() <= reign.nanos()
                                && reign.nanos() <= fault.endNanos()
                                && fault.effect("unclean-election")
                                        .valueStream()
                                        .anyMatch(name -> name.asString().equals(partition)));
    }

    /**
     * Returns the kind of a fault that was entitled to take the entry from the new leader's disk since it was in sync.
     */
    private Optional<Mechanism> damage(Reign reign, LogEntry entry) {
        return crashesSinceInSync(reign.leader(), reign).stream()
                .filter(fault -> entry.firstHeldNanos(reign.leader()) <= fault.beginNanos())
                .flatMap(fault -> destruction(fault, entry).stream())
                .findFirst();
    }

    private Optional<Mechanism> destruction(InjectedFault fault, LogEntry entry) {
        boolean flushed =
                metadata.setting(partition, "flush.messages", "never", entry.writtenNanos, fault.beginNanos()).stream()
                                .allMatch("1"::equals)
                        && (entry.acknowledged || entry.promisedNanos < fault.beginNanos());
        return switch (fault.kind()) {
            case "wipe" -> Optional.of(Mechanism.WIPED_DISK);
            case "lose-unflushed" -> Optional.of(Mechanism.POWER_FAILURE); // it truncates to the last checkpoint
            case "power-loss" -> flushed ? Optional.empty() : Optional.of(Mechanism.POWER_FAILURE);
            default -> Optional.empty();
        };
    }

    /**
     * Without KIP-966, the last member of the ISR is trusted. With it, {@code min.insync.replicas} brokers must fail.
     */
    private boolean noOtherCandidate(Reign reign) {
        List<Integer> failed = metadata.replicas(partition).stream()
                .filter(node -> !crashesSinceInSync(node, reign).isEmpty())
                .toList();
        return failed.containsAll(reign.before.candidates())
                && failed.size() >= (metadata.hasEligibleLeaders() ? minIsr(reign.nanos(), reign.nanos()) : 1);
    }

    /** Returns a broker's crashes before an election, since it last joined the ISR or was elected while it ran. */
    private List<InjectedFault> crashesSinceInSync(int node, Reign reign) {
        long inSyncNanos = 0;
        for (int i = 1; i < states.indexOf(reign.first); i++) {
            IsrState state = states.get(i);
            IsrState before = states.get(i - 1);
            boolean joined = (state.isr().contains(node) && !before.isr().contains(node))
                    || (state.leader() == node && before.leader() != node);
            inSyncNanos = joined && downBy(node, state.nanos()).isEmpty() ? state.nanos() : inSyncNanos;
        }
        long since = inSyncNanos;
        return faults.stream()
                .filter(fault ->
                        crashed(node, fault) && since < fault.beginNanos() && fault.beginNanos() < reign.nanos())
                .toList();
    }
}
