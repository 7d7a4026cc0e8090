package io.sunder.workloads.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.FakeClock;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.RecordedRun;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.ScriptedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupWorkloadTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path folder;

    private final WorkloadRecords records = ScriptedConsumer.records(1);
    private final FakeClock clock = new FakeClock();
    private WorkloadSettings settings = WorkloadSettings.of(new GroupWorkload());
    private Optional<Mistake> mistake = Optional.empty();
    private @Nullable RecordedConsumer last;
    private RecordedRun run;
    private Recording recording;

    /** A group member whose commit results the test sets. */
    private static final class Member extends MockConsumer<byte[], byte[]> {
        private final List<RuntimeException> refusals = new ArrayList<>();
        private final List<OffsetAndMetadata> commits = new ArrayList<>();
        private long next;
        private Optional<Integer> leaderEpoch = Optional.empty();
        private boolean positionsUnknown;
        private boolean startedOver;

        Member() {
            super("earliest");
        }

        @Override
        public synchronized void seekToBeginning(Collection<TopicPartition> partitions) {
            startedOver = true;
            super.seekToBeginning(partitions);
        }

        @Override
        public synchronized long position(TopicPartition partition, Duration timeout) {
            if (positionsUnknown) {
                throw new TimeoutException("no coordinator");
            }
            return super.position(partition, timeout);
        }

        /** The mock would return the offset 0 for a partition that it does not own. */
        @Override
        public synchronized Map<TopicPartition, OffsetAndMetadata> committed(
                Set<TopicPartition> partitions, Duration timeout) {
            return commits.isEmpty() ? Map.of() : Map.of(ORDERS, commits.getLast());
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            if (!refusals.isEmpty()) {
                throw refusals.remove(0);
            }
            commits.addAll(offsets.values());
            super.commitSync(offsets, timeout);
        }
    }

    @BeforeEach
    void open() {
        run = new RecordedRun(folder);
        recording = new Recording(run.recorder(), records);
    }

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void commitsAfterEveryThirdNonEmptyPoll() {
        Member member = new Member();
        reads(member, Duration.ZERO, 4);
        assertEquals(List.of("0 invoke commit {\"orders-0\":3}", "0 ok commit {\"orders-0\":3}"), run.lines("commit"));
        assertEquals(List.of("0 invoke subscribe [\"orders\"]", "0 ok subscribe [\"orders\"]"), run.lines("subscribe"));
        assertEquals(8, run.lines("poll").size());
        assertEquals("dummy.group.id", run.event("commit", 1).get("group").asString());
        assertEquals("dummy.group.id", run.event("subscribe", 0).get("group").asString());
    }

    @Test
    void fetchesTheCommittedOffsetsBeforeEachCommit() {
        reads(new Member(), Duration.ZERO, 6);
        assertEquals(
                List.of("0 ok committed-offsets {\"orders-0\":null}", "0 ok committed-offsets {\"orders-0\":3}"),
                run.lines("committed-offsets").stream()
                        .filter(line -> line.contains(" ok "))
                        .toList());
    }

    @Test
    void aMemberWithAutoCommitDeclaresItAndDoesNotCommit() {
        settings = settings.with(Workload.CONSUMER, Map.of("enable.auto.commit", "true"));
        reads(new Member(), Duration.ZERO, 3);
        assertTrue(run.event("subscribe", 1).get("auto-commit").asBoolean());
        assertEquals(List.of(), run.lines("commit"));
        assertEquals(2, run.lines("committed-offsets").size());
    }

    @Test
    void commitsHaveMetadataOfRandomSizes() {
        settings = settings.with(GroupWorkload.COMMIT_METADATA, 100);
        Member member = new Member();
        reads(member, Duration.ZERO, 30);
        IntSummaryStatistics sizes = member.commits.stream()
                .mapToInt(commit -> commit.metadata().length())
                .summaryStatistics();
        assertTrue(sizes.getMin() < sizes.getMax() && sizes.getMax() <= 100, sizes::toString);
    }

    @Test
    void aCommitHasTheLeaderEpochOfTheLastRecord() {
        Member member = new Member();
        member.leaderEpoch = Optional.of(7);
        reads(member, Duration.ZERO, 3);
        assertEquals(List.of(new OffsetAndMetadata(3, Optional.of(7), "")), member.commits);
    }

    @Test
    void recordsAssignedAndRevokedPartitions() {
        Member member = new Member();
        reads(member, Duration.ZERO, 4);
        member.rebalance(List.of());
        String row = "0 info rebalance {\"group\":\"dummy.group.id\",\"assigned\":";
        assertEquals(
                List.of(
                        row + "{\"orders-0\":0},\"revoked\":[],\"lost\":[]}",
                        row + "{},\"revoked\":[\"orders-0\"],\"lost\":[]}"),
                run.lines("rebalance"));
    }

    @Test
    void anUnavailablePositionIsRecordedAsUnknown() {
        Member member = new Member();
        member.positionsUnknown = true;
        reads(member, Duration.ZERO, 0);
        assertTrue(run.lines("rebalance").get(0).contains("\"assigned\":{\"orders-0\":null}"));
    }

    /** Another member may have consumed and committed further in the meantime. */
    @Test
    void progressBeforeARevocationIsNotCommittedAfterReassignment() {
        Member member = new Member();
        reads(member, Duration.ZERO, 2);
        member.rebalance(List.of());
        member.rebalance(List.of(ORDERS));
        RecordedConsumer same = last;
        same.commit(0);
        assertEquals(List.of(), run.lines("commit"));
    }

    @Test
    void aMemberThatCommitsAheadCommitsBeyondItsPosition() {
        mistake = Optional.of(Mistake.COMMIT_AHEAD);
        reads(new Member(), Duration.ZERO, 3);
        assertEquals("0 ok commit {\"orders-0\":8}", run.lines("commit").get(1));
    }

    @Test
    void aMemberThatForgetsCommitsStartsFromTheBeginning() {
        Member sound = new Member();
        reads(sound, Duration.ZERO, 0);
        assertFalse(sound.startedOver);
        mistake = Optional.of(Mistake.FORGET_COMMIT);
        Member forgetful = new Member();
        reads(forgetful, Duration.ZERO, 0);
        assertTrue(forgetful.startedOver);
    }

    @Test
    void aRejectedCommitIsDefiniteAndTheMemberContinues() {
        Member member = new Member();
        member.refusals.add(new CommitFailedException("rebalanced"));
        reads(member, Duration.ZERO, 6);
        assertEquals(
                List.of(
                        "0 invoke commit {\"orders-0\":3}",
                        "0 fail commit {\"orders-0\":3} CommitFailedException",
                        "0 invoke commit {\"orders-0\":6}",
                        "0 ok commit {\"orders-0\":6}"),
                run.lines("commit"));
    }

    @Test
    void theRunWaitsAfterARejectedCommitUntilOneSucceeds() {
        Member rejected = new Member();
        rejected.refusals.add(new CommitFailedException("rebalanced"));
        reads(rejected, Duration.ZERO, 3);
        assertEquals(
                "a group's commit request",
                recording.progress().pending().get(0).describe());

        reads(new Member(), Duration.ZERO, 3);
        assertEquals(List.of(), recording.progress().pending());
    }

    @Test
    void aCommitWithUnknownOutcomeStartsANewProcess() {
        Member member = new Member();
        member.refusals.add(new TimeoutException("no coordinator"));
        RecordedConsumer consumer = consumer(member);
        GroupWorkload.Member reading = reading(Duration.ZERO);
        AtomicReference<ReaderWorker<RecordedConsumer>> worker = new AtomicReference<>();
        worker.set(new ReaderWorker<>(
                () -> {
                    if (!member.closed()) {
                        return consumer;
                    }
                    worker.get().stop();
                    return consumer(new Member());
                },
                new Joining(reading, member),
                clock));
        worker.get().run();
        assertEquals(
                "0 info commit {\"orders-0\":3} TimeoutException",
                run.lines("commit").get(1));
        assertEquals(List.of(), run.lines("crash"), "the process was over already");
        assertTrue(run.lines("subscribe").stream().anyMatch(line -> line.startsWith("1 ok")));
    }

    @Test
    void aMemberLeavesAfterItsStayUnlessThatIsZero() {
        GroupWorkload.Member leaving = reads(new Member(), Duration.ofSeconds(8), 1);
        assertFalse(leaving.shouldReplace());
        clock.advance(Duration.ofSeconds(3).toNanos());
        assertFalse(leaving.shouldReplace(), "it stays for half the time at least");
        clock.advance(Duration.ofSeconds(10).toNanos());
        assertTrue(leaving.shouldReplace());
        GroupWorkload.Member staying = reads(new Member(), Duration.ZERO, 1);
        clock.advance(Duration.ofHours(1).toNanos());
        assertFalse(staying.shouldReplace());
    }

    @Test
    void joiningDoesNotCountTowardsTheStay() {
        Member member = new Member();
        RecordedConsumer consumer = consumer(member);
        GroupWorkload.Member waiting = reading(Duration.ofSeconds(2));
        waiting.start(consumer);
        clock.advance(Duration.ofSeconds(10).toNanos());
        waiting.read(consumer);
        assertFalse(waiting.shouldReplace());
        member.rebalance(List.of());
        clock.advance(Duration.ofSeconds(3).toNanos());
        waiting.read(consumer);
        assertTrue(waiting.shouldReplace());
    }

    /** Assigns the partition to a subscribed member, and supplies one record for each poll. */
    private final class Joining implements ReaderWorker.Reading<RecordedConsumer> {
        private final ReaderWorker.Reading<RecordedConsumer> reading;
        private final Member member;

        Joining(ReaderWorker.Reading<RecordedConsumer> reading, Member member) {
            this.reading = reading;
            this.member = member;
        }

        @Override
        public void start(RecordedConsumer consumer) {
            reading.start(consumer);
            if (!member.closed()) {
                member.updateBeginningOffsets(Map.of(ORDERS, 0L));
                member.rebalance(List.of(ORDERS));
            }
        }

        @Override
        public Duration read(RecordedConsumer consumer) throws KafkaException {
            member.addRecord(new ConsumerRecord<>(
                    "orders",
                    0,
                    member.next,
                    0,
                    TimestampType.CREATE_TIME,
                    0,
                    0,
                    new byte[0],
                    records.encode(member.next),
                    new RecordHeaders(),
                    member.leaderEpoch));
            member.next++;
            return reading.read(consumer);
        }
    }

    private GroupWorkload.Member reads(Member member, Duration stay, int times) {
        GroupWorkload.Member reading = reading(stay);
        RecordedConsumer consumer = consumer(member);
        last = consumer;
        Joining joining = new Joining(reading, member);
        joining.start(consumer);
        for (int i = 0; i < times; i++) {
            assertEquals(Duration.ZERO, joining.read(consumer));
        }
        return reading;
    }

    private GroupWorkload.Member reading(Duration stay) {
        return new GroupWorkload.Member(
                settings.with(GroupWorkload.STAY, stay).with(GroupWorkload.MISBEHAVE, mistake),
                clock.random(1, 1),
                clock);
    }

    private RecordedConsumer consumer(Member member) {
        return new RecordedConsumer(ConsumerClient.of(member, Map.of()), recording, records);
    }

    @Test
    void theConversionsOfAGroupEndWhenItHasToMakeProgress() {
        List<GroupProtocol> both = List.of(GroupProtocol.CONSUMER, GroupProtocol.CLASSIC);
        ClientProgress progress = new ClientProgress();
        assertEquals(Set.copyOf(both), drawProtocols(both, progress));

        progress.start(List.of());
        assertEquals(Set.of(GroupProtocol.CLASSIC), drawProtocols(both, progress));
        assertEquals(Set.of(GroupProtocol.CONSUMER), drawProtocols(List.of(GroupProtocol.CONSUMER), progress));
    }

    private static Set<GroupProtocol> drawProtocols(List<GroupProtocol> protocols, ClientProgress progress) {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.generate(() ->
                        GroupWorkload.protocol(protocols, progress, random).orElseThrow())
                .limit(20)
                .collect(Collectors.toSet());
    }
}
