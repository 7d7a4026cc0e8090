package io.sunder.harness.node;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes what JaCoCo's agent has seen into the node's folder a few times a second: a node that is killed has no time for that. */
final class CoverageTeller {
    private static final long EVERY_MS = 300;

    private CoverageTeller() {}

    static void start() {
        if (Boolean.getBoolean("sunder.node.coverage")) {
            Thread thread = new Thread(CoverageTeller::tell, "sunder-coverage");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void tell() {
        Path file = Path.of("coverage-" + ProcessHandle.current().pid() + ".exec");
        Path draft = Path.of("coverage.draft");
        try {
            Method getAgent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent");
            Method data = Class.forName("org.jacoco.agent.rt.IAgent").getMethod("getExecutionData", boolean.class);
            while (true) {
                Thread.sleep(EVERY_MS);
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
            System.err.println("The node's coverage is no longer told: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
