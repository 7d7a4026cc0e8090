package io.sunder.harness.cli.option;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.event.Level;
import picocli.CommandLine.Option;

/** The options of {@code run} and {@code replay} that show more of a simulation, without changing it. */
public final class DebugOptions {
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--log-level",
            paramLabel = "debug|trace",
            description = "In simulation: each node also writes a debug.log at this level. The run stays the same.")
    private Optional<String> logLevel = Optional.empty();

    @Option(
            names = "--debugger",
            paramLabel = "PORT",
            description = "In simulation: wait for a Java debugger on this port of 127.0.0.1. The run stays the same.")
    private Optional<Integer> debuggerPort = Optional.empty();

    /** Returns the settings with these options, or throws a usage error if they are invalid or need a simulation. */
    public RunSettings applyTo(RunSettings settings) {
        if (!settings.runtime().runsInWorker() && (logLevel.isPresent() || debuggerPort.isPresent())) {
            throw new UsageException(
                    (logLevel.isPresent() ? "--log-level" : "--debugger") + " needs --runtime simulation");
        }
        if (debuggerPort.filter(port -> port < 1 || port > MAX_PORT).isPresent()) {
            throw new UsageException("--debugger must be a port from 1 to " + MAX_PORT + ", not " + debuggerPort.get());
        }
        return settings.withSimulation(new SimulationOptions(
                logLevel.map(DebugOptions::level).orElse(Level.INFO),
                debuggerPort.map(OptionalInt::of).orElse(OptionalInt.empty()),
                settings.simulation().followUp()));
    }

    private static Level level(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "debug" -> Level.DEBUG;
            case "trace" -> Level.TRACE;
            default ->
                throw new UsageException("'" + name + "' is not a level for --log-level; expected debug or trace");
        };
    }

    /** Says how to attach, if the simulation will wait for a debugger. */
    public void announce(Console console) {
        debuggerPort.ifPresent(
                port -> console.result("debugger  the simulation will wait for one: jdb -attach 127.0.0.1:" + port
                        + "\n          use the jdb of a JDK 25; a worker in a container has one"));
    }
}
