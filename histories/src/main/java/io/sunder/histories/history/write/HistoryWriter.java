package io.sunder.histories.history.write;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.LineBuffer;
import io.sunder.histories.history.write.HistoryRecorder.HistoryWriteException;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Buffers lines in memory and writes them from a background thread at least every {@value #FLUSH_MS} ms, so clients
 * block only if the disk cannot keep up. Callers append while holding {@link #lock()}, which defines the total order.
 * The first failure of the disk or the thread stops writing permanently and is thrown to every later caller.
 */
final class HistoryWriter implements Closeable {
    static final int FLUSH_MS = 50;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int CHUNKS = 8;

    private final Path file;
    private final OutputStream out;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition progress = lock.newCondition();
    private final ArrayDeque<LineBuffer> full = new ArrayDeque<>();
    private final ArrayDeque<LineBuffer> free = new ArrayDeque<>();
    private final Thread thread;
    private LineBuffer current = newChunk();
    private int chunks = 1;
    private long flushesRequested;
    private long flushesCompleted;
    private boolean closed;
    private Optional<IOException> failure = Optional.empty();

    HistoryWriter(Path file) throws IOException {
        this(file, Compression.of(file).compress(Files.newOutputStream(file)));
    }

    /** Creates a writer for any stream. Visible for testing. */
    HistoryWriter(Path file, OutputStream out) {
        this.file = file;
        this.out = out;
        this.thread = Thread.ofPlatform().daemon().name("history-writer").unstarted(this::run);
        thread.start();
    }

    ReentrantLock lock() {
        return lock;
    }

    /** Returns the buffer to append one complete line to. The caller must hold the lock until {@link #lineDone()}. */
    LineBuffer line() {
        requireOpen();
        while (chunkFull()) {
            LineBuffer next = nextChunk(); // may release the lock while it waits
            if (chunkFull()) {
                full.add(current);
                current = next;
                work.signal();
            } else {
                free.add(next);
            }
        }
        return current;
    }

    /** Completes a line. Wakes the writer thread only if the chunk is full. */
    void lineDone() {
        if (chunkFull()) {
            work.signal();
        }
    }

    Optional<IOException> failure() {
        lock.lock();
        try {
            return failure;
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until all appended lines have been written to the operating system. */
    void flush() {
        lock.lock();
        try {
            requireOpen();
            long flushId = ++flushesRequested;
            work.signal();
            while (failure.isEmpty() && flushesCompleted < flushId) {
                progress.awaitUninterruptibly();
            }
            requireHealthy();
        } finally {
            lock.unlock();
        }
    }

    /** Writes the remaining lines and closes the file. Throws if any line was lost. Idempotent. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            work.signal();
        } finally {
            lock.unlock();
        }
        joinUninterruptibly();
        requireHealthy(); // needs no lock: only the writer thread sets the failure, and it has exited
    }

    private void run() {
        try {
            boolean more = true;
            while (more) {
                more = writeRound();
            }
        } catch (Throwable t) { // an Error from the compressor or a full heap must not leave callers blocked
            threadFailed(t);
        }
        try {
            out.close();
        } catch (IOException e) {
            fail(e);
        } catch (Throwable t) {
            threadFailed(t);
        }
    }

    private void threadFailed(Throwable t) {
        fail(new IOException("the history writer thread died: " + t, t));
    }

    /** Writes all buffered lines. Returns false after a failure, or once the writer is closed and drained. */
    private boolean writeRound() {
        boolean last;
        long serving;
        lock.lock();
        try {
            awaitWork();
            if (current.length() > 0) {
                full.add(current);
                current = nextChunkWithoutWaiting();
            }
            serving = flushesRequested;
            last = closed;
        } finally {
            lock.unlock();
        }
        boolean wrote = drain();
        lock.lock();
        try {
            flushesCompleted = serving;
            progress.signalAll();
        } finally {
            lock.unlock();
        }
        return wrote && !last;
    }

    private void awaitWork() {
        long leftNanos = TimeUnit.MILLISECONDS.toNanos(FLUSH_MS);
        while (leftNanos > 0 && !closed && flushesCompleted == flushesRequested && full.isEmpty() && !chunkFull()) {
            try {
                leftNanos = work.awaitNanos(leftNanos);
            } catch (InterruptedException e) {
                closed = true; // only a JVM shutdown interrupts this thread, so write the remaining lines
            }
        }
    }

    private boolean chunkFull() {
        return current.length() >= CHUNK_BYTES;
    }

    private boolean drain() {
        try {
            boolean any = false;
            for (LineBuffer chunk = poll(); chunk != null; chunk = poll()) {
                out.write(chunk.array(), 0, chunk.length());
                recycle(chunk);
                any = true;
            }
            if (any) {
                out.flush();
            }
            return true;
        } catch (IOException e) {
            fail(e);
            return false;
        } catch (RuntimeException e) {
            fail(new IOException("the writer failed: " + e, e));
            return false;
        }
    }

    private @Nullable LineBuffer poll() {
        lock.lock();
        try {
            return full.poll();
        } finally {
            lock.unlock();
        }
    }

    private void recycle(LineBuffer chunk) {
        chunk.clear();
        lock.lock();
        try {
            free.add(chunk);
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void fail(IOException e) {
        lock.lock();
        try {
            if (failure.isEmpty()) {
                failure = Optional.of(e);
            }
            full.clear();
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private LineBuffer nextChunk() {
        while (free.isEmpty() && chunks >= CHUNKS) {
            requireOpen();
            progress.awaitUninterruptibly();
        }
        requireHealthy();
        return nextChunkWithoutWaiting();
    }

    private LineBuffer nextChunkWithoutWaiting() {
        LineBuffer next = free.poll();
        if (next == null) {
            chunks++;
            next = newChunk();
        }
        return next;
    }

    private static LineBuffer newChunk() {
        return new LineBuffer(CHUNK_BYTES + (CHUNK_BYTES >> 4));
    }

    private void requireOpen() {
        requireHealthy();
        if (closed) {
            throw new IllegalStateException("history " + file + " is closed");
        }
    }

    private void requireHealthy() {
        if (failure.isPresent()) {
            throw new HistoryWriteException(file, failure.get());
        }
    }

    private void joinUninterruptibly() {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
