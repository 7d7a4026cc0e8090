package io.sunder.harness.run.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.metadata.CommittedPartition;
import io.sunder.harness.broker.metadata.PartitionState;
import io.sunder.harness.fault.LogDirState;
import io.sunder.harness.run.VirtualClock;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.harness.run.observe.CommittedTopics;
import io.sunder.harness.run.observe.ObserverConnection.AllTopics;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.MetadataDifference.Aspect;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class BrokerComparisonTest {
    private static final Uuid OLD = new Uuid(1, 1);
    private static final Uuid NEW = new Uuid(2, 2);
    private static final Uuid DISK_A = new Uuid(3, 3);
    private static final Uuid DISK_B = new Uuid(4, 4);
    private static final List<Integer> REPLICAS = List.of(1, 2);
    private static final CommittedTopics TOPICS = CommittedTopics.of(
            Map.of("orders-0", on(DISK_A), "orders-1", on(DISK_B)), Map.of(OLD, "orders", NEW, "orders"));

    private final VirtualClock clock = new VirtualClock(elapsed -> {});

    private static CommittedPartition on(Uuid directoryOfSecond) {
        return new CommittedPartition(
                new PartitionState(1, 5, REPLICAS, List.of(), NEW), REPLICAS, List.of(DISK_A, directoryOfSecond));
    }

    private static List<String> subjects(int epochOfFirst, Uuid idByName, Uuid... knownIds) {
        var reported = new AllTopics(
                Map.of(
                        "orders-0", new PartitionView(OptionalInt.of(1), epochOfFirst, REPLICAS, REPLICAS),
                        "orders-1", new PartitionView(OptionalInt.of(1), 5, REPLICAS, REPLICAS)),
                Map.of("orders", idByName));
        return TOPICS.compareMetadata(2, reported, List.of(knownIds)::contains).stream()
                .map(MetadataDifference::subject)
                .toList();
    }

    @Test
    void anElectionThatWasAppliedTwiceLeavesAnotherLeaderEpoch() {
        assertThat(subjects(5, NEW, NEW)).isEmpty();
        assertThat(subjects(6, NEW, NEW)).containsExactly("orders-0");
    }

    @Test
    void aDeletedTopicIsFoundByItsNameOrItsId() {
        assertThat(subjects(5, OLD)).containsExactly("orders-0", "orders-1");
        assertThat(subjects(5, NEW, NEW, OLD)).containsExactly("the topic orders with the id " + OLD);
    }

    @Test
    void replicasShareADirectoryOnlyIfTheLogSaysSoOrOneIsBeingMoved() {
        LogDirState both = new LogDirState("/a", true, List.of("orders-0", "orders-1"), Map.of());
        LogDirState future = new LogDirState("/b", true, List.of(), Map.of("orders-1", 70L));

        assertThat(TOPICS.compareLogDirs(1, List.of(both))).isEmpty();
        assertThat(TOPICS.compareLogDirs(2, List.of(both, future)))
                .extracting(MetadataDifference::aspect)
                .containsExactly(Aspect.MOVE);
        assertThat(TOPICS.compareLogDirs(2, List.of(both))).hasSize(1);
        assertThat(TOPICS.compareLogDirs(2, List.of(future)))
                .as("a move from an offline directory")
                .isEmpty();
    }

    @Test
    void aMoveIsIdleOnlyWhileItsCopyDoesNotGrow() throws InterruptedException {
        LogDirState source = new LogDirState("/a", true, List.of("orders-1"), Map.of());
        MetadataComparison result = await(second -> Optional.of(TOPICS.compareLogDirs(
                1, List.of(source, new LogDirState("/b", true, List.of(), Map.of("orders-1", Math.min(second, 8L)))))));

        assertThat(result.differences())
                .singleElement()
                .extracting(MetadataDifference::idleMs)
                .isEqualTo(37_000L);
    }

    @Test
    void theMisplacedReplicaIsTheOneThatDisagreesWithTheOthers() {
        CommittedTopics topics = CommittedTopics.of(
                Map.of("t-0", on(DISK_B), "t-1", on(DISK_B), "t-2", on(DISK_B), "t-3", on(DISK_A)), Map.of());
        LogDirState first = new LogDirState("/a", true, List.of("t-0", "t-3"), Map.of());
        LogDirState second = new LogDirState("/b", true, List.of("t-1", "t-2"), Map.of());

        assertThat(topics.compareLogDirs(2, List.of(first, second)))
                .extracting(MetadataDifference::misplaced)
                .containsExactly(List.of("t-0"));
    }

    @Test
    void onlyABrokerWithSeveralDirectoriesMustReportTheOneOfAReplica() {
        CommittedTopics topics = CommittedTopics.of(Map.of("orders-0", on(new Uuid(0, 1))), Map.of());
        LogDirState used = new LogDirState("/a", true, List.of("orders-0"), Map.of());
        LogDirState empty = new LogDirState("/b", true, List.of(), Map.of());

        assertThat(topics.compareLogDirs(2, List.of(used))).isEmpty();
        assertThat(topics.compareLogDirs(2, List.of(used, empty)))
                .extracting(MetadataDifference::aspect)
                .containsExactly(MetadataDifference.Aspect.UNASSIGNED_DIR);
    }

    @Test
    void waitsUntilALaggingBrokerAgrees() throws InterruptedException {
        MetadataComparison result = await(second -> Optional.of(second < 3 ? differs("old") : List.of()));

        assertThat(result).isEqualTo(new MetadataComparison(List.of(1), List.of()));
        assertThat(clock.elapsed()).hasSeconds(3);
    }

    @Test
    void theIdleTimeStartsAgainWhenAStateChanges() throws InterruptedException {
        MetadataComparison result = await(second -> Optional.of(differs(second < 10 ? "old" : "newer")));

        assertThat(result.differences()).containsExactly(differs("newer").get(0).withIdleMs(35_000));
    }

    @Test
    void aBrokerThatStopsRespondingNeitherAgreesNorDiffers() throws InterruptedException {
        MetadataComparison result = await(second -> second < 2 ? Optional.of(differs("old")) : Optional.empty());

        assertThat(result).isEqualTo(new MetadataComparison(List.of(), List.of()));
        assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(4));
    }

    private static List<MetadataDifference> differs(String reported) {
        return List.of(new MetadataDifference(1, Aspect.METADATA, "orders-0", "new", reported, 0));
    }

    private MetadataComparison await(LongFunction<Optional<List<MetadataDifference>>> bySecond)
            throws InterruptedException {
        return new BrokerComparison(Duration.ofSeconds(45), clock, () -> false)
                .await(List.of(1), broker -> bySecond.apply(clock.elapsed().toSeconds()));
    }
}
