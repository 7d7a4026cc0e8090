package io.sunder.testkit.planted;

import io.sunder.testkit.planted.Leadership.ReplicaPoll;
import io.sunder.testkit.planted.Leadership.State;
import io.sunder.testkit.planted.PartitionHistory.Send;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Violations of replication, which only replica reads and the observer show. */
final class ReplicaPlants {
    private ReplicaPlants() {}

    /** All replicas agree with each other, but have another value than consumers read at one offset. */
    static Stream<Plant> differentValues(PartitionHistory partition) {
        return partition.log().stream()
                .map(record -> Plant.alwaysForbidden(record.toString(), editor -> {
                    long value = editor.insertTimedOutSend(
                            partition.sends.get(record.value()).invokeEvent());
                    editor.editReplicaReads(event -> true, LogPlants.replace(record, value));
                }));
    }

    /**
     * A follower's log ends just before the last committed record. That is forbidden if the follower was in the
     * controller's ISR for the whole duration of the observer's poll.
     */
    static Stream<Plant> laggingIsrMembers(PartitionHistory partition) {
        List<Commit> commits = Commit.of(partition);
        Leadership leadership = partition.leadership;
        return leadership.replicaPolls().stream().flatMap(poll -> {
            long endOffset = Commit.endOffsetBefore(poll.asOfEvent(), commits, commit -> true) - 1;
            if (endOffset < 0 || endOffset >= poll.logEndOffset() || !isInSyncFollower(leadership, poll)) {
                return Stream.empty();
            }
            return Stream.of(new Plant(
                    poll + " lowered to " + endOffset,
                    () -> leadership.throughout(
                            poll.asOfEvent(), poll.event(), state -> state.isr().contains(poll.replica())),
                    editor -> editor.editObservation(
                            poll.event(),
                            row -> row.put("leo", endOffset)
                                    .put(
                                            "hw",
                                            Math.min(endOffset, row.path("hw").asLong(0))))));
        });
    }

    private static boolean isInSyncFollower(Leadership leadership, ReplicaPoll poll) {
        return latestBefore(poll.event(), leadership)
                .filter(state -> state.isr().contains(poll.replica()) && state.leader() != poll.replica())
                .isPresent();
    }

    private static Optional<State> latestBefore(long event, Leadership leadership) {
        return leadership.controllerStates().stream()
                .filter(state -> state.event() < event)
                .reduce((earlier, later) -> later);
    }

    /**
     * The leader is alone in the ISR for the whole of a leader epoch in which it acknowledges records with
     * {@code acks=all}. That is forbidden if no other leader can have acknowledged one of them.
     */
    static Stream<Plant> epochsBelowMinIsr(PartitionHistory partition) {
        Leadership leadership = partition.leadership;
        int lastEpoch = leadership.maxEpoch(partition.finalReadEvent());
        return leadership.controllerStates().stream()
                .map(State::epoch)
                .distinct()
                .filter(epoch -> epoch < lastEpoch)
                .flatMap(epoch -> {
                    List<Send> sends = partition.log().stream()
                            .filter(record -> partition.epochOf(record.offset()).equals(Optional.of(epoch)))
                            .flatMap(record -> partition.acknowledgement(record).stream())
                            .filter(Send::acksAll)
                            .toList();
                    Plant plant = new Plant(
                            "epoch " + epoch,
                            () -> sends.stream().anyMatch(send -> partition.acknowledgedIn(send, epoch)),
                            editor -> shrinkIsr(leadership, epoch, editor));
                    return sends.isEmpty() ? Stream.empty() : Stream.of(plant);
                });
    }

    private static void shrinkIsr(Leadership leadership, int epoch, PartitionEditor editor) {
        Predicate<State> inEpoch = state -> state.epoch() == epoch;
        for (State state : leadership.brokerStates().stream().filter(inEpoch).toList()) {
            editor.editObservation(state.event(), row -> row.putArray("isr").add(state.leader()));
        }
        for (State state :
                leadership.controllerStates().stream().filter(inEpoch).toList()) {
            editor.editObservation(state.event(), row -> moveFollowersToElr(state, row));
        }
    }

    private static void moveFollowersToElr(State state, ObjectNode row) {
        row.putArray("isr").add(state.leader());
        ArrayNode eligible = row.withArrayProperty("elr");
        state.isr().stream().filter(node -> node != state.leader()).forEach(eligible::add);
    }

    /**
     * A record that was acknowledged with {@code acks=1} while the leader was alone in the ISR gets {@code acks=all}.
     * That is forbidden if the leader had reported that ISR, the controller kept it until the acknowledgement, and no
     * follower had the record when it was next polled. The last condition is needed because a broker updates its
     * metadata before its replicas: for a moment, the leader can still count a follower that it reports outside the
     * ISR.
     */
    static Stream<Plant> sendsBelowMinIsr(PartitionHistory partition) {
        Leadership leadership = partition.leadership;
        return partition.log().stream()
                .flatMap(record -> partition.acknowledgement(record).stream())
                .filter(send -> !send.acksAll())
                .flatMap(send -> latestBefore(send.event(), leadership).stream()
                        .filter(state -> state.isr().size() == 1)
                        .map(alone -> new Plant(
                                send.toString(),
                                () -> leaderKnew(partition, send, alone) && followersLack(leadership, send, alone),
                                editor -> editor.setAcksAll(send))));
    }

    private static boolean followersLack(Leadership leadership, Send send, State alone) {
        Set<Integer> polled = new HashSet<>();
        return leadership.replicaPolls().stream()
                .filter(poll -> poll.replica() != alone.leader() && poll.asOfEvent() > send.event())
                .filter(poll -> polled.add(poll.replica()))
                .allMatch(poll -> poll.logEndOffset() <= send.offset().orElse(-1));
    }

    private static boolean leaderKnew(PartitionHistory partition, Send send, State alone) {
        Predicate<State> same =
                state -> state.epoch() == alone.epoch() && state.isr().equals(alone.isr());
        return partition.acknowledgedIn(send, alone.epoch())
                && partition.leadership.brokerStates().stream()
                        .filter(state -> state.event() < send.invokeEvent())
                        .filter(same.and(state -> state.reportedBy().contains(state.leader())))
                        .anyMatch(report -> partition.leadership.throughout(report.event(), send.event(), same));
    }
}
