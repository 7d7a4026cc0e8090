package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.FaultException;
import io.sunder.harness.link.trace.EventFeed;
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

    /**
     * Passes the protocol events from now on to a subscriber.
     *
     * @throws FaultException if the run has no protocol trace
     */
    default EventFeed.Subscription subscribe(EventFeed.Subscriber subscriber) {
        throw new FaultException("this run has no protocol trace");
    }
}
