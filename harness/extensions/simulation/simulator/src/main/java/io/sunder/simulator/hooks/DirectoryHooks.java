package io.sunder.simulator.hooks;

import io.sunder.simulator.hooks.Hook.Point;
import io.sunder.simulator.hooks.MountedFiles.Change;

/** Reports changes of directories to the {@link MountedFiles} of the process. The hooks may suspend the thread. */
public final class DirectoryHooks {
    private static final String PROVIDER = "sun/nio/fs/UnixFileSystemProvider.";
    private static final String PATH = "Ljava/nio/file/Path;";
    private static final String MOVE = PROVIDER + "move(" + PATH + PATH + "[Ljava/nio/file/CopyOption;)V";
    private static final String COPY = PROVIDER + "copy(" + PATH + PATH + "[Ljava/nio/file/CopyOption;)V";
    private static final String DELETE = PROVIDER + "implDelete(" + PATH + "Z)Z";
    private static final String LINK = PROVIDER + "createLink(" + PATH + PATH + ")V";
    private static final String MKDIR =
            PROVIDER + "createDirectory(" + PATH + "[Ljava/nio/file/attribute/FileAttribute;)V";
    private static final String FILE_MOVE = "java/io/File.renameTo(Ljava/io/File;)Z";
    private static final String FILE_DELETE = "java/io/File.delete()Z";
    private static final String FILE_CREATE = "java/io/File.createNewFile()Z";
    private static final String FILE_MKDIR = "java/io/File.mkdir()Z";

    private DirectoryHooks() {}

    private static void report(Change change, Object path) {
        MountedFiles files = FileHooks.mounted();
        if (files != null && path != null) {
            files.changing(change, path.toString());
        }
    }

    @Hook(
            value = {MOVE, COPY},
            at = Point.ENTRY)
    public static void replacing(Object provider, Object source, Object target) {
        report(Change.REPLACEMENT, target);
    }

    @Hook(value = FILE_MOVE, at = Point.ENTRY)
    public static void replacingFile(Object source, Object target) {
        report(Change.REPLACEMENT, target);
    }

    @Hook(value = DELETE, at = Point.ENTRY)
    public static void deleting(Object provider, Object path) {
        report(Change.DELETION, path);
    }

    @Hook(value = FILE_DELETE, at = Point.ENTRY)
    public static void deletingFile(Object file) {
        report(Change.DELETION, file);
    }

    @Hook(
            value = {LINK, MKDIR},
            at = Point.ENTRY)
    public static void creating(Object provider, Object path) {
        report(Change.CREATION, path);
    }

    @Hook(
            value = {FILE_CREATE, FILE_MKDIR},
            at = Point.ENTRY)
    public static void creatingFile(Object file) {
        report(Change.CREATION, file);
    }

    @Hook(
            value = {MOVE, COPY, DELETE, LINK, MKDIR, FILE_MOVE, FILE_DELETE, FILE_CREATE, FILE_MKDIR},
            at = Point.EXIT)
    public static void changed() {
        FileHooks.changed();
    }
}
