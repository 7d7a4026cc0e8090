/** Measures what each fault has cost the clients, and checks the limits on latency. */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.impact;
