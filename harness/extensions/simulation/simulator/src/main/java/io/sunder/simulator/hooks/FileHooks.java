package io.sunder.simulator.hooks;

import io.sunder.simulator.hooks.Hook.Point;
import io.sunder.simulator.hooks.MountedFiles.OpenFile;
import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports file operations to the {@link MountedFiles} of the process. Files are real, but a simulation never waits for
 * the real disk. The hooks run before the JDK takes the locks of a channel, so they may suspend the thread.
 */
public final class FileHooks {
    private static final String CHANNEL = "sun/nio/ch/FileChannelImpl.";
    private static final String STREAM = "java/io/FileOutputStream.";
    private static final String FILE = "java/io/RandomAccessFile.";

    private FileHooks() {}

    public static boolean isSimulating() {
        return ThreadHooks.isSimulating();
    }

    static @Nullable MountedFiles mounted() {
        Fiber fiber = Fiber.running();
        return fiber == null ? null : fiber.mountedFiles();
    }

    /** Returns the observer of a descriptor, or null if it has none or has been closed. */
    private static @Nullable OpenFile observer(FileDescriptor descriptor) {
        OpenFile file = JdkInternals.openFile(descriptor);
        return file != null && descriptor.valid() && isSimulating() ? file : null;
    }

    @Hook(
            value = {STREAM + "open(Ljava/lang/String;Z)V", FILE + "open(Ljava/lang/String;I)V"},
            at = Point.ENTRY)
    public static void opening(Object receiver, Object path) {
        MountedFiles files = mounted();
        if (files != null && path != null) {
            files.opening(path.toString(), true);
        }
    }

    @Hook(
            value = "sun/nio/fs/UnixFileSystemProvider.newFileChannel(Ljava/nio/file/Path;Ljava/util/Set;"
                    + "[Ljava/nio/file/attribute/FileAttribute;)Ljava/nio/channels/FileChannel;",
            at = Point.ENTRY)
    public static void openingChannel(Object provider, Object path, Set<?> options) {
        MountedFiles files = mounted();
        if (files != null && path != null) {
            boolean mayCreate =
                    options.contains(StandardOpenOption.CREATE) || options.contains(StandardOpenOption.CREATE_NEW);
            files.opening(path.toString(), mayCreate);
        }
    }

    @Hook(value = STREAM + "open(Ljava/lang/String;Z)V", at = Point.EXIT)
    public static void openedStream(FileOutputStream stream, String path) throws IOException {
        opened(stream.getFD(), path);
    }

    @Hook(value = FILE + "open(Ljava/lang/String;I)V", at = Point.EXIT)
    public static void openedFile(RandomAccessFile file, String path) throws IOException {
        opened(file.getFD(), path);
    }

    /** Closing the channel of a killed process releases its file locks. A stream shares its descriptor. */
    @Hook(
            value = CHANNEL + "<init>(Ljava/io/FileDescriptor;Ljava/lang/String;ZZZZLjava/io/Closeable;)V",
            at = Point.EXIT)
    public static void openedChannel(
            FileChannel channel,
            FileDescriptor descriptor,
            @Nullable String path,
            boolean readable,
            boolean writable,
            boolean synchronous,
            boolean direct,
            @Nullable Closeable stream)
            throws IOException {
        if (isSimulating()) {
            ThreadHooks.current().closeOnExit(channel);
            if (path != null && stream == null) {
                opened(descriptor, path);
            }
        }
    }

    private static void opened(FileDescriptor descriptor, String path) throws IOException {
        MountedFiles files = mounted();
        if (files != null) {
            JdkInternals.setOpenFile(descriptor, files.opened(path, new MountedFiles.Descriptor(descriptor)));
        }
    }

    /** Reports a write at the descriptor's own position. */
    private static void write(FileDescriptor descriptor, long length) throws IOException {
        OpenFile file = observer(descriptor);
        if (file != null && length > 0) {
            file.write(OpenFile.AT_POSITION, length);
        }
    }

    @Hook(value = CHANNEL + "write(Ljava/nio/ByteBuffer;)I", at = Point.ENTRY)
    public static void writeBuffer(FileChannel channel, ByteBuffer source) throws IOException {
        write(JdkInternals.descriptor(channel), source.remaining());
    }

    @Hook(value = CHANNEL + "write([Ljava/nio/ByteBuffer;II)J", at = Point.ENTRY)
    public static void writeBuffers(FileChannel channel, ByteBuffer[] sources, int offset, int count)
            throws IOException {
        long length = 0;
        for (int i = offset; i < offset + count; i++) {
            length += sources[i].remaining();
        }
        write(JdkInternals.descriptor(channel), length);
    }

    @Hook(value = CHANNEL + "write(Ljava/nio/ByteBuffer;J)I", at = Point.ENTRY)
    public static void writeBufferAt(FileChannel channel, ByteBuffer source, long position) throws IOException {
        OpenFile file = observer(JdkInternals.descriptor(channel));
        if (file != null && source.hasRemaining() && position >= 0) {
            file.write(position, source.remaining());
        }
    }

    @Hook(
            value = {
                CHANNEL + "write(Ljava/nio/ByteBuffer;)I",
                CHANNEL + "write([Ljava/nio/ByteBuffer;II)J",
                CHANNEL + "write(Ljava/nio/ByteBuffer;J)I",
                CHANNEL + "truncate(J)Ljava/nio/channels/FileChannel;",
                STREAM + "write(I)V",
                STREAM + "write([B)V",
                STREAM + "write([BII)V",
                FILE + "write(I)V",
                FILE + "writeBytes([BII)V",
                FILE + "setLength(J)V"
            },
            at = Point.EXIT)
    public static void changed() {
        MountedFiles files = mounted();
        if (files != null) {
            files.changed();
        }
    }

    /** The kernel must not copy between files, so that the JDK falls back to {@code write}. */
    @Hook(
            value = {
                CHANNEL + "transferFromDirect(Lsun/nio/ch/FileChannelImpl;JJ)J",
                CHANNEL + "transferFromFileChannel(Lsun/nio/ch/FileChannelImpl;JJ)J",
                CHANNEL + "transferToFileChannel(JILsun/nio/ch/FileChannelImpl;)J"
            },
            at = Point.BODY,
            when = "isSimulating")
    public static long transferDirectly() {
        return -6; // IOStatus.UNSUPPORTED_CASE
    }

    @Hook(value = STREAM + "write(I)V", at = Point.ENTRY)
    public static void writeStreamByte(FileOutputStream stream) throws IOException {
        write(stream.getFD(), 1);
    }

    @Hook(value = STREAM + "write([B)V", at = Point.ENTRY)
    public static void writeStreamArray(FileOutputStream stream, byte[] bytes) throws IOException {
        write(stream.getFD(), bytes.length);
    }

    @Hook(value = STREAM + "write([BII)V", at = Point.ENTRY)
    public static void writeStreamRange(FileOutputStream stream, byte[] bytes, int offset, int length)
            throws IOException {
        write(stream.getFD(), length);
    }

    @Hook(value = FILE + "write(I)V", at = Point.ENTRY)
    public static void writeFileByte(RandomAccessFile file) throws IOException {
        write(file.getFD(), 1);
    }

    @Hook(value = FILE + "writeBytes([BII)V", at = Point.ENTRY)
    public static void writeFileRange(RandomAccessFile file, byte[] bytes, int offset, int length) throws IOException {
        write(file.getFD(), length);
    }

    @Hook(value = FILE + "setLength(J)V", at = Point.ENTRY)
    public static void setLength(RandomAccessFile resized, long length) throws IOException {
        OpenFile file = observer(resized.getFD());
        if (file != null && length >= 0) {
            file.resize(length);
        }
    }

    @Hook(value = CHANNEL + "truncate(J)Ljava/nio/channels/FileChannel;", at = Point.ENTRY)
    public static void truncate(FileChannel channel, long length) throws IOException {
        OpenFile file = observer(JdkInternals.descriptor(channel));
        if (file != null && length >= 0 && length < channel.size()) {
            file.resize(length);
        }
    }

    @Hook(
            value = CHANNEL
                    + "mapInternal(Ljava/nio/channels/FileChannel$MapMode;JJIZ)Lsun/nio/ch/FileChannelImpl$Unmapper;",
            at = Point.ENTRY)
    public static void map(FileChannel channel, FileChannel.MapMode mode, long position, long length)
            throws IOException {
        OpenFile file = observer(JdkInternals.descriptor(channel));
        if (file != null && FileChannel.MapMode.READ_WRITE.equals(mode)) {
            file.map(position, length);
        }
    }

    /** A mapping has a placeholder for a descriptor, which inherits the observer. */
    @Hook(
            value =
                    "sun/nio/ch/UnixFileDispatcherImpl.duplicateForMapping(Ljava/io/FileDescriptor;)Ljava/io/FileDescriptor;",
            at = Point.BODY,
            when = "isSimulating")
    public static FileDescriptor descriptorOfMapping(Object dispatcher, FileDescriptor descriptor) {
        FileDescriptor placeholder = new FileDescriptor();
        JdkInternals.setOpenFile(placeholder, observer(descriptor));
        return placeholder;
    }

    @Hook(value = CHANNEL + "force(Z)V", at = Point.BODY, when = "isSimulating")
    public static void force(FileChannel channel) throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        OpenFile file = observer(JdkInternals.descriptor(channel));
        if (file != null) {
            file.sync();
        }
    }

    @Hook(value = "java/io/FileDescriptor.sync()V", at = Point.BODY, when = "isSimulating")
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        OpenFile file = observer(descriptor);
        try {
            if (file != null) {
                file.sync();
            }
        } catch (IOException e) {
            throw (SyncFailedException) new SyncFailedException("sync failed").initCause(e);
        }
    }

    /** Forcing a part of a mapping forces all of it, as the operating system may. */
    @Hook(
            value = "java/nio/MappedByteBuffer.force(II)Ljava/nio/MappedByteBuffer;",
            at = Point.BODY,
            when = "isSimulating")
    public static MappedByteBuffer forceMapping(MappedByteBuffer mapping) {
        FileDescriptor descriptor = JdkInternals.descriptor(mapping);
        OpenFile file = descriptor == null ? null : JdkInternals.openFile(descriptor);
        try {
            if (file != null) {
                file.sync(mapping);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return mapping;
    }
}
