package io.sunder.broker.controller;

import io.sunder.broker.controller.Elections.PreferredLeaders;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The controller's state machine. Not thread-safe: events must be processed one at a time. */
public final class Controller {
    private final ControllerSettings settings;
    private final Behaviour behaviour;
    private final MetadataImage image = new MetadataImage();
    private final Elections elections;
    private final PreferredLeaders preferred;
    private final Map<Integer, Long> lastContactMs = new HashMap<>();
    private List<MetadataRecord> written = new ArrayList<>();

    /**
     * Restores the controller from its metadata log.
     *
     * @param log all durable records, in order
     * @param nowMs the time at which the session of every registered broker restarts
     */
    public Controller(ControllerSettings settings, Behaviour behaviour, List<MetadataRecord> log, long nowMs) {
        this.settings = settings;
        this.behaviour = behaviour;
        this.elections = new Elections(image, settings, behaviour);
        this.preferred = new PreferredLeaders(image, settings.rebalance(), nowMs);
        log.forEach(image::apply);
        image.drainChanged();
        image.brokers().keySet().forEach(id -> lastContactMs.put(id, nowMs));
    }

    /** Returns the current metadata. Callers must not modify it. */
    public MetadataImage image() {
        return image;
    }

    /** Returns whether a broker's current registration has the given broker epoch. */
    public boolean isRegistered(int broker, long epoch) {
        return image.broker(broker).filter(state -> state.epoch() == epoch).isPresent();
    }

    private void write(MetadataRecord record) {
        image.apply(record);
        written.add(record);
    }

    private void write(PartitionRegistration state) {
        write(new MetadataRecord.Partition(state));
    }

    private <T> Decision<T> decided(T response) {
        Decision<T> decision = new Decision<>(written, response);
        written = new ArrayList<>();
        image.drainChanged();
        return decision;
    }

    private void change(UnaryOperator<PartitionRegistration> step) {
        for (PartitionRegistration before : image.partitions()) {
            PartitionRegistration after = step.apply(before);
            if (after.partitionEpoch() != before.partitionEpoch()) {
                write(maybeCompleteReassignment(after));
            }
        }
    }

    /**
     * Registers a broker and returns its broker epoch. A broker that did not shut down cleanly may have lost unflushed
     * data, so it is removed from every ISR and from all eligible leader replicas (KIP-966).
     */
    public Decision<Long> register(Registration registration, long nowMs) {
        int id = registration.brokerId();
        Optional<BrokerState> before = image.broker(id);
        lastContactMs.put(id, nowMs);
        if (before.isPresent() && before.get().incarnation().equals(registration.incarnation())) {
            return decided(before.get().epoch());
        }
        boolean clean = before.isPresent()
                && registration.previousEpoch() == before.get().epoch();
        long epoch = image.endOffset();
        write(new MetadataRecord.Broker(new BrokerState(
                id, epoch, registration.incarnation(), registration.rack(), registration.endpoints(), true, false)));
        change(state -> elections.removeFromIsr(state, id, clean));
        return decided(epoch);
    }

    /**
     * Handles a heartbeat. Once the broker has applied its own registration, it is unfenced and can be elected for
     * partitions without a leader.
     */
    public Decision<Heartbeat.Reply> heartbeat(Heartbeat heartbeat, long nowMs) {
        int id = heartbeat.brokerId();
        if (!isRegistered(id, heartbeat.brokerEpoch())) {
            return decided(new Heartbeat.Reply(Errors.STALE_BROKER_EPOCH, true, false));
        }
        lastContactMs.put(id, nowMs);
        BrokerState broker = image.broker(id).orElseThrow();
        if (heartbeat.wantsShutdown() && !broker.shuttingDown()) {
            broker = broker.withShuttingDown();
            write(new MetadataRecord.Broker(broker));
            change(state -> handleControlledShutdown(state, id));
        }
        if (broker.fenced() && !heartbeat.wantsShutdown() && heartbeat.metadataOffset() > broker.epoch()) {
            broker = broker.withFenced(false);
            write(new MetadataRecord.Broker(broker));
            change(state -> elections.handleBrokerActivated(state, id));
        }
        boolean leads = image.partitions().stream().anyMatch(state -> state.leader() == id);
        boolean others = image.brokers().values().stream().anyMatch(BrokerState::isActive);
        boolean shouldShutDown = heartbeat.wantsShutdown() && (!leads || !others);
        return decided(new Heartbeat.Reply(Errors.NONE, broker.fenced(), shouldShutDown));
    }

    /** Removes a broker in controlled shutdown from the ISR, unless it is the only member. */
    private PartitionRegistration handleControlledShutdown(PartitionRegistration state, int broker) {
        boolean alone = state.isr().equals(List.of(broker));
        return alone ? state : elections.removeFromIsr(state, broker, true);
    }

    /** Fences brokers whose session has expired, and elects preferred leaders if a rebalance is due. */
    public Decision<Errors> tick(long nowMs) {
        for (BrokerState broker : new ArrayList<>(image.brokers().values())) {
            long sinceContactMs = nowMs - lastContactMs.getOrDefault(broker.id(), nowMs);
            if (sinceContactMs > settings.sessionTimeoutMs()) {
                fenceIfNeeded(broker);
            }
        }
        preferred.maybeRebalance(nowMs).forEach(this::write);
        return decided(Errors.NONE);
    }

    /** Fences a broker immediately, as if its session had expired. */
    public Decision<Errors> fence(int broker) {
        image.broker(broker).ifPresent(this::fenceIfNeeded);
        return decided(Errors.NONE);
    }

    private void fenceIfNeeded(BrokerState broker) {
        if (!broker.fenced()) {
            write(new MetadataRecord.Broker(broker.withFenced(true)));
            change(state -> elections.removeFromIsr(state, broker.id(), true));
        }
    }

    /** Handles a leader's request to change the ISR. */
    public Decision<AlterIsrReply> alterIsr(AlterIsr request) {
        Optional<PartitionRegistration> existing = image.partition(request.partition());
        Errors error =
                existing.isEmpty() ? Errors.UNKNOWN_TOPIC_OR_PARTITION : validateAlterIsr(request, existing.get());
        if (error != Errors.NONE) {
            return decided(new AlterIsrReply(error, Optional.empty()));
        }
        PartitionRegistration before = existing.orElseThrow();
        List<Integer> isr =
                request.isr().stream().map(AlterIsr.Member::brokerId).toList();
        PartitionRegistration after =
                maybeCompleteReassignment(before.withIsr(isr, elections.eligibleAfter(before, isr)));
        write(after);
        return decided(new AlterIsrReply(Errors.NONE, Optional.of(after)));
    }

    private Errors validateAlterIsr(AlterIsr request, PartitionRegistration state) {
        if (!isRegistered(request.brokerId(), request.brokerEpoch())) {
            return Errors.STALE_BROKER_EPOCH;
        }
        if (state.leader() != request.brokerId()) {
            return Errors.INVALID_REQUEST;
        }
        if (request.leaderEpoch() != state.leaderEpoch()) {
            return request.leaderEpoch() < state.leaderEpoch() ? Errors.FENCED_LEADER_EPOCH : Errors.NOT_CONTROLLER;
        }
        if (request.partitionEpoch() != state.partitionEpoch()) {
            return request.partitionEpoch() < state.partitionEpoch()
                    ? Errors.INVALID_UPDATE_VERSION
                    : Errors.NOT_CONTROLLER;
        }
        for (AlterIsr.Member member : request.isr()) {
            if (!state.replicas().contains(member.brokerId())) {
                return Errors.INVALID_REQUEST;
            }
            if (!state.isr().contains(member.brokerId()) && !isEligibleForIsr(member)) {
                return Errors.INELIGIBLE_REPLICA;
            }
        }
        boolean withLeader = request.isr().stream().anyMatch(m -> m.brokerId() == state.leader());
        return withLeader ? Errors.NONE : Errors.INVALID_REQUEST;
    }

    /** A replica can join the ISR if its broker epoch is current (KIP-903) and its broker is active (KIP-841). */
    private boolean isEligibleForIsr(AlterIsr.Member member) {
        Optional<BrokerState> broker = image.broker(member.brokerId());
        if (broker.isEmpty()) {
            return false;
        }
        boolean sameIncarnation = member.brokerEpoch() == AlterIsr.ANY_EPOCH
                || member.brokerEpoch() == broker.get().epoch()
                || behaviour.has(Defect.KIP_903);
        return sameIncarnation && (broker.get().isActive() || behaviour.has(Defect.KIP_841));
    }

    /** Creates a topic, given the replicas of each partition with the preferred leader first. */
    public Decision<Errors> createTopic(
            String name, Uuid id, List<List<Integer>> replicas, Map<String, String> topicSettings) {
        if (image.topics().containsKey(name)) {
            return decided(Errors.TOPIC_ALREADY_EXISTS);
        }
        if (replicas.isEmpty() || !replicas.stream().allMatch(this::assignable)) {
            return decided(Errors.INVALID_REPLICA_ASSIGNMENT);
        }
        write(new MetadataRecord.Topic(name, id));
        if (!topicSettings.isEmpty()) {
            write(new MetadataRecord.Settings("topic:" + name, topicSettings));
        }
        return createPartitions(name, replicas);
    }

    private boolean assignable(List<Integer> replicas) {
        return !replicas.isEmpty()
                && replicas.stream().distinct().count() == replicas.size()
                && replicas.stream().allMatch(id -> image.broker(id).isPresent())
                && replicas.stream().anyMatch(elections::isActive);
    }

    private void create(TopicPartition id, List<Integer> replicas) {
        List<Integer> usable = replicas.stream().filter(elections::isActive).toList();
        write(PartitionRegistration.created(id, replicas, usable, usable.get(0)));
    }

    /** Deletes a topic. */
    public Decision<Errors> deleteTopic(String name) {
        if (!image.topics().containsKey(name)) {
            return decided(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        write(new MetadataRecord.TopicRemoved(name));
        return decided(Errors.NONE);
    }

    /** Adds partitions to a topic. */
    public Decision<Errors> createPartitions(String name, List<List<Integer>> replicas) {
        if (!image.topics().containsKey(name)) {
            return decided(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (!replicas.stream().allMatch(this::assignable)) {
            return decided(Errors.INVALID_REPLICA_ASSIGNMENT);
        }
        int first = image.partitions(name).size();
        for (int i = 0; i < replicas.size(); i++) {
            create(new TopicPartition(name, first + i), replicas.get(i));
        }
        return decided(Errors.NONE);
    }

    /** Replaces the dynamic settings of a scope; see {@link MetadataRecord.Settings}. */
    public Decision<Errors> configure(String scope, Map<String, String> values) {
        write(new MetadataRecord.Settings(scope, values));
        return decided(Errors.NONE);
    }

    /** Elects the preferred leader or, in an unclean election, the first active replica of a leaderless partition. */
    public Decision<Errors> elect(TopicPartition id, boolean unclean) {
        Optional<PartitionRegistration> existing = image.partition(id);
        if (existing.isEmpty()) {
            return decided(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionRegistration state = existing.get();
        if (unclean ? state.leader() >= 0 : state.leader() == state.replicas().get(0)) {
            return decided(Errors.ELECTION_NOT_NEEDED);
        }
        Optional<Integer> chosen = unclean
                ? state.replicas().stream().filter(elections::isActive).findFirst()
                : preferred.electable(state);
        if (chosen.isEmpty()) {
            return decided(unclean ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.PREFERRED_LEADER_NOT_AVAILABLE);
        }
        List<Integer> isr = unclean ? List.of(chosen.get()) : state.isr();
        write(state.withLeader(chosen.get(), isr, unclean ? List.of() : state.eligible()));
        return decided(Errors.NONE);
    }

    /** Reassigns a partition: adds the target replicas, and removes the others once the move can complete. */
    public Decision<Errors> reassign(TopicPartition id, List<Integer> target) {
        Optional<PartitionRegistration> existing = image.partition(id);
        if (existing.isEmpty()) {
            return decided(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (!assignable(target)) {
            return decided(Errors.INVALID_REPLICA_ASSIGNMENT);
        }
        boolean sameBrokers = target.size() == existing.get().replicas().size()
                && existing.get().replicas().containsAll(target);
        if (sameBrokers && existing.get().target().isEmpty()) {
            // Only the order, and hence the preferred leader, changes. No replica needs to catch up.
            write(existing.get().withReplicas(target));
            return decided(Errors.NONE);
        }
        List<Integer> all = new ArrayList<>(target);
        existing.get().replicas().stream().filter(r -> !target.contains(r)).forEach(all::add);
        write(maybeCompleteReassignment(existing.get().withReassignment(all, target)));
        return decided(Errors.NONE);
    }

    /**
     * Cancels an ongoing reassignment and restores the original replicas. Returns INVALID_REPLICA_ASSIGNMENT if none of
     * them is in the ISR, because removing the other replicas would lose committed records.
     */
    public Decision<Errors> cancelReassignment(TopicPartition id) {
        Optional<PartitionRegistration> existing = image.partition(id);
        if (existing.isEmpty()) {
            return decided(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionRegistration state = existing.get();
        if (state.target().isEmpty()) {
            return decided(Errors.NO_REASSIGNMENT_IN_PROGRESS);
        }
        List<Integer> original = state.original();
        List<Integer> isr = state.isr().stream().filter(original::contains).toList();
        if (isr.isEmpty()) {
            return decided(Errors.INVALID_REPLICA_ASSIGNMENT);
        }
        List<Integer> eligible =
                state.eligible().stream().filter(original::contains).toList();
        PartitionRegistration reverted = elections.maybeElectLeader(state, isr, eligible, original::contains);
        write(reverted.withReplicas(original));
        return decided(Errors.NONE);
    }

    /**
     * Completes a reassignment once the added replicas are in the ISR (KAFKA-19975). If the replication factor falls,
     * all target replicas must be (KAFKA-15665).
     */
    private PartitionRegistration maybeCompleteReassignment(PartitionRegistration state) {
        List<Integer> isr =
                state.isr().stream().filter(state.target()::contains).toList();
        boolean shrinks = state.target().size() < state.original().size();
        boolean waits = state.target().stream()
                .anyMatch(replica ->
                        !isr.contains(replica) && (shrinks || !state.original().contains(replica)));
        if (isr.isEmpty() || waits) {
            return state;
        }
        List<Integer> eligible =
                state.eligible().stream().filter(state.target()::contains).toList();
        PartitionRegistration moved = elections.maybeElectLeader(state, isr, eligible, state.target()::contains);
        return moved.withReplicas(state.target());
    }

    /** Allocates {@code count} producer ids and returns the first. */
    public Decision<Long> allocateProducerIds(int count) {
        long first = image.nextProducerId();
        write(new MetadataRecord.ProducerIds(first + count));
        return decided(first);
    }

    /**
     * The result of a controller event.
     *
     * @param records records that the controller has applied; they must be durable, in order, before the response is
     *     sent
     * @param response the response to the caller
     * @param <T> the response type
     */
    public record Decision<T>(List<MetadataRecord> records, T response) {
        /** Copies the list. */
        public Decision {
            records = List.copyOf(records);
        }
    }
}
