package io.sunder.harness.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * A broker's plug-in for tiered storage. It passes each call to Kafka's {@code LocalTieredStorage}, unless a fault
 * delays it or makes it fail.
 *
 * <p>The harness controls the faults with two files in the directory {@code rsm.config.faults.dir}. Each has a latency
 * in milliseconds and the affected operations, as in {@code 800 upload read}, and is empty or absent without a fault.
 * Each affected call is reported on standard error.
 */
public final class FaultyRemoteStorage implements RemoteStorageManager {
    private static final String DELEGATE = "org.apache.kafka.server.log.remote.storage.LocalTieredStorage";

    /** A call that fails still takes a round trip. Consumers retry without a backoff, and would otherwise spin. */
    private static final long ERROR_LATENCY_MS = 20;

    private final RemoteStorageManager delegate;
    private volatile Path faults = Path.of("");

    /** Called by the broker. */
    public FaultyRemoteStorage() throws ReflectiveOperationException {
        this(Class.forName(DELEGATE)
                .asSubclass(RemoteStorageManager.class)
                .getConstructor()
                .newInstance());
    }

    FaultyRemoteStorage(RemoteStorageManager delegate) {
        this.delegate = delegate;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        faults = Path.of(Objects.requireNonNull(configs.get("faults.dir")).toString());
        delegate.configure(configs);
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        applyFaults("upload", segment);
        requireFiles(data);
        Optional<CustomMetadata> result = delegate.copyLogSegmentData(segment, data);
        requireFiles(data);
        return result;
    }

    /**
     * {@code LocalTieredStorage} skips a file that does not exist, and reports success. A file disappears if its
     * replica moves to another log directory, and the broker would then delete a segment that was never uploaded.
     */
    private static void requireFiles(LogSegmentData data) throws RemoteStorageException {
        List<Path> files = new ArrayList<>(
                List.of(data.logSegment(), data.offsetIndex(), data.timeIndex(), data.producerSnapshotIndex()));
        data.transactionIndex().ifPresent(files::add);
        for (Path file : files) {
            if (!Files.exists(file)) {
                throw new RemoteStorageException(file + " no longer exists");
            }
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        applyFaults("read", segment);
        return delegate.fetchLogSegment(segment, start);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end)
            throws RemoteStorageException {
        applyFaults("read", segment);
        return delegate.fetchLogSegment(segment, start, end);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        applyFaults("read", segment);
        return delegate.fetchIndex(segment, type);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        applyFaults("delete", segment);
        delegate.deleteLogSegmentData(segment);
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }

    private void applyFaults(String operation, RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        try {
            Optional<Long> latencyMs = match("slow-remote-store", operation, segment);
            if (latencyMs.isPresent()) {
                Thread.sleep(latencyMs.get());
            }
            if (match("remote-store-error", operation, segment).isPresent()) {
                Thread.sleep(ERROR_LATENCY_MS);
                throw new RemoteStorageException("The remote store is unavailable (injected fault)");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteStorageException(e);
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    /** Reports the call and returns the fault's latency, if the fault is active for the operation. */
    private Optional<Long> match(String fault, String operation, RemoteLogSegmentMetadata segment) throws IOException {
        Path file = faults.resolve(fault);
        List<String> words = List.of((file.toFile().exists() ? Files.readString(file) : "").split(" ", -1));
        if (!words.contains(operation)) {
            return Optional.empty();
        }
        System.err.println("Injected " + fault + " into the " + operation + " of offsets " + segment.startOffset()
                + " to " + segment.endOffset() + " of "
                + segment.topicIdPartition().topicPartition());
        return Optional.of(Long.valueOf(words.get(0)));
    }
}
