package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.client.MemberIdentity;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.RecordedReader;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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

    public static final Setting<List<GroupProtocol>> PROTOCOLS = Setting.keywords(
            "group-protocols",
            "group protocol",
            List.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER),
            protocol -> protocol.name().toLowerCase(Locale.ROOT),
            "a list of `classic` and `consumer` (KIP-848), from which each new member draws its protocol");

    public static final Setting<Integer> COMMIT_METADATA = Setting.numberOrNone(
            "commit-metadata", Short.MAX_VALUE, "maximum size in bytes of the metadata of one offset in each commit");

    public static final Setting<Duration> POLL_PAUSE = Setting.durationOrNone(
            "poll-pause", "time for which a member stops within every fifth poll that returns records");

    static final Setting<Optional<Mistake>> MISBEHAVE =
            mistakes("members", Mistake.COMMIT_AHEAD, Mistake.FORGET_COMMIT);

    private static final int FIRST_MEMBER_STREAM = 1_000_000;

    GroupWorkload() {
        super(
                "group",
                "like log, but the consumers form a group: they subscribe, commit, leave and rejoin",
                STAY,
                PROTOCOLS,
                COMMIT_METADATA,
                POLL_PAUSE,
                MISBEHAVE);
    }

    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.of(WorkloadWitness.GROUP_DELIVERIES);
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

    /** Returns the identity of a new member that has a number, or that replaces the member with it. */
    static MemberIdentity identity(Context run, int number, RandomGenerator random) {
        return new MemberIdentity(number, protocol(run.get(PROTOCOLS), run.progress(), random));
    }

    /**
     * Draws the protocol of a new member. Each conversion of a group restarts the session timeouts, so a group that is
     * converted again and again never evicts a dead member. The conversions therefore end when the group has to make
     * progress: it stays classic once its last member with the consumer protocol has left.
     */
    static Optional<GroupProtocol> protocol(
            List<GroupProtocol> protocols, ClientProgress progress, RandomGenerator random) {
        if (protocols.isEmpty()) {
            return Optional.empty();
        }
        GroupProtocol drawn = protocols.get(random.nextInt(protocols.size()));
        return Optional.of(
                progress.isTracking() && protocols.contains(GroupProtocol.CLASSIC) ? GroupProtocol.CLASSIC : drawn);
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
    ClientRole consumerRole() {
        return ClientRole.MEMBER;
    }

    @Override
    ReaderWorker<?> consumer(Context run, int n) {
        RandomGenerator random = random(run, n);
        return new ReaderWorker<>(
                () -> run.clients().member(identity(run, n, random), run.records(), run.get(POLL_PAUSE)),
                new Member(run.settings(), random, run.clock()),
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

    /**
     * Commits after every few non-empty polls, unless its client library does. It first fetches the committed offsets,
     * because its commit would hide the loss of the previous one.
     */
    static final class Member extends TransientMember<RecordedConsumer> {
        private static final int POLLS_PER_COMMIT = 3;

        private final Optional<Mistake> mistake;
        private final boolean autoCommit;
        private final int maxMetadataBytes;
        private int uncommittedPolls;

        Member(WorkloadSettings settings, RandomGenerator random, Clock clock) {
            super(settings.get(STAY), random, clock);
            this.mistake = settings.get(MISBEHAVE);
            this.autoCommit = ClientDefaults.autoCommits(settings.get(CONSUMER));
            this.maxMetadataBytes = settings.get(COMMIT_METADATA);
        }

        @Override
        public void start(RecordedConsumer consumer) {
            super.start(consumer);
            uncommittedPolls = 0;
            consumer.subscribe(mistake, autoCommit);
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
                consumer.fetchCommittedOffsets();
                if (!autoCommit) {
                    consumer.commit(maxMetadataBytes == 0 ? 0 : random.nextInt(maxMetadataBytes + 1));
                }
            }
        }
    }
}
