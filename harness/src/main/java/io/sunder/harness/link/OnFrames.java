package io.sunder.harness.link;

import io.sunder.harness.toxiproxy.ApiNames;
import io.sunder.harness.toxiproxy.ErrorAnswer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Acts on chosen Kafka frames, requests or responses, and on no others. Only the embedded engine can do this,
 * and only on connections that are neither encrypted nor wrapped.
 *
 * @param action what is done with them
 * @param choice which they are
 * @param latency how late they come, for {@link Action#DELAY}; zero else
 * @param jitter the latency varies evenly by up to this much in either direction; at most the latency
 * @param error what they are answered with, for {@link Action#ERROR}, such as {@code NOT_LEADER_OR_FOLLOWER}; empty else
 * @param topicId the id of the partition's topic, by which newer frames name it; empty where it is not known
 */
public record OnFrames(Action action, Choice choice, Duration latency, Duration jitter, String error, String topicId)
        implements LinkEffect {

    /** What is done with a frame. */
    public enum Action {
        /** It is kept until heal, and with it all that follows on its connection; then delivered, in order. */
        HOLD("held"),
        /** It is lost, and with it all that follows on its connection, which is closed at heal. */
        DROP("dropped"),
        /** It comes late; what follows on its connection waits. */
        DELAY("delayed"),
        /** It is lost, and its connection is closed at once. */
        CLOSE("swallowed, and the connection closed"),
        /** It is a request, which is answered with an error instead of being handed on; its connection goes on. */
        ERROR("answered with");

        private final String done;

        Action(String done) {
            this.done = done;
        }
    }

    /**
     * Which frames.
     *
     * @param api the API's name, such as {@code AlterPartition}
     * @param nth the first of them to be acted on, from 1, counted for each link from when the effect began
     * @param count how many in a row; 0 for all from then on
     * @param clientId those of this client only; empty for all
     * @param partition those that name this partition, such as {@code orders-0}; empty for all
     * @param transactionalId requests that name it; empty for all
     * @param percent the chance, from 1 to 100, that such a frame counts; the others pass
     */
    public record Choice(
            String api, long nth, long count, String clientId, String partition, String transactionalId, int percent) {
        /** Frames of any transactional id, or of none, and nothing left to chance. */
        public Choice(String api, long nth, long count, String clientId, String partition) {
            this(api, nth, count, clientId, partition, "", 100);
        }

        public Choice {
            if (ApiNames.find(api).isEmpty()) {
                throw new IllegalArgumentException("Kafka has no API '" + api + "'");
            }
            if (nth < 1) {
                throw new IllegalArgumentException("frames are counted from 1, not from " + nth);
            }
            if (count < 0) {
                throw new IllegalArgumentException("a count is not negative: " + count);
            }
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("a chance is from 1 to 100 percent, not " + percent);
            }
        }
    }

    public OnFrames {
        if (latency.isNegative()) {
            throw new IllegalArgumentException("a latency is not negative: " + latency);
        }
        if (jitter.isNegative() || jitter.compareTo(latency) > 0) {
            throw new IllegalArgumentException(
                    "a jitter is between 0 and the latency of " + latency + ", not " + jitter);
        }
        if (action == Action.ERROR) {
            error = ErrorAnswer.parse(ApiNames.api(choice.api()).orElseThrow(), error)
                    .error()
                    .name();
        }
    }

    /** An action other than {@link Action#ERROR}, without jitter, on a topic whose id is not known. */
    public OnFrames(Action action, Choice choice, Duration latency) {
        this(action, choice, latency, Duration.ZERO, "", "");
    }

    /**
     * Answers requests with an error instead of handing them on.
     *
     * @throws IllegalArgumentException with a message for a person if Kafka has no such error, or none for such requests
     */
    public static OnFrames answer(Choice choice, String error) {
        return new OnFrames(Action.ERROR, choice, Duration.ZERO, Duration.ZERO, error, "");
    }

    /** Delays them as {@link Delay} does with bytes. */
    public static OnFrames delay(Choice choice, Delay delay) {
        return new OnFrames(Action.DELAY, choice, delay.latency(), delay.jitter(), "", "");
    }

    /** The same with the id of the partition's topic. */
    OnFrames withTopicId(String id) {
        return new OnFrames(action, choice, latency, jitter, error, id);
    }

    @Override
    public String kind() {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean parts() {
        return true;
    }

    @Override
    public LinkToxic toxic() {
        Map<String, Object> attributes = new LinkedHashMap<>(Map.of(
                "api",
                choice.api(),
                "client_id",
                choice.clientId(),
                "transactional_id",
                choice.transactionalId(),
                "partition",
                choice.partition(),
                "topic_id",
                topicId,
                "percent",
                choice.percent(),
                "nth",
                choice.nth(),
                "count",
                choice.count()));
        if (action == Action.DELAY) {
            attributes.put("latency", latency.toMillis());
            attributes.put("jitter", jitter.toMillis());
        } else if (action == Action.ERROR) {
            attributes.put("error", error);
        }
        return new LinkToxic("kafka_" + kind(), attributes);
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        Impact.Frames frames = impact.frames();
        if (frames.struck() == 0) {
            return Optional.empty();
        }
        String what =
                frames.struck() + " " + choice.api() + " " + message(direction) + (frames.struck() == 1 ? "" : "s");
        String waited = frames.struck() == 1 ? " " : " up to ";
        String how = switch (action) {
            case HOLD, DELAY ->
                waited
                        + String.format(Locale.ROOT, "%.1f s", frames.longestWaitMs() / 1000.0)
                        + (frames.abandoned() == 0 ? "" : ", " + frames.abandoned() + " given up on by the receiver");
            case DROP, CLOSE -> "";
            case ERROR -> " " + error;
        };
        return Optional.of(what + " " + action.done + how);
    }

    private static String message(Direction direction) {
        return switch (direction) {
            case REQUEST -> "request";
            case RESPONSE -> "response";
            case BOTH -> "frame";
        };
    }
}
