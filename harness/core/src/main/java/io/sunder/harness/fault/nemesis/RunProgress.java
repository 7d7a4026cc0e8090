package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.FaultException;
import io.sunder.harness.link.trace.EventFeed;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The progress of a run's clients and replicas, which triggers observe in addition to {@link Roles}. */
@FunctionalInterface
public interface RunProgress {
    /** Returns the number of sends acknowledged since the start of the workload. */
    long acknowledged();

    /** Returns the number of records by which a replica lags behind the leader, or empty if unknown. */
    default OptionalLong lag(String partition, int replica) {
        return OptionalLong.empty();
    }

    /** What one broker says about a partition. {@code logEnd} is the offset of its own log, if it reports that. */
    record ReplicaReport(OptionalInt leader, List<Integer> isr, OptionalLong logEnd) {}

    /** Asks a broker about a partition now. Returns empty if it does not answer. */
    default Optional<ReplicaReport> ask(int broker, String partition) {
        return Optional.empty();
    }

    /**
     * Passes the protocol events from now on to a subscriber.
     *
     * @throws FaultException if the run has no protocol trace
     */
    default EventFeed.Subscription subscribe(EventFeed.Subscriber subscriber) {
        throw new FaultException("this run has no protocol trace");
    }
}
