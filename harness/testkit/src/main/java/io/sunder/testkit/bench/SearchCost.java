package io.sunder.testkit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cost of a search. Searches are compared by CPU time, because one that mostly waits leaves the CPUs to other work.
 *
 * @param cpu the user and system time of this process and all its descendants, including those that have exited
 */
record SearchCost(Duration wall, Duration cpu) {
    /** USER_HZ, the unit of {@code /proc/PID/stat}, is 100 wherever Java runs. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Returns a supplier of the cost since this call. The CPU time is zero on systems other than Linux. */
    static Supplier<SearchCost> meter() {
        long startNanos = System.nanoTime();
        Duration before = cpuTime();
        return () -> new SearchCost(
                Duration.ofNanos(System.nanoTime() - startNanos), cpuTime().minus(before));
    }

    SearchCost plus(SearchCost other) {
        return new SearchCost(wall.plus(other.wall), cpu.plus(other.cpu));
    }

    private static Duration cpuTime() {
        ProcessHandle self = ProcessHandle.current();
        return TICK.multipliedBy(Stream.concat(Stream.of(self), self.descendants())
                .mapToLong(SearchCost::ticks)
                .sum());
    }

    /** Sums the fields utime, stime, cutime and cstime of proc(5). The last two cover children that have exited. */
    private static long ticks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return IntStream.rangeClosed(11, 14)
                    .mapToLong(field -> Long.parseLong(afterName[field]))
                    .sum();
        } catch (IOException e) { // the process has just exited; its parent includes its time from now on
            return 0;
        }
    }
}
