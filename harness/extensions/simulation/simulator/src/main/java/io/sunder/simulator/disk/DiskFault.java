package io.sunder.simulator.disk;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Delays or fails the operations of a {@link SimulatedDisk} while it is attached, and counts those it affects. */
public abstract sealed class DiskFault {
    /** The operations that a fault can affect. */
    public enum Operation {
        WRITE,
        /** An {@code fsync} of a file or a directory, or an {@code msync}. */
        FSYNC,
        /** An {@code ftruncate}, which shortens or extends a file. */
        RESIZE
    }

    /**
     * An operation that is about to happen.
     *
     * @param file the current path, relative to the disk's root
     * @param grows whether it needs more space
     */
    record Access(Operation operation, String file, boolean grows) {}

    private long count;
    private Optional<String> firstFile = Optional.empty();

    private DiskFault() {}

    /** Returns the time that the fault adds to an operation, or throws its error. */
    abstract long apply(Access access) throws IOException;

    /** Returns whether the disk has no free space. */
    boolean isFull() {
        return false;
    }

    final void affected(Access access) {
        count++;
        firstFile = firstFile.or(() -> Optional.of(access.file()));
    }

    /** Returns the number of operations that were delayed or have failed. */
    public final long count() {
        return count;
    }

    /** Returns the file of the first such operation, relative to the disk's root. */
    public final Optional<String> firstFile() {
        return firstFile;
    }

    /** Returns a fault that adds a time to each write, and another to each fsync. */
    public static DiskFault latency(Duration write, Duration fsync) {
        return new Latency(write.toNanos(), fsync.toNanos());
    }

    /**
     * Returns a fault that fails one operation with EIO. It has no effect on the file.
     *
     * @param nth 1 for the next operation of that kind on one of the files
     * @param files tests a path relative to the disk's root
     */
    public static DiskFault ioError(Operation operation, int nth, Predicate<String> files) {
        return new Failure(operation, nth, files, false);
    }

    /** Like {@link #ioError}, but with ENOSPC. From then on, every write that would extend any file fails too. */
    public static DiskFault fullFrom(Operation operation, int nth, Predicate<String> files) {
        return new Failure(operation, nth, files, true);
    }

    /** Returns a fault that fails every write that would extend a file with ENOSPC. */
    public static DiskFault full() {
        return new Failure(Operation.WRITE, 0, file -> false, true);
    }

    private static final class Latency extends DiskFault {
        private final long writeNanos;
        private final long fsyncNanos;

        Latency(long writeNanos, long fsyncNanos) {
            this.writeNanos = writeNanos;
            this.fsyncNanos = fsyncNanos;
        }

        @Override
        long apply(Access access) {
            long nanos = switch (access.operation()) {
                case WRITE -> writeNanos;
                case FSYNC -> fsyncNanos;
                case RESIZE -> 0;
            };
            if (nanos > 0) {
                affected(access);
            }
            return nanos;
        }
    }

    private static final class Failure extends DiskFault {
        private final Operation operation;
        private final Predicate<String> files;
        private final boolean fills;
        private int remaining;

        Failure(Operation operation, int nth, Predicate<String> files, boolean fills) {
            this.operation = operation;
            this.remaining = nth;
            this.files = files;
            this.fills = fills;
        }

        @Override
        boolean isFull() {
            return fills && remaining == 0;
        }

        @Override
        long apply(Access access) throws IOException {
            boolean chosen =
                    remaining > 0 && access.operation() == operation && files.test(access.file()) && --remaining == 0;
            if (chosen || (isFull() && access.grows())) {
                affected(access);
                throw new IOException(fills ? "No space left on device" : "Input/output error");
            }
            return 0;
        }
    }
}
