package io.sunder.histories.check.invariant;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.LossyElections;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The facts that all partitions share: the faults and contracts of the history, and the brokers in the metadata. */
final class RunFacts {
    /** The registration of a broker, with the sequence number of its last change and the events before that. */
    record Registration(MetadataChange.Broker state, long sequence, long eventsBefore) {
        /** Describes the status of a broker that is not active, as a clause. */
        String whyInactive() {
            return state.status() == MetadataChange.Status.SHUTTING_DOWN ? "it was shutting down" : "it was fenced";
        }
    }

    private static final int FIRST_FETCH_VERSION_WITH_BROKER_EPOCH = 15;

    private final HistoryIndex history;
    private final Map<Integer, Registration> brokers = new HashMap<>();

    private final OptionalLong simulatedLagTimeNanos;
    private final Map<String, Optional<ContractTimeline>> contracts = new HashMap<>();
    private final Set<String> tieredTopics = new HashSet<>();

    RunFacts(HistoryIndex history) {
        this.history = history;
        this.simulatedLagTimeNanos = history.header()
                .flatMap(HistoryHeader::provenance)
                .filter(Provenance::simulated)
                .map(_ -> history.replicaLagTimeNanos())
                .orElse(OptionalLong.empty());
    }

    /** Returns {@code replica.lag.time.max.ms} if the run is a simulation, in which only faults make a node slow. */
    OptionalLong simulatedLagTimeNanos() {
        return simulatedLagTimeNanos;
    }

    /** Returns whether no fault had begun to stop or slow down a node, or to change its disks or clock, by an event. */
    boolean isUndisturbed(int node, long event) {
        return history.faults().all().stream()
                .filter(fault -> fault.beginIndex() <= event)
                .noneMatch(fault -> fault.effects()
                        .on(
                                node,
                                Effect.CRASH,
                                Effect.SHUTDOWN,
                                Effect.EXIT,
                                Effect.PAUSE,
                                Effect.SLOWDOWN,
                                Effect.CLOCK_SKEW,
                                Effect.LOG_DIR_FAILURE,
                                Effect.LOG_DIR_MOVE));
    }

    void onBroker(MetadataChange.Broker state, TraceEntry change) {
        brokers.put(state.broker(), new Registration(state, change.sequence(), change.eventsBefore()));
    }

    /** Returns whether a broker has exited after one event, and has been started again before another. */
    boolean hasRestarted(int broker, long fromEvent, long toEvent) {
        List<Incarnation> all = history.cluster().incarnations().of(broker);
        return IntStream.range(1, all.size())
                .anyMatch(i ->
                        all.get(i - 1).exitedEvent() >= fromEvent && all.get(i).startedEvent() < toEvent);
    }

    /** Returns whether a Fetch request has a version with the broker epoch (KIP-903). */
    static boolean hasBrokerEpochs(TraceMessage request) {
        return request.version() >= FIRST_FETCH_VERSION_WITH_BROKER_EPOCH;
    }

    Optional<Registration> registration(int broker) {
        return Optional.ofNullable(brokers.get(broker));
    }

    /**
     * Returns whether a fetch has the registered broker epoch (KIP-903), or a version that cannot tell. A restarted
     * broker can fetch before it has registered.
     */
    boolean isRegistered(TraceMessage request, FetchApi.Request fetch) {
        return !hasBrokerEpochs(request)
                || registration(fetch.replicaId())
                        .filter(broker -> broker.state().brokerEpoch() == fetch.brokerEpoch())
                        .isPresent();
    }

    void onConfig(MetadataChange.Config config) {
        if (config.name().equals("remote.storage.enable")
                && Boolean.parseBoolean(config.value().strip())) {
            tieredTopics.add(config.topic());
        }
    }

    /** Returns whether the partition can have segments in a remote store (KIP-405). */
    boolean isTiered(String partition) {
        return !tieredTopics.isEmpty() && tieredTopics.contains(HeaderTopic.nameOf(partition));
    }

    /** Returns the lowest minimum ISR size that a leader of the partition can have applied between two events. */
    int lowestMinIsr(String partition, long fromEvent, long toEvent) {
        return contracts(partition)
                .map(known -> known.weakestBetween(fromEvent, toEvent).effectiveMinIsr())
                .orElse(1);
    }

    /** Returns whether an ISR of this size has been large enough to commit records at all times up to an event. */
    boolean alwaysCommitsWith(int isrSize, String partition, long event) {
        return contracts(partition)
                .filter(known -> known.highestMinIsr(event) <= isrSize)
                .isPresent();
    }

    /** Returns whether a fault had begun to delete the topic of a partition by an event. */
    boolean isDeletionRequested(String partition, long event) {
        return history.faults().topicDeletionEvent(partition) <= event;
    }

    /** Returns the scenario's limit on the unavailability of a partition, if it sets one. */
    OptionalLong maxUnavailableNanos() {
        OptionalLong limitMs = history.expectations().progress().unavailableMs();
        return limitMs.isPresent() ? OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(limitMs.getAsLong())) : limitMs;
    }

    /** Returns whether the contract of a partition rules out that retention deletes records. */
    boolean hasUnlimitedRetention(String partition) {
        return contracts(partition)
                .filter(known -> known.weakest().retention() == RecordRetention.UNLIMITED)
                .isPresent();
    }

    /** Returns the offset below which requests before an event may have deleted a partition's records, or 0. */
    long deletedBefore(String partition, long event) {
        return history.faults().deletedBefore(partition, event);
    }

    /** Returns the contracts of a partition whose topic the header describes. */
    private Optional<ContractTimeline> contracts(String partition) {
        return contracts.computeIfAbsent(
                partition,
                name -> history.header().filter(header -> header.lists(name)).map(any -> history.contracts(name)));
    }

    /** Returns whether a node may have lost records of a partition between two events. */
    boolean mayHaveLostData(String partition, int node, long fromEvent, long toEvent) {
        return history.cluster().nodes().faults().stream()
                .filter(fault -> fault.beginIndex() <= toEvent && fault.endEventOrNever() >= fromEvent)
                .anyMatch(fault -> LossyElections.mayDestroyData(history, partition, node, fault));
    }

    /**
     * Returns whether a broker may have returned to older log start offsets by an event. After a crash it has those of
     * its last checkpoint, and a moved replica has that of its future log. Any earlier fault counts, because a move can
     * outlast its fault, and a link can hold the last fetch of a process that has crashed.
     */
    boolean mayHaveLostLogStart(int broker, long event) {
        boolean exited = history.cluster().incarnations().exits().stream()
                .filter(exit -> exit.node() == broker && exit.cause() != ExitCause.HARNESS)
                .anyMatch(exit -> exit.exitedEvent() <= event);
        // A move may have begun without a witness, and the exits of an existing cluster are not recorded.
        boolean unrecorded = history.cluster().incarnations().of(broker).isEmpty();
        Stream<RecordedFault> possible = history.faults().all().stream()
                .filter(fault -> fault.effects().on(broker, Effect.LOG_DIR_MOVE)
                        || (unrecorded && fault.effects().on(broker, Effect.EXIT)));
        List<RecordedFault> crashes =
                history.cluster().nodes().faultsOn(broker, Effect.CRASH, Effect.DATA_LOSS, Effect.CORRUPTION);
        return exited || Stream.concat(possible, crashes.stream()).anyMatch(fault -> fault.beginIndex() <= event);
    }

    /** Returns whether transactional ids may have expired, or been lost, by an event. */
    boolean mayHaveLostTransactionalIds(long event) {
        boolean expireEarly = history.header().flatMap(HistoryHeader::provenance).stream()
                .flatMap(provenance -> provenance.settings().stream())
                .anyMatch(setting -> setting.name().startsWith("transactional.id.expiration.ms"));
        return expireEarly
                || history.cluster().nodes().faults().stream()
                        .filter(fault -> fault.beginIndex() <= event)
                        .anyMatch(fault -> fault.effects().any(Effect.CLOCK_SKEW, Effect.DATA_LOSS, Effect.CORRUPTION));
    }

    /** Returns the highest high watermark that the history's reads of a replica returned between two events, or 0. */
    long readHighWatermark(String partition, int replica, long fromEvent, long toEvent) {
        return history.partition(partition)
                .map(index -> index.replicas().highWatermarkBetween(replica, fromEvent, toEvent))
                .orElse(0L);
    }

    /** Returns whether the rules for histories forbid an election that was not clean to lose committed records. */
    boolean forbidsLoss(String partition, int leaderEpoch) {
        return contracts(partition).isPresent() && LossyElections.forbidLoss(history, partition, leaderEpoch);
    }
}
