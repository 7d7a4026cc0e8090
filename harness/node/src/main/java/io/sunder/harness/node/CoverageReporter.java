package io.sunder.harness.node;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes JaCoCo's coverage data to the node's directory periodically, because a killed node cannot do so at exit. */
final class CoverageReporter {
    private static final long INTERVAL_MS = 300;

    private CoverageReporter() {}

    static void report() {
        Path file = Path.of("coverage-" + ProcessHandle.current().pid() + ".exec");
        Path draft = Path.of("coverage.draft");
        try {
            Method getAgent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent");
            Method data = Class.forName("org.jacoco.agent.rt.IAgent").getMethod("getExecutionData", boolean.class);
            while (true) {
                Thread.sleep(INTERVAL_MS);
                Object agent;
                try {
                    agent = getAgent.invoke(null);
                } catch (InvocationTargetException e) { // the agent starts when the first instrumented class runs
                    continue;
                }
                Files.move(
                        Files.write(draft, (byte[]) data.invoke(agent, false)), file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException | ReflectiveOperationException e) {
            System.err.println("Stopped reporting the node's coverage: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
