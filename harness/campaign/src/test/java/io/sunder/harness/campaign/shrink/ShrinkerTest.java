package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class ShrinkerTest {
    private static final String LOST = "lost-write";
    private static final Duration PLENTY = Duration.ofDays(30);

    @TempDir
    private Path directory;

    /** Returns a scenario with twenty faults, one per second. */
    private static Scenario twenty() {
        StringBuilder faults = new StringBuilder();
        for (int i = 1; i <= 20; i++) {
            faults.append("  - {id: f" + i + ", at: " + i + "s, pause: 1, for: 2s}\n");
        }
        return ScenarioFile.parse("twenty", """
                name: twenty
                topics:
                  - {name: orders, partitions: 4, replication-factor: 3, config: {min.insync.replicas: 2}}
                  - {name: other, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}
                time-limit: 40s
                faults:
                """ + faults);
    }

    @Test
    void theInjectionsOfARepeatedFaultCanBeRemovedOneByOne() {
        Scenario flapping =
                ScenarioFile.parse("s", "{name: s, faults: [{at: 1s, pause: 1, for: 1s, repeat: 3, every: 2s}]}");
        ScenarioParts parts = new ScenarioParts(flapping, new FaultTimes(flapping));

        assertEquals(
                Set.of("f1.1", "f1.3"),
                ids(parts.without(List.of(parts.faults().get(1))).compile()));
    }

    private static Set<String> ids(Scenario scenario) {
        return scenario.faults().stream().map(FaultSpec::id).collect(Collectors.toSet());
    }

    /** Returns a broker that shows the anomaly at the given rate if it has both faults and enough load. */
    private static FakeBroker needing(String one, String other, double rate, long seed) {
        return new FakeBroker(
                seed,
                scenario -> ids(scenario).containsAll(List.of(one, other))
                                && scenario.workload().get(Workload.RATE) >= 100
                        ? Map.of(LOST, rate)
                        : Map.of());
    }

    private ShrinkResult shrink(FakeBroker broker, int times, Duration budget) throws InterruptedException {
        return shrink(twenty(), broker, times, budget);
    }

    private ShrinkResult shrink(Scenario scenario, FakeBroker broker, int times, Duration budget)
            throws InterruptedException {
        return shrinker(directory, broker, times, budget)
                .shrink(scenario.inFull().compile(), scenario, List.of());
    }

    static Shrinker shrinker(Path directory, FakeBroker broker, int times, Duration budget) {
        TimeBudget time = new TimeBudget(budget, broker::nanos);
        return new Shrinker(broker, Symptom.anyOf(List.of(LOST)), times, directory, time, new ShrinkListener() {});
    }

    @ParameterizedTest
    @CsvSource({"f7,f8", "f3,f17", "f1,f20", "f10,f11"})
    void findsTheTwoOfTwentyFaultsThatMatter(String one, String other) throws InterruptedException {
        FakeBroker broker = needing(one, other, 1, 42);

        ShrinkResult shrunk = shrink(broker, 10, PLENTY);

        assertEquals(
                Set.of(one, other),
                ids(shrunk.smallest().orElseThrow()),
                () -> shrunk.decisions().toString());
        assertTrue(shrunk.unfinished().isEmpty());
        assertFalse(ShrinkCriterion.of(shrunk.originalRate(), 10).isLower(shrunk.rate()), () -> shrunk.toString());
    }

    @Test
    void removesEverythingThatIsNotNeeded() throws InterruptedException {
        Scenario smallest =
                shrink(needing("f5", "f6", 1, 1), 5, PLENTY).smallest().orElseThrow();

        assertEquals(1, smallest.partitions().size());
        assertEquals(1, smallest.workload().get(Workload.PRODUCERS));
        assertEquals(1, smallest.workload().get(Workload.IN_FLIGHT));
        assertEquals(0, smallest.workload().get(Workload.CONSUMERS));
        assertTrue(
                smallest.workload().get(Workload.RATE) >= 100
                        && smallest.workload().get(Workload.RATE) < 200,
                smallest.workload()::toString);
        assertTrue(smallest.limits().time().compareTo(Duration.ofSeconds(5)) < 0, smallest.limits()::toString);
        assertTrue(smallest.faults().stream().allMatch(fault -> fault.duration().compareTo(Duration.ofSeconds(1)) < 0));
    }

    @Test
    void removesTransactionsThatAreNotNeeded() throws InterruptedException {
        Scenario transactions = ScenarioFile.parse("s", """
                name: s
                workload: {name: txn, producers: 1, transactors: 6, sends: 5}
                time-limit: 10s
                faults: [{id: f1, at: 2s, pause: 1, for: 2s}]
                """);
        FakeBroker broker = new FakeBroker(
                1, scenario -> scenario.workload().get(TxnWorkload.SENDS) >= 2 ? Map.of(LOST, 1.0) : Map.of());
        var smallest =
                shrink(transactions, broker, 5, PLENTY).smallest().orElseThrow().workload();

        assertEquals(1, smallest.get(TxnWorkload.TRANSACTORS));
        assertEquals(2, smallest.get(TxnWorkload.SENDS));
    }

    @Test
    void ignoresOtherAnomalies() throws InterruptedException {
        FakeBroker broker = new FakeBroker(3, scenario -> {
            boolean both = ids(scenario).containsAll(List.of("f2", "f19"));
            return both ? Map.of(LOST, 1.0, "duplicate", 1.0) : Map.of("duplicate", 1.0);
        });

        ShrinkResult shrunk = shrink(broker, 5, PLENTY);

        assertEquals(Set.of("f2", "f19"), ids(shrunk.smallest().orElseThrow()));
    }

    @Test
    void rejectsACandidateWithALowerRate() throws InterruptedException {
        // With fewer than 18 faults the anomaly still occurs, but much less often.
        FakeBroker broker =
                new FakeBroker(5, scenario -> ids(scenario).size() >= 18 ? Map.of(LOST, 1.0) : Map.of(LOST, 0.2));

        ShrinkResult shrunk = shrink(broker, 10, PLENTY);

        assertTrue(
                ids(shrunk.smallest().orElseThrow()).size() >= 18,
                () -> shrunk.decisions().toString());
    }

    /** Short faults show the anomaly in a third of all runs, and therefore sometimes in several runs in a row. */
    @Test
    void aCandidateThatWasAcceptedByLuckFailsItsConfirmation() throws InterruptedException, IOException {
        int weak = 0;
        for (int seed = 1; seed <= 20; seed++) {
            FakeBroker broker = new FakeBroker(seed, scenario -> {
                boolean lasting = scenario.faults().stream()
                        .allMatch(fault -> fault.duration().toMillis() >= 2_000);
                return ids(scenario).containsAll(List.of("f5", "f6")) ? Map.of(LOST, lasting ? 1 : 0.33) : Map.of();
            });
            ShrinkResult shrunk = shrinkIn(Files.createDirectory(directory.resolve("seed-" + seed)), broker);
            List<FaultSpec> faults = shrunk.smallest().orElseThrow().faults();
            weak += faults.stream().anyMatch(fault -> fault.duration().toMillis() < 2_000) ? 1 : 0;
        }
        assertTrue(weak <= 2, weak + " of 20 end with a scenario that shows it in a third of all runs");
    }

    @Test
    void removesAllFaultsIfNoneIsNeeded() throws InterruptedException {
        ShrinkResult shrunk = shrink(new FakeBroker(1, scenario -> Map.of(LOST, 1.0)), 5, PLENTY);

        assertEquals(Set.of(), ids(shrunk.smallest().orElseThrow()));
    }

    @Test
    void anEarlyStopReturnsTheRateSoFar() throws InterruptedException {
        FakeBroker broker = needing("f7", "f8", 1, 9);
        broker.stopAfter(2);

        ShrinkResult shrunk = shrink(broker, 5, PLENTY);

        assertTrue(shrunk.smallest().isEmpty());
        assertEquals(new Proportion(2, 2), shrunk.originalRate());
    }

    @Test
    void doesNotShrinkAnAnomalyThatIsNotReproduced() throws InterruptedException {
        FakeBroker broker = new FakeBroker(1, scenario -> Map.of());

        ShrinkResult shrunk = shrink(broker, 3, PLENTY);

        assertEquals(new Proportion(0, 12), shrunk.originalRate());
        assertTrue(shrunk.unfinished().isPresent());
        assertEquals(12, broker.runs());
    }

    @Test
    void endsWithinItsBudgetWithTheBestResultSoFar() throws InterruptedException {
        Duration budget = Duration.ofMinutes(12);
        FakeBroker broker = needing("f7", "f8", 1, 9);

        ShrinkResult shrunk = shrink(broker, 3, budget);

        assertTrue(shrunk.unfinished().isPresent());
        assertTrue(broker.nanos() <= budget.toNanos());
        assertTrue(broker.nanos() > budget.toNanos() - Duration.ofSeconds(90).toNanos(), "gave up early");
        assertTrue(ids(shrunk.smallest().orElseThrow()).containsAll(List.of("f7", "f8")));
        assertTrue(ids(shrunk.smallest().orElseThrow()).size() < 20);
    }

    @Test
    void resumesWithoutRepeatingRuns() throws InterruptedException, IOException {
        FakeBroker uninterrupted = needing("f3", "f17", 1, 11);
        Path other = Files.createDirectory(directory.resolve("other"));
        ShrinkResult atOnce = shrinkIn(other, uninterrupted);

        FakeBroker broker = needing("f3", "f17", 1, 11);
        ShrinkResult last = null;
        int calls = 0;
        do {
            broker.stopAfter(7);
            last = shrink(broker, 5, PLENTY);
            calls++;
            // Simulates a SIGKILL in the middle of a line.
            Files.writeString(directory.resolve("results.jsonl"), "{\"scen", StandardOpenOption.APPEND);
        } while (last.unfinished().isPresent() && calls < 100);

        assertTrue(calls > 3, calls + " calls");
        assertEquals(atOnce.smallest(), last.smallest());
        assertEquals(atOnce.decisions(), last.decisions());
        assertEquals(uninterrupted.runs(), broker.runs(), "runs were repeated");
    }

    /** Otherwise all later candidates would be rejected permanently. */
    @Test
    void aBrokenMachineDoesNotCountAgainstCandidates() throws InterruptedException {
        FakeBroker broker = needing("f3", "f17", 1, 11);
        broker.failAfter(20);
        ShrinkResult broken = shrink(broker, 5, PLENTY);
        assertTrue(broken.unfinished().orElseThrow().contains("no port free"), broken::toString);

        broker.repair();
        ShrinkResult repaired = shrink(broker, 5, PLENTY);
        assertTrue(repaired.unfinished().isEmpty(), repaired::toString);
        assertEquals(Set.of("f3", "f17"), ids(repaired.smallest().orElseThrow()));
    }

    @Test
    void retriesAnOriginalThatCouldNotBeRun() throws InterruptedException {
        FakeBroker broker = needing("f3", "f17", 1, 11);
        broker.failAfter(0);
        assertThrows(RunException.class, () -> shrink(broker, 5, PLENTY));

        broker.repair();
        assertTrue(shrink(broker, 5, PLENTY).unfinished().isEmpty());
    }

    private ShrinkResult shrinkIn(Path other, FakeBroker broker) throws InterruptedException {
        return shrinker(other, broker, 5, PLENTY).shrink(twenty().inFull().compile(), twenty(), List.of());
    }

    @Test
    void aFaultWhosePredecessorIsRemovedStartsAtItsOriginalTime() throws InterruptedException {
        Scenario planned = ScenarioFile.parse("s", """
                name: s
                time-limit: 30s
                faults:
                  - {id: first, at: 2s, pause: 1, for: 2s}
                  - {id: second, after: first, pause: 2, for: 3s}
                """);
        Scenario concrete = ScenarioFile.parse("s", """
                name: s
                time-limit: 30s
                faults:
                  - {id: first, at: 2s, pause: 1, for: 2s}
                  - {id: second, at: 4.5s, pause: 2, for: 3s}
                """);
        FaultTimes times = new FaultTimes(concrete);

        ScenarioParts parts = new ScenarioParts(planned.inFull().compile(), times);
        Scenario without = parts.without(parts.faults().subList(0, 1)).compile();

        assertEquals(Duration.ofMillis(4_500), times.start(without.faults().get(0)));
        assertFalse(without.faults().get(0).awaitedFault().isPresent());
        assertEquals(planned, parts.without(List.of()).compile());
    }
}
