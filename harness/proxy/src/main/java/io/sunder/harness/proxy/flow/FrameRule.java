package io.sunder.harness.proxy.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.sunder.harness.proxy.frame.ApiNames;
import io.sunder.harness.proxy.frame.FrameContents.Partition;
import io.sunder.harness.proxy.frame.InjectedError;
import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * The parsed form of a Kafka-aware toxic.
 *
 * @param api the API whose requests or responses are selected
 * @param partition a partition that the frame must contain; empty for any
 * @param injectedError present only for {@link Action#ERROR}
 */
public record FrameRule(
        Toxic toxic,
        Attributes attributes,
        Action action,
        ApiKeys api,
        Optional<Partition> partition,
        Optional<InjectedError> injectedError) {

    /** The action on a selected frame. The toxic type is derived from it, as in {@code kafka_hold}. */
    public enum Action {
        /** Holds the frame and all later bytes until the toxic is removed. */
        HOLD,
        /** Drops the frame and all later bytes, and closes the connection when the toxic is removed. */
        DROP,
        /** Delays the frame. Later bytes wait behind it. */
        DELAY,
        /** Drops the frame and closes the connection. */
        CLOSE,
        /** Fails the request, or one of its partitions, with an error. Other frames are unaffected. */
        ERROR
    }

    /**
     * The settings of a Kafka-aware toxic. It has no stage of its own: the flow's {@link FrameStage} applies the rule.
     *
     * @param clientId selects this client's requests and their responses; empty for any
     * @param transactionalId selects requests that contain this id; empty for any
     * @param topicId the id of the partition's topic, which newer frames use instead of the name
     * @param error a name such as {@code NOT_LEADER_OR_FOLLOWER}; only for {@link Action#ERROR}
     * @param latency in milliseconds; only for {@link Action#DELAY}
     * @param jitter the maximum deviation from the latency, in milliseconds; only for {@link Action#DELAY}
     * @param percent the probability that a matching frame is counted
     * @param nth the number of the first frame to act on; 0 means 1
     * @param count the number of consecutive frames to act on; 0 for unlimited
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Attributes(
            String api,
            String clientId,
            String transactionalId,
            String partition,
            String topicId,
            @Nullable String error,
            @Nullable Long latency,
            @Nullable Long jitter,
            long percent,
            long nth,
            long count)
            implements Toxic.Attributes {
        public static Attributes of(Action action) {
            String error = action == Action.ERROR ? "" : null;
            Long latency = action == Action.DELAY ? 0L : null;
            return new Attributes("", "", "", "", "", error, latency, latency, 100, 0, 0);
        }
    }

    /**
     * Parses the rule of a toxic.
     *
     * @throws IllegalArgumentException if the API, partition or error is invalid, or does not apply to such frames
     */
    public static FrameRule of(Toxic toxic) {
        Attributes attributes = (Attributes) toxic.attributes();
        Action action = Action.valueOf(toxic.type().substring("kafka_".length()).toUpperCase(Locale.ROOT));
        ApiKeys api = ApiNames.api(attributes.api())
                .orElseThrow(() -> new IllegalArgumentException(
                        attributes.api().isEmpty()
                                ? "the field 'api' is missing"
                                : "Kafka has no API '" + attributes.api() + "'"));
        if (!attributes.partition().isEmpty() && !ApiNames.supportsPartitionFilter(api)) {
            throw new IllegalArgumentException("only Fetch and Produce frames can be selected by partition");
        }
        if (!attributes.transactionalId().isEmpty()
                && (toxic.direction() != Stream.UPSTREAM || !ApiNames.TRANSACTIONAL.contains(api.name))) {
            throw new IllegalArgumentException(
                    "only requests of " + ApiNames.TRANSACTIONAL + " contain a transactional id");
        }
        if (action == Action.ERROR && toxic.direction() != Stream.UPSTREAM) {
            throw new IllegalArgumentException(
                    "an error is injected in response to a request, so the stream must be upstream");
        }
        Optional<Partition> partition = attributes.partition().isEmpty()
                ? Optional.empty()
                : Optional.of(Partition.parse(attributes.partition(), attributes.topicId()));
        return new FrameRule(
                toxic,
                attributes,
                action,
                api,
                partition,
                Optional.ofNullable(attributes.error()).map(error -> InjectedError.parse(api, error, partition)));
    }

    ToxicMeter meter() {
        return toxic.meter();
    }

    /** Returns whether a request header matches the rule's API and client id. */
    boolean matches(RequestHead request) {
        return request.apiKey() == api.id
                && (attributes.clientId().isEmpty() || attributes.clientId().equals(request.clientId()));
    }

    /** Returns whether a frame with these partitions matches the rule. An error finds its partition by itself. */
    boolean matches(List<Partition> inFrame) {
        return partition.isEmpty()
                || injectedError.isPresent()
                || inFrame.stream().anyMatch(partition.get()::matches);
    }

    /** Returns whether a request's transactional ids match the rule. Reads them only if the rule needs them. */
    boolean matchesTransaction(Supplier<List<String>> inFrame) {
        return attributes.transactionalId().isEmpty() || inFrame.get().contains(attributes.transactionalId());
    }

    /** Returns whether the rule needs the frame's body as well as its header. */
    boolean needsBody() {
        return partition.isPresent()
                || injectedError.isPresent()
                || !attributes.transactionalId().isEmpty();
    }

    /** Counts a matching frame, and returns whether to act on it. */
    boolean selectsNext(RandomGenerator random) {
        if (random.nextInt(100) >= attributes.percent()) {
            return false;
        }
        long number = meter().framesMatched.incrementAndGet();
        long first = Math.max(1, attributes.nth());
        return number >= first && (attributes.count() <= 0 || number - first < attributes.count());
    }

    long latencyNanos(RandomGenerator random) {
        return TimedStage.drawDelayNanos(
                Objects.requireNonNullElse(attributes.latency(), 0L),
                Objects.requireNonNullElse(attributes.jitter(), 0L),
                random);
    }
}
