package io.sunder.simulator.kernel;

import java.io.PrintStream;
import java.net.InetAddress;
import java.util.Map;

/**
 * The environment of a simulated process.
 *
 * @param name identifies the process in traces, and selects its random streams
 * @param address the source address of its connections
 * @param hosts the addresses of the host names that it can resolve
 * @param output receives its standard output and standard error, and is closed when it exits
 * @param classLoader the context class loader of its threads
 * @param haltsOnUncaughtException whether an exception that ends any thread also ends the process, with status 1
 */
public record ProcessSpec(
        String name,
        InetAddress address,
        Map<String, InetAddress> hosts,
        PrintStream output,
        ClassLoader classLoader,
        boolean haltsOnUncaughtException) {
    public ProcessSpec {
        hosts = Map.copyOf(hosts);
    }

    /** Returns the environment of a process on the loopback address, whose classes are those of the class path. */
    public static ProcessSpec local(String name, PrintStream output) {
        return new ProcessSpec(
                name,
                InetAddress.getLoopbackAddress(),
                Map.of("localhost", InetAddress.getLoopbackAddress()),
                output,
                ClassLoader.getSystemClassLoader(),
                false);
    }
}
