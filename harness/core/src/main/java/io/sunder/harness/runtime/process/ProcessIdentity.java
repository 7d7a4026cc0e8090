package io.sunder.harness.runtime.process;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process even if its pid is reused.
 *
 * @param start an opaque start time, to be compared only for equality. On Linux it is the boot id and the ticks since
 *     boot, because the start time that the JDK reports changes when the clock is set
 */
public record ProcessIdentity(long pid, String start) {
    private static final Path PROC = Path.of("/proc");

    /** The index of the start time in {@code /proc/PID/stat}, counted from the state field that follows the name. */
    private static final int START_AFTER_STATE = 19;

    /** Returns the process that currently has this pid; empty if there is none or it is a zombie. */
    public static Optional<ProcessIdentity> of(long pid) {
        if (Files.isReadable(PROC.resolve("self/stat"))) {
            return fromProc(pid);
        }
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .flatMap(handle -> handle.info().startInstant())
                .map(instant -> new ProcessIdentity(pid, "epoch-ms:" + instant.toEpochMilli()));
    }

    /** Returns the identity of this JVM, or throws {@link ClusterException} if its start time is unavailable. */
    public static ProcessIdentity ofThisProcess() {
        long pid = ProcessHandle.current().pid();
        return of(pid).orElseThrow(() ->
                new ClusterException("cannot determine on this machine when process " + pid + " started"));
    }

    private static Optional<ProcessIdentity> fromProc(long pid) {
        try {
            String bootId =
                    Files.readString(PROC.resolve("sys/kernel/random/boot_id")).strip();
            String stat = Files.readString(PROC.resolve(Long.toString(pid)).resolve("stat"));
            return parseStat(pid, bootId, stat);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Optional<ProcessIdentity> parseStat(long pid, String bootId, String stat) {
        // The second field is the program name in parentheses, and may itself contain spaces and parentheses.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).strip().split(" ", -1);
        boolean exited = fields[0].equals("Z") || fields[0].equals("X");
        return exited
                ? Optional.empty()
                : Optional.of(new ProcessIdentity(pid, bootId + ":" + fields[START_AFTER_STATE]));
    }

    /** Returns whether this process is still running. */
    public boolean isAlive() {
        return of(pid).filter(this::equals).isPresent();
    }
}
