package io.sunder.harness.fault.random;

import static org.apache.commons.lang3.ObjectUtils.max;
import static org.apache.commons.lang3.ObjectUtils.min;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.Condition;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.PartitionCondition;
import io.sunder.harness.fault.random.NemesisKind.Trait;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Direction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Spreads faults of some {@link NemesisKind}s over a run. Bursts, steady phases and quiet periods alternate, and
 * each phase has its own mix of kinds. A fault that disables a leader or its followers often triggers a second fault,
 * because replication is most fragile just after an election or an ISR shrink. All faults are optional, since a random
 * fault may have no effect.
 */
public final class RandomSchedule {
    private static final Duration MIN_DURATION = Duration.ofMillis(300);

    /** Time for which a broker that lost data still counts as unavailable after its restart, while it catches up. */
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(4);

    /** The default interval of a consumer's automatic commits. */
    private static final Duration MAX_EVENT_WAIT = Duration.ofSeconds(5);

    private static final Duration MAX_REPEATED_DURATION = Duration.ofSeconds(1);

    private static final int MAX_CONCURRENT_FAULTS = 3;
    private static final double FOLLOW_UP_PROBABILITY = 0.4;

    /** Probability that a fault may disable more than a minority of brokers, so that no write can be acknowledged. */
    private static final double MAJORITY_LOSS_PROBABILITY = 0.15;

    private final List<String> partitions;
    private final List<String> clientGroups;
    private final Duration interval;
    private final Duration latestStart;
    private final List<NemesisKind> kinds;
    private final RandomDraws draws;
    private final int minority;
    private final List<FaultSpec> faults = new ArrayList<>();
    private final List<Duration> healTimes = new ArrayList<>();

    /** The times at which disabled brokers are available again. */
    private final List<Duration> recoveryTimes = new ArrayList<>();

    private int count;

    private RandomSchedule(
            NemesisSpec nemesis,
            List<String> partitions,
            List<String> clientGroups,
            int brokers,
            Duration timeLimit,
            RandomGenerator random) {
        this.partitions = List.copyOf(partitions);
        this.clientGroups = List.copyOf(clientGroups);
        this.interval = nemesis.interval();
        this.latestStart = timeLimit.minus(NemesisSpec.MARGIN);
        this.kinds = nemesis.kinds();
        this.draws = new RandomDraws(random);
        this.minority = Math.max(1, (brokers - 1) / 2);
    }

    /**
     * Draws a schedule. Equal arguments give equal schedules.
     *
     * @param partitions the partitions to target, as {@code topic-number}
     * @param timeLimit the duration of the run; it must leave room for faults ({@link NemesisSpec#timeLimitProblem})
     */
    public static List<FaultSpec> draw(
            NemesisSpec nemesis,
            List<String> partitions,
            List<String> clientGroups,
            int brokers,
            Duration timeLimit,
            RandomGenerator random) {
        return new RandomSchedule(nemesis, partitions, clientGroups, brokers, timeLimit, random).draw();
    }

    private List<FaultSpec> draw() {
        Duration now = NemesisSpec.MARGIN;
        while (now.compareTo(latestStart) < 0) {
            boolean quiet = draws.happens(0.2);
            if (quiet && !faults.isEmpty()) {
                now = now.plus(draws.between(interval, interval.multipliedBy(3)));
            } else {
                boolean burst = !quiet && draws.happens(0.5);
                Duration end = now.plus(draws.between(interval.multipliedBy(2), interval.multipliedBy(6)));
                now = addPhase(now, min(end, latestStart), burst ? interval.dividedBy(3) : interval);
            }
        }
        return faults;
    }

    /** Adds faults with a new mix of kinds, in which one kind is favoured. Returns the end of the phase. */
    private Duration addPhase(Duration from, Duration until, Duration meanGap) {
        double[] weights = draws.generator().doubles(kinds.size()).toArray();
        weights[draws.generator().nextInt(weights.length)]++;
        Duration now = from;
        while (now.compareTo(until) < 0) {
            if (countAfter(healTimes, now) < MAX_CONCURRENT_FAULTS) {
                NemesisKind kind = kinds.get(draws.index(weights));
                if (!kind.has(Trait.DISABLES_BROKERS)
                        || countAfter(recoveryTimes, now) < minority
                        || draws.happens(MAJORITY_LOSS_PROBABILITY)) {
                    addFault(now, kind);
                }
            }
            now = now.plus(
                    draws.between(meanGap.dividedBy(2), meanGap.multipliedBy(3).dividedBy(2)));
        }
        return now;
    }

    /** Discards the times that have passed, so that a long run is drawn in linear time, and counts the others. */
    private static int countAfter(List<Duration> times, Duration now) {
        times.removeIf(time -> time.compareTo(now) <= 0);
        return times.size();
    }

    private void addFault(Duration at, NemesisKind kind) {
        String partition = draws.elementOf(partitions);
        FaultChain.Step drawn = draw(kind, partition, clientGroups, draws);
        Fault fault = drawn.fault();
        String id = "n" + ++count;
        if (kind.has(Trait.REPEATS)) {
            addRepeated(id, at, fault);
            return;
        }
        add(id, drawn.event().map(event -> atEvent(event, at)).orElse(new Anchor.At(at)), at, fault, kind);
        if (kind.has(Trait.NEEDS_LAGGING_FOLLOWER)) {

            Fault lag = LinkFault.between(
                    new Blackhole(),
                    Direction.BOTH,
                    new Selector.ByPartitionRole(PartitionRole.ISR_FOLLOWER, partition),
                    new Selector.ByPartitionRole(PartitionRole.LEADER, partition));
            add(id + "-behind", new Anchor.At(at.plus(MIN_DURATION)), at.plus(MIN_DURATION), lag, kind);
        }
        Optional<Selector> unreachable = fault.declaration()
                .effects()
                .details(PossibleEffects.Unreachable.class)
                .map(PossibleEffects.Unreachable::nodes)
                .findFirst();
        if (unreachable.orElse(null) instanceof Selector.ByPartitionRole disabled
                && draws.happens(FOLLOW_UP_PROBABILITY)) {
            addFollowUp(id + "-then", partition, at, disabled.role());
        }
    }

    /** Adds several short injections of a fault at regular intervals, as many as can start in time. */
    private void addRepeated(String id, Duration at, Fault fault) {
        Duration each = draws.logUniform(MIN_DURATION, MAX_REPEATED_DURATION);
        Duration every = each.plus(draws.logUniform(MIN_DURATION, MAX_REPEATED_DURATION));
        int times = draws.oneOf(3, 5, 8);
        Duration start = at;
        for (int number = 1; number <= times && start.compareTo(latestStart) < 0; number++) {
            faults.add(new FaultSpec(id + "." + number, new Anchor.At(start), each, fault, true));
            start = start.plus(every);
        }
        healTimes.add(start);
    }

    /**
     * Returns an anchor for the first event from a time on. The application may never cause it, so the wait is bounded.
     */
    private Anchor atEvent(EventFilter event, Duration from) {
        Duration maxWait = min(MAX_EVENT_WAIT, latestStart.minus(from));
        EventCondition condition = new EventCondition(event, 1, Optional.empty(), Optional.of(maxWait));
        return new Anchor.On(condition, from, Duration.ZERO, latestStart.plus(NemesisSpec.MARGIN.dividedBy(2)));
    }

    /**
     * Adds a fault that waits for the effect of the previous one, an election or an ISR shrink. It targets the new
     * leader, or the last ISR member, which may hold the only copy of some records.
     */
    private void addFollowUp(String id, String partition, Duration at, PartitionRole disabled) {
        Selector victim = new Selector.ByPartitionRole(
                disabled == PartitionRole.FOLLOWERS ? PartitionRole.LAST_IN_ISR : PartitionRole.LEADER, partition);
        NemesisKind kind = draws.elementOf(kinds);
        Fault fault = kind.onVictim()
                .map(aimed -> aimed.apply(victim))
                .orElseGet(() -> draw(kind, partition, clientGroups, draws).fault());
        Condition trigger = switch (disabled) {
            case LEADER, LAST_IN_ISR -> new PartitionCondition.LeaderChanged(partition);
            case FOLLOWER, FOLLOWERS, ISR_FOLLOWER -> new PartitionCondition.IsrShrunk(partition);
        };
        Duration delay = draws.between(Duration.ZERO, NemesisSpec.MARGIN);
        add(id, new Anchor.On(trigger, at, delay, min(at.plusSeconds(12), latestStart)), at, fault, kind);
    }

    private void add(String id, Anchor anchor, Duration expectedStart, Fault fault, NemesisKind kind) {
        Duration duration = draws.logUniform(
                max(MIN_DURATION, interval.dividedBy(4)),
                max(MIN_DURATION.multipliedBy(2), interval.multipliedBy(5).dividedBy(2)));
        Duration remaining = max(
                MIN_DURATION, latestStart.plus(NemesisSpec.MARGIN.dividedBy(2)).minus(expectedStart));
        faults.add(new FaultSpec(id, anchor, min(duration, remaining), fault, true));
        Duration healTime = expectedStart.plus(duration);
        healTimes.add(healTime);
        if (kind.has(Trait.DISABLES_BROKERS)) {
            recoveryTimes.add(kind.has(Trait.LOSES_DATA) ? healTime.plus(CATCH_UP_TIME) : healTime);
        }
    }

    /** Draws a fault of a kind that affects the partition, given as {@code topic-number}. */
    static FaultChain.Step draw(NemesisKind kind, String partition, List<String> clientGroups, RandomDraws draws) {
        return draws.elementOf(kind.templates())
                .apply(new FaultDraw(partition, clientGroups, draws))
                .steps()
                .get(0);
    }
}
