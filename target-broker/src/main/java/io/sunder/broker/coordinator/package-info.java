/**
 * Connects the group and transaction coordinators to a running broker: request handlers, and the replicated logs of the
 * internal topics.
 */
@NullMarked
package io.sunder.broker.coordinator;

import org.jspecify.annotations.NullMarked;
