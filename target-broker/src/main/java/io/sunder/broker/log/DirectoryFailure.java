package io.sunder.broker.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a log directory has failed. The first I/O error fails it permanently, because the content of its files
 * is then uncertain, and all later operations are rejected.
 */
final class DirectoryFailure {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryFailure.class);

    /** An operation on the directory's files. */
    @FunctionalInterface
    interface FileOperation<T> {
        T run() throws IOException;
    }

    private final Path directory;
    private final AtomicReference<Optional<String>> failed = new AtomicReference<>(Optional.empty());

    DirectoryFailure(Path directory) {
        this.directory = directory;
    }

    Optional<String> reason() {
        return Objects.requireNonNull(failed.get());
    }

    /** Runs an operation. An I/O error, including one wrapped by Kafka's record classes, fails the directory. */
    <T> T guard(String action, FileOperation<T> operation) {
        reason().ifPresent(reason -> {
            throw new KafkaStorageException("log directory " + directory + " has failed: " + reason);
        });
        try {
            return operation.run();
        } catch (IOException e) {
            throw fail(action, e);
        } catch (UncheckedIOException e) {
            throw fail(action, Objects.requireNonNull(e.getCause()));
        } catch (KafkaException e) {
            if (!(e instanceof ApiException) && e.getCause() instanceof IOException cause) {
                throw fail(action, cause);
            }
            throw e;
        }
    }

    private KafkaStorageException fail(String action, IOException cause) {
        String reason = action + ": " + cause;
        if (failed.compareAndSet(Optional.empty(), Optional.of(reason))) {
            LOG.error("Log directory {} has failed and is now offline: {}", directory, reason, cause);
        }
        return new KafkaStorageException("log directory " + directory + " has failed: " + reason, cause);
    }
}
