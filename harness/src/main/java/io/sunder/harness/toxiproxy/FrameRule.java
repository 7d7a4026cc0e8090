package io.sunder.harness.toxiproxy;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.sunder.harness.toxiproxy.Conversation.RequestHead;
import io.sunder.harness.toxiproxy.FrameContents.Partition;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka-aware toxic as a flow applies it.
 *
 * @param api frames of this API, requests or responses to them
 * @param partition only those that name this partition; empty for all
 * @param answer what requests are answered with; there for {@link Action#ERROR} only
 */
record FrameRule(
        Toxic toxic,
        Attributes attributes,
        Action action,
        ApiKeys api,
        Optional<Partition> partition,
        Optional<ErrorAnswer> answer) {

    /** What a toxic does with the frames that it chooses; its type is called after it, as in {@code kafka_hold}. */
    enum Action {
        /** Keeps the frame, and with it all that comes after it, until the toxic is removed. */
        HOLD,
        /** Swallows the frame and all that comes after it; the connection is closed when the toxic is removed. */
        DROP,
        /** Hands the frame on late; what comes after it waits. */
        DELAY,
        /** Swallows the frame and closes the connection. */
        CLOSE,
        /** Answers the request with an error instead of handing it on; nothing else on the connection is touched. */
        ERROR
    }

    /**
     * The settings of a Kafka-aware toxic.
     *
     * @param clientId only frames of the client with this name, and the responses to it; empty for all
     * @param transactionalId only requests that name it; empty for all
     * @param topicId the id of the partition's topic, by which newer frames name it
     * @param error a name such as {@code NOT_LEADER_OR_FOLLOWER}; there for {@link Action#ERROR} only
     * @param latency milliseconds; there for {@link Action#DELAY} only
     * @param jitter the latency varies by up to this many milliseconds in either direction; there for {@link Action#DELAY} only
     * @param percent the chance that a frame counts at all
     * @param nth the number of the first frame that it acts on; 0 is 1
     * @param count how many in a row it acts on; 0 for all that follow
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Attributes(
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
        static Attributes of(Action action) {
            String error = action == Action.ERROR ? "" : null;
            Long latency = action == Action.DELAY ? 0L : null;
            return new Attributes("", "", "", "", "", error, latency, latency, 100, 0, 0);
        }

        /** It acts before all other toxics, in the flow's {@link FrameStage}. */
        @Override
        public FlowStage stage(Flow flow, ToxicMeter meter) {
            return new FlowStage();
        }
    }

    /**
     * The rule that a toxic stands for.
     *
     * @throws IllegalArgumentException with a message for a person if the attributes name no API, partition
     *     or error, or one that such frames don't have
     */
    static FrameRule of(Toxic toxic) {
        Attributes attributes = (Attributes) toxic.attributes();
        Action action = Action.valueOf(toxic.type().substring("kafka_".length()).toUpperCase(Locale.ROOT));
        ApiKeys api = ApiNames.api(attributes.api())
                .orElseThrow(() -> new IllegalArgumentException(
                        attributes.api().isEmpty()
                                ? "the field 'api' is missing"
                                : "Kafka has no API '" + attributes.api() + "'"));
        if (!attributes.partition().isEmpty() && !ApiNames.tellsPartitions(api)) {
            throw new IllegalArgumentException("only frames of Fetch and Produce tell their partitions");
        }
        if (!attributes.transactionalId().isEmpty()
                && (toxic.direction() != Stream.UPSTREAM || !ApiNames.TRANSACTIONAL.contains(api.name))) {
            throw new IllegalArgumentException(
                    "only requests of " + ApiNames.TRANSACTIONAL + " tell a transactional id");
        }
        if (action == Action.ERROR && toxic.direction() != Stream.UPSTREAM) {
            throw new IllegalArgumentException("requests are answered with an error, so the stream must be upstream");
        }
        return new FrameRule(
                toxic,
                attributes,
                action,
                api,
                attributes.partition().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Partition.parse(attributes.partition(), attributes.topicId())),
                Optional.ofNullable(attributes.error()).map(error -> ErrorAnswer.parse(api, error)));
    }

    ToxicMeter meter() {
        return toxic.meter();
    }

    /** Whether a frame with this head, or an answer to it, is meant as far as the head can tell. */
    boolean matches(RequestHead request) {
        return request.apiKey() == api.id
                && request.api().isPresent()
                && (attributes.clientId().isEmpty() || attributes.clientId().equals(request.clientId()));
    }

    /** Whether a frame that names these partitions is meant. */
    boolean matches(List<Partition> named) {
        return partition.isEmpty() || named.stream().anyMatch(partition.get()::matches);
    }

    /** Whether a request that names these transactional ids is meant; they are read only if that matters. */
    boolean matchesTransaction(Supplier<List<String>> named) {
        return attributes.transactionalId().isEmpty() || named.get().contains(attributes.transactionalId());
    }

    /** Whether a frame's head is not enough to choose it and to act on it. */
    boolean needsWholeFrame() {
        return partition.isPresent()
                || answer.isPresent()
                || !attributes.transactionalId().isEmpty();
    }

    /** Counts one more of the frames that it is about; says whether it acts on this one. */
    boolean takesNext(RandomGenerator random) {
        if (random.nextInt(100) >= attributes.percent()) {
            return false;
        }
        long number = meter().nextFrame();
        long first = Math.max(1, attributes.nth());
        return number >= first && (attributes.count() <= 0 || number - first < attributes.count());
    }

    long latencyNanos(RandomGenerator random) {
        return new LatencyToxic(
                        Objects.requireNonNullElse(attributes.latency(), 0L),
                        Objects.requireNonNullElse(attributes.jitter(), 0L))
                .drawNanos(random);
    }
}
