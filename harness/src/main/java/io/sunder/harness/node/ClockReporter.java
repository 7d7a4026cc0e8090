package io.sunder.harness.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes the time, as the node's JVM sees it, to a file several times a second. */
final class ClockReporter {
    /** Names the file that receives the time in ms since the epoch. Nothing is written if the property is unset. */
    private static final String FILE_PROPERTY = "sunder.node.clock";

    private static final long INTERVAL_MS = 200;

    private ClockReporter() {}

    static void start() {
        String file = System.getProperty(FILE_PROPERTY, "");
        if (!file.isEmpty()) {
            Thread thread = new Thread(() -> report(Path.of(file)), "sunder-clock");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void report(Path file) {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        try {
            while (true) {
                Files.writeString(draft, Long.toString(System.currentTimeMillis()));
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
                Thread.sleep(INTERVAL_MS);
            }
        } catch (IOException e) {
            System.err.println("Stopped reporting the node's clock: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
