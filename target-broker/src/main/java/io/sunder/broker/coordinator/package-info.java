/**
 * Groups and transactions on a running broker: the requests of clients, administrators and other brokers, and the coordinators'
 * topics as the replicas keep them.
 */
@NullMarked
package io.sunder.broker.coordinator;

import org.jspecify.annotations.NullMarked;
