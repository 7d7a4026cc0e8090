package io.sunder.simulator.kernel;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.InflaterInputStream;

/** Reads the steps that a {@link StepTrace} has written. */
public final class StepReader implements Closeable {
    private final DataInputStream in;
    private final Map<Long, String> threads = new HashMap<>();
    private long index;
    private long timeNanos;
    private String thread = "";

    /**
     * One step of a simulation.
     *
     * @param index the position in the trace, from 1
     * @param timeNanos the virtual time since the start of the simulation
     * @param thread the names of the process and the thread
     * @param action what the thread did, for display
     * @param identity the values that are part of the hash
     */
    public record TraceStep(long index, long timeNanos, String thread, String action, List<Long> identity) {
        /** Returns a text such as {@code step 17 at 0.004211 s: broker-1/main runs}. */
        public String describe() {
            return String.format(Locale.ROOT, "step %d at %.6f s: %s %s", index, timeNanos / 1e9, thread, action);
        }
    }

    /** The first position at which two traces differ. A step is empty if its trace has ended before. */
    public record Divergence(Optional<TraceStep> original, Optional<TraceStep> replay) {}

    public StepReader(Path file) throws IOException {
        in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(Files.newInputStream(file))));
    }

    /** Compares two traces, and returns empty if they have the same steps. */
    public static Optional<Divergence> firstDifference(Path original, Path replay) throws IOException {
        try (StepReader first = new StepReader(original);
                StepReader second = new StepReader(replay)) {
            Divergence steps;
            do {
                steps = new Divergence(first.next(), second.next());
                if (!steps.original()
                        .map(TraceStep::identity)
                        .equals(steps.replay().map(TraceStep::identity))) {
                    return Optional.of(steps);
                }
            } while (steps.original().isPresent());
            return Optional.empty();
        }
    }

    /** Returns the next step, or empty at the end of the trace. */
    public Optional<TraceStep> next() throws IOException {
        int kind = in.read();
        for (; kind == StepTrace.STARTED; kind = in.read()) {
            threads.put((long) in.readInt(), in.readUTF());
        }
        if (kind < 0) {
            return Optional.empty();
        }
        long first = in.readLong();
        long second = in.readLong();
        String action = switch (kind) {
            case StepTrace.RAN -> {
                timeNanos += first;
                thread = threads.getOrDefault(second, "thread " + second);
                yield "runs";
            }
            case StepTrace.SENT ->
                String.format(
                        Locale.ROOT,
                        "sends %d bytes with checksum %08x to %d.%d.%d.%d:%d",
                        second >>> Integer.SIZE,
                        (int) second,
                        first >>> 40 & 0xff,
                        first >>> 32 & 0xff,
                        first >>> 24 & 0xff,
                        first >>> 16 & 0xff,
                        first & 0xffff);
            default -> throw new IOException("the trace has a step of the unknown kind " + kind);
        };
        return Optional.of(new TraceStep(++index, timeNanos, thread, action, List.of((long) kind, first, second)));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
