package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.error.ClusterException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The adjustable clock of a node in a container. It uses this machine's libfaketime, which not every image can load.
 */
final class ContainerClock {
    /** The library's name in the node's directory. */
    static final String LIBRARY = "libfaketime.so.1";

    static final NodeClock CLOCK = new NodeClock(ContainerSetup.HOME + "/" + LIBRARY, ContainerSetup.HOME);

    private static final Duration PROBE_SKEW = Duration.ofDays(3 * 366);

    /** Makes the JVM print its time, in brackets and starting with the year, without running a class. */
    private static final String PROBE = "java -Xlog:gc:stdout:utctime -version";

    private ContainerClock() {}

    /**
     * Returns the files of the node's directory, or throws {@link ClusterException} if the library is not installed.
     */
    static Map<String, byte[]> files(Duration skew) {
        Path library = NodeClock.findLibrary();
        return Map.of(
                LIBRARY,
                ClusterException.wrapIo(library + " cannot be read", () -> Files.readAllBytes(library)),
                NodeClock.OFFSET_FILE,
                NodeClock.setting(skew).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Starts an image's Java with a skewed clock. Returns its first line of output unless it reports the skewed time.
     */
    static Optional<String> problemOf(DockerDaemon daemon, String image) {
        String output;
        try (ShellContainer probe = new ShellContainer(daemon, image, RunContainer.newName())) {
            probe.withNetworkMode("none").start();
            probe.files().put(ContainerSetup.HOME, files(PROBE_SKEW));
            List<String> export = new ArrayList<>(List.of("export"));
            CLOCK.environment().forEach((name, value) -> export.add(name + "=" + value));
            output = probe.run(ShellContainer.quoted(export) + "; " + PROBE).text();
        }
        int nextYear = Year.now(ZoneOffset.UTC).getValue() + 1;
        boolean skewed = output.lines()
                .filter(line -> line.matches("\\[\\d{4}-.*"))
                .anyMatch(line -> Integer.parseInt(line.substring(1, 5)) > nextYear);
        return skewed
                ? Optional.empty()
                : Optional.of(output.lines().findFirst().orElse("no output"));
    }
}
