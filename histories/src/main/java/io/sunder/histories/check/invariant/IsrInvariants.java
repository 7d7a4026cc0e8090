package io.sunder.histories.check.invariant;

import static io.sunder.histories.check.invariant.FaultySteps.offsets;
import static io.sunder.histories.check.invariant.TracedPartition.joiners;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.invariant.RunFacts.Registration;
import io.sunder.histories.check.invariant.TracedPartition.Commit;
import io.sunder.histories.trace.AlterPartitionApi.Proposal;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Status;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The invariants on the replicas that join the ISR. A proposal proves nothing by itself, because the controller rejects
 * a stale one. So only committed states are checked.
 */
final class IsrInvariants {
    private record Request(TraceMessage message, Proposal proposal) {}

    /** A commit beyond the highest offset that a proposed member had fetched. */
    private record Overtaken(Commit commit, long fetchOffset) {}

    /**
     * A request that names a broker as a member. The controller accepts it only if both epochs are current.
     *
     * @param brokerEpoch {@link Long#MAX_VALUE} if the request has none, so that any registration matches
     */
    private record Nomination(TraceMessage message, int leaderEpoch, int partitionEpoch, long brokerEpoch) {
        static final Comparator<Nomination> BY_EPOCHS =
                Comparator.comparingInt(Nomination::partitionEpoch).thenComparingLong(Nomination::brokerEpoch);
    }

    /** A join under the registration of an earlier incarnation, which had this epoch. */
    private record UnregisteredJoin(Anomaly step, long brokerEpoch) {}

    private final TracedPartition partition;
    private final Map<Integer, Nomination> latestNominations = new HashMap<>();
    private final Map<Integer, Overtaken> overtaken = new HashMap<>();

    /** The latest fetch of each follower, if that says that its sender has no broker epoch yet. */
    private final Map<Integer, TraceMessage> unregisteredFetches = new HashMap<>();

    /** The members of the ISR that joined it before they had registered. */
    private final Map<Integer, UnregisteredJoin> unregisteredJoins = new TreeMap<>();

    private Optional<Request> request = Optional.empty();

    IsrInvariants(TracedPartition partition) {
        this.partition = partition;
    }

    /** Remembers the first request for a change, which is the faulty step if the change turns out to be wrong. */
    void onProposal(TraceMessage message, Proposal proposal) {
        for (int i = 0; i < proposal.isr().size(); i++) {
            long epoch =
                    i < proposal.brokerEpochs().size() ? proposal.brokerEpochs().get(i) : -1;
            var nomination = new Nomination(
                    message, proposal.leaderEpoch(), proposal.partitionEpoch(), epoch < 0 ? Long.MAX_VALUE : epoch);
            latestNominations.merge(proposal.isr().get(i), nomination, BinaryOperator.maxBy(Nomination.BY_EPOCHS));
        }
        if (proposal.partitionEpoch() != partition.partitionEpoch()) {
            return;
        }
        if (request.filter(earlier -> earlier.proposal.equals(proposal)).isEmpty()) {
            request = Optional.of(new Request(message, proposal));
        }
        // The leader need not have waited for the members of an earlier request, which may have been rejected.
        overtaken.clear();
    }

    void onLatestFetch(TraceMessage message, FetchApi.Request fetch) {
        if (RunFacts.hasBrokerEpochs(message) && fetch.brokerEpoch() < 0) {
            unregisteredFetches.put(fetch.replicaId(), message);
        } else {
            unregisteredFetches.remove(fetch.replicaId());
        }
    }

    /** Compares the members of a pending proposal with what is committed. Must precede each fetch that they send. */
    void watchProposal() {
        request.filter(pending -> pending.proposal.partitionEpoch() == partition.partitionEpoch())
                .ifPresent(pending -> partition
                        .leadership(pending.proposal.leaderEpoch(), pending.message.fromNode())
                        .ifPresent(leadership -> joiners(leadership.isr(), pending.proposal.isr())
                                .forEach(member -> watch(leadership, member))));
    }

    private void watch(LeaderTenure leadership, int member) {
        long fetchOffset = leadership.highestFetchOffset(member);
        Commit commit = partition.committed(leadership);
        // Without any fetch, the trace is incomplete: a leader proposes a follower only while it handles one.
        if (0 <= fetchOffset && fetchOffset < commit.offset()) {
            overtaken.putIfAbsent(member, new Overtaken(commit, fetchOffset));
        }
    }

    /** Checks a state before the partition applies it, at the first entry that shows it. */
    Optional<Anomaly> ofState(TraceEntry entry, List<Integer> isr) {
        watchProposal();
        unregisteredJoins.keySet().retainAll(isr);
        partition.latest().stream()
                .flatMap(leadership -> joiners(leadership.isr(), isr))
                .forEach(
                        member -> ofRegistration(entry, member).ifPresent(join -> unregisteredJoins.put(member, join)));
        Optional<Anomaly> broken = partition.latest().stream()
                .flatMap(leadership -> joiners(leadership.isr(), isr)
                        .flatMap(member -> ofIncarnation(leadership, entry, member)
                                .or(() -> ofPrefix(leadership, entry, member))
                                .or(() -> ofFetches(leadership, entry, member))
                                .stream()))
                .findFirst();
        overtaken.clear();
        return broken;
    }

    /**
     * A follower joins only when it has reached both the high watermark and the start of the leader's epoch
     * (KAFKA-7128). From the proposal on, the high watermark waits for it (KIP-497;
     * {@code LeaderCandidateCompletenessProperty} in the TLA+ specification of KIP-966).
     */
    private Optional<Anomaly> ofPrefix(LeaderTenure leadership, TraceEntry entry, int member) {
        Commit commit = partition.committed(leadership);
        TracedReplica replica = partition.replica(member);
        long commonOffset = replica.log().commonEndOffset(commit.leadership().log());
        if (Math.max(commonOffset, leadership.acknowledgedOffset(member)) >= commit.offset()) {
            return Optional.empty();
        }
        String author =
                proposalOf(member).isPresent() ? "broker " + leadership.leader().id() : "the controller";
        String diverged = replica.lastFetch().offset() > commonOffset ? ", because its log had diverged" : "";
        return Optional.of(FaultySteps.at(
                        proposalOf(member).orElse(entry),
                        AnomalyKind.PREMATURE_ISR_JOIN,
                        partition,
                        author + " added broker " + member + " to the ISR of "
                                + partition.name() + ", although it lacked the committed "
                                + offsets(commonOffset, commit.offset()) + diverged,
                        entry.sequence(),
                        commit.sequence(),
                        replica.lastFetch().sequence())
                .at(commonOffset, commit.offset() - 1));
    }

    /**
     * The same rule, by the member's fetches instead of its log: the leader was wrong even if the missing records have
     * arrived before the controller commits the join.
     */
    private Optional<Anomaly> ofFetches(LeaderTenure leadership, TraceEntry entry, int member) {
        return Optional.ofNullable(overtaken.get(member))
                .map(found -> FaultySteps.at(
                                proposalOf(member).orElse(entry),
                                AnomalyKind.PREMATURE_ISR_JOIN,
                                partition,
                                "broker " + leadership.leader().id() + " added broker " + member + " to the ISR of "
                                        + partition.name() + ", although it had not confirmed the committed "
                                        + offsets(found.fetchOffset, found.commit.offset())
                                        + " while the request was pending",
                                entry.sequence(),
                                found.commit.sequence())
                        .at(found.fetchOffset, found.commit.offset() - 1));
    }

    /** The fetches of an earlier incarnation do not qualify a broker, which may have lost its disk (KIP-903). */
    private Optional<Anomaly> ofIncarnation(LeaderTenure leadership, TraceEntry entry, int member) {
        long required = Math.min(
                leadership.acknowledgedOffset(member),
                partition.committed(leadership).offset());
        return partition
                .run()
                .registration(member)
                .filter(broker ->
                        leadership.acknowledgedOffset(member, broker.state().brokerEpoch()) < required)
                .map(broker -> ineligible(
                        entry, member, broker, "it had restarted since it caught up, and had not caught up again"));
    }

    /**
     * Under the registration of its earlier incarnation, a broker counts as in sync, but cannot lead (KIP-903). Its
     * join is harmless if it registers in time, since it has the records. It is a violation once the partition needs a
     * leader and has none. Must follow {@link #ofState}.
     */
    Optional<Anomaly> ofLeader(int leader) {
        unregisteredJoins
                .entrySet()
                .removeIf(join -> partition
                        .run()
                        .registration(join.getKey())
                        .filter(broker -> broker.state().brokerEpoch() == join.getValue().brokerEpoch)
                        .isEmpty());
        if (leader >= 0) {
            return Optional.empty();
        }
        Optional<Anomaly> first =
                unregisteredJoins.values().stream().map(UnregisteredJoin::step).findFirst();
        unregisteredJoins.clear();
        return first;
    }

    private Optional<UnregisteredJoin> ofRegistration(TraceEntry entry, int member) {
        TraceMessage fetch = unregisteredFetches.get(member);
        Nomination nomination = latestNominations.get(member);
        if (fetch == null || nomination == null || nomination.brokerEpoch != Long.MAX_VALUE) {
            return Optional.empty();
        }
        return partition
                .run()
                .registration(member)
                .filter(broker ->
                        partition.run().hasRestarted(member, broker.eventsBefore(), nomination.message.eventsBefore()))
                .map(broker -> new UnregisteredJoin(
                        FaultySteps.at(
                                entry,
                                AnomalyKind.UNREGISTERED_ISR_JOIN,
                                partition,
                                "broker " + member + " joined the ISR of " + partition.name()
                                        + " after a restart, before it had registered again; the partition then had no leader",
                                broker.sequence(),
                                fetch.sequence(),
                                nomination.message.sequence()),
                        broker.state().brokerEpoch()));
    }

    /** A fenced broker, or one that shuts down, does not join (KIP-841). Only the metadata log gives that order. */
    Optional<Anomaly> ofLoggedState(MetadataChange change, MetadataChange.Partition state) {
        return joiners(partition.logged().isr(), state.isr())
                .flatMap(member -> partition.run().registration(member).stream())
                .filter(broker -> broker.state().status() != Status.ACTIVE)
                .map(broker -> ineligible(change, broker.state().broker(), broker, broker.whyInactive()))
                .findFirst();
    }

    /**
     * Within a leader epoch, only a request adds a member. It must be based on the state that it replaces (KIP-497),
     * and on the member's current registration (KIP-903). Must be called before the partition applies the record.
     */
    Optional<Anomaly> ofStaleRequest(MetadataChange change, MetadataChange.Partition state) {
        MetadataChange.Partition before = partition.logged();
        return joiners(before.isr(), state.isr())
                .filter(member -> state.leaderEpoch() == before.leaderEpoch())
                .flatMap(member -> Optional.ofNullable(latestNominations.get(member))
                        .filter(latest -> latest.leaderEpoch == before.leaderEpoch())
                        .flatMap(latest -> staleness(latest, member, before.partitionEpoch())
                                .map(reason -> FaultySteps.at(
                                        change,
                                        AnomalyKind.INELIGIBLE_ISR_JOIN,
                                        partition,
                                        "the controller added broker " + member + " to the ISR of " + partition.name()
                                                + ", although the request " + reason,
                                        latest.message.sequence())))
                        .stream())
                .findFirst();
    }

    private Optional<String> staleness(Nomination latest, int member, int partitionEpoch) {
        if (latest.partitionEpoch < partitionEpoch) {
            return Optional.of("had the partition epoch " + latest.partitionEpoch + " instead of " + partitionEpoch);
        }
        return partition
                .run()
                .registration(member)
                .map(broker -> broker.state().brokerEpoch())
                .filter(current -> latest.partitionEpoch == partitionEpoch && latest.brokerEpoch < current)
                .map(current -> "had its broker epoch " + latest.brokerEpoch + " instead of " + current);
    }

    private Anomaly ineligible(TraceEntry entry, int member, Registration broker, String reason) {
        return FaultySteps.at(
                entry,
                AnomalyKind.INELIGIBLE_ISR_JOIN,
                partition,
                "the controller added broker " + member + " to the ISR of " + partition.name() + ", although " + reason,
                broker.sequence(),
                proposalOf(member).map(TraceEntry::sequence).orElse(-1L));
    }

    private Optional<TraceEntry> proposalOf(int member) {
        return request.filter(found -> found.proposal.isr().contains(member))
                .filter(found ->
                        found.proposal.partitionEpoch() >= partition.logged().partitionEpoch())
                .map(Request::message);
    }
}
