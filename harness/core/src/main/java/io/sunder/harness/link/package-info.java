/**
 * The link mesh. Every directed link of a cluster is a proxy ({@code 2>1} carries the connections that broker 2 opens
 * to broker 1), and effects change the proxies through the Toxiproxy HTTP API. Sunder's engine carries every link,
 * and may send it through a real Toxiproxy, which then injects the effects on bytes. An effect's witness, the evidence
 * that it affected traffic, comes from the engine's counters.
 */
@NullMarked
package io.sunder.harness.link;

import org.jspecify.annotations.NullMarked;
