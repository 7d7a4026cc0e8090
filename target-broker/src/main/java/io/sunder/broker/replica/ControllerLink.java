package io.sunder.broker.replica;

import io.sunder.broker.replica.BrokerState.Endpoint;
import io.sunder.broker.replica.Peers.Outcome;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** Sends requests to the controller. Outcomes are delivered as for {@link Peers}. */
public interface ControllerLink {
    /** Registers the broker. The response is its broker epoch. */
    void register(Registration registration, Outcome<Long> outcome);

    /** Sends a heartbeat. */
    void heartbeat(Heartbeat heartbeat, Outcome<Heartbeat.Reply> outcome);

    /** Fetches the metadata records from an offset onwards. The controller may wait for new records. */
    void metadata(long fromOffset, Outcome<List<MetadataRecord>> outcome);

    /**
     * The registration that a broker sends at startup.
     *
     * @param incarnation the random id generated at startup; a retried request carries the same one
     * @param previousEpoch the broker epoch saved by the last clean shutdown; -1 after a crash or on an empty disk
     * @param rack the broker's rack, or ""
     */
    public record Registration(
            int brokerId, String incarnation, long previousEpoch, String rack, List<Endpoint> endpoints) {
        /** Copies the list. */
        public Registration {
            endpoints = List.copyOf(endpoints);
        }
    }

    /** A broker heartbeat. {@code metadataOffset} is the number of metadata records that the broker has applied. */
    public record Heartbeat(int brokerId, long brokerEpoch, long metadataOffset, boolean wantsShutdown) {
        /**
         * A heartbeat response.
         *
         * @param error NONE, or STALE_BROKER_EPOCH if the broker must register again
         * @param shouldShutDown whether the broker has handed over leadership and can shut down
         */
        public record Reply(Errors error, boolean fenced, boolean shouldShutDown) {}
    }
}
