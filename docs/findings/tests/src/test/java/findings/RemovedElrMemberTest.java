package findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A replica that was removed and added again must not lead before it has caught up. See kafka-removed-elr-member.md.
 * Each change is built as the controller builds it for that event, with {@code min.insync.replicas=2}.
 */
class RemovedElrMemberTest {
    private final Set<Integer> stopped = new HashSet<>();
    private PartitionRegistration partition = new PartitionRegistration.Builder()
            .setReplicas(new int[] {1, 2})
            .setDirectories(DirectoryId.unassignedArray(2))
            .setIsr(new int[] {1, 2})
            .setLeader(1)
            .setLeaderEpoch(0)
            .setPartitionEpoch(0)
            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
            .build();

    @Test
    void aBrokerThatACompletedReassignmentRemovedIsAddedAgain() {
        moveFromBroker1ToBroker3();
        addAndStopTheLeader(1);
    }

    @Test
    void aBrokerThatACancelledReassignmentRemovedIsAddedAgain() {
        addBrokers3And4AndCancel();
        addAndStopTheLeader(3);
    }

    @Test
    @Tag("control")
    void aNewBrokerIsAddedAfterACompletedReassignment() {
        moveFromBroker1ToBroker3();
        addAndStopTheLeader(5);
    }

    @Test
    @Tag("control")
    void aNewBrokerIsAddedAfterACancelledReassignment() {
        addBrokers3And4AndCancel();
        addAndStopTheLeader(5);
    }

    private void moveFromBroker1ToBroker3() {
        stop(2);
        apply(change().setTargetReplicas(List.of(3, 2, 1)).setTargetAdding(List.of(3)).setTargetRemoving(List.of(1)));
        apply(change().setTargetIsr(List.of(1, 3)));
    }

    private void addBrokers3And4AndCancel() {
        stop(2);
        apply(change().setTargetReplicas(List.of(1, 2, 3, 4)).setTargetAdding(List.of(3, 4)));
        apply(change().setTargetIsr(List.of(1, 3)));
        apply(change().setTargetReplicas(List.of(1, 2)).setTargetAdding(List.of()).setTargetIsr(List.of(1)));
    }

    /**
     * The added broker is not a replica, so it starts with an empty log. It has not joined the ISR when the leader
     * stops.
     */
    private void addAndStopTheLeader(int added) {
        PartitionRegistration before = partition;
        if (before.replicas.length != 2 || Replicas.contains(before.replicas, added)) {
            throw new IllegalStateException("the first reassignment has not ended: " + before);
        }
        apply(change().setTargetReplicas(List.of(added, before.leader, 2)).setTargetAdding(List.of(added)));
        stop(before.leader);

        assertEquals(LeaderAndIsr.NO_LEADER, partition.leader,
                "the leader, while only the empty replica %d runs; before it was added, the replicas were %s and the ELR was %s"
                        .formatted(added, Replicas.toList(before.replicas), Replicas.toList(before.elr)));
    }

    private void stop(int broker) {
        stopped.add(broker);
        apply(change().setTargetIsr(Replicas.toList(Replicas.copyWithout(partition.isr, broker))));
    }

    private PartitionChangeBuilder change() {
        return new PartitionChangeBuilder(partition, new Uuid(1, 1), 0, broker -> !stopped.contains(broker), MetadataVersion.latestProduction(), 2, true)
                .setDefaultDirProvider(broker -> DirectoryId.UNASSIGNED);
    }

    private void apply(PartitionChangeBuilder change) {
        partition = partition.merge((PartitionChangeRecord) change.build().orElseThrow().message());
    }
}
