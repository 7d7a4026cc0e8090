package io.sunder.histories.check.follower;

import io.sunder.histories.check.follower.Bottlenecks.Limit;
import io.sunder.histories.check.follower.Bottlenecks.Moment;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.verdict.Bottleneck;
import io.sunder.histories.verdict.Bottleneck.Kind;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.TimeBounds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Follows one replica through its fetches from the current leader. Times are in nanoseconds. */
final class FollowedReplica {
    /** With a shorter lag, a follower counts as caught up. */
    private static final long BEHIND_NANOS = 100_000_000;

    /** A follower may need this long to send its next fetch, and a leader to respond, without being held up. */
    private static final long PROMPT_NANOS = 50_000_000;

    /** A lag from which a follower counts as disturbed, even without a fault of its own. */
    private static final long DISTURBED_MS = 1_000;

    final int broker;
    final CatchUp catchUp = new CatchUp();
    final IsrAbsences absences = new IsrAbsences();
    final ReplicaLag lag;
    boolean assigned = true;
    boolean wasFollower;

    /**
     * After an exit or a loss of data, only evidence from this time on shows that the replica runs, and what it has.
     */
    long restartNanos = Long.MIN_VALUE;

    boolean down;

    /** Until when a fault of the replica or its links was active. */
    long ownFaultUntilNanos = Long.MIN_VALUE;

    /** The latest time at which the replica is known to have run, with the end offset {@link ReplicaLag#has}. */
    long activeNanos;

    private final String partition;
    private final LeaderLog log;
    private final ReplicaListener listener;
    private final Bottlenecks bottlenecks = new Bottlenecks();
    private FetchApi.@Nullable Position position;
    private @Nullable FetchExchange open;
    private long connection = -1;
    private long accountedNanos;
    private long copiedBytes;
    private long copiedOffsets;

    /** What the last response suggests as the reason if no fetch follows. */
    private Kind pause = Kind.NO_FETCH;

    private Optional<String> error = Optional.empty();

    FollowedReplica(int broker, String partition, LeaderLog log, ReplicaListener listener) {
        this.broker = broker;
        this.partition = partition;
        this.log = log;
        this.listener = listener;
        this.lag = new ReplicaLag(log, listener, catchUp);
    }

    /**
     * Handles a request.
     *
     * @param leaderEpoch the first epoch of the current leader. Older records of the follower may differ from its own
     */
    void requested(FetchExchange exchange, FetchApi.Position now, int leaderEpoch) {
        long nanos = exchange.request().timeNanos();
        long offset = now.fetchOffset();
        lag.limit(offset, offset);
        if (offset <= lag.has() || now.lastFetchedEpoch() >= leaderEpoch) {
            log.had(offset, nanos);
            lag.agreed(offset, nanos);
            lag.mayHave(offset);
        }
        lag.lacked(offset, nanos);
        if (connection != exchange.request().connection() && pause == Kind.THROTTLE) {
            pause = Kind.NO_FETCH;
        }
        connection = exchange.request().connection();
        position = now;
        open = exchange;
        ran(nanos, nanos);
    }

    /** Returns whether the follower is known to have all records, so that a fetch at its offset shows nothing new. */
    boolean isIdleAt(long offset) {
        return offset >= log.endOffset()
                && offset == lag.has()
                && offset == lag.mayHave()
                && pause == Kind.NO_FETCH
                && !(down || lag.isDamaged() || catchUp.isOpen());
    }

    /** Handles a request of a follower that {@linkplain #isIdleAt is idle}, with the same position as the last. */
    void repeated(FetchExchange exchange, FetchApi.Position same) {
        position = same;
        open = exchange;
        connection = exchange.request().connection();
        activeNanos = exchange.request().timeNanos();
    }

    /** Notes that a request has left the partition out. Kafka's fetcher does so to keep to a throttle. */
    void leftOut() {
        if (pause == Kind.NO_FETCH && absences.isAbsent()) {
            pause = Kind.THROTTLE;
        }
    }

    /** Handles the end of an exchange that included the partition: its response has arrived, or never will. */
    void ended(FetchExchange exchange, FetchApi.Position asked, int leader, long nanos) {
        String name = asked.partition();
        listener.fetched(exchange);
        if (open == exchange && isIdleAt(asked.fetchOffset()) && exchange.hasNothingFor(name)) {
            account(leader, nanos, 0);
            return;
        }
        Optional<FetchApi.Result> result = exchange.result(name);
        boolean failed = exchange.error(name).isPresent();
        long diverging = result.map(FetchApi.Result::divergingEndOffset).orElse(-1L);
        boolean delivered = exchange.isDelivered() && !failed;
        long end = result.filter(found -> delivered && !found.batches().isEmpty())
                .map(found -> found.batches().getLast().lastOffset() + 1)
                .orElse(-1L);
        if (open == exchange) {
            if (!failed && diverging >= 0) {
                lag.limit(diverging, diverging);
            } else if (!failed && exchange.response().isPresent() && asked.fetchOffset() > lag.has()) {
                log.had(asked.fetchOffset(), nanos);
                lag.agreed(asked.fetchOffset(), exchange.request().timeNanos());
                ran(activeNanos, nanos);
            }
            if (delivered) {
                catchUp.served(nanos);
            }
            lag.lacked(lag.mayHave(), nanos);
            int bytes = end < 0 ? 0 : result.orElseThrow().bytes();
            Kind kind = account(leader, nanos, bytes);
            copiedBytes += bytes;
            copiedOffsets += Math.max(0, end - asked.fetchOffset());
            error = exchange.isDelivered() ? exchange.error(name) : error;
            pause = error.isPresent() ? Kind.ERRORS : kind == Kind.THROTTLE ? kind : Kind.NO_FETCH;
        }
        // Records from a deposed leader may be those of the current one too.
        lag.mayHave(Math.max(lag.mayHave(), end));
    }

    /** Notes that the replica ran at one time, which became known at another. */
    void ran(long atNanos, long nanos) {
        activeNanos = Math.max(activeNanos, atNanos);
        if (catchUp.isOpen() && !absences.isAbsent()) {
            catchUp.inSync(lag.has(), activeNanos, nanos);
        }
    }

    /** Accounts for the time until now, after which the last responses no longer explain anything. */
    void settle(int leader, long nanos) {
        pause = pause == Kind.THROTTLE && open == null ? Kind.NO_FETCH : pause;
        account(leader, nanos, 0);
        pause = Kind.NO_FETCH;
        error = Optional.empty();
    }

    /** Divides the time since the last exchange into a pause and the open exchange, and returns the latter's kind. */
    private Kind account(int leader, long nanos, int bytes) {
        long offset =
                open != null && position != null ? Math.min(position.fetchOffset(), lag.mayHave()) : lag.mayHave();
        long since = log.hadSince(offset);
        long from = Math.max(accountedNanos, since);
        FetchExchange exchange = open;
        open = null;
        accountedNanos = nanos;
        if (!lag.isFollowing()) {
            return Kind.NO_FETCH;
        } else if (since > nanos - BEHIND_NANOS) {
            bottlenecks.caughtUp();
            return Kind.NO_FETCH;
        }
        long sent = exchange == null ? nanos : Math.max(from, exchange.request().timeNanos());
        Kind kind = exchange == null || position == null
                ? pause
                : exchange.bottleneck(position, since, !absences.isAbsent(), ownFaultUntilNanos);
        // A fetch that never reaches the leader continues the pause before it.
        long pauseEnd = kind == Kind.NO_FETCH && pause == Kind.NO_FETCH ? nanos : sent;
        add(new Limit(pause, false), leader, offset, from, pauseEnd, 0, error);
        if (exchange != null && position != null) {
            Limit limit = new Limit(kind, kind == Kind.FETCH_SIZE && exchange.isSlowed());
            add(limit, leader, offset, pauseEnd, nanos, bytes, exchange.error(position.partition()));
        }
        return kind;
    }

    private void add(Limit limit, int leader, long offset, long from, long to, int bytes, Optional<String> code) {
        Kind kind = limit.kind();
        if (to - from > (kind == Kind.NO_FETCH || kind == Kind.LEADER ? PROMPT_NANOS : 0)) {
            // A fetcher starts a moment after its partition, which says nothing about a later fault.
            boolean starting = copiedBytes == 0 && to - log.hadSince(offset) < DISTURBED_MS * 1_000_000;
            if (!starting) {
                bottlenecks.add(
                        limit,
                        leader,
                        new Moment(from, log.endOffsetAt(from - 1), offset, copiedBytes),
                        new Moment(to, log.endOffsetAt(to), offset, copiedBytes + bytes),
                        to - log.hadSince(offset),
                        bytes,
                        code);
            }
            listener.limited(kind, from, to);
        }
    }

    /** Returns the figures at the end of a run. */
    FollowerResult result(boolean traced, long nanos) {
        TimeBounds longest = lag.longest();
        List<Bottleneck> limits = bottlenecks.worst(longest.atLeastMs() < DISTURBED_MS ? 0 : longest.atLeastMs());
        TimeBounds outside = absences.total(nanos);
        boolean disturbed = outside.atLeastMs() > 0
                || !absences.exitsByLeader().isEmpty()
                || longest.atLeastMs() >= DISTURBED_MS
                || (!limits.isEmpty() && catchUp.longest().isPresent());
        long rate = limits.stream()
                .max(Comparator.comparing((Bottleneck limit) -> limit.kind() != Kind.NO_FETCH)
                        .thenComparingLong(limit -> limit.toMs() - limit.fromMs()))
                .map(Bottleneck::copiedBytesPerSecond)
                .orElse(Math.round(1e9 * copiedBytes / Math.max(1, nanos)));
        return new FollowerResult(
                broker,
                partition,
                disturbed ? 1 : 0,
                longest,
                lag.records(),
                copiedOffsets == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(Math.round((double) lag.records() * copiedBytes / copiedOffsets)),
                lag.isBehind(),
                (traced || !limits.isEmpty()) ? OptionalLong.of(rate) : OptionalLong.empty(),
                outside,
                absences.exitsByLeader(),
                catchUp.longest(),
                limits);
    }
}
