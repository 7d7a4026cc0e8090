/**
 * The embedded engine: an in-process implementation of the HTTP API and the toxics of Toxiproxy 2.13.
 *
 * <p>A {@link io.sunder.harness.proxy.Proxy} opens an upstream connection for each accepted one. A
 * {@link io.sunder.harness.proxy.flow.ProxiedConnection} has one {@link io.sunder.harness.proxy.flow.Flow} per
 * direction, which passes bytes through one {@link io.sunder.harness.proxy.flow.FlowStage} per toxic. Each connection
 * is confined to one event loop. API calls run on a single control thread, which submits changes to the loops and waits
 * for them.
 *
 * <p>{@link io.sunder.harness.proxy.ToxiproxyApi} lists the API calls, and
 * {@link io.sunder.harness.proxy.flow.Toxic} the toxic types. A {@link io.sunder.harness.proxy.flow.FrameRule} acts on
 * individual Kafka frames, before all byte-level toxics. With a {@link io.sunder.harness.proxy.flow.Detour}, a real
 * Toxiproxy is the last stage of each flow.
 */
@NullMarked
package io.sunder.harness.proxy;

import org.jspecify.annotations.NullMarked;
