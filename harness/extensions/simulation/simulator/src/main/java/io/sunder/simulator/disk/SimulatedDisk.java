package io.sunder.simulator.disk;

import io.sunder.simulator.disk.DiskFault.Access;
import io.sunder.simulator.disk.DiskFault.Operation;
import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.MountedFiles;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.kernel.Simulation;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory tree that outlives the processes which mount it. It knows which bytes have not been fsynced, and when
 * each file was modified in virtual time. Creating, renaming, deleting and resizing a file are durable at once.
 *
 * <p>Files are identified by inode, because programs rename open files. Inode numbers are reused and differ between
 * runs, so they are never iterated over, and a new file always gets a new state.
 */
public final class SimulatedDisk implements MountedFiles {
    private final Simulation simulation;
    private final String name;
    private final Path root;
    private final String prefix;
    private final long capacityBytes;
    private final Map<Object, FileState> files = new HashMap<>();
    private final List<DiskFault> faults = new ArrayList<>();

    /** Whether the file that is being opened did not exist before. */
    private boolean creating;

    /** A change of the files from outside the processes that mount the disk. */
    @FunctionalInterface
    public interface OfflineChange<T> {
        T apply() throws IOException;
    }

    /**
     * Creates a disk whose existing files are durable.
     *
     * @param name selects the random streams
     * @param root an absolute path; programs must name the files by paths that start with it
     * @param capacityBytes the size that the disk reports; only a {@link DiskFault} makes it full
     */
    public SimulatedDisk(Simulation simulation, String name, Path root, long capacityBytes) {
        this.simulation = simulation;
        this.name = name;
        this.root = root;
        this.prefix = root + "/";
        this.capacityBytes = capacityBytes;
    }

    /** Returns the disk that the current process has mounted, if a path is on it. */
    public static Optional<SimulatedDisk> containing(Path path) {
        return mounted().filter(disk -> disk.contains(path.toString()));
    }

    /** Returns the disk that the current process has mounted. */
    public static Optional<SimulatedDisk> mounted() {
        Fiber fiber = Fiber.running();
        return fiber != null && fiber.mountedFiles() instanceof SimulatedDisk disk
                ? Optional.of(disk)
                : Optional.empty();
    }

    private boolean contains(String path) {
        return path.startsWith(prefix) || path.equals(root.toString());
    }

    public void attach(DiskFault fault) {
        faults.add(fault);
    }

    /** Ends a fault, except for the delays that have begun. Has no effect if it is not attached. */
    public void detach(DiskFault fault) {
        faults.remove(fault);
    }

    public long capacityBytes() {
        return capacityBytes;
    }

    public long usableBytes() {
        return faults.stream().anyMatch(DiskFault::isFull) ? 0 : capacityBytes;
    }

    /** Returns when a file was last modified, by the clock of the process that did it. */
    public long modifiedMillis(Path file) throws IOException {
        return state(file, false).modifiedMillis();
    }

    public void setModifiedMillis(Path file, long millis) throws IOException {
        state(file, false).setModifiedMillis(millis);
    }

    /** Reports a file that was created without being opened. Its content is durable. */
    public void created(Path file) throws IOException {
        state(file, true);
    }

    /** Tells the simulation's probe that the current step may change a file, or the files below a directory. */
    public void changing(Path path) {
        simulation.probe().ifPresent(probe -> probe.changing(path));
    }

    /** Returns the state of a file. A directory has none, and gets a temporary one. */
    private FileState state(Path file, boolean isNew) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()) {
            return new FileState(0, Simulation.START.toEpochMilli());
        }
        FileState state = isNew ? null : files.get(attributes.fileKey());
        if (state == null) {
            state = new FileState(attributes.size(), isNew ? nowMillis() : Simulation.START.toEpochMilli());
            files.put(attributes.fileKey(), state);
        } else if (attributes.size() < state.length()) {
            // It was opened with O_TRUNC, or an announced write has not happened.
            state.resize(attributes.size());
            state.setModifiedMillis(nowMillis());
        }
        return state;
    }

    private static long nowMillis() {
        return SimulatedProcess.current().epochMillis();
    }

    /** Returns the regular files by their relative paths. */
    private SortedMap<String, Path> list() throws IOException {
        SortedMap<String, Path> found = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            paths.filter(Files::isRegularFile)
                    .forEach(file -> found.put(root.relativize(file).toString(), file));
        }
        return found;
    }

    /** Returns whether a power failure now would change one of the files, which are given as relative paths. */
    public boolean hasUnsyncedWrites(Predicate<String> selected) throws IOException {
        for (Map.Entry<String, Path> entry : list().entrySet()) {
            if (selected.test(entry.getKey())) {
                try (RandomAccessFile file =
                        new RandomAccessFile(entry.getValue().toFile(), "r")) {
                    if (!state(entry.getValue(), false)
                            .unsyncedSectors(FileState.contentOf(file))
                            .isEmpty()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Drops or tears the writes that were not fsynced. Each file has a random stream of its own. No live process may
     * have mounted the disk.
     *
     * @param selected tests a relative path; the writes to other files have all reached the disk
     * @return the losses in the order of the paths
     */
    public List<FileDamage> losePower(Predicate<String> selected) throws IOException {
        SortedMap<String, FileState> states = states();
        return change(() -> {
            List<FileDamage> losses = new ArrayList<>();
            for (Map.Entry<String, FileState> entry : states.entrySet()) {
                String path = entry.getKey();
                if (selected.test(path)) {
                    losePower(path, entry.getValue()).ifPresent(losses::add);
                }
            }
            return losses;
        });
    }

    /** A power loss does not spare read-only files, such as Kafka's snapshots of the metadata. */
    private Optional<FileDamage> losePower(String path, FileState state) throws IOException {
        File file = root.resolve(path).toFile();
        boolean readOnly = !file.canWrite();
        if (readOnly) {
            file.setWritable(true);
        }
        try (RandomAccessFile bytes = new RandomAccessFile(file, "rw")) {
            return FileDamage.inflict(
                    path, state, bytes, simulation.streams().next("power loss of " + name + " " + path));
        } finally {
            if (readOnly) {
                file.setWritable(false);
            }
        }
    }

    private SortedMap<String, FileState> states() throws IOException {
        SortedMap<String, FileState> states = new TreeMap<>();
        for (Map.Entry<String, Path> entry : list().entrySet()) {
            states.put(entry.getKey(), state(entry.getValue(), false));
        }
        return states;
    }

    /**
     * Changes the files while no live process has mounted the disk. All files are then durable, and keep their times.
     */
    public <T> T change(OfflineChange<T> change) throws IOException {
        SortedMap<String, FileState> before = states();
        try {
            return change.apply();
        } finally {
            changing(root);
            files.clear();
            for (Map.Entry<String, Path> entry : list().entrySet()) {
                FileState state = state(entry.getValue(), true);
                state.setModifiedMillis(
                        before.getOrDefault(entry.getKey(), state).modifiedMillis());
            }
        }
    }

    @Override
    public void opening(String path, boolean mayCreate) {
        if (contains(path)) {
            creating = mayCreate && !new File(path).exists();
            if (mayCreate) {
                changing(Path.of(path));
            }
        }
    }

    @Override
    public @Nullable OpenFile opened(String path, Descriptor descriptor) throws IOException {
        return contains(path) ? new DiskFile(state(descriptor.handle(), creating), descriptor, path) : null;
    }

    /** An open file of this disk. */
    private final class DiskFile implements OpenFile {
        private final FileState state;
        private final Descriptor descriptor;

        /** The last known path, relative to the root. */
        private String path;

        DiskFile(FileState state, Descriptor descriptor, String path) {
            this.state = state;
            this.descriptor = descriptor;
            this.path = path.length() > prefix.length() ? path.substring(prefix.length()) : ".";
        }

        /** The descriptor may be write-only, and reading must not move its position. */
        private void read(long position, byte[] bytes) throws IOException {
            try (RandomAccessFile file =
                    new RandomAccessFile(descriptor.handle().toFile(), "r")) {
                FileState.contentOf(file).read(position, bytes);
            }
        }

        /** Returns the current relative path, or the last known one if the file is closed. */
        private String currentPath() throws IOException {
            if (descriptor.isOpen()) {
                Path target = Files.readSymbolicLink(descriptor.handle());
                Path realRoot = root.toRealPath();
                path = target.startsWith(realRoot) && !target.equals(realRoot)
                        ? realRoot.relativize(target).toString()
                        : path;
            }
            return path;
        }

        /** Returns the time that the faults add to an operation, or throws the error of one. */
        private long delayNanos(Operation operation, boolean grows) throws IOException {
            if (SimulatedThread.current().isolation().isActive()) {
                return 0;
            }
            Access access = new Access(operation, currentPath(), grows);
            long nanos = 0;
            for (DiskFault fault : faults) {
                nanos += fault.apply(access);
            }
            return nanos;
        }

        private void announce() throws IOException {
            if (simulation.probe().isPresent()) {
                changing(root.resolve(currentPath()));
            }
        }

        private static void delay(long nanos) {
            if (nanos > 0) {
                SimulatedThread.current().delay(nanos);
            }
        }

        private long resolve(long position) throws IOException {
            return position == AT_POSITION ? descriptor.position() : position;
        }

        @Override
        public void write(long position, long length) throws IOException {
            if (!faults.isEmpty()) {
                delay(delayNanos(Operation.WRITE, resolve(position) + length > state.length()));
            }
            // During a delay, another thread may have moved the position or closed the file.
            if (descriptor.isOpen()) {
                announce();
                state.write(resolve(position), length, this::read);
                state.setModifiedMillis(nowMillis());
            }
        }

        @Override
        public void resize(long length) throws IOException {
            if (!faults.isEmpty()) {
                // A file grows sparsely, which needs no space.
                delay(delayNanos(Operation.RESIZE, false));
            }
            announce();
            state.resize(length);
            state.setModifiedMillis(nowMillis());
        }

        @Override
        public void map(long position, long length) throws IOException {
            if (position != 0 || length < state.length()) {
                throw simulation.unsupported("a writable mapping of a part of a file");
            }
            if (length > state.length()) {
                resize(length);
            }
            state.map(this::read);
        }

        @Override
        public void sync() throws IOException {
            if (!faults.isEmpty()) {
                delay(delayNanos(Operation.FSYNC, false));
            }
            if (!descriptor.isOpen()) {
                throw new AsynchronousCloseException();
            }
            state.sync(this::read);
        }

        /** The mapping is read before any delay, during which another thread may unmap it. */
        @Override
        public void sync(MappedByteBuffer mapping) throws IOException {
            ByteBuffer all = mapping.duplicate().clear();
            long end = Math.min(all.capacity(), state.length());
            long delayNanos = faults.isEmpty() ? 0 : delayNanos(Operation.FSYNC, false);
            state.sync((position, bytes) -> {
                if (position < end) {
                    all.get((int) position, bytes, 0, (int) Math.min(bytes.length, end - position));
                }
            });
            delay(delayNanos);
        }
    }
}
