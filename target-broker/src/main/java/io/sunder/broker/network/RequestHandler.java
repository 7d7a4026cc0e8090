package io.sunder.broker.network;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Handles the requests of one API.
 *
 * <p>The response may be delayed, for example by a long poll or by replication. As in Kafka, later requests on the
 * connection wait for it. If the stage completes exceptionally, the client receives the request's error response.
 */
@FunctionalInterface
public interface RequestHandler {
    /** Handles a request. The result is empty if the request has no response (Produce with acks=0). */
    CompletionStage<Optional<AbstractResponse>> handle(Call call);

    /** Returns the oldest supported version. By default all versions are supported. */
    default short oldestVersion() {
        return 0;
    }

    /** Returns a handler that receives the request as {@code T}, which must be the request class of its API. */
    @SuppressWarnings("unchecked")
    static <T extends AbstractRequest> RequestHandler of(
            BiFunction<Call, T, CompletionStage<Optional<AbstractResponse>>> handler) {
        return call -> handler.apply(call, (T) call.request());
    }
}
