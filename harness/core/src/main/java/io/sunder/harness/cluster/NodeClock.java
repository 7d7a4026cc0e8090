package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An adjustable node clock. The JVM runs under libfaketime, which changes the wall clock but not the monotonic clock
 * used for timeouts.
 *
 * @param library the path of libfaketime, as seen by the node
 * @param directory the directory of the clock files, as seen by the node
 */
public record NodeClock(String library, String directory) {
    /** The file that sets the clock offset. */
    public static final String OFFSET_FILE = "clock-skew";

    /** The file to which the node writes its time, in ms since the epoch, several times a second. */
    public static final String REPORT_FILE = "clock";

    private static final List<String> LIBRARY_PATHS = List.of(
            "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1",
            "/usr/lib/aarch64-linux-gnu/faketime/libfaketime.so.1",
            "/usr/lib64/faketime/libfaketime.so.1",
            "/usr/lib/faketime/libfaketime.so.1",
            "/usr/local/lib/faketime/libfaketime.so.1");

    /** Returns the path of libfaketime on this machine, or throws {@link ClusterException} if it is not installed. */
    public static Path findLibrary() {
        return LIBRARY_PATHS.stream()
                .map(Path::of)
                .filter(Files::isReadable)
                .findFirst()
                .orElseThrow(() -> new ClusterException("the fault clock-skew cannot adjust node clocks: there"
                        + " is no libfaketime at " + String.join(", ", LIBRARY_PATHS)
                        + "; install it (Debian and Ubuntu: apt-get install faketime; macOS has none"
                        + " that works with Java)"));
    }

    /** Returns the JVM option that makes the node report its time. */
    public String option() {
        return "-Dsunder.node.clock=" + directory + "/" + REPORT_FILE;
    }

    /**
     * Returns the node's environment variables. The library's monotonic fix is disabled, because it makes the JVM's
     * timed waits return immediately. The offset file is cached for a second, because reading it on every clock access
     * makes a JVM too slow to start a broker.
     */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library,
                "FAKETIME_TIMESTAMP_FILE", directory + "/" + OFFSET_FILE,
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }

    /** Returns the content of the offset file for a clock that is ahead (positive) or behind (negative). */
    public static String setting(Duration skew) {
        return String.format(Locale.ROOT, "%+.3f%n", skew.toMillis() / 1000.0);
    }
}
