package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** Writes the output of a process in a container to two streams as it arrives, and closes them at its end. */
final class ContainerOutput extends ResultCallback.Adapter<Frame> {
    private final OutputStream out;
    private final OutputStream err;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    ContainerOutput(OutputStream out, OutputStream err) {
        this.out = out;
        this.err = err;
    }

    /** Returns a future that completes when no more output will arrive. */
    CompletableFuture<Void> end() {
        return end;
    }

    @Override
    public void onNext(Frame frame) {
        try {
            (frame.getStreamType() == StreamType.STDERR ? err : out).write(frame.getPayload());
        } catch (IOException e) {
            onError(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (out;
                err) {
            super.close();
        } finally {
            end.complete(null);
        }
    }
}
