package io.sunder.histories.check;

import io.sunder.histories.check.HistoryCheck.InterimVerdict;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks a growing history repeatedly. Each check reads the whole file, so the pause after a check is at least the
 * interval and at least nine times the check's duration, which limits checking to a tenth of the time. An unchanged
 * file is not checked again.
 */
public final class HistoryFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int PAUSE_FACTOR = 9;

    private final Path file;
    private final Supplier<InterimVerdict> checker;
    private final Limits limits;
    private final LongSupplier nanoTime;
    private final Pause pause;
    private final Consumer<InterimVerdict> listener;
    private long checkedSize = -1;
    private long notBefore;
    private long lastGrowth;

    /**
     * When to check and when to stop.
     *
     * @param interval minimum time between two checks
     * @param idle stop when the file has not grown for this long
     * @param untilComplete stop when the history contains a complete final read
     */
    public record Limits(Duration interval, Optional<Duration> idle, boolean untilComplete) {}

    /** Waits up to a time limit, and returns true if a stop was requested. */
    public interface Pause {
        boolean await(Duration limit) throws InterruptedException;
    }

    /**
     * Creates a follower for a file.
     *
     * @param checker checks the current content of the file
     * @param listener receives each intermediate verdict
     */
    public HistoryFollower(
            Path file,
            Supplier<InterimVerdict> checker,
            Limits limits,
            LongSupplier nanoTime,
            Pause pause,
            Consumer<InterimVerdict> listener) {
        this.file = file;
        this.checker = checker;
        this.limits = limits;
        this.nanoTime = nanoTime;
        this.pause = pause;
        this.listener = listener;
    }

    /**
     * Follows the file until a limit is reached or a stop is requested, and returns the verdict on its final content.
     *
     * @throws HistoryException if the file is missing or malformed
     */
    public InterimVerdict run() throws InterruptedException {
        if (!Files.isRegularFile(file)) {
            throw new HistoryException(file, 0, "is not a regular file, so it cannot be followed");
        }
        InterimVerdict latest = check();
        boolean stopped = false;
        while (!stopped && !(limits.untilComplete && latest.complete()) && !idle()) {
            stopped = pause.await(POLL_INTERVAL);
            if (!stopped && size() != checkedSize && nanoTime.getAsLong() - notBefore >= 0) {
                latest = check();
            }
        }
        return size() == checkedSize ? latest : check();
    }

    private boolean idle() {
        boolean pending = size() != checkedSize;
        return !pending
                && limits.idle
                        .filter(limit -> nanoTime.getAsLong() - lastGrowth >= limit.toNanos())
                        .isPresent();
    }

    private InterimVerdict check() {
        checkedSize = size(); // data appended during this check triggers the next one
        long started = nanoTime.getAsLong();
        InterimVerdict found = checker.get();
        long ended = nanoTime.getAsLong();
        notBefore = ended + Math.max(limits.interval.toNanos(), PAUSE_FACTOR * (ended - started));
        lastGrowth = started;
        listener.accept(found);
        return found;
    }

    private long size() {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new HistoryException(file, 0, "no longer exists: " + IoReason.of(e));
        }
    }

    /** Formats an intermediate verdict on one line: operation counts, anomalies and active faults. */
    public static String line(Verdict verdict) {
        String operations = verdict.operations().entrySet().stream()
                .map(entry -> String.format(
                                Locale.ROOT,
                                "%s %,d ok",
                                entry.getKey(),
                                entry.getValue().ok())
                        + (entry.getValue().fail() > 0 ? " " + entry.getValue().fail() + " fail" : "")
                        + (entry.getValue().info() > 0 ? " " + entry.getValue().info() + " info" : ""))
                .collect(Collectors.joining("  "));
        String found = verdict.findings().stream()
                .map(f -> String.format(
                        Locale.ROOT,
                        "%,d %s (%s)",
                        f.count(),
                        f.kind().json(),
                        f.anomalyClass().json()))
                .collect(Collectors.joining(", "));
        List<String> faults = verdict.faults().stream()
                .filter(fault -> fault.endNanos().isEmpty())
                .map(HistoryFollower::fault)
                .toList();
        return String.format(Locale.ROOT, "so far  %,d events  ", verdict.events())
                + (operations.isEmpty() ? "" : operations + "  ")
                + (found.isEmpty() ? "no anomaly" : found)
                + (faults.isEmpty() ? "" : "  ! " + String.join(", ", faults));
    }

    private static String fault(FaultSummary fault) {
        String targets = LinkNames.printed(String.join(",", fault.targets()));
        return (fault.id() + " " + fault.kind() + " " + targets).strip();
    }
}
