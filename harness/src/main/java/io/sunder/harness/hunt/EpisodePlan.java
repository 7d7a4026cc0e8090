package io.sunder.harness.hunt;

import io.sunder.harness.run.TargetFit;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.yaml.ScenarioException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * What one episode does: a small load, one to four faults, and others in the background that last as long as it does. Plans are drawn,
 * and made of one another, by chance alone.
 *
 * @param strikes by time
 */
record EpisodePlan(EpisodeLoad load, List<Strike> strikes) {
    static final int MOST_STRIKES = 8;

    /** Beside those in the background. */
    private static final int MOST_DRAWN = 4;

    private static final int SHORTEST_MS = 100;

    /** Within this time the faults of most plans begin. */
    private static final int SPREAD_MS = 2_500;

    /** One plan in {@link #LONG_ONE_IN} is this much slower, so that a fault can meet a node that was restarted. */
    private static final int SLOWER = 2;

    private static final int LONG_ONE_IN = 5;
    private static final int LATEST_MS = SLOWER * SPREAD_MS;
    private static final int END_MS = 8_000;

    private static final String SCENARIO = """
            name: hunt
            topics:
              - {name: $T, partitions: %d, replicas: [%s], config: {%s}}
            workload: {name: %s, %s, producer: {%s}, consumer: {%s}}
            time-limit: 18s
            recovery-limit: 45s
            min-acknowledged: 10
            faults: [%s]
            """;

    /**
     * One fault.
     *
     * @param atMs after the load has begun to be served
     * @param pattern the one of the {@link FaultPatterns} that it was drawn from
     * @param fault as a scenario writes it, with {@code $T} for the topic
     */
    record Strike(int atMs, int forMs, String pattern, String fault) {
        Strike {
            atMs = Math.max(0, Math.min(LATEST_MS, atMs));
            forMs = Math.max(SHORTEST_MS, Math.min(END_MS - atMs, forMs));
        }

        private boolean takesData() {
            return fault.matches("(wipe|lose-unflushed|corrupt):.*");
        }

        private boolean crashesBroker() {
            return takesData() || (fault.startsWith("kill:") && !fault.equals("kill: 101"));
        }

        private boolean goesWith(Strike other) {
            // As where two plans with the same background are spliced.
            boolean repeated = atMs == other.atMs && pattern.equals(other.pattern);
            return !repeated && !(crashesBroker() && other.crashesBroker() && (takesData() || other.takesData()));
        }
    }

    /**
     * Where a disk is damaged, no broker crashes besides. A controller trusts no replica that has crashed, so with none left it elects the
     * last leader, whatever that one has lost (KIP-966): every hunt would find that.
     */
    EpisodePlan {
        Objects.requireNonNull(load, "load");
        List<Strike> fitting = new ArrayList<>();
        for (Strike strike : strikes) {
            if (fitting.size() < MOST_STRIKES && fitting.stream().allMatch(strike::goesWith)) {
                fitting.add(strike);
            }
        }
        strikes = fitting.stream().sorted(Comparator.comparingInt(Strike::atMs)).toList();
    }

    static EpisodePlan draw(FaultPatterns patterns, RandomGenerator random) {
        EpisodeLoad load = EpisodeLoad.draw(random);
        int pace = random.nextInt(LONG_ONE_IN) == 0 ? SLOWER : 1;
        List<Strike> strikes = new ArrayList<>();
        for (String pattern : patterns.drawBackground(load.workload(), random)) {
            strikes.add(new Strike(0, pace * END_MS / SLOWER, pattern, FaultPatterns.filled(pattern, random)));
        }
        for (int left = 1 + random.nextInt(MOST_DRAWN); left > 0; left--) {
            strikes.add(strike(load, pace, patterns, random));
        }
        return new EpisodePlan(load, strikes);
    }

    private static Strike strike(EpisodeLoad load, int pace, FaultPatterns patterns, RandomGenerator random) {
        String pattern = patterns.draw(load.workload(), random);
        int atMs = Math.min(random.nextInt(SPREAD_MS), random.nextInt(SPREAD_MS));
        return new Strike(
                pace * atMs,
                pace * Math.min(random.nextInt(300, 3_000), END_MS / SLOWER - atMs),
                pattern,
                FaultPatterns.filled(pattern, random));
    }

    /** Other timing, another target, one fault more or less, another load, or spliced with a second plan. */
    EpisodePlan mutated(EpisodePlan other, FaultPatterns patterns, RandomGenerator random) {
        return changed(other, patterns, random).fitted(patterns, random);
    }

    private EpisodePlan changed(EpisodePlan other, FaultPatterns patterns, RandomGenerator random) {
        List<Strike> changed = new ArrayList<>(strikes);
        Strike one = changed.remove(random.nextInt(changed.size()));
        switch (random.nextInt(7)) {
            case 0 ->
                changed.add(new Strike(
                        one.atMs + random.nextInt(-600, 600),
                        one.forMs + random.nextInt(-1_000, 1_000),
                        one.pattern,
                        one.fault));
            case 1 ->
                changed.add(new Strike(one.atMs, one.forMs, one.pattern, FaultPatterns.filled(one.pattern, random)));
            case 2 -> {
                return changed.isEmpty() ? other : new EpisodePlan(load, changed);
            }
            case 3 -> {
                return new EpisodePlan(load.mutated(random), strikes);
            }
            case 4 -> {
                changed.removeIf(strike -> strike.atMs > one.atMs);
                changed.add(one);
                changed.addAll(other.strikes.subList(random.nextInt(other.strikes.size()), other.strikes.size()));
            }
            default -> changed.addAll(List.of(strike(load, one.atMs > SPREAD_MS ? SLOWER : 1, patterns, random), one));
        }
        return new EpisodePlan(load, changed);
    }

    /** With new faults in place of those that the patterns don't have for its load: it may stem from another load, or another hunt. */
    private EpisodePlan fitted(FaultPatterns patterns, RandomGenerator random) {
        return new EpisodePlan(
                load,
                strikes.stream()
                        .map(one ->
                                patterns.has(one.pattern, load.workload()) ? one : strike(load, 1, patterns, random))
                        .toList());
    }

    /**
     * As a scenario that {@code sunder run} takes, too: its faults wait for the load, however cold the cluster is.
     *
     * @throws ScenarioException if one of them is no fault, or the target can take none
     */
    Scenario scenario(String topic, String target, ClusterSettings cluster, long seed) {
        String faults = strikes.stream()
                .map(strike -> "{when: {acked: 12, delay: " + strike.atMs + "ms}, " + strike.fault + ", for: "
                        + strike.forMs + "ms, optional: true}")
                .collect(Collectors.joining(", "));
        Scenario forKafka = ScenarioFile.parse(
                        "episode",
                        SCENARIO.formatted(
                                        load.partitions(),
                                        FaultPatterns.placement(load.partitions()),
                                        load.settings("topic"),
                                        load.workload(),
                                        load.settings("workload"),
                                        load.settings("producer"),
                                        load.settings("consumer"),
                                        faults)
                                .replace("$T", topic),
                        standard -> cluster)
                .withTarget(target)
                .withSeed(seed);
        return new TargetFit(forKafka).adapted(change -> {});
    }
}
