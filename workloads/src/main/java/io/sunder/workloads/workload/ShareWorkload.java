package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.RecordedShareConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Consumers are members of one share group (KIP-932), whose records go to one of them each, in any order, and again where a member
 * released or never acknowledged them. A member acknowledges what it got, but for a few records that it releases, and leaves after
 * a time that chance decides, half of the time with records that it never acknowledged.
 */
final class ShareWorkload extends Workload {
    ShareWorkload() {
        super(
                "share",
                "like log, but the consumers form a share group (KIP-932) and acknowledge each record",
                GroupWorkload.STAY);
    }

    @Override
    public boolean needsBuiltInClient() {
        return true;
    }

    @Override
    public Optional<String> feature() {
        return Optional.of("share groups");
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets", "__share_group_state");
    }

    /** A share group starts at the end of a log unless told. */
    @Override
    public Map<String, String> groupSettings() {
        return Map.of("share.auto.offset.reset", "earliest");
    }

    @Override
    Assignment assignment() {
        return Assignment.SHARE;
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients().sharer(),
                new Sharer(run.get(GroupWorkload.STAY), GroupWorkload.chance(run, n), run.clock()),
                run.clock());
    }

    private static final class Sharer extends GroupWorkload.Visitor<RecordedShareConsumer> {
        /** One in so many records is released, to be handed out again. */
        private static final int RELEASED = 50;

        Sharer(Duration stay, RandomGenerator chance, Clock clock) {
            super(stay, chance, clock);
        }

        @Override
        public void begin(RecordedShareConsumer consumer) {
            super.begin(consumer);
            consumer.subscribe();
        }

        @Override
        void polled(RecordedShareConsumer consumer, int records) {
            if (records > 0 && (!over() || chance.nextBoolean())) {
                consumer.acknowledge(offset -> chance.nextInt(RELEASED) > 0);
            }
        }
    }
}
