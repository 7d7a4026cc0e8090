package io.sunder.simulator.shim;

import io.sunder.simulator.disk.SimulatedDisk;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.ValueHooks;
import io.sunder.simulator.kernel.Simulation;
import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hides what differs between real file systems: the order of directory entries, file times and free space. */
public final class FileShim {
    private static final long DISK_BYTES = 1L << 40;

    private FileShim() {}

    @Hook("java/io/File.listFiles()[Ljava/io/File;")
    public static File @Nullable [] listFiles(File directory) {
        return sorted(directory.listFiles());
    }

    /** The filter is applied in sorted order, because it may have side effects. */
    @Hook("java/io/File.listFiles(Ljava/io/FileFilter;)[Ljava/io/File;")
    public static File @Nullable [] listFiles(File directory, FileFilter filter) {
        File[] files = listFiles(directory);
        return files == null ? null : Stream.of(files).filter(filter::accept).toArray(File[]::new);
    }

    @Hook("java/io/File.listFiles(Ljava/io/FilenameFilter;)[Ljava/io/File;")
    public static File @Nullable [] listFiles(File directory, FilenameFilter filter) {
        return listFiles(directory, file -> filter.accept(directory, file.getName()));
    }

    @Hook("java/io/File.list()[Ljava/lang/String;")
    public static String @Nullable [] list(File directory) {
        return sorted(directory.list());
    }

    @Hook("java/nio/file/Files.list(Ljava/nio/file/Path;)Ljava/util/stream/Stream;")
    public static Stream<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList().stream();
        }
    }

    private static <T> T @Nullable [] sorted(T @Nullable [] entries) {
        if (entries != null) {
            Arrays.sort(entries);
        }
        return entries;
    }

    @Hook(
            "java/nio/file/Files.move(Ljava/nio/file/Path;Ljava/nio/file/Path;[Ljava/nio/file/CopyOption;)Ljava/nio/file/Path;")
    public static Path move(Path source, Path target, CopyOption... options) throws IOException {
        SimulatedDisk.containing(source)
                .ifPresent(disk -> List.of(source, target).forEach(disk::changing));
        return Files.move(source, target, options);
    }

    @Hook("java/io/File.lastModified()J")
    public static long lastModified(File file) {
        try {
            return lastModifiedTime(file.toPath()).toMillis();
        } catch (IOException absent) {
            return 0;
        }
    }

    /** A file that is not on a simulated disk appears to be older than the simulation. */
    @Hook(
            "java/nio/file/Files.getLastModifiedTime(Ljava/nio/file/Path;[Ljava/nio/file/LinkOption;)Ljava/nio/file/attribute/FileTime;")
    public static FileTime lastModifiedTime(Path file, LinkOption... options) throws IOException {
        Optional<SimulatedDisk> disk = SimulatedDisk.containing(file);
        if (disk.isPresent()) {
            return FileTime.fromMillis(disk.get().modifiedMillis(file));
        }
        FileTime real = Files.getLastModifiedTime(file, options);
        return ValueHooks.isSimulating() ? FileTime.from(Simulation.START) : real;
    }

    @Hook("java/io/File.setLastModified(J)Z")
    public static boolean setLastModified(File file, long millis) {
        try {
            setLastModifiedTime(file.toPath(), FileTime.fromMillis(millis));
            return true;
        } catch (IOException absent) {
            return false;
        }
    }

    @Hook(
            "java/nio/file/Files.setLastModifiedTime(Ljava/nio/file/Path;Ljava/nio/file/attribute/FileTime;)Ljava/nio/file/Path;")
    public static Path setLastModifiedTime(Path file, FileTime time) throws IOException {
        Optional<SimulatedDisk> disk = SimulatedDisk.containing(file);
        if (disk.isEmpty()) {
            return Files.setLastModifiedTime(file, time);
        }
        disk.get().setModifiedMillis(file, time.toMillis());
        return file;
    }

    @Hook("java/io/File.createNewFile()Z")
    public static boolean createNewFile(File file) throws IOException {
        boolean created = file.createNewFile();
        if (created) {
            reportCreated(file.toPath());
        }
        return created;
    }

    @Hook(
            "java/nio/file/Files.copy(Ljava/nio/file/Path;Ljava/nio/file/Path;[Ljava/nio/file/CopyOption;)Ljava/nio/file/Path;")
    public static Path copy(Path source, Path target, CopyOption... options) throws IOException {
        reportCreated(Files.copy(source, target, options));
        return target;
    }

    private static void reportCreated(Path file) throws IOException {
        Optional<SimulatedDisk> disk = SimulatedDisk.containing(file);
        if (disk.isPresent()) {
            disk.get().created(file);
        }
    }

    @Hook("java/io/File.getTotalSpace()J")
    public static long totalSpace(File file) {
        return space(file, SimulatedDisk::capacityBytes);
    }

    @Hook({"java/io/File.getUsableSpace()J", "java/io/File.getFreeSpace()J"})
    public static long usableSpace(File file) {
        return space(file, SimulatedDisk::usableBytes);
    }

    private static long space(File file, Function<SimulatedDisk, Long> bytes) {
        return file.exists()
                ? SimulatedDisk.containing(file.toPath()).map(bytes).orElse(DISK_BYTES)
                : 0;
    }

    /** A store does not know the path that it was found by, so every store is the disk of the process. */
    @Hook("java/nio/file/FileStore.getTotalSpace()J")
    public static long totalSpace(FileStore store) {
        return SimulatedDisk.mounted().map(SimulatedDisk::capacityBytes).orElse(DISK_BYTES);
    }

    @Hook({"java/nio/file/FileStore.getUsableSpace()J", "java/nio/file/FileStore.getUnallocatedSpace()J"})
    public static long usableSpace(FileStore store) {
        return SimulatedDisk.mounted().map(SimulatedDisk::usableBytes).orElse(DISK_BYTES);
    }
}
