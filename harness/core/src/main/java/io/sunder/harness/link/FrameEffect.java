package io.sunder.harness.link;

import io.sunder.harness.proxy.frame.ApiNames;
import io.sunder.harness.proxy.frame.FrameContents.Partition;
import io.sunder.harness.proxy.frame.InjectedError;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * An effect on selected Kafka requests or responses. Sunder's engine injects it, and needs connections that are neither
 * encrypted nor SASL-wrapped.
 *
 * @param filter selects the frames
 * @param latency the delay for {@link Action#DELAY}; otherwise zero
 * @param jitter the maximum deviation from the latency, uniformly distributed; at most the latency
 * @param error the error name for {@link Action#ERROR}, such as {@code NOT_LEADER_OR_FOLLOWER}; otherwise empty
 * @param topicId the id of the partition's topic, which newer frames use instead of the name; empty if unknown
 */
public record FrameEffect(
        Action action, FrameFilter filter, Duration latency, Duration jitter, String error, String topicId)
        implements LinkEffect {

    /** The action on a selected frame. */
    public enum Action {
        /** Holds the frame and all later frames of its connection, and delivers them in order on healing. */
        HOLD("held"),
        /** Drops the frame and all later frames of its connection, and closes the connection on healing. */
        DROP("dropped"),
        /** Delays the frame. Later frames of its connection wait behind it. */
        DELAY("delayed"),
        /** Drops the frame and closes its connection immediately. */
        CLOSE("dropped, and the connection closed"),
        /** Fails the request, or one of its partitions, with an error. The connection stays open. */
        ERROR("rejected with");

        private final String pastTense;

        Action(String pastTense) {
            this.pastTense = pastTense;
        }
    }

    /**
     * Selects frames.
     *
     * @param api the API name, such as {@code AlterPartition}
     * @param nth the first matching frame to act on, counted from 1 per link since the effect was applied
     * @param count the number of consecutive matches to act on; 0 for unlimited
     * @param clientId the required client id; empty for any
     * @param partition a partition that the frame must contain, such as {@code orders-0}; empty for any
     * @param transactionalId the transactional id that a request must contain; empty for any
     * @param percent the probability, from 1 to 100, that a matching frame is counted; other frames pass
     */
    public record FrameFilter(
            String api, long nth, long count, String clientId, String partition, String transactionalId, int percent) {
        /** Creates a filter for any transactional id, with a probability of 100 percent. */
        public FrameFilter(String api, long nth, long count, String clientId, String partition) {
            this(api, nth, count, clientId, partition, "", 100);
        }

        public FrameFilter {
            if (ApiNames.find(api).isEmpty()) {
                throw new IllegalArgumentException("Kafka has no API '" + api + "'");
            }
            if (nth < 1) {
                throw new IllegalArgumentException("frames are counted from 1, not from " + nth);
            }
            if (count < 0) {
                throw new IllegalArgumentException("a count must not be negative: " + count);
            }
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("a probability must be from 1 to 100 percent, not " + percent);
            }
        }
    }

    public FrameEffect {
        if (latency.isNegative()) {
            throw new IllegalArgumentException("a latency must not be negative: " + latency);
        }
        if (jitter.isNegative() || jitter.compareTo(latency) > 0) {
            throw new IllegalArgumentException(
                    "jitter must be between 0 and the latency of " + latency + ", not " + jitter);
        }
        if (action == Action.ERROR) {
            Optional<Partition> partition = filter.partition().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Partition.parse(filter.partition(), topicId));
            error = InjectedError.parse(ApiNames.api(filter.api()).orElseThrow(), error, partition)
                    .error()
                    .name();
        }
    }

    /** Creates an effect without error, jitter or topic id. */
    public FrameEffect(Action action, FrameFilter filter, Duration latency) {
        this(action, filter, latency, Duration.ZERO, "", "");
    }

    /**
     * Returns an effect that fails requests, or their partition of the filter, with an error.
     *
     * @throws IllegalArgumentException if no broker returns the error there, or it cannot be injected
     */
    public static FrameEffect errorResponse(FrameFilter filter, String error) {
        return new FrameEffect(Action.ERROR, filter, Duration.ZERO, Duration.ZERO, error, "");
    }

    /** Returns an effect that delays frames as {@link Delay} delays bytes. */
    public static FrameEffect delay(FrameFilter filter, Delay delay) {
        return new FrameEffect(Action.DELAY, filter, delay.latency(), delay.jitter(), "", "");
    }

    /** Returns whether a follower that gets this error gives up the partition until its next leader epoch. */
    public boolean mayStopFetcher() {
        return error.equals(Errors.FENCED_LEADER_EPOCH.name());
    }

    /** Returns a copy with the given topic id. */
    FrameEffect withTopicId(String id) {
        return new FrameEffect(action, filter, latency, jitter, error, id);
    }

    @Override
    public String kind() {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public LinkToxic toxic() {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put("api", filter.api());
        attributes.put("client_id", filter.clientId());
        attributes.put("transactional_id", filter.transactionalId());
        attributes.put("partition", filter.partition());
        attributes.put("topic_id", topicId);
        attributes.put("percent", filter.percent());
        attributes.put("nth", filter.nth());
        attributes.put("count", filter.count());
        if (action == Action.DELAY) {
            attributes.put("latency", latency.toMillis());
            attributes.put("jitter", jitter.toMillis());
        } else if (action == Action.ERROR) {
            attributes.put("error", error);
        }
        return new LinkToxic("kafka_" + kind(), attributes);
    }

    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return Optional.empty();
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        Impact.Frames frames = impact.frames();
        if (frames.affected() == 0) {
            return Optional.empty();
        }
        String subject =
                frames.affected() + " " + filter.api() + " " + message(direction) + (frames.affected() == 1 ? "" : "s");
        String waited = frames.affected() == 1 ? " " : " up to ";
        String detail = switch (action) {
            case HOLD, DELAY ->
                waited
                        + String.format(Locale.ROOT, "%.1f s", frames.maxWaitMs() / 1000.0)
                        + (frames.abandoned() == 0 ? "" : ", " + frames.abandoned() + " abandoned by the receiver");
            case DROP, CLOSE -> "";
            case ERROR -> " " + error;
        };
        return Optional.of(subject + " " + action.pastTense + detail);
    }

    private static String message(Direction direction) {
        return switch (direction) {
            case REQUEST -> "request";
            case RESPONSE -> "response";
            case BOTH -> "frame";
        };
    }
}
