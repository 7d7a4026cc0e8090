package io.sunder.histories.check.outage;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.outage.ObservedCluster.Stop;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.OutageCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the periods without an active controller. One begins when the leader of the quorum is stopped or, among several
 * controllers, when it answers its last Fetch request. It ends when that leader continues, or the next one appears.
 */
final class ControllerOutages {

    /**
     * A period without an active controller.
     *
     * @param controller the last active one
     * @param failedEpochs the number of epochs in it in which the trace shows no leader
     */
    record Vacancy(long fromNanos, long toNanos, int controller, int failedEpochs) {}

    /** The first and the last sign of the leader of one epoch. */
    private static final class Tenure {
        final int controller;
        long firstNanos = Long.MAX_VALUE;
        long lastNanos;
        boolean traced;

        Tenure(int controller) {
            this.controller = controller;
        }
    }

    private final ObservedCluster cluster;
    private final Set<Integer> controllers;
    private final long endNanos;
    private final NavigableMap<Integer, Tenure> tenures = new TreeMap<>();
    private final NavigableMap<Long, List<Integer>> voters = new TreeMap<>();

    ControllerOutages(HistoryIndex history, ObservedCluster cluster) {
        this.cluster = cluster;
        this.controllers = history.cluster().incarnations().controllers();
        this.endNanos = history.times().lastTime();
        voters.put(Long.MIN_VALUE, controllers.stream().sorted().toList());
        history.cluster().quorum().forEach((event, value) -> {
            if (value instanceof QuorumEvent.LeaderVoterSet leader) {
                seen(leader.controller(), leader.epoch(), history.times().time(event));
                voters.put(history.times().time(event), leader.voters());
            }
        });
    }

    private Tenure seen(int controller, int epoch, long nanos) {
        Tenure tenure = tenures.computeIfAbsent(epoch, _ -> new Tenure(controller));
        tenure.firstNanos = Math.min(tenure.firstNanos, nanos);
        tenure.lastNanos = Math.max(tenure.lastNanos, nanos);
        return tenure;
    }

    /** Records a message that its receiver has got. A request shows the successful exchanges that were folded. */
    void onDelivered(TraceMessage message) {
        if (message.body() instanceof FetchApi.Response fetched && controllers.contains(message.fromNode())) {
            for (FetchApi.Result result : fetched.partitions()) {
                if (result.partition().equals(MetadataChange.LOG)
                        && result.error().equals(MessageBody.NO_ERROR)
                        && result.currentLeaderEpoch() >= 0) {
                    seen(message.fromNode(), result.currentLeaderEpoch(), message.timeNanos()).traced = true;
                }
            }
        } else if (message.folded() > 0 && message.body() instanceof FetchApi.Request fetch) {
            fetch.positions()
                    .find(MetadataChange.LOG)
                    .map(position -> tenures.get(position.currentLeaderEpoch()))
                    .filter(tenure -> tenure.controller == message.toNode() && tenure.traced)
                    .ifPresent(tenure -> tenure.lastNanos = Math.max(tenure.lastNanos, message.timeNanos()));
        }
    }

    /** Returns the periods, in order. They do not overlap. */
    List<Vacancy> vacancies() {
        if (controllers.size() == 1) {
            seen(controllers.iterator().next(), -1, 0);
        }
        List<Vacancy> all = new ArrayList<>();
        tenures.forEach((epoch, tenure) -> {
            Map.Entry<Integer, Tenure> next = tenures.higherEntry(epoch);
            long nextNanos = next == null ? endNanos : next.getValue().firstNanos;
            boolean traced = next != null && tenure.traced && next.getValue().traced && controllers.size() > 1;
            long lostNanos = traced ? tenure.lastNanos : nextNanos;
            for (Stop stop : cluster.stops(tenure.controller)) {
                // A sole controller that the trace does not show is active from its restart.
                boolean continues = stop.paused() || (controllers.size() == 1 && next == null);
                if (stop.fromNanos() < tenure.firstNanos) {
                    continue;
                }
                if (continues && stop.toNanos() < lostNanos) {
                    all.add(new Vacancy(stop.fromNanos(), stop.toNanos(), tenure.controller, 0));
                } else {
                    lostNanos = Math.min(lostNanos, stop.fromNanos());
                }
            }
            if (lostNanos < nextNanos) {
                int failed = traced ? next.getKey() - epoch - 1 : 0;
                all.add(new Vacancy(lostNanos, nextNanos, tenure.controller, failed));
            }
        });
        return all;
    }

    /** Returns why there is no active controller at a moment of a vacancy. */
    OutageCause cause(Vacancy vacancy, long nanos) {
        List<Integer> all = Objects.requireNonNull(voters.floorEntry(nanos)).getValue();
        List<Integer> stopped =
                all.stream().filter(voter -> cluster.isStopped(voter, nanos)).toList();
        if (all.size() > 1 && 2 * stopped.size() >= all.size()) {
            return new OutageCause.ControllersStopped(stopped, false);
        } else if (vacancy.failedEpochs > 0) {
            return new OutageCause.FailedElections(vacancy.failedEpochs);
        }
        return cluster.isStopped(vacancy.controller, nanos)
                ? new OutageCause.ControllersStopped(List.of(vacancy.controller), true)
                : new OutageCause.NotKnown();
    }
}
