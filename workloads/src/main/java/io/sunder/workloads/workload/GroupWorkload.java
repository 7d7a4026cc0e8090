package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.RecordedReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A workload whose consumers form one group and commit what they poll. Each member leaves after a random time, with or
 * without a final commit, and rejoins as a new member. This causes rebalances and the redelivery of uncommitted
 * records.
 */
public final class GroupWorkload extends Workload {
    public static final Setting<Duration> STAY = Setting.duration(
            "stay", Duration.ofSeconds(8), "average time until a member leaves, plus or minus 50 %; `0s`: never");

    static final Setting<Optional<Mistake>> MISBEHAVE =
            mistakes("members", Mistake.COMMIT_AHEAD, Mistake.FORGET_COMMIT);

    private static final int FIRST_MEMBER_STREAM = 1_000_000;

    GroupWorkload() {
        super(
                "group",
                "like log, but the consumers form a group: they subscribe, commit, leave and rejoin",
                STAY,
                MISBEHAVE);
    }

    /** Returns the {@code misbehave} setting, which selects a deliberate client mistake. */
    static Setting<Optional<Mistake>> mistakes(String clients, Mistake... known) {
        List<Mistake> all = List.of(known);
        return Setting.keyword(
                "misbehave",
                "client mistake",
                all,
                Mistake::toString,
                "a mistake that " + clients + " make on purpose: "
                        + all.stream().map(one -> "`" + one + "`").collect(Collectors.joining(" or ")));
    }

    /** Returns the random generator of a member. */
    static RandomGenerator random(Context run, int member) {
        return run.clock().random(run.seed(), FIRST_MEMBER_STREAM + member);
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets");
    }

    @Override
    public Optional<Mistake> mistake(WorkloadSettings configured) {
        return configured.get(MISBEHAVE);
    }

    @Override
    Assignment assignment() {
        return Assignment.SUBSCRIBE;
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients().member("member", run.records()),
                new Member(run.get(STAY), run.get(MISBEHAVE), random(run, n), run.clock()),
                run.clock());
    }

    /** Polls as a member that leaves after a random 50% to 150% of the average stay. */
    abstract static class TransientMember<R extends RecordedReader> extends ReaderWorker.Polling<R> {
        private final Duration stay;
        private final Clock clock;
        private long stayNanos;
        private long since;
        final RandomGenerator random;

        /** {@code stay} is the average time until the member leaves, or zero to stay until the end. */
        TransientMember(Duration stay, RandomGenerator random, Clock clock) {
            super(clock);
            this.stay = stay;
            this.random = random;
            this.clock = clock;
        }

        @Override
        public void start(R consumer) {
            stayNanos = (long) (stay.toNanos() * (0.5 + random.nextDouble()));
            restartTimer();
        }

        final void restartTimer() {
            since = clock.nanoTime();
        }

        @Override
        public final boolean shouldReplace() {
            return !stay.isZero() && clock.nanoTime() - since >= stayNanos;
        }
    }

    /** Commits after every few non-empty polls. */
    static final class Member extends TransientMember<RecordedConsumer> {
        private static final int POLLS_PER_COMMIT = 3;

        private final Optional<Mistake> mistake;
        private int uncommittedPolls;

        Member(Duration stay, Optional<Mistake> mistake, RandomGenerator random, Clock clock) {
            super(stay, random, clock);
            this.mistake = mistake;
        }

        @Override
        public void start(RecordedConsumer consumer) {
            super.start(consumer);
            uncommittedPolls = 0;
            consumer.subscribe(mistake);
        }

        @Override
        void polled(RecordedConsumer consumer, int records) {
            // The group waits a session timeout for a member that left while joining. If others also left during that
            // wait, the group would never stabilize.
            if (!consumer.hasJoined()) {
                restartTimer();
            }
            if (records > 0) {
                uncommittedPolls++;
            }
            boolean lastOne = shouldReplace() && random.nextBoolean();
            if (uncommittedPolls >= POLLS_PER_COMMIT || (lastOne && uncommittedPolls > 0)) {
                uncommittedPolls = 0;
                consumer.commit();
            }
        }
    }
}
