package io.sunder.harness.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes the JVM's time, in ms since the epoch, to a file several times a second. */
final class ClockReporter {
    private static final long INTERVAL_MS = 200;

    private ClockReporter() {}

    static void report(Path file) {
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
