package io.sunder.simulator.hooks;

import io.sunder.simulator.hooks.Hook.Point;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;

/** Reports file operations to the simulation. Files are real, but a simulation never waits for the real disk. */
public final class FileHooks {
    private FileHooks() {}

    public static boolean isSimulating() {
        return ThreadHooks.isSimulating();
    }

    /** Closing the channel of a killed process releases its file locks. */
    @Hook(
            value = "sun/nio/ch/FileChannelImpl.<init>(Ljava/io/FileDescriptor;Ljava/lang/String;ZZZZLjava/io/Closeable;)V",
            at = Point.EXIT)
    public static void opened(FileChannel channel) {
        if (isSimulating()) {
            ThreadHooks.current().closeOnExit(channel);
        }
    }

    @Hook(value = "sun/nio/ch/FileChannelImpl.force(Z)V", at = Point.BODY, when = "isSimulating")
    public static void force(FileChannel channel) throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
    }

    @Hook(value = "java/io/FileDescriptor.sync()V", at = Point.BODY, when = "isSimulating")
    public static void sync() {}

    @Hook(value = "java/nio/MappedByteBuffer.force()Ljava/nio/MappedByteBuffer;", at = Point.BODY, when = "isSimulating")
    public static MappedByteBuffer forceMapping(MappedByteBuffer mapping) {
        return mapping;
    }
}
