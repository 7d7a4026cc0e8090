package io.sunder.testkit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the resident set size (RSS) of a process from {@code /proc}. */
final class ResidentMemory {
    private static final long BYTES_PER_KIB = 1024;

    private ResidentMemory() {}

    /** Returns the size in bytes, or empty if the process has exited or the system has no {@code /proc}. */
    static OptionalLong bytes(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * BYTES_PER_KIB)
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
