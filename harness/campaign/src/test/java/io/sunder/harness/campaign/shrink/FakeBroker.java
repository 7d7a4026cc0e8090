package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Replaces clusters: a function gives the probability of each anomaly in a scenario. Has its own clock. */
final class FakeBroker implements Rerun {
    private final SplittableRandom random;
    private final Function<Scenario, Map<String, Double>> rates;
    private final AtomicLong nanos = new AtomicLong();
    private int runs;
    private int stopAtRun = Integer.MAX_VALUE;
    private int failAfterRun = Integer.MAX_VALUE;

    FakeBroker(long seed, Function<Scenario, Map<String, Double>> rates) {
        this.random = new SplittableRandom(seed);
        this.rates = rates;
    }

    /** Ends every run with a harness error after this number of further runs. */
    void failAfter(int count) {
        failAfterRun = runs + count;
    }

    /** Undoes {@link #failAfter}. */
    void repair() {
        failAfterRun = Integer.MAX_VALUE;
    }

    /** Stops after this number of further runs. */
    void stopAfter(int count) {
        stopAtRun = runs + count;
    }

    long nanos() {
        return nanos.get();
    }

    int runs() {
        return runs;
    }

    @Override
    public Optional<RunSummary> run(Scenario candidate) {
        if (runs == stopAtRun) {
            return Optional.empty();
        }
        runs++;
        double seconds = candidate.limits().time().toMillis() / 1_000.0 + 3;
        nanos.addAndGet(Duration.ofMillis(Math.round(seconds * 1_000)).toNanos());
        if (runs > failAfterRun) {
            return Optional.of(Results.timed(Results.inconclusive("s", 1, Status.HARNESS_ERROR), 1));
        }
        Map<String, Long> violations = new TreeMap<>();
        rates.apply(candidate).forEach((kind, rate) -> {
            if (random.nextDouble() < rate) {
                violations.put(kind, 1L);
            }
        });
        Status status = violations.isEmpty() ? Status.VALID : Status.INVALID;
        return Optional.of(Results.timed(Results.of("s", 1, status, violations), seconds));
    }
}
