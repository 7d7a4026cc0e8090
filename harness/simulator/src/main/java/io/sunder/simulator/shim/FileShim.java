package io.sunder.simulator.shim;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.ValueHooks;
import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

    /** Every file appears to have just been written. */
    @Hook("java/io/File.lastModified()J")
    public static long lastModified(File file) {
        return file.exists() ? ValueHooks.currentTimeMillis() : 0;
    }

    @Hook({"java/io/File.getTotalSpace()J", "java/io/File.getUsableSpace()J"})
    public static long space(File file) {
        return file.exists() ? DISK_BYTES : 0;
    }

    @Hook({"java/nio/file/FileStore.getTotalSpace()J", "java/nio/file/FileStore.getUsableSpace()J"})
    public static long space(FileStore store) {
        return DISK_BYTES;
    }
}
