package io.sunder.harness.runtime.container;

import java.io.OutputStream;
import java.nio.file.Path;

/** A harness in a separate JVM for tests to kill. It starts a small cluster in containers and waits. */
final class AbandonedContainers {
    private AbandonedContainers() {}

    public static void main(String[] arguments) throws Exception {
        RunningContainers running = RunningContainers.start(1, Path.of(arguments[0]));
        running.cluster().node(1).pause();
        running.cluster().node(101).kill();
        System.out.println("run " + running.cluster().network().name());
        // Block until the test kills this JVM or exits.
        System.in.transferTo(OutputStream.nullOutputStream());
    }
}
