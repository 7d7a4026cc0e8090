package io.sunder.broker.controller;

import io.sunder.broker.controller.ControllerSettings.LeaderRebalance;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Computes the leader and ISR of a partition after a broker becomes active or inactive. */
record Elections(MetadataImage image, ControllerSettings settings, Behaviour behaviour) {
    int minInsync(PartitionRegistration state) {
        return image.minInsync(state, settings.minInsyncReplicas());
    }

    boolean uncleanAllowed(PartitionRegistration state) {
        String set = image.settings("topic:" + state.id().topic()).get("unclean.leader.election.enable");
        return set == null ? settings.uncleanElection() : Boolean.parseBoolean(set);
    }

    boolean isActive(int broker) {
        return image.broker(broker).filter(BrokerState::isActive).isPresent();
    }

    /**
     * Removes a broker from the ISR. If the ISR falls below the minimum, the broker stays eligible for leadership:
     * nothing is committed from then on, so it has all committed records (KIP-966).
     *
     * @param keepsData false if the broker may have lost records, which makes it ineligible
     */
    PartitionRegistration removeFromIsr(PartitionRegistration state, int broker, boolean keepsData) {
        List<Integer> isr = new ArrayList<>(state.isr());
        isr.remove(Integer.valueOf(broker));
        if (behaviour.has(Defect.KIP_966)) {
            if (isr.isEmpty()) {
                isr = state.isr(); // the last replica standing
            }
            return maybeElectLeader(state, isr, List.of(), r -> r != broker);
        }
        List<Integer> eligible = eligibleAfter(state, isr);
        if (!keepsData) {
            eligible.remove(Integer.valueOf(broker));
        }
        return maybeElectLeader(state, isr, eligible, r -> r != broker);
    }

    /** Returns the eligible leader replicas for a new ISR: non-members that have all committed records. */
    List<Integer> eligibleAfter(PartitionRegistration state, List<Integer> isr) {
        List<Integer> eligible = new ArrayList<>();
        if (isr.size() < minInsync(state) && !behaviour.has(Defect.KIP_966)) {
            for (int replica : state.replicas()) {
                boolean wasCandidate =
                        state.isr().contains(replica) || state.eligible().contains(replica);
                if (wasCandidate && !isr.contains(replica)) {
                    eligible.add(replica);
                }
            }
        }
        return eligible;
    }

    /** Applies an ISR and elects a new leader if necessary. Returns {@code state} if nothing changes. */
    PartitionRegistration maybeElectLeader(
            PartitionRegistration state, List<Integer> isr, List<Integer> eligible, IntPredicate acceptable) {
        boolean stays = state.leader() >= 0 && acceptable.test(state.leader()) && isr.contains(state.leader());
        if (stays) {
            boolean same = isr.equals(state.isr()) && eligible.equals(state.eligible());
            return same ? state : state.withIsr(isr, eligible);
        }
        Optional<Integer> fromIsr = first(state, isr, acceptable);
        if (fromIsr.isPresent()) {
            return state.withLeader(fromIsr.get(), isr, eligible);
        }
        Optional<Integer> fromEligible = first(state, eligible, acceptable);
        if (fromEligible.isPresent()) {
            return electEligible(state, fromEligible.get(), eligible);
        }
        if (uncleanAllowed(state)) {
            Optional<Integer> any = first(state, state.replicas(), acceptable);
            if (any.isPresent()) {
                return state.withLeader(any.get(), List.of(any.get()), List.of());
            }
        }
        if (isr.isEmpty()
                && eligible.isEmpty()
                && isActive(state.lastLeader())
                && acceptable.test(state.lastLeader())) {
            // The last leader had all committed records, and no other replica is known to have them.
            return state.withLeader(state.lastLeader(), List.of(state.lastLeader()), List.of());
        }
        boolean same = state.leader() < 0 && isr.equals(state.isr()) && eligible.equals(state.eligible());
        return same ? state : state.withLeader(PartitionRegistration.NO_LEADER, isr, eligible);
    }

    /** Elects an eligible replica as the only ISR member. The others stay eligible if the minimum ISR exceeds 1. */
    private PartitionRegistration electEligible(PartitionRegistration state, int leader, List<Integer> eligible) {
        List<Integer> left = new ArrayList<>(eligible);
        left.remove(Integer.valueOf(leader));
        return state.withLeader(leader, List.of(leader), minInsync(state) > 1 ? left : List.of());
    }

    private Optional<Integer> first(PartitionRegistration state, List<Integer> among, IntPredicate acceptable) {
        return state.replicas().stream()
                .filter(r -> among.contains(r) && acceptable.test(r) && isActive(r))
                .findFirst();
    }

    /** Retries the election for a leaderless partition after one of its replicas becomes active. */
    PartitionRegistration handleBrokerActivated(PartitionRegistration state, int broker) {
        if (state.leader() >= 0 || !state.replicas().contains(broker)) {
            return state;
        }
        return maybeElectLeader(state, state.isr(), state.eligible(), r -> true);
    }

    /**
     * Automatic preferred leader election. Broker failures skew leadership, so the controller periodically looks for
     * brokers that lead too few of their preferred partitions and moves leadership back to them.
     */
    static final class PreferredLeaders {
        private final MetadataImage image;
        private final LeaderRebalance settings;
        private long lastCheckMs;

        PreferredLeaders(MetadataImage image, LeaderRebalance settings, long nowMs) {
            this.image = image;
            this.settings = settings;
            this.lastCheckMs = nowMs;
        }

        private static int preferred(PartitionRegistration state) {
            return state.replicas().get(0);
        }

        private static boolean isLedByPreferred(PartitionRegistration state) {
            return state.leader() == preferred(state);
        }

        /** Returns the preferred leader if it is active and in the ISR. */
        Optional<Integer> electable(PartitionRegistration state) {
            return Optional.of(preferred(state))
                    .filter(state.isr()::contains)
                    .filter(id -> image.broker(id).filter(BrokerState::isActive).isPresent());
        }

        /** Returns the new states of the partitions whose preferred leader is elected now; empty if no check is due. */
        List<PartitionRegistration> maybeRebalance(long nowMs) {
            if (!settings.enabled() || nowMs - lastCheckMs < settings.checkIntervalMs()) {
                return List.of();
            }
            lastCheckMs = nowMs;
            Map<Integer, List<PartitionRegistration>> byPreferredLeader = image.partitions().stream()
                    .collect(Collectors.groupingBy(PreferredLeaders::preferred, TreeMap::new, Collectors.toList()));
            return byPreferredLeader.values().stream()
                    .filter(this::outOfBalance)
                    .flatMap(List::stream)
                    .filter(state -> !isLedByPreferred(state))
                    .flatMap(state ->
                            electable(state).map(id -> state.withLeader(id, state.isr(), state.eligible())).stream())
                    .toList();
        }

        private boolean outOfBalance(List<PartitionRegistration> partitions) {
            long elsewhere = partitions.stream()
                    .filter(state -> !isLedByPreferred(state))
                    .count();
            return elsewhere * 100 > (long) partitions.size() * settings.toleratedPercent();
        }
    }
}
