package io.sunder.harness.link;

import java.net.InetSocketAddress;

/**
 * The addresses of a link.
 *
 * @param listen the address that {@code id.from()} connects to; with port 0 the engine chooses a free port
 * @param upstream the address on which {@code id.to()} listens
 */
public record LinkEndpoint(LinkId id, InetSocketAddress listen, InetSocketAddress upstream) {}
