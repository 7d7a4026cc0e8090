/**
 * The controller as a state machine without I/O. Each event produces a response and metadata records. The records must
 * be durable before the response is sent, and replaying them restores the state. Only broker sessions are not recorded:
 * after a restart, every broker gets a full session timeout.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.controller;
