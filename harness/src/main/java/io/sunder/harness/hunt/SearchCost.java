package io.sunder.harness.hunt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a search has taken. A search that mostly waits leaves its processors to others, so searches are compared by processor time.
 *
 * @param processor user and system time of this process and of all that it has started, whether they still run or not
 */
public record SearchCost(Duration wall, Duration processor) {
    /** USER_HZ, the unit of {@code /proc/PID/stat}, is 100 wherever Java runs. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Tells the cost from now on, each time it is asked. Without Linux the processor time is zero. */
    public static Supplier<SearchCost> meter() {
        long begun = System.nanoTime();
        Duration before = processorTime();
        return () -> new SearchCost(
                Duration.ofNanos(System.nanoTime() - begun), processorTime().minus(before));
    }

    private static Duration processorTime() {
        ProcessHandle self = ProcessHandle.current();
        return TICK.multipliedBy(Stream.concat(Stream.of(self), self.descendants())
                .mapToLong(SearchCost::ticks)
                .sum());
    }

    /** The fields utime, stime, cutime and cstime of proc(5). The last two have what a child took, once it has ended. */
    private static long ticks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return IntStream.rangeClosed(11, 14)
                    .mapToLong(field -> Long.parseLong(afterName[field]))
                    .sum();
        } catch (IOException e) { // it has just ended, and counts for its parent the next time
            return 0;
        }
    }
}
