/**
 * The link mesh. Every directed link of a cluster is a proxy ({@code 2>1} carries the connections that broker 2 opens
 * to broker 1), and effects change the proxies through the Toxiproxy HTTP API. The mesh works with both the embedded
 * engine and {@code toxiproxy-server}. An effect's witness, the evidence that it affected traffic, comes from the
 * byte counters of the engine or of its sockets.
 */
@NullMarked
package io.sunder.harness.link;

import org.jspecify.annotations.NullMarked;
