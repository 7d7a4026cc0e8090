package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How the engine makes a request fail.
 *
 * @param request what the server gets in its place
 * @param response is given the server's response, without its size prefix, and returns what the client gets in its
 *     place; empty if the response cannot carry the error
 */
public record Rejection(Replacement request, Function<ByteBuffer, Optional<Replacement>> response) {
    /**
     * A frame that takes the place of another.
     *
     * @param frame has its size prefix
     * @param whole whether the server has no part in the exchange
     * @param parts otherwise, the partitions that the engine has taken out of the original request, or has put into
     *     this response, as indexes into all partitions of that message
     */
    public record Replacement(ByteBuffer frame, boolean whole, List<Integer> parts) {}
}
