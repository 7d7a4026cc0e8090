package io.sunder.harness.run.plan;

import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The heaps and the compilers for a scenario. Most scenarios are small and short, so their JVMs are made to start
 * quickly. A large one gets more heap, and a long one the optimizing compiler.
 */
public record JvmSizing(Scenario scenario) {
    /** The heap of a node in a small scenario. */
    public static final int SMALL_HEAP_MB = 256;

    private static final int SMALL_WORKER_HEAP_MB = 1024;
    private static final int HEAP_STEP_MB = 128;
    private static final int REPLICAS_PER_MB = 4;

    /** A broker holds each request that it has read, and the batches that it converts or replicates. */
    private static final int BUFFERED_RECORDS = 256;

    private static final Duration LONG_RUN = Duration.ofMinutes(5);

    /** This many partitions double the work that a simulation does in a virtual second. */
    private static final int PARTITIONS_PER_UNIT_OF_WORK = 5;

    private static final String OPTIMIZING_COMPILER = "-XX:TieredStopAtLevel=4";

    /** Returns the options that follow those of the target. */
    public List<String> nodeOptions() {
        List<String> options = new ArrayList<>();
        if (heapMb() != SMALL_HEAP_MB || scenario.cluster().jvm().heapMb().isPresent()) {
            options.add("-Xmx" + heapMb() + "m");
        }
        if (isLong()) {
            options.add(OPTIMIZING_COMPILER);
        }
        options.addAll(userOptions());
        return options;
    }

    /** Returns the options of a simulation's worker, whose heap holds all nodes and the clients. */
    public List<String> workerOptions() {
        int jvms = scenario.cluster().brokers() + scenario.cluster().controllers() + 1;
        long extraMb = (long) jvms * Math.max(0, heapMb() - SMALL_HEAP_MB);
        List<String> options = new ArrayList<>();
        if (extraMb > 0) {
            options.add("-Xmx" + (SMALL_WORKER_HEAP_MB + extraMb) + "m");
        }
        options.addAll(userOptions());
        return options;
    }

    /** Returns whether one simulation repays the optimizing compiler. */
    public boolean isLargeSimulation() {
        long work = 1L + scenario.plannedPartitions().size() / PARTITIONS_PER_UNIT_OF_WORK;
        return scenario.limits().time().multipliedBy(work).compareTo(LONG_RUN) >= 0;
    }

    /** A JVM refuses to start with two collectors, so the user's choice switches off Sunder's. */
    private List<String> userOptions() {
        List<String> options = scenario.cluster().jvm().options();
        boolean choosesCollector = options.stream().anyMatch(option -> option.matches("-XX:\\+Use\\w+GC"));
        return Stream.concat(choosesCollector ? Stream.of("-XX:-UseSerialGC") : Stream.empty(), options.stream())
                .toList();
    }

    /** Returns the maximum heap of a node. */
    public int heapMb() {
        long replicas = scenario.topics().stream()
                .mapToLong(topic -> (long) topic.partitions() * topic.replicationFactor())
                .sum();
        long extraMb = replicas / scenario.cluster().brokers() / REPLICAS_PER_MB
                + (((long) BUFFERED_RECORDS * scenario.workload().payloads().maxBytes()) >> 20)
                + (isLong() ? SMALL_HEAP_MB : 0);
        int steps = (int) Math.round((double) extraMb / HEAP_STEP_MB);
        return scenario.cluster().jvm().heapMb().orElse(SMALL_HEAP_MB + steps * HEAP_STEP_MB);
    }

    private boolean isLong() {
        return expectedTime().compareTo(LONG_RUN) >= 0;
    }

    /** The time limit that follows from steps gives each of them far longer than it takes, unless it says so itself. */
    private Duration expectedTime() {
        Schedule schedule = scenario.schedule();
        return !scenario.endsWithSteps() || scenario.nemesis().isPresent()
                ? scenario.limits().time()
                : schedule.entries().stream()
                        .flatMap(entry ->
                                entry instanceof ScheduleEntry.Wait wait ? wait.within().stream() : Stream.empty())
                        .reduce(schedule.plannedTime(), Duration::plus);
    }
}
