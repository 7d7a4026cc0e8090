package io.sunder.testkit.oracle;

import io.sunder.simulator.kernel.Simulation;
import io.sunder.testkit.oracle.LogTree.Drop;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** When retention raised the log start offsets. No file shows that, so it comes from the brokers' own logs. */
final class LogStarts {
    private static final Pattern RAISED = Pattern.compile(
            "\\[(\\S+)] INFO \\[UnifiedLog partition=(\\S+), .* log start offset to (\\d+) due to segment deletion.*");

    private record Rise(int node, String partition, long offset, long nanos) {}

    private final List<Rise> rises = new ArrayList<>();

    LogStarts(Path runDirectory) throws IOException {
        try (DirectoryStream<Path> brokers = Files.newDirectoryStream(runDirectory.resolve("nodes"), "broker-*")) {
            for (Path broker : brokers) {
                int node = Integer.parseInt(broker.getFileName().toString().substring("broker-".length()));
                for (String text : Files.readAllLines(broker.resolve("server.log"))) {
                    Matcher line = RAISED.matcher(text);
                    if (line.matches()) {
                        long nanos = Duration.between(Simulation.START, Instant.parse(line.group(1)))
                                .toNanos();
                        rises.add(new Rise(node, line.group(2), Long.parseLong(line.group(3)), nanos));
                    }
                }
            }
        }
    }

    List<Long> times() {
        return rises.stream().map(Rise::nanos).toList();
    }

    /** Returns the highest offset to which retention had raised the start of a replica's log in a period, or 0. */
    long offsetAt(String partition, int node, long fromNanos, long nanos) {
        return rises.stream()
                .filter(rise -> rise.node == node
                        && rise.partition.equals(partition)
                        && fromNanos < rise.nanos
                        && rise.nanos <= nanos)
                .mapToLong(Rise::offset)
                .max()
                .orElse(0);
    }

    /** Returns when the replica's log start offset passed the entry, rounded down to a millisecond, if it did. */
    OptionalLong passedNanos(String partition, Drop drop) {
        return rises.stream()
                .filter(rise -> rise.node == drop.node() && rise.partition.equals(partition))
                .filter(rise -> rise.offset > drop.entry().offset())
                .mapToLong(Rise::nanos)
                .filter(nanos -> drop.entry().firstHeldNanos(drop.node()) < nanos && nanos < drop.nanos())
                .min();
    }
}
