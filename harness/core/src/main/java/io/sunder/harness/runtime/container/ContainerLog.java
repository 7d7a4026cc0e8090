package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import io.sunder.harness.io.files.ClusterException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a container's output to a file. Docker keeps the output across restarts, so this container's part of the file
 * is rewritten at each start. It follows the output of the node's earlier containers.
 */
final class ContainerLog {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerLog.class);
    private static final int END_TIMEOUT_SECONDS = 5;

    private final DockerDaemon daemon;
    private final String container;
    private final Path file;
    private final long startPosition;
    private @Nullable OutputCopy copy;

    ContainerLog(DockerDaemon daemon, String container, Path file) {
        this.daemon = daemon;
        this.container = container;
        this.file = file;
        this.startPosition = file.toFile().length();
    }

    /** Starts streaming. Call this once the container is running. */
    synchronized void follow() {
        awaitEnd();
        try {
            FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            out.truncate(startPosition);

            copy = new OutputCopy(Channels.newOutputStream(out));
            daemon.client()
                    .logContainerCmd(container)
                    .withStdOut(true)
                    .withStdErr(true)
                    .withFollowStream(true)
                    .withTailAll()
                    .exec(copy);
        } catch (DockerException e) {
            throw daemon.failure("read the log of container " + container, e);
        } catch (IOException e) {
            throw new ClusterException("the log " + file + " cannot be written: " + e, e);
        }
    }

    /** Waits until all output of the exited container is in the file. */
    synchronized void awaitEnd() {
        OutputCopy current = copy;
        if (current == null) {
            return;
        }
        try {
            if (!current.awaitCompletion(END_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn(
                        "the end of {} may be missing: Docker did not close the stream within {} s",
                        file,
                        END_TIMEOUT_SECONDS);
            }
            current.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warn("{} may be incomplete", file, e);
        }
        copy = null;
    }

    /** Writes each frame of a container's output to a stream as it arrives. */
    static final class OutputCopy extends ResultCallback.Adapter<Frame> {
        private final OutputStream out;

        OutputCopy(OutputStream out) {
            this.out = out;
        }

        @Override
        public void onNext(Frame frame) {
            try {
                out.write(frame.getPayload());
            } catch (IOException e) {
                onError(e);
            }
        }

        @Override
        public void close() throws IOException {
            try {
                super.close();
            } finally {
                out.close();
            }
        }
    }
}
