package io.sunder.histories.history.event;

import io.sunder.histories.history.StrictJson.Minimum;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An error that a Java client of the workload threw or passed to a callback, and that is not retriable.
 *
 * @param client the client id
 * @param created the next unused event index when the client was created
 * @param call the method that the workload called, such as {@code poll} or {@code commitSync}
 * @param exception the simple name of the exception's class, followed by those of its superclasses
 * @param origin the method of the client that created the exception, as {@code Class.method}, if that is known
 * @param text the description of the exception; no checker interprets it
 */
public record ClientError(
        String client,
        List<Usage> usage,
        @Minimum(0) OptionalLong created,
        String call,
        List<String> exception,
        Optional<String> origin,
        String text)
        implements ObserverEvent {
    static final String F = "client-error";

    /** A setting of a client that permits further errors. */
    public enum Usage {
        /** It has a {@code transactional.id}. */
        TRANSACTIONS,
        /** It has a {@code group.id}. */
        GROUP,
        /** It is a share consumer. */
        SHARE_GROUP,
        /** It has a {@code group.instance.id}. */
        STATIC_MEMBERSHIP,
        /** It has {@code auto.offset.reset=none}. */
        NO_OFFSET_RESET
    }

    public ClientError {
        usage = List.copyOf(usage);
        exception = List.copyOf(exception);
        if (exception.isEmpty()) {
            throw new IllegalArgumentException("exception must name at least one class");
        }
    }

    @Override
    public String f() {
        return F;
    }

    /** Returns what all occurrences share, such as {@code NullPointerException from poll, in Fetcher.fetch}. */
    public String cause() {
        return exception.get(0) + " from " + call
                + origin.map(method -> ", in " + method).orElse("");
    }
}
