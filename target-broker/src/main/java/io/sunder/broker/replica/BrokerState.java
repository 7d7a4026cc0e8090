package io.sunder.broker.replica;

import java.util.List;

/**
 * The controller's view of a broker.
 *
 * @param epoch the broker epoch, unique to each registration; it distinguishes incarnations (KIP-903)
 * @param incarnation the random id that the broker generated at startup
 * @param rack the broker's rack, or "" if none is configured
 * @param fenced true while the broker has no session; it then cannot be a leader or an ISR member
 * @param shuttingDown true during controlled shutdown; the broker must give up leadership and cannot join an ISR
 */
public record BrokerState(
        int id,
        long epoch,
        String incarnation,
        String rack,
        List<Endpoint> endpoints,
        boolean fenced,
        boolean shuttingDown) {
    /** Copies the list. */
    public BrokerState {
        endpoints = List.copyOf(endpoints);
    }

    /** Returns whether the broker can be a leader or an ISR member. */
    public boolean isActive() {
        return !fenced && !shuttingDown;
    }

    /** Returns a copy with the given fenced state. */
    public BrokerState withFenced(boolean newFenced) {
        return new BrokerState(id, epoch, incarnation, rack, endpoints, newFenced, shuttingDown);
    }

    /** Returns a copy that is in controlled shutdown. */
    public BrokerState withShuttingDown() {
        return new BrokerState(id, epoch, incarnation, rack, endpoints, fenced, true);
    }

    /** An advertised listener: its name, host and port. */
    public record Endpoint(String listener, String host, int port) {}
}
