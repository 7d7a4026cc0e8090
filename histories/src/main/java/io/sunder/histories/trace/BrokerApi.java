package io.sunder.histories.trace;

/** The messages with which a broker maintains its registration with the controller (KIP-631). */
public final class BrokerApi {
    private BrokerApi() {}

    /**
     * A BrokerHeartbeat request.
     *
     * @param metadataOffset the highest offset of the metadata log that the broker has applied
     */
    public record HeartbeatRequest(
            int broker, long brokerEpoch, long metadataOffset, boolean wantFence, boolean wantShutDown)
            implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "BrokerHeartbeat";
        }
    }

    /** A BrokerHeartbeat response. */
    public record HeartbeatResponse(String error, boolean caughtUp, boolean fenced, boolean shouldShutDown)
            implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "BrokerHeartbeat";
        }
    }

    /**
     * A BrokerRegistration request.
     *
     * @param previousBrokerEpoch the broker's epoch before a clean shutdown; -1 after an unclean one (KIP-966)
     */
    public record RegistrationRequest(int broker, long previousBrokerEpoch) implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "BrokerRegistration";
        }
    }

    /** A BrokerRegistration response. */
    public record RegistrationResponse(String error, long brokerEpoch) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "BrokerRegistration";
        }
    }
}
