package io.sunder.simulator.net;

import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/** Creates simulated channels. The JDK loads it through the property {@code java.nio.channels.spi.SelectorProvider}. */
public final class SimulatedSelectorProvider extends SelectorProvider {
    /** Makes {@link Socket} and {@link ServerSocket} use the simulated network too. Call it once in a JVM. */
    @SuppressWarnings("deprecation") // the factories are the only way to reach sockets that the JDK creates itself
    public static void installSocketFactories() throws IOException {
        Socket.setSocketImplFactory(BlockingSocket::new);
        ServerSocket.setSocketFactory(BlockingSocket::new);
    }

    @Override
    public AbstractSelector openSelector() {
        return new SimulatedSelector(this);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        SimulatedServerChannel channel = new SimulatedServerChannel(this, SimulatedProcess.current());
        SimulatedProcess.current().closeOnExit(channel);
        return channel;
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        return openServerSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel() {
        SimulatedSocketChannel channel = new SimulatedSocketChannel(this, SimulatedProcess.current());
        SimulatedProcess.current().closeOnExit(channel);
        return channel;
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) {
        return openSocketChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        throw Simulation.current().unsupported("UDP");
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe() {
        throw Simulation.current().unsupported("pipes");
    }
}
