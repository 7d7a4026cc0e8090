package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.cluster.ProgramEffect.Kind;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.trace.InstanceRequests;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.histories.history.InstanceNames;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the {@link CrashPoint}s of an application from the start of the schedule, and stops an instance at one of
 * them. A simulation reports the writes to sockets and to {@code SUNDER_DATA}. Otherwise, the links report the requests
 * to Kafka and to the services. Thread-safe.
 */
public final class CrashPointLog {

    /** The most points that are kept. */
    public static final int LIMIT = 20_000;

    /**
     * The next point of an instance with a description.
     *
     * @param occurrence if present, only the point with this number
     * @param place if present, only a point with this {@link CrashPoint#place}
     */
    public record Target(int instance, String description, Optional<Occurrence> occurrence, Optional<String> place) {}

    /**
     * Finds a point again in another run, in which the application has handled more or fewer inputs before the
     * schedule.
     *
     * @param nth counts the equal points from 1, beginning with the cycle in which the schedule starts
     * @param cycle how many equal points each input has. Since whole cycles are skipped, the same step is met
     */
    public record Occurrence(int nth, int cycle) {

        /** Converts a {@link CrashPoint#occurrence} of a run with {@code earlier} such points before its schedule. */
        public static Occurrence of(int sinceFirstStart, int earlier, int cycle) {
            return new Occurrence(sinceFirstStart - (earlier - earlier % cycle), cycle);
        }

        /** The inverse of {@link #of}. */
        public int sinceFirstStart(int earlier) {
            return nth + (earlier - earlier % cycle);
        }
    }

    /** Equal effects of one instance in a row, and the effect before them. */
    private record Row(Optional<String> previous, String effect, int length) {

        Row next(String another) {
            return another.equals(effect)
                    ? new Row(previous, effect, length + 1)
                    : new Row(Optional.of(effect), another, 1);
        }

        String place() {
            return previous.map(text -> length + " since " + text).orElse("");
        }
    }

    private record Schedule(long startNanos, BooleanSupplier hasEnded, LongSupplier inputs, long earlierInputs) {}

    private final Path file;
    private final List<CrashPoint> points = new ArrayList<>();
    private final Map<Map.Entry<Integer, String>, Integer> occurrences = new HashMap<>();
    private final Map<Map.Entry<Integer, String>, Integer> beforeSchedule = new HashMap<>();
    private final Set<Integer> fetched = new HashSet<>();
    private final Map<Integer, Row> rows = new HashMap<>();

    /** The targets that are awaited, each with the future for which the link keeps its message. */
    private final Map<Target, CompletableFuture<FrameHandling>> armed = new LinkedHashMap<>();

    private final Set<Target> reached = new HashSet<>();
    private Optional<Schedule> schedule = Optional.empty();
    private long hash;

    CrashPointLog(ApplicationEnvironment environment) {
        this.file = environment.file(CrashPoint.FILE);
    }

    /** Starts to observe the instances, which must not have been started. */
    void observe(ApplicationEnvironment environment, Optional<InstanceRequests> requests) {
        RequestEffects effects = new RequestEffects(environment, requests);
        boolean simulated = environment.host().observe(new RunningProgram.EffectObserver() {
            @Override
            public ProgramEffect ofWrite(String program, InetSocketAddress remote, byte[] data) {
                return effects.ofWrite(program, remote, data);
            }

            @Override
            public boolean reached(
                    String program, ProgramEffect effect, boolean after, int checksum, Supplier<List<String>> site) {
                return add(program, effect, after, checksum, site).isPresent();
            }
        });
        if (!simulated) {
            requests.ifPresent(links -> links.watch((instance, request, response) -> {
                ProgramEffect effect = RequestEffects.of(request);
                // When a fetch is sent differs from run to run.
                return effect.kind() == Kind.FETCH ? Optional.empty() : add(instance, effect, response, 0, List::of);
            }));
        }
    }

    /** Starts the recording. {@code inputs} returns how many inputs the application has been given. */
    public synchronized void begin(BooleanSupplier scheduleEnded, LongSupplier inputs) {
        beforeSchedule.putAll(occurrences);
        schedule = Optional.of(new Schedule(System.nanoTime(), scheduleEnded, inputs, inputs.getAsLong()));
    }

    /** Returns a future if the instance must stand still until that completes. */
    private synchronized Optional<CompletableFuture<FrameHandling>> add(
            String program, ProgramEffect effect, boolean after, int checksum, Supplier<List<String>> callSite) {
        int instance = InstanceNames.number(program).orElse(ApplicationEnvironment.NO_INSTANCE);
        if (instance == ApplicationEnvironment.NO_INSTANCE || effect.kind() == Kind.HARMLESS) {
            return Optional.empty();
        } else if (effect.kind() == Kind.FETCH) {
            fetched.add(instance);
            return Optional.empty();
        }
        String description = CrashPoint.describe(effect, after);
        int occurrence = occurrences.merge(Map.entry(instance, description), 1, Integer::sum);
        boolean followsFetch = !after && fetched.remove(instance);
        Row first = new Row(Optional.empty(), effect.text(), 1);
        String place = rows.merge(instance, first, (row, _) -> after ? row : row.next(effect.text()))
                .place();
        if (schedule.isPresent() && points.size() < LIMIT) {
            long nanos = System.nanoTime() - schedule.get().startNanos;
            hash = Long.rotateLeft(hash, 17) * 31 + nanos + Objects.hash(program, effect.text(), checksum);
            points.add(new CrashPoint(
                    points.size() + 1,
                    TimeUnit.NANOSECONDS.toMillis(nanos),
                    instance,
                    effect,
                    after,
                    occurrence,
                    place,
                    followsFetch,
                    !hasEnded(),
                    schedule.get().inputs.getAsLong() - schedule.get().earlierInputs,
                    hash,
                    callSite.get()));
        }
        Optional<Target> hit = armed.keySet().stream()
                .filter(target -> target.instance == instance && target.description.equals(description))
                .filter(target -> sinceFirstStart(target).orElse(occurrence) == occurrence)
                .filter(target -> target.place.orElse(place).equals(place))
                .findFirst();
        hit.ifPresent(reached::add);
        return hit.map(armed::get);
    }

    /** Makes the instance stand still at a point, until it is killed. Returns false if it has already passed it. */
    public synchronized boolean arm(Target target) {
        armed.put(target, new CompletableFuture<>());
        return occurrences.getOrDefault(Map.entry(target.instance, target.description), 0)
                < sinceFirstStart(target).orElse(Integer.MAX_VALUE);
    }

    private Optional<Integer> sinceFirstStart(Target target) {
        int earlier = beforeSchedule.getOrDefault(Map.entry(target.instance, target.description), 0);
        return target.occurrence.map(occurrence -> occurrence.sinceFirstStart(earlier));
    }

    /** Returns whether the instance stands at a point that was {@linkplain #arm armed}. */
    public synchronized boolean hasReached(Target target) {
        return reached.contains(target);
    }

    /** Returns whether the schedule has ended. */
    public synchronized boolean hasEnded() {
        return schedule.filter(begun -> begun.hasEnded.getAsBoolean()).isPresent();
    }

    /** Ends {@link #arm}. The message at the point is delivered only if the instance has not been killed. */
    public synchronized void disarm(Target target, boolean killed) {
        reached.remove(target);
        Optional.ofNullable(armed.remove(target))
                .ifPresent(held -> held.complete(killed ? FrameHandling.DROPPED : FrameHandling.FORWARDED));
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
