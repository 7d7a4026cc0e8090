/**
 * Kafka's wire protocol over TCP, on Netty: a server that dispatches requests to handlers and responds in order,
 * connections to other nodes, and the core thread on which handlers access a state machine.
 */
@NullMarked
package io.sunder.broker.network;

import org.jspecify.annotations.NullMarked;
