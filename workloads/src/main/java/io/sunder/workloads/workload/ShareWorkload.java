package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.RecordedShareConsumer;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A workload whose consumers form one share group (KIP-932). Each record goes to one member, in any order, and is
 * redelivered if it is released or never acknowledged. Members accept most records and release a few. Each leaves after
 * a random time, in half of the cases with unacknowledged records.
 */
final class ShareWorkload extends Workload {
    ShareWorkload() {
        super(
                "share",
                "like log, but the consumers form a share group (KIP-932) and acknowledge each record",
                GroupWorkload.STAY);
    }

    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.of(WorkloadWitness.GROUP_DELIVERIES);
    }

    @Override
    public boolean needsShareConsumer() {
        return true;
    }

    @Override
    public Optional<ApiKeys> requiredApi() {
        return Optional.of(ApiKeys.SHARE_FETCH);
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets", "__share_group_state");
    }

    /** By default, a share group starts at the end of the log. */
    @Override
    public Map<String, String> groupSettings() {
        return Map.of("share.auto.offset.reset", "earliest");
    }

    @Override
    Assignment assignment() {
        return Assignment.SHARE;
    }

    @Override
    ClientRole consumerRole() {
        return ClientRole.SHARER;
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients().shareConsumer(),
                new ShareMember(run.get(GroupWorkload.STAY), GroupWorkload.random(run, n), run.clock()),
                run.clock());
    }

    private static final class ShareMember extends GroupWorkload.TransientMember<RecordedShareConsumer> {
        /** One in this many records is released for redelivery. */
        private static final int RELEASE_ONE_IN = 50;

        ShareMember(Duration stay, RandomGenerator random, Clock clock) {
            super(stay, random, clock);
        }

        @Override
        public void start(RecordedShareConsumer consumer) {
            super.start(consumer);
            consumer.subscribe();
        }

        @Override
        void polled(RecordedShareConsumer consumer, int records) {
            if (records > 0 && (!shouldReplace() || random.nextBoolean())) {
                consumer.acknowledge(offset -> random.nextInt(RELEASE_ONE_IN) > 0);
            }
        }
    }
}
