package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.kafka.admin.ThrottleReplicationFault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.PartitionCondition;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class RandomScheduleTest {
    private static final int SEEDS = Integer.getInteger("sunder.schedule.seeds", 60);
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theSeedDecidesEverything() {
        assertEquals(draw("kill, link, pause", 7), draw("kill, link, pause", 7));
        assertNotEquals(draw("kill, link, pause", 7), draw("kill, link, pause", 8));
    }

    @Test
    void randomFaultsAreAddedToTheScheduledOnes() {
        Scenario scenario =
                scenario("faults: [{id: mine, at: 5s, kill: 1, restart-after: 2s}], nemesis: {kinds: pause}");
        Scenario drawn = scenario.withRandomFaults(new SplittableRandom(1));

        assertEquals(scenario.faults().get(0), drawn.faults().get(0));
        assertTrue(drawn.faults().size() > 1);
        assertTrue(drawn.nemesis().isEmpty());
        Scenario without = scenario("faults: []");
        assertSame(without, without.withRandomFaults(new SplittableRandom(1)));
    }

    @ParameterizedTest
    @FieldSource("io.sunder.harness.fault.random.NemesisKinds#ALL")
    void eachKindFillsTheRun(NemesisKind kind) {
        for (List<FaultSpec> faults : schedules(kind.label())) {
            assertFalse(faults.isEmpty());
            Set<String> ids = new HashSet<>();
            for (FaultSpec fault : faults) {
                assertTrue(ids.add(fault.id()), "twice: " + fault.id());
                assertTrue(fault.optional());
                assertTrue(start(fault).compareTo(Duration.ofSeconds(2)) >= 0, fault::toString);
                assertTrue(latestStart(fault).compareTo(LIMIT) < 0, fault::toString);
                assertTrue(fault.duration().compareTo(Duration.ofMillis(300)) >= 0, fault::toString);
                assertTrue(fault.duration().compareTo(Duration.ofSeconds(13)) < 0, fault::toString);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 24 * 60})
    void faultsStartInEveryMinuteOfALongRun(int minutes) {
        Scenario scenario = ScenarioFile.parse(
                "s", "{name: s, time-limit: " + minutes + "m, nemesis: {kinds: [kill, link], interval: 2s}}");

        Set<Long> withFaults = scenario.withRandomFaults(new SplittableRandom(1)).faults().stream()
                .map(fault -> start(fault).toMinutes())
                .collect(Collectors.toSet());

        assertEquals(LongStream.range(0, minutes).boxed().collect(Collectors.toSet()), withFaults);
    }

    @Test
    void timedFaultsEndBeforeTheRunDoes() {
        for (List<FaultSpec> faults : schedules("kill, pause, partition, link")) {
            for (FaultSpec fault : faults) {
                if (fault.anchor() instanceof Anchor.At at) {
                    assertTrue(at.time().plus(fault.duration()).compareTo(LIMIT) < 0, fault::toString);
                }
            }
        }
    }

    @Test
    void onlyTheRequestedKindsAreDrawn() {
        assertEquals(Set.of("kill"), kinds("kill"));
        assertEquals(Set.of("kill", "pause"), kinds("kill, pause"));
        assertEquals(Set.of("wipe", "lose-unflushed", "corrupt"), kinds("disk"));
        assertEquals(Set.of("elect"), kinds("elect"));
        assertEquals(Set.of("isolate", "halves"), kinds("partition"));
        assertEquals(Set.of("bridge", "majority-ring", "isolate"), kinds("topology"));
        assertEquals(Set.of("reassign"), kinds("reassign"));
        assertEquals(Set.of("throttle-replication", "blackhole"), kinds("throttle-replication"));
        assertEquals(Set.of("blackhole", "stall", "delay", "reset", "throttle", "slice", "silence"), kinds("link"));
        assertEquals(Set.of("cut", "stall", "blackhole"), kinds("flap"));
    }

    @Test
    void aFlappingLinkIsRestoredBetweenItsInjections() {
        for (List<FaultSpec> faults : schedules("flap")) {
            FaultSpec first = faults.get(0);
            FaultSpec second = faults.get(1);

            assertEquals(List.of("n1.1", "n1.2"), List.of(first.id(), second.id()));
            assertEquals(first.fault(), second.fault());
            assertTrue(start(first).plus(first.duration()).compareTo(start(second)) < 0, faults::toString);
        }
    }

    @Test
    void clientGroupsAreDrawnOnEitherSideAndAtADistance() {
        Scenario scenario = scenario(
                "nemesis: {kinds: [link, partition]}, workload: {client-groups: {a: {producers: 1}, b: {consumers: 1}}}");
        Set<String> onGroups = LongStream.range(0, SEEDS)
                .mapToObj(seed -> scenario.withRandomFaults(new SplittableRandom(seed)))
                .flatMap(drawn -> drawn.faults().stream().map(FaultSpec::fault))
                .filter(fault -> fault.yaml().toString().contains("client-group(b)"))
                .map(fault -> fault.name())
                .collect(Collectors.toSet());

        assertEquals(Set.of("halves", "delay", "stall", "cut"), onGroups);
    }

    @Test
    void everyFaultKindIsDrawnOrHasAReasonNotToBe() {
        Set<String> drawn = kinds(String.join(", ", NemesisKinds.labels()));
        for (FaultKind kind : FaultKinds.ALL) {
            assertEquals(drawn.contains(kind.name()), kind.excludedFromRandom().isEmpty(), kind.name());
        }
    }

    @Test
    void aFollowerFallsBehindWhileReplicationIsThrottled() {
        for (List<FaultSpec> faults : schedules("throttle-replication")) {
            for (FaultSpec fault : faults) {
                boolean throttles = fault.fault() instanceof ThrottleReplicationFault;
                String other = fault.id() + "-behind";
                assertEquals(throttles, faults.stream().anyMatch(one -> one.id().equals(other)), fault::toString);
            }
        }
    }

    @Test
    void leadersAreHitMoreOftenThanOthers() {
        List<KillFault> kills = schedules("kill").stream()
                .flatMap(List::stream)
                .map(FaultSpec::fault)
                .map(KillFault.class::cast)
                .toList();
        long leaders = kills.stream()
                .filter(kill -> kill.nodes().toString().startsWith("leader("))
                .count();
        assertTrue(leaders * 2 > kills.size(), leaders + " of " + kills.size());
    }

    @Test
    void someFaultsWaitForAnElectionOrAnIsrShrink() {
        Set<Class<?>> awaited = schedules("kill, link").stream()
                .flatMap(List::stream)
                .map(FaultSpec::anchor)
                .flatMap(anchor -> anchor instanceof Anchor.On on ? Stream.of(on.condition()) : Stream.empty())
                .map(Object::getClass)
                .collect(Collectors.toSet());
        assertEquals(Set.of(PartitionCondition.LeaderChanged.class, PartitionCondition.IsrShrunk.class), awaited);
    }

    @Test
    void theLastIsrMemberIsSometimesTargeted() {
        long schedules = 0;
        for (List<FaultSpec> faults : schedules("kill, link")) {
            List<FaultSpec> onTheLast = faults.stream()
                    .filter(fault -> fault.fault() instanceof KillFault kill
                            && kill.nodes().toString().startsWith("last-in-isr("))
                    .toList();
            for (FaultSpec fault : onTheLast) {
                String cause = fault.id().replace("-then", "");
                assertTrue(
                        faults.stream()
                                .anyMatch(other -> other.id().equals(cause)
                                        && other.effects()
                                                .details(PossibleEffects.Unreachable.class)
                                                .toList()
                                                .toString()
                                                .contains("followers(")),
                        fault::toString);
            }
            schedules += onTheLast.isEmpty() ? 0 : 1;
        }
        assertTrue(schedules > SEEDS / 10, schedules + " of " + SEEDS);
    }

    @Test
    void thereAreQuietPeriodsAndBursts() {
        List<Duration> gaps = schedules("kill, pause, link").stream()
                .flatMap(faults -> {
                    List<Duration> starts = faults.stream()
                            .filter(fault -> fault.anchor() instanceof Anchor.At)
                            .map(RandomScheduleTest::start)
                            .sorted()
                            .toList();
                    return LongStream.range(1, starts.size())
                            .mapToObj(i -> starts.get((int) i).minus(starts.get((int) i - 1)));
                })
                .sorted(Comparator.naturalOrder())
                .toList();
        assertTrue(gaps.get(gaps.size() / 20).compareTo(Duration.ofSeconds(2)) < 0, "no burst");
        assertTrue(gaps.get(gaps.size() - gaps.size() / 50).compareTo(Duration.ofSeconds(8)) > 0, "never quiet");
    }

    private static Duration start(FaultSpec fault) {
        return fault.anchor() instanceof Anchor.On on ? on.notBefore() : ((Anchor.At) fault.anchor()).time();
    }

    private static Duration latestStart(FaultSpec fault) {
        return fault.anchor() instanceof Anchor.On on ? on.within() : ((Anchor.At) fault.anchor()).time();
    }

    private static Set<String> kinds(String names) {
        return schedules(names).stream()
                .flatMap(List::stream)
                .map(fault -> fault.fault().name())
                .collect(Collectors.toSet());
    }

    private static List<List<FaultSpec>> schedules(String kinds) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> draw(kinds, seed)).toList();
    }

    private static List<FaultSpec> draw(String kinds, long seed) {
        String application =
                ", workload: {name: application, command: a, reads: orders, writes: orders-out, guarantee: at-least-once}";
        return scenario("nemesis: {kinds: [" + kinds + "]}" + (kinds.contains("instance") ? application : ""))
                .withRandomFaults(new SplittableRandom(seed))
                .faults();
    }

    private static Scenario scenario(String more) {
        return ScenarioFile.parse(
                "s", "{name: s, time-limit: 60s, topics: [{name: orders, partitions: 2}], " + more + "}");
    }
}
