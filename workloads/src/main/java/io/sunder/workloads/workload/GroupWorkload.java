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
 * Consumers are members of one group, which commit what they have polled. A member leaves after a time that chance decides, with or
 * without a last commit, so that the group rebalances and records that were polled and not committed are delivered again; then it
 * comes back as a new member.
 */
final class GroupWorkload extends Workload {
    static final Setting<Duration> STAY = Setting.duration(
            "stay",
            Duration.ofSeconds(8),
            "how long a member stays on average, plus or minus 50 %; `0s`: until the end");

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

    /** The setting of a mistake that some clients make on purpose. */
    static Setting<Optional<Mistake>> mistakes(String clients, Mistake... known) {
        List<Mistake> all = List.of(known);
        return Setting.word(
                "misbehave",
                "mistake that these clients make",
                all,
                Mistake::toString,
                "a mistake that " + clients + " make on purpose: "
                        + all.stream().map(one -> "`" + one + "`").collect(Collectors.joining(" or ")));
    }

    /** Where a member's chance comes from. */
    static RandomGenerator chance(Context run, int member) {
        return run.clock().chance(run.seed(), FIRST_MEMBER_STREAM + member);
    }

    @Override
    public List<String> coordinatorTopics() {
        return List.of("__consumer_offsets");
    }

    @Override
    public Optional<Mistake> mistake(WorkloadSettings given) {
        return given.get(MISBEHAVE);
    }

    @Override
    Assignment assignment() {
        return Assignment.SUBSCRIBE;
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        return new ReaderWorker<>(
                () -> run.clients().member("member", run.records()),
                new Member(run.get(STAY), run.get(MISBEHAVE), chance(run, n), run.clock()),
                run.clock());
    }

    /** Polls as a member that leaves: after half of the average time to one and a half times, as chance decides. */
    abstract static class Visitor<R extends RecordedReader> extends ReaderWorker.Polling<R> {
        private final Duration stay;
        private final Clock clock;
        private long stayNanos;
        private long since;
        final RandomGenerator chance;

        /** @param stay on average; zero: until the end */
        Visitor(Duration stay, RandomGenerator chance, Clock clock) {
            super(clock);
            this.stay = stay;
            this.chance = chance;
            this.clock = clock;
        }

        @Override
        public void begin(R consumer) {
            stayNanos = (long) (stay.toNanos() * (0.5 + chance.nextDouble()));
            countFromNow();
        }

        final void countFromNow() {
            since = clock.nanoTime();
        }

        @Override
        public final boolean over() {
            return !stay.isZero() && clock.nanoTime() - since >= stayNanos;
        }
    }

    /** Commits after every few polls that brought records. */
    static final class Member extends Visitor<RecordedConsumer> {
        private static final int POLLS_PER_COMMIT = 3;

        private final Optional<Mistake> mistake;
        private int uncommittedPolls;

        Member(Duration stay, Optional<Mistake> mistake, RandomGenerator chance, Clock clock) {
            super(stay, chance, clock);
            this.mistake = mistake;
        }

        @Override
        public void begin(RecordedConsumer consumer) {
            super.begin(consumer);
            uncommittedPolls = 0;
            consumer.subscribe(mistake);
        }

        @Override
        void polled(RecordedConsumer consumer, int records) {
            // The group waits a session for one that left while it was joining. If the next ones left meanwhile too, it
            // would never settle.
            if (!consumer.hasJoined()) {
                countFromNow();
            }
            if (records > 0) {
                uncommittedPolls++;
            }
            boolean lastOne = over() && chance.nextBoolean();
            if (uncommittedPolls >= POLLS_PER_COMMIT || (lastOne && uncommittedPolls > 0)) {
                uncommittedPolls = 0;
                consumer.commit();
            }
        }
    }
}
