package io.sunder.harness.cluster.incident;

import io.sunder.harness.cluster.incident.LogFinding.Kind;
import io.sunder.harness.cluster.incident.LoggedLeaders.LoggedState;
import io.sunder.harness.cluster.incident.LoggedRestarts.Restart;
import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.LoggedChange.AppliedState;
import io.sunder.histories.history.event.LoggedChange.Role;
import io.sunder.histories.history.event.LoggedChange.RoleChange;
import io.sunder.histories.history.event.LoggedChange.Truncated;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides what the crashes of one partition's replicas have cost.
 *
 * <p>Kafka acknowledges records before it flushes them, so a machine that fails comes back with a shorter log. That is
 * harmless if the replica fetches the rest from a leader. Records are at risk if the partition continues from the
 * recovered log instead. Restarts belong to one outage if no broker led the partition between them.
 */
final class RecoveryLosses {
    private final String partition;
    private final Instant start;
    private final Set<Integer> replicas;
    private final List<Restart> restarts;
    private final Map<Integer, List<Restart>> restartsByBroker;

    /** By offset, the truncations of followers. */
    private final Map<Long, List<Truncated>> truncations = new HashMap<>();

    /** By leader epoch, the first ISR that is known. */
    private final Map<Long, List<Integer>> firstIsrs = new HashMap<>();

    /** The elections and ISR updates, which show that their broker led the partition. */
    private final List<LoggedChange> leaderships;

    /** All lists are by time. {@code start} is the wall-clock time at which their times are zero. */
    RecoveryLosses(
            String partition,
            Instant start,
            Set<Integer> replicas,
            List<Restart> restarts,
            List<LoggedChange> changes,
            List<LoggedState> states) {
        this.partition = partition;
        this.start = start;
        this.replicas = replicas;
        this.restarts = restarts;
        this.restartsByBroker = restarts.stream().collect(Collectors.groupingBy(Restart::broker));
        for (LoggedState state : states) {
            if (!state.isr().isEmpty()) {
                firstIsrs.putIfAbsent((long) state.epoch(), state.isr());
            }
        }
        List<LoggedChange> roles = new ArrayList<>();
        for (LoggedChange change : changes) {
            if (change instanceof Truncated cut && !cut.recovery()) {
                truncations
                        .computeIfAbsent(cut.truncatedTo(), any -> new ArrayList<>())
                        .add(cut);
            } else if (change instanceof RoleChange || (change instanceof AppliedState state && state.fromResponse())) {
                roles.add(change);
            }
        }
        Set<LoggedChange> replayed = new HashSet<>();
        roles.stream()
                .collect(Collectors.groupingBy(LoggedChange::broker))
                .values()
                .forEach(own -> addReplayed(own, replayed));
        this.leaderships = roles.stream()
                .filter(change -> !(change instanceof RoleChange role)
                        || (role.role() == Role.LEADER && !replayed.contains(role)))
                .toList();
    }

    /**
     * Finds the role changes of one broker that only repeat the role from before a restart. A broker that starts logs
     * its former role first, and gives that up without having changed its log or the ISR. The only member of an ISR may
     * have been elected instead, unless it has logged that epoch before.
     */
    private void addReplayed(List<LoggedChange> own, Set<LoggedChange> replayed) {
        Set<Long> epochs = new HashSet<>();
        for (int i = 0; i + 1 < own.size(); i++) {
            if (own.get(i) instanceof RoleChange role) {
                long previous = i == 0 ? Long.MIN_VALUE : own.get(i - 1).time();
                boolean repeated = !epochs.add(role.epoch());
                List<Restart> ofBroker = restartsByBroker.getOrDefault(role.broker(), List.of());
                if (countUntil(ofBroker, role.time()) > countUntil(ofBroker, previous)
                        && (repeated || !isAloneInIsr(role))
                        && own.get(i + 1) instanceof RoleChange next
                        && next.logEnd() == role.logEnd()) {
                    replayed.add(role);
                }
            }
        }
    }

    private static int countUntil(List<Restart> byTime, long time) {
        return BinarySearch.countWhile(byTime.size(), i -> byTime.get(i).time() <= time);
    }

    private int leadershipsBefore(long time) {
        return BinarySearch.countWhile(
                leaderships.size(), i -> leaderships.get(i).time() < time);
    }

    /** Returns the cuts, and the probable and possible losses. */
    List<LogFinding> findings() {
        List<LogFinding> findings = new ArrayList<>();
        for (Restart restart : restarts) {
            int before = leadershipsBefore(restart.time());
            Optional<LoggedChange> next =
                    before < leaderships.size() ? Optional.of(leaderships.get(before)) : Optional.empty();
            Map<Integer, Restart> outage = outage(next.map(LoggedChange::time).orElse(Long.MAX_VALUE));
            if (restart.shortened()) {
                findings.add(cut(restart, next, outage));
            }
            if (restart.equals(outage.get(restart.broker())) && isKept(restart, next, outage) && !isMetadataLog()) {
                loss(restart, next, outage).ifPresent(findings::add);
            }
        }
        return findings;
    }

    /**
     * Returns, by broker, the restarts of the replicas that were down at a time, or had restarted since the partition
     * last had a leader.
     */
    private Map<Integer, Restart> outage(long time) {
        long lastLed = leaderBefore(time).map(LoggedChange::time).orElse(Long.MIN_VALUE);
        Map<Integer, Restart> outage = new TreeMap<>();
        restartsByBroker.forEach((broker, own) -> {
            int until = countUntil(own, time);
            if (until > countUntil(own, lastLed)) {
                outage.put(broker, own.get(until - 1));
            } else if (until < own.size() && own.get(until).lastSeen() < time) {
                outage.put(broker, own.get(until));
            }
        });
        return outage;
    }

    private Optional<LoggedChange> leaderBefore(long time) {
        int before = leadershipsBefore(time);
        return before == 0 ? Optional.empty() : Optional.of(leaderships.get(before - 1));
    }

    /** Returns whether the partition continued from a recovered log. If no leader is known, the longest one counts. */
    private boolean isKept(Restart restart, Optional<LoggedChange> next, Map<Integer, Restart> outage) {
        if (next.isPresent()) {
            return next.get().broker() == restart.broker()
                    && !(next.get() instanceof RoleChange role && role.logEnd() != restart.logEnd());
        }
        return replicas.size() > 1
                && outage.values().stream()
                        .max(Comparator.comparing(this::isFollowed).thenComparingLong(Restart::logEnd))
                        .equals(Optional.of(restart));
    }

    /** Returns whether another replica has truncated its log to the end of a recovered one. */
    private boolean isFollowed(Restart restart) {
        return truncations.getOrDefault(restart.logEnd(), List.of()).reversed().stream()
                .takeWhile(cut -> cut.time() >= restart.time())
                .anyMatch(cut -> cut.broker() != restart.broker());
    }

    private boolean isAloneInIsr(LoggedChange leadership) {
        return leadership instanceof RoleChange role && List.of(role.broker()).equals(firstIsrs.get(role.epoch()));
    }

    private Optional<LogFinding> loss(Restart kept, Optional<LoggedChange> next, Map<Integer, Restart> outage) {
        boolean allCrashed = replicas.size() > 1 && outage.keySet().containsAll(replicas);
        boolean followed = isFollowed(kept);
        if (!allCrashed && !followed && next.filter(this::isAloneInIsr).isEmpty()) {
            return Optional.empty();
        }
        // Followers copy their leader's log, so it is shorter than one of theirs only if it has lost writes.
        Optional<Restart> shortLeader = leaderBefore(kept.time())
                .map(former -> outage.get(former.broker()))
                .filter(former -> (followed && former.equals(kept))
                        || outage.values().stream().anyMatch(other -> other.logEnd() > former.logEnd()));
        String all = "all " + replicas.size() + " known replicas ";
        String leader = "broker " + kept.broker() + " led it ";
        String reason;
        if (allCrashed && outage.values().stream().allMatch(Restart::cut)) {
            reason = all + "cut their logs at startup";
        } else if (kept.shortened()) {
            reason = "it continued from the log of broker " + kept.broker() + ", which a restart had shortened";
        } else if (shortLeader.isPresent()) {
            reason = "its leader, broker " + shortLeader.get().broker() + ", restarted with less than a follower had";
        } else {
            reason = (allCrashed ? all + "restarted " : leader) + "after an unclean shutdown";
        }
        boolean probable = kept.shortened() || shortLeader.isPresent();
        String ends = outage.values().stream()
                .map(restart -> restart.logEnd() + " on broker " + restart.broker())
                .collect(Collectors.joining(", "));
        return Optional.of(finding(
                probable ? Kind.PROBABLE_LOSS : Kind.POSSIBLE_LOSS,
                kept,
                "committed records of " + partition + " from offset " + kept.logEnd() + " on "
                        + (probable ? "were probably lost: " : "may have been lost: ") + reason,
                ", the log end offset was " + ends
                        + (probable ? "" : "; the logs do not show whether a machine failed, or only the process")));
    }

    private LogFinding cut(Restart restart, Optional<LoggedChange> next, Map<Integer, Restart> outage) {
        String cut = restart.cut()
                ? " cut " + partition + " at offset " + restart.logEnd() + " at startup"
                : " restarted without the offsets of " + partition + " from " + restart.logEnd() + " on";
        String outcome = next.or(() -> leaderBefore(restart.time()).filter(last -> !outage.containsKey(last.broker())))
                .filter(leadership -> leadership.broker() != restart.broker())
                .map(leadership -> ", and then followed broker " + leadership.broker())
                .orElse(isMetadataLog() ? "" : "; the logs show no leader from which it could fetch the rest");
        return finding(Kind.RECOVERY_CUT, restart, "broker " + restart.broker() + cut + outcome, "");
    }

    /** KRaft flushes its log before it commits, and logs its elections in other words. */
    private boolean isMetadataLog() {
        return partition.equals("__cluster_metadata-0");
    }

    private LogFinding finding(Kind kind, Restart restart, String summary, String circumstances) {
        Instant time = start.plusNanos(restart.time());
        return new LogFinding(
                kind, partition, restart.broker(), time, OptionalLong.of(restart.logEnd()), summary, circumstances);
    }
}
