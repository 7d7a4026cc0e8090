package io.sunder.harness.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultKinds;
import io.sunder.harness.hunt.EpisodeLoad.Clients;
import io.sunder.harness.hunt.EpisodeLoad.Variation;
import io.sunder.harness.hunt.EpisodePlan.Strike;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryIndex;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpisodePlanTest {
    private static final HuntSettings SETTINGS = with(List.of());

    private static final FaultPatterns PATTERNS = new FaultPatterns(List.of());

    private final RandomGenerator random = new SplittableRandom(1);

    @Test
    void everyPlanIsAScenarioAndEveryKindOfFaultIsDrawn() {
        // These are drawn only if the user gives them.
        Set<String> kinds = new TreeSet<>(Set.of("upgrade", "disk-full", "clock-skew", "run"));
        EpisodePlan plan = EpisodePlan.draw(PATTERNS, random);
        for (int i = 0; i < 1_500; i++) {
            plan = EpisodePlan.draw(PATTERNS, random).mutated(plan, PATTERNS, random);
            Scenario scenario = plan.scenario("t", "kafka", SETTINGS.cluster(), i);
            assertThat(scenario.faults()).hasSizeBetween(1, EpisodePlan.MOST_STRIKES);
            List<String> crashes = scenario.faults().stream()
                    .map(FaultSpec::fault)
                    .filter(fault -> fault.word().matches("wipe|corrupt|lose-unflushed|kill")
                            && !fault.named().get(0).isController())
                    .map(Fault::word)
                    .toList();
            assertTrue(crashes.size() < 2 || crashes.stream().allMatch("kill"::equals), crashes::toString);
            scenario.faults().forEach(fault -> kinds.add(fault.fault().word()));
        }
        assertThat(kinds)
                .containsExactlyInAnyOrderElementsOf(
                        FaultKinds.ALL.stream().map(FaultKind::word).toList());
    }

    @Test
    void aBackgroundFaultIsInItsShareOfTheEpisodesAndOutlastsTheOthers() {
        List<EpisodePlan> plans = Stream.generate(() -> EpisodePlan.draw(PATTERNS, random))
                .filter(plan -> plan.load().clients() == Clients.LOG)
                .limit(1_000)
                .toList();
        int shuffled = 0;
        for (EpisodePlan plan : plans) {
            for (Strike strike : plan.strikes()) {
                if (strike.fault().startsWith("shuffle-leaders")) {
                    shuffled++;
                    assertThat(strike.atMs()).isZero();
                    assertThat(plan.strikes()).allMatch(other -> other.atMs() + other.forMs() <= strike.forMs());
                }
            }
            assertThat(plan.mutated(plan, PATTERNS, random).strikes())
                    .filteredOn(strike -> strike.atMs() == 0 && strike.fault().contains("topic: $T, every"))
                    .hasSizeLessThan(2);
        }
        assertThat(shuffled).isBetween(800, 900);
    }

    @Test
    void everyTwoVariationsMeetAndKafkasClientsTakeEveryLoad() {
        Set<List<Variation>> pairs = new HashSet<>();
        EpisodeLoad load = EpisodeLoad.draw(random);
        for (int i = 0; i < 300; i++) {
            load = i % 2 == 0 ? EpisodeLoad.draw(random) : load.mutated(random);
            Set<Variation> all = load.variations();
            all.forEach(one -> all.forEach(other -> pairs.add(List.of(one, other))));
            Map<String, String> producer = new EpisodePlan(load, List.of(new Strike(0, 500, "", "kill: 1")))
                    .scenario("t", "kafka", SETTINGS.cluster(), i)
                    .workload()
                    .get(Workload.PRODUCER);
            Map<String, Object> properties = new HashMap<>(
                    load.clients() == Clients.TRANSACTIONS
                            ? ClientDefaults.transactional("localhost:1", "a", "a", producer)
                            : ClientDefaults.producer("localhost:1", "a", producer, Optional.empty()));
            properties.put("key.serializer", ByteArraySerializer.class);
            properties.put("value.serializer", ByteArraySerializer.class);
            ProducerConfig config = new ProducerConfig(properties);
            assertThat(config.getInt("delivery.timeout.ms"))
                    .as("%s", load)
                    .isGreaterThan(config.getInt("request.timeout.ms")
                            + config.getLong("linger.ms").intValue());
        }
        int variations = Variation.values().length;
        assertThat(pairs)
                .as("but for short transactions with the three that suit no transactions")
                .hasSize(variations * variations - 2 * 3);
    }

    @Test
    void theFaultsThatNeedAClusterOfTheirOwnAreDrawnIfTheyAreGiven() {
        List<String> own = List.of(
                "disk-full: $A", "clock-skew: {nodes: $A, by: <-10m|2s>}", "upgrade: {nodes: [$A], to: 'kafka:4.3.1'}");
        with(own).requireFaults();
        FaultPatterns patterns = new FaultPatterns(own);
        assertThat(Stream.generate(() -> EpisodePlan.draw(patterns, random))
                        .limit(50)
                        .flatMap(plan -> plan.scenario("t", "kafka", SETTINGS.cluster(), 1).faults().stream())
                        .map(fault -> fault.fault().word()))
                .contains("disk-full", "clock-skew", "upgrade", "kill");
    }

    @Test
    void aMistakeInOneChoiceOfAGivenFaultIsToldAtOnce() {
        assertThatThrownBy(with(List.of("pause: <1|2|7>"))::requireFaults)
                .hasMessageStartingWith("--fault 'pause: 7': ");
    }

    private static HuntSettings with(List<String> faults) {
        return new HuntSettings(
                "kafka", Map.of(), faults, Duration.ZERO, 1, 1, true, Set.of(), false, Path.of(""), Path.of(""));
    }

    @Test
    void aPlanThatReachedWhatIsRareIsMutatedMostAlsoOnTheNextDay(@TempDir Path folder) {
        Corpus first = new Corpus(folder);
        for (int i = 0; i < 20; i++) {
            assertTrue(first.learn(EpisodePlan.draw(PATTERNS, random), Set.of("election"), true));
        }
        assertFalse(first.learn(EpisodePlan.draw(PATTERNS, random), Set.of("election"), false));
        EpisodePlan rare = new EpisodePlan(
                new EpisodeLoad(Clients.LOG, Set.of(Variation.SMALL_ISR)),
                List.of(new Strike(0, 500, "rare", "rare"), new Strike(9, 500, "rare", "rare")));
        assertTrue(first.learn(
                rare, IntStream.range(0, 200).mapToObj(String::valueOf).collect(Collectors.toSet()), false));
        first.save();
        Corpus next = new Corpus(folder);
        assertThat(next.neverReached()).contains(Situation.TRUNCATION).doesNotContain(Situation.ELECTION);
        assertThat(Stream.generate(() -> next.next(new FaultPatterns(List.of("rare")), random))
                        .limit(30)
                        .filter(child -> child.strikes().stream()
                                .anyMatch(strike -> strike.atMs() < 10 && strike.forMs() == 500))
                        .count())
                .isBetween(7L, 27L);
        assertThat(Stream.generate(() -> next.next(PATTERNS, random)).limit(100))
                .as("a hunt that was not given that fault")
                .noneMatch(child -> child.toString().contains("rare"));
    }

    @Test
    void situationsArePairedWithinOnePartition(@TempDir Path folder) {
        Path file = folder.resolve("history.jsonl");
        try (HistoryRecorder recorder = HistoryRecorder.create(
                file,
                new HistoryHeader("", 1, "", Contract.strictest(), Optional.empty(), List.of(), Expectations.none()),
                new AtomicLong()::incrementAndGet)) {
            recorder.invokeSend(0, "a-0", 1);
            recorder.invokeSend(1, "b-0", 1);
            for (int epoch = 0; epoch < 2; epoch++) {
                for (int broker = 0; broker < 3; broker++) {
                    recorder.observeReplicas(Map.of(
                            "a-0",
                            Map.of(
                                    "replica",
                                    broker,
                                    "role",
                                    broker == epoch ? "leader" : "follower",
                                    "epoch",
                                    epoch,
                                    "leo",
                                    5 * epoch,
                                    "hw",
                                    0)));
                }
            }
            recorder.observeReplicas(Map.of("b-0", Map.of("replica", 1, "truncated-to", 3)));
        }
        assertThat(Situation.reached(HistoryIndex.of(file)))
                .containsExactlyInAnyOrder(
                        "election",
                        "leader with trailing high watermark",
                        "election + leader with trailing high watermark",
                        "truncation");
    }
}
