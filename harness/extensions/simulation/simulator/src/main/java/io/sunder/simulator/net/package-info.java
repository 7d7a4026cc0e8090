/** TCP in memory, behind the JDK's {@code SelectorProvider} and {@code SocketImpl}. No networking code is rewritten. */
@NullMarked
package io.sunder.simulator.net;

import org.jspecify.annotations.NullMarked;
