package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the stacks of threads like {@code jstack}. */
final class ThreadDump {
    private static final List<String> HIDDEN_PACKAGES =
            List.of(Fiber.class.getPackageName(), Simulation.class.getPackageName(), "jdk.internal.vm");

    private ThreadDump() {}

    static String of(List<SimulatedThread> threads) {
        return threads.stream()
                .map(thread -> of("\"" + thread + "\" " + thread.state(), thread.stackTrace()))
                .collect(Collectors.joining("\n"));
    }

    static String of(String heading, StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> HIDDEN_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith))
                .map(frame -> "\tat " + frame + "\n")
                .collect(Collectors.joining("", heading + "\n", ""));
    }
}
