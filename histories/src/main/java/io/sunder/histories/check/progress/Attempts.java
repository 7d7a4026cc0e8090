package io.sunder.histories.check.progress;

import io.sunder.histories.history.read.Event;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The unsuccessful attempts of one client or partition since it last advanced, within the {@link QuietPeriod}. */
final class Attempts {
    /** Shorter stalls occur in healthy runs, and are ignored. */
    private static final long MIN_STALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Fewer attempts are too few chances for a violation, unless they took half of the stall limit. */
    private static final int MIN_ATTEMPTS = 5;

    /**
     * Attempts are prompt if they take at most this fraction of the stall limit on average. The limit is a small
     * multiple of the client's timeouts, so these attempts did not wait for one.
     */
    private static final int PROMPT_ATTEMPTS_PER_LIMIT = 100;

    private static final int MAX_ERRORS = 50;

    private final QuietPeriod period;

    /** The number of attempts by the name of their error, which is the text before the details. */
    private final Map<String, Long> errors = new TreeMap<>();

    private long advancedNanos;
    private long count;
    private long busyNanos;
    private long totalNanos;
    private long firstEvent;
    private long firstNanos;
    private long lastEvent;
    private long lastNanos;

    Attempts(QuietPeriod period) {
        this.period = period;
    }

    void advanced(long nanos) {
        count = 0;
        advancedNanos = nanos;
    }

    /** Records an attempt that started at {@code invokeNanos}, and ended without an advance. */
    void failed(long invokeNanos, Event completion) {
        long startNanos = Math.max(invokeNanos, Math.max(advancedNanos, period.startNanos()));
        if (count == 0 || !period.contains(lastEvent)) {
            count = 0;
            busyNanos = 0;
            totalNanos = 0;
            errors.clear();
            firstEvent = completion.index();
            firstNanos = startNanos;
            lastNanos = startNanos;
        }
        count++;
        busyNanos += completion.time() - Math.max(startNanos, lastNanos);
        totalNanos += completion.time() - startNanos;
        completion.error().ifPresent(this::countError);
        firstNanos = Math.min(firstNanos, startNanos);
        lastEvent = completion.index();
        lastNanos = completion.time();
    }

    private void countError(String error) {
        int details = error.indexOf(": ");
        String name = details < 0 ? error : error.substring(0, details);
        if (!name.isBlank() && (errors.size() < MAX_ERRORS || errors.containsKey(name))) {
            errors.merge(name, 1L, Long::sum);
        }
    }

    /** Returns whether the attempts failed with an error, and too promptly for that to be a timeout. */
    boolean wereRejected() {
        return count > 0 && !errors.isEmpty() && totalNanos / count <= period.limitNanos() / PROMPT_ATTEMPTS_PER_LIMIT;
    }

    long lastEvent() {
        return lastEvent;
    }

    /** Returns the stall, if there is one. It is a violation only if one of the {@code peers} covers it. */
    Optional<StalledService> stall(int partition, Supplier<String> description, Service... peers) {
        long nanos = lastNanos - firstNanos;
        boolean enoughChances = count >= MIN_ATTEMPTS || (count > 0 && busyNanos >= period.limitNanos() / 2);
        if ((count < 2 && !enoughChances)
                || !period.contains(lastEvent)
                || nanos < Math.min(MIN_STALL_NANOS, period.limitNanos())) {
            return Optional.empty();
        }
        StalledService.Evidence evidence = nanos < period.limitNanos()
                ? StalledService.Evidence.WITHIN_LIMIT
                : enoughChances && Stream.of(peers).anyMatch(peer -> peer.covers(firstNanos, lastNanos))
                        ? StalledService.Evidence.PEERS_SERVED
                        : StalledService.Evidence.UNATTRIBUTED;
        Optional<String> error =
                errors.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        return Optional.of(new StalledService(
                partition, description.get(), error, firstEvent, lastEvent, nanos, evidence, false, false));
    }
}
