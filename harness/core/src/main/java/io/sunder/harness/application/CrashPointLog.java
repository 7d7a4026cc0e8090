package io.sunder.harness.application;

import io.sunder.harness.io.files.ClusterException;
import io.sunder.histories.history.InstanceNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * Numbers the {@link CrashPoint}s of an application from the start of the schedule. A simulation reports the writes to sockets and to
 * {@code SUNDER_DATA}. Otherwise, only the requests to Kafka are known. Thread-safe.
 */
public final class CrashPointLog {
    /** The most points that are kept. */
    public static final int LIMIT = 100_000;

    /** The requests that change nothing on which results depend. */
    private static final Pattern NO_EFFECT = Pattern.compile(
            "Fetch|OffsetFetch|Metadata|ApiVersions|FindCoordinator|OffsetForLeaderEpoch|\\w*(Heartbeat|Describe|List|Telemetry)\\w*");

    private final Path file;
    private final boolean observed;
    private final List<CrashPoint> points = new ArrayList<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private final Set<String> fetched = new HashSet<>();
    private Optional<BooleanSupplier> ended = Optional.empty();
    private long startNanos;
    private long hash;
    private int armed;
    private Optional<CrashPoint> reached = Optional.empty();

    CrashPointLog(ApplicationEnvironment environment) {
        this.file = environment.file(CrashPoint.FILE);
        this.observed = environment.host().observe(this::add);
    }

    /** Starts the numbering. */
    public synchronized void begin(BooleanSupplier scheduleEnded) {
        startNanos = System.nanoTime();
        ended = Optional.of(scheduleEnded);
    }

    /** Notes a request that a link has carried. */
    public void requested(String instance, String api) {
        if (!observed) {
            add(instance, api, false, 0, () -> "");
            add(instance, api, true, 0, () -> "");
        }
    }

    private synchronized boolean add(
            String program, String effect, boolean after, int checksum, Supplier<String> frame) {
        OptionalInt instance = InstanceNames.number(program);
        if (effect.equals("Fetch")) {
            fetched.add(program);
        }
        if (ended.isEmpty()
                || instance.isEmpty()
                || points.size() == LIMIT
                || NO_EFFECT.matcher(effect).matches()) {
            return false;
        }
        long nanos = System.nanoTime() - startNanos;
        hash = Long.rotateLeft(hash, 17) * 31 + nanos + Objects.hash(program, effect, checksum);
        boolean crashes = points.size() + 1 == armed;
        CrashPoint point = new CrashPoint(
                points.size() + 1,
                TimeUnit.NANOSECONDS.toMillis(nanos),
                instance.getAsInt(),
                effect,
                after,
                occurrences.merge(program + after + effect, 1, Integer::sum),
                !after && fetched.remove(program),
                !ended.get().getAsBoolean(),
                hash,
                crashes ? frame.get() : "");
        points.add(point);
        reached = crashes ? Optional.of(point) : reached;
        return crashes;
    }

    /** Makes the instance that reaches a point stand still until it is killed. This needs a simulation. */
    public synchronized void arm(int number) {
        armed = number;
        reached = Optional.empty();
    }

    /** Returns the point of {@link #arm}, once it is reached. */
    public synchronized Optional<CrashPoint> reached() {
        return reached;
    }

    /** Writes the points. */
    public synchronized void save() {
        ClusterException.wrapIo(
                file + " cannot be written",
                () -> Files.write(
                        file,
                        points.stream()
                                .map(JsonMapper.shared()::writeValueAsString)
                                .toList()));
    }
}
