package io.sunder.histories.check.outage;

import io.sunder.histories.check.outage.OpenExchanges.Exchange;

/**
 * The evidence at one moment of an outage. Without a trace, {@code leaders} and {@code exchanges} are empty.
 *
 * @param sinceNanos the start of the outage
 * @param lagTimeNanos the brokers' {@code replica.lag.time.max.ms}
 */
record Moment(
        long nanos,
        long sinceNanos,
        long lagTimeNanos,
        ObservedCluster cluster,
        LeaderViews leaders,
        OpenExchanges exchanges) {

    /** Returns whether a broker has a request, has not answered it, and still can. */
    boolean isAtBroker(Exchange exchange) {
        return exchange.isAtServer()
                && !cluster.mayHaveClosed(
                        exchange.request().from(),
                        exchange.request().toNode(),
                        exchange.request().timeNanos(),
                        nanos);
    }
}
