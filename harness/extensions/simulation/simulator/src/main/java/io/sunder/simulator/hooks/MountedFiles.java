package io.sunder.simulator.hooks;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Observes the files that a process opens. A method is called before the JDK acts, unless it says otherwise, so it may
 * delay the thread or make the operation fail. Paths are those that the program has used.
 */
public interface MountedFiles {
    /** Observes the operations on one file descriptor. */
    interface OpenFile {
        /** As the position of a write: the current position of the descriptor. */
        long AT_POSITION = -1;

        void write(long position, long length) throws IOException;

        /** Precedes a change of the file's length. */
        void resize(long length) throws IOException;

        /** Precedes a shared, writable mapping. */
        void map(long position, long length) throws IOException;

        /** Replaces {@code fsync}. */
        void sync() throws IOException;

        /** Replaces {@code msync}. The descriptor may have been closed. */
        void sync(MappedByteBuffer mapping) throws IOException;
    }

    /** The operating system's view of an open file. */
    final class Descriptor {
        private final FileDescriptor descriptor;

        Descriptor(FileDescriptor descriptor) {
            this.descriptor = descriptor;
        }

        public boolean isOpen() {
            return descriptor.valid();
        }

        /** Returns a symbolic link that refers to the file while it is open, even after a rename. */
        public Path handle() {
            return Path.of("/proc/self/fd", Integer.toString(JdkInternals.number(descriptor)));
        }

        /** Returns the position of the next write. */
        public long position() throws IOException {
            return JdkInternals.appends(descriptor) ? JdkInternals.size(descriptor) : JdkInternals.seek(descriptor, -1);
        }
    }

    /** Precedes {@link #opened}, or the failure to open the file. No other thread runs in between. */
    void opening(String path, boolean mayCreate);

    /** Follows the opening of a file, and returns null if the file is not observed. */
    @Nullable
    OpenFile opened(String path, Descriptor descriptor) throws IOException;

    /** What an operation other than an opening does to a name in a directory. */
    enum Change {
        CREATION,
        DELETION,
        /** Another file is renamed or copied to the name. */
        REPLACEMENT
    }

    /** Precedes an attempt to change a directory. */
    default void changing(Change change, String path) {}

    /** Follows a change of a directory, a write or a change of length, unless it has thrown an exception. */
    default void changed() {}
}
