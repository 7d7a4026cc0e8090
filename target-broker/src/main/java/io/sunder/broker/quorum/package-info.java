/**
 * The controller runtime: its event thread, the durable metadata log, and the handlers of broker and admin requests.
 */
@NullMarked
package io.sunder.broker.quorum;

import org.jspecify.annotations.NullMarked;
