package io.sunder.histories.check;

import io.sunder.histories.check.Faults.RecordedFault;
import io.sunder.histories.check.ObservedLeaders.EpochFork;
import io.sunder.histories.check.ObservedLeaders.LeaderChange;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Faults and elections around the events of a finding: what may excuse it, and what a reader should look at. */
final class ClusterContext {
    /** How long after the fact the observer may see an election, and a deposed leader may hear of it. */
    private static final long GRACE_NANOS = 5_000_000_000L;
    /** How late the observer may notice. */
    private static final long OBSERVER_LAG_NANOS = 1_000_000_000L;
    /** How long an election may be news to the one who lost it. */
    private static final long NEWS_NANOS = 1_000_000_000L;
    /** How long a controller that is started again may take until it serves: its fault ends when its process is there. */
    private static final long RESTART_NANOS = 30_000_000_000L;
    /** How long after its begin was told a kill may strike. */
    private static final long STRIKE_NANOS = 1_000_000_000L;
    /** How far around an event a fault is worth naming. */
    private static final long AROUND_NANOS = 1_000_000_000L;

    private static final long LONGEST_AROUND_NANOS = 10_000_000_000L;

    private static final int MOST_NAMED = 6;
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");

    private final EventTimes timeline;
    private final List<RecordedFault> faults;
    /** Those that surely took effect: no other excuses anything. */
    private final List<RecordedFault> struck;

    private final ObservedLeaders elections;
    private final ReplicaTimeline replicas;
    private final Copies copies;
    private final List<String> recoveryProblems;

    ClusterContext(HistoryIndex history) {
        this.timeline = history.times();
        this.faults = history.faults().all();
        this.struck = faults.stream().filter(RecordedFault::struck).toList();
        this.elections = history.leaders();
        this.replicas = history.replicas();
        this.copies = new Copies(struck, elections);
        this.recoveryProblems = history.faults().recoveryProblems();
    }

    /** Seconds since start with three decimals, for instance {@code 12.400 s}. */
    static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP).toPlainString() + " s";
    }

    String when(long index) {
        return seconds(timeline.time(index));
    }

    /** An election, and why the old leader may not have known of it, where that matters. */
    record Succession(LeaderChange change, String unaware) {
        String phrase() {
            return ClusterContext.phrase(change) + unaware;
        }
    }

    /**
     * The election that explains why what one leader had is unknown to the next: one that the observer saw after the
     * first event and not long after the second; or one before the first, if a fault may have kept the old leader
     * going.
     */
    Optional<Succession> succession(String key, long from, long shown) {
        long latest = timeline.time(shown) + GRACE_NANOS;
        for (LeaderChange change : elections.of(key)) {
            if (change.index() > from && change.time() <= latest) {
                return Optional.of(new Succession(change, ""));
            }
            Optional<String> unaware = change.index() <= from ? unaware(key, change, from) : Optional.empty();
            if (unaware.isPresent()) {
                return unaware.map(why -> new Succession(change, why));
            }
        }
        return Optional.empty();
    }

    /**
     * An election from outside the ISR, after which a record may be gone: the new leader may have lacked it, since
     * nobody saw it in sync when the record was there, or since its disk was lost.
     *
     * @param known index of the event from which on the record was on all that were in sync
     */
    Optional<LeaderChange> uncleanElection(String key, long from, long known, long shown) {
        long latest = timeline.time(shown) + GRACE_NANOS;
        long certain = timeline.time(known) + OBSERVER_LAG_NANOS;
        return elections.of(key).stream()
                .filter(LeaderChange::unclean)
                .filter(change -> change.index() > from && change.time() <= latest)
                .filter(change -> !elections.wasInSync(key, change.to(), certain, change.time())
                        || copies.lacked(key, change.to(), from, change.index(), change.time()))
                .findFirst();
    }

    /**
     * The same where a fault had ordered it for this key: from the order on it promises no more than a topic that
     * allows them.
     */
    Optional<LeaderChange> orderedElection(String key, long from, long known, long shown) {
        return struck.stream()
                .filter(fault -> fault.effects().on(key, Effect.ELECTS_UNCLEAN))
                .flatMap(order -> uncleanElection(key, Math.max(from, order.beginIndex()), known, shown).stream())
                .findFirst();
    }

    /**
     * An election whose loser may still have answered a question, alive and not aware of it, and that came before the
     * record which the answer does not cover: what the loser itself had acknowledged, it knows.
     */
    Optional<Succession> deposedLeader(String key, long acked, long asked, long answered) {
        long latest = timeline.time(answered) + GRACE_NANOS;
        for (LeaderChange change : elections.of(key)) {
            boolean before = timeline.time(acked) >= change.time() - OBSERVER_LAG_NANOS;
            Optional<String> unaware =
                    before && change.time() <= latest ? unaware(key, change, asked) : Optional.empty();
            if (unaware.isPresent()) {
                return unaware.map(why -> new Succession(change, why));
            }
        }
        return Optional.empty();
    }

    /**
     * Why an old leader may not have known at an event that another led: the news take a moment; faults kept them from it; or its own shutdown,
     * in which it is deposed first and serves on for a while. A leader that was dead after the change and before the
     * event answers nobody.
     */
    private Optional<String> unaware(String key, LeaderChange change, long index) {
        long time = timeline.time(index);
        int old = change.from();
        if (struck.stream().anyMatch(fault -> ended(fault, change, time))) {
            return Optional.empty();
        }
        // The observer may see it only after the event.
        if (change.time() - time <= OBSERVER_LAG_NANOS && time - change.time() <= NEWS_NANOS) {
            return Optional.of(", a moment before");
        }
        return keptInTheDark(key, change, time)
                .map(fault -> ", and fault " + fault.id() + " kept the old leader from hearing of it")
                .or(() -> struck.stream()
                        .filter(fault -> active(fault, change.time()) && active(fault, time))
                        .filter(fault ->
                                fault.effects().on(old, Effect.SHUTS_DOWN) && time <= change.time() + GRACE_NANOS)
                        .findFirst()
                        .map(fault -> ", and the old leader was shutting down (fault " + fault.id() + ")"));
    }

    /**
     * The last of the faults that, one after the other from an election until a time, parted the old leader from the controllers, stilled
     * it, or took a controller away before that could tell it. Only the first can be an excuse once it shows that it has heard.
     */
    private Optional<RecordedFault> keptInTheDark(String key, LeaderChange change, long time) {
        long until = change.time() + NEWS_NANOS;
        for (RecordedFault fault : struck) {
            if (fault.beginTime() > Math.min(until, time + OBSERVER_LAG_NANOS)) {
                break;
            }
            boolean deaf = fault.effects().on(change.from(), Effect.DEAFENS, Effect.STILLS);
            if (deaf && active(fault, change.time()) && active(fault, time)) {
                return Optional.of(fault);
            }
            boolean untold = fault.beginTime() >= change.time() - OBSERVER_LAG_NANOS && takesController(fault);
            if (deaf || untold) {
                long after =
                        untold && fault.effects().any(Effect.ENDS, Effect.SHUTS_DOWN) ? RESTART_NANOS : GRACE_NANOS;
                until = Math.max(
                        until, fault.endTime().isPresent() ? fault.endTime().getAsLong() + after : Long.MAX_VALUE);
                if (time <= until && time > change.time() + NEWS_NANOS && !hadHeard(key, change, time)) {
                    return Optional.of(fault);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether by a time the old leader had told that it follows, or was seen in sync again. */
    private boolean hadHeard(String key, LeaderChange change, long time) {
        boolean follows = replicas.roles(key).stream()
                .filter(role -> role.broker() == change.from() && role.time() <= time)
                .reduce((before, next) -> next)
                .filter(last -> !last.leads())
                .isPresent();
        return follows || elections.refilled(key, change.from(), change.time()).orElse(Long.MAX_VALUE) <= time;
    }

    private static boolean takesController(RecordedFault fault) {
        return fault.effects().any(Effect.ENDS, Effect.SHUTS_DOWN, Effect.STILLS)
                && fault.targets().stream().anyMatch(target -> target.startsWith("controller-"));
    }

    private static boolean active(RecordedFault fault, long time) {
        boolean over = fault.endTime().isPresent() && fault.endTime().getAsLong() + GRACE_NANOS < time;
        return fault.beginTime() <= time + OBSERVER_LAG_NANOS && !over;
    }

    /**
     * Whether the old leader was surely dead at some time from the change to the event. One that was killed only after
     * the event may have answered, and so may one that was back before the change. A fault's begin is told before it
     * strikes, so its victims may go on for a moment; once healed, it surely had struck.
     */
    private static boolean ended(RecordedFault fault, LeaderChange change, long time) {
        return fault.effects().on(change.from(), Effect.ENDS)
                && Math.min(fault.beginTime() + STRIKE_NANOS, fault.endTime().orElse(Long.MAX_VALUE)) <= time
                && fault.endTime().orElse(Long.MAX_VALUE) >= change.time();
    }

    private static boolean names(String text, int node) {
        return NOT_DIGITS.splitAsStream(text).anyMatch(Integer.toString(node)::equals);
    }

    /** Whether a node was, or may have been, stopped and started again between two events, or has begun the key's log anew. */
    boolean restarted(String key, int node, long from, long to) {
        return struck(fault -> restarts(fault.effects(), node, key), from, to).isPresent()
                || recoveryProblems.stream().anyMatch(problem -> names(problem, node));
    }

    /** Whether a node may have forgotten its high watermark by it, stood still, or begun a log anew. */
    private static boolean restarts(FaultEffects effects, int node, String key) {
        return effects.on(node, Effect.ENDS, Effect.SHUTS_DOWN, Effect.STILLS, Effect.TAKES, Effect.DAMAGES)
                || effects.on(key, Effect.MOVES);
    }

    /** The fault that took from a node, at some time between two events, what it had written. */
    Optional<RecordedFault> tookDisk(int node, long from, long to) {
        return struck(fault -> fault.effects().on(node, Effect.TAKES, Effect.DAMAGES), from, to);
    }

    private Optional<RecordedFault> struck(Predicate<RecordedFault> how, long from, long to) {
        return struck.stream()
                .filter(fault -> fault.beginIndex() < to && how.test(fault))
                .filter(fault ->
                        fault.endTime().isEmpty() || fault.endTime().getAsLong() + GRACE_NANOS >= timeline.time(from))
                .findFirst();
    }

    /** The first change of a key's leader that may have been felt between two events. */
    Optional<String> leaderChange(String key, long from, long to) {
        long earliest = timeline.time(from) - GRACE_NANOS;
        long latest = timeline.time(to) + OBSERVER_LAG_NANOS;
        return elections.of(key).stream()
                .filter(change -> change.time() >= earliest && change.time() <= latest)
                .map(ClusterContext::phrase)
                .findFirst();
    }

    /** The event that told that the key's topic is gone, if it is. */
    OptionalLong goneSince(String key) {
        return elections.goneSince(key);
    }

    /** The epochs of a key that had two leaders. */
    List<EpochFork> forks(String key) {
        return elections.forksOf(key);
    }

    /**
     * The event after which the cluster had no fault any more, {@link Records#NONE} if there were none at all; empty if one
     * was never healed.
     */
    OptionalLong settledSince() {
        if (faults.stream().anyMatch(fault -> fault.endIndex().isEmpty())) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(faults.stream()
                .mapToLong(fault -> fault.endIndex().orElse(Records.NONE))
                .max()
                .orElse(Records.NONE));
    }

    /** The moment at which all that had what was committed lacked it, if there was one. */
    Optional<Copies.Loss> allCopiesLost(String key, long from, long shown, Contract contract) {
        return copies.allLost(key, from, timeline.time(from), shown, contract);
    }

    /** The leader that acknowledged a record alone, if its disk lost what it had before an event. */
    Optional<RecordedFault> leaderLostDisk(String key, long acked, long shown) {
        int leader = elections.leaderAt(key, timeline.time(acked));
        return leader < 0 ? Optional.empty() : tookDisk(leader, acked, shown);
    }

    /** Whether an event was surely over before a time: what the observer shows happened up to a second before. */
    boolean wellBefore(long event, long time) {
        return event != Long.MAX_VALUE && timeline.time(event) + OBSERVER_LAG_NANOS <= time;
    }

    /** The partitions of the topic in which groups keep their offsets, if the observer watched them. */
    List<String> offsetsPartitions() {
        return elections.partitionsOf("__consumer_offsets");
    }

    /** Whether a key's topic was deleted and created anew between two events. */
    boolean createdAnew(String key, long from, long shown) {
        return elections
                .createdAnew(key)
                .longStream()
                .anyMatch(observed -> observed > from && !wellBefore(shown, timeline.time(observed)));
    }

    static String phrase(LeaderChange change) {
        String leaders = change.from() == change.to()
                ? "another led between two terms of leader " + change.to() + ", seen"
                : "leader " + change.from() + " changed to " + change.to();
        String outside = change.unclean() ? " (outside the ISR " + change.isrBefore() + ")" : "";
        return leaders + outside + " at " + seconds(change.time());
    }

    /** What was going on between two events and shortly around them; ten seconds from the first at most. */
    List<String> around(String key, long fromIndex, long toIndex) {
        long first = timeline.time(fromIndex);
        long from = first - AROUND_NANOS;
        long to = Math.min(timeline.time(toIndex), first + LONGEST_AROUND_NANOS) + AROUND_NANOS;
        List<String> named = new ArrayList<>();
        for (RecordedFault fault : faults) {
            if (fault.activeBetween(from, to)) {
                String end =
                        fault.endTime().isPresent() ? seconds(fault.endTime().getAsLong()) : "the end";
                named.add("fault " + fault.words() + " from " + seconds(fault.beginTime()) + " to " + end);
            }
        }
        for (LeaderChange change : elections.of(key)) {
            if (change.time() >= from && change.time() <= to) {
                named.add(phrase(change));
            }
        }
        return named.size() <= MOST_NAMED ? named : named.subList(0, MOST_NAMED);
    }
}
