package io.sunder.harness.proxy;

import io.sunder.harness.proxy.HangingAttempts.Attempt;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.toxic.DropSynToxic;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides from a proxy's toxics whether it answers connection attempts, and counts those that hang. */
final class Handshakes {
    /** The sockets that each toxic has counted, by the toxic's id. */
    private final Map<Long, Set<InetSocketAddress>> counted = new HashMap<>();

    /** Returns whether the proxy that listens on an address must leave attempts unanswered. */
    static boolean areDropped(List<Toxic> toxics, InetSocketAddress listen) {
        return toxics.stream().noneMatch(toxic -> toxic.attributes() instanceof DropSynToxic.Answer)
                && toxics.stream()
                        .anyMatch(toxic -> toxic.attributes() instanceof DropSynToxic drop
                                && (listen.getAddress().isLoopbackAddress() || hasEvidence(drop, toxics)));
    }

    private static boolean hasEvidence(DropSynToxic drop, List<Toxic> toxics) {
        return drop.after().isEmpty()
                || toxics.stream()
                        .anyMatch(toxic -> toxic.name().startsWith(drop.after())
                                && toxic.meter().entered.sum() > 0);
    }

    /** Adds the attempts to reach an address to the meter of each {@link DropSynToxic}, once. */
    void count(List<Toxic> toxics, InetSocketAddress listen, List<Attempt> attempts) {
        counted.keySet().retainAll(toxics.stream().map(Toxic::id).toList());
        for (Toxic toxic : toxics) {
            for (Attempt attempt : attempts) {
                if (toxic.attributes() instanceof DropSynToxic
                        && attempt.to().equals(listen)
                        && counted.computeIfAbsent(toxic.id(), id -> new HashSet<>())
                                .add(attempt.from())) {
                    toxic.meter().affectedConnections.increment();
                }
            }
        }
    }
}
