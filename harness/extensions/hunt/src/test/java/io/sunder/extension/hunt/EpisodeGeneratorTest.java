package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.hunt.EpisodePlan.PlannedFault;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.feature.FeatureSet;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.UncheckedSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class EpisodeGeneratorTest {
    private static final EpisodeGenerator GENERATOR = generator();
    private static final int PLANS = Integer.getInteger("sunder.hunt.plans", 100);

    private final RandomDraws draws = new RandomDraws(new SplittableRandom(1));

    private static EpisodeGenerator generator(String... faults) {
        return generator(Runtimes.named("process"), faults);
    }

    static EpisodeGenerator generator(ClusterRuntime runtime, String... faults) {
        return generator(runtime, FeatureChoice.RANDOM, faults);
    }

    static EpisodeGenerator generator(ClusterRuntime runtime, FeatureChoice features, String... faults) {
        return generator("kafka", runtime, features, faults);
    }

    private static EpisodeGenerator generator(
            String target, ClusterRuntime runtime, FeatureChoice features, String... faults) {
        return generator(target, Map.of(), runtime, features, faults);
    }

    private static EpisodeGenerator generator(
            String target,
            Map<String, String> properties,
            ClusterRuntime runtime,
            FeatureChoice features,
            String... faults) {
        return new EpisodeGenerator(new HuntSettings(
                target,
                properties,
                List.of(faults),
                features,
                Duration.ZERO,
                1,
                1,
                Baseline.NONE,
                false,
                Path.of(""),
                Optional.empty(),
                runtime));
    }

    @Test
    void episodesOnTheBuiltInBrokerNeedNoCoordinator() {
        EpisodeGenerator generator = generator("target-broker", Runtimes.named("simulation"), FeatureChoice.RANDOM);
        for (int i = 1; i <= 200; i++) {
            Scenario scenario = generator.scenario(generator.draw(draws), i);

            assertThat(scenario.workload().kind().coordinatorTopics()).isEmpty();
            assertThat(ScenarioWriter.text(scenario)).doesNotContain("group.id", "coordinator(");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "simulation"})
    void everyPlanIsASafeAndValidScenario(String runtimeName) {
        EpisodeGenerator generator = generator(Runtimes.named(runtimeName));
        for (int i = 0; i < PLANS; i++) {
            EpisodePlan plan = generator.draw(draws);
            Scenario scenario = generator.scenario(plan, i);
            assertEquals(scenario, ScenarioFile.parse("episode", ScenarioWriter.text(scenario)));
            assertThat(plan.faults()).hasSizeBetween(1, EpisodeGenerator.MAX_FAULTS);
            List<String> crashes = scenario.faults().stream()
                    .map(FaultSpec::fault)
                    .filter(fault -> fault.name().matches("wipe|corrupt|lose-unflushed|power-loss|kill")
                            && (Topology.isCombined(scenario.cluster().properties())
                                    || !fault.selectors().stream().allMatch(Selector::isController)))
                    .map(Fault::name)
                    .toList();
            assertTrue(crashes.size() < 2 || crashes.stream().allMatch("kill"::equals), crashes::toString);
        }
    }

    @Test
    void aBackgroundFaultIsInItsShareOfTheEpisodesAndOutlastsTheOthers() {
        List<EpisodePlan> plans = Stream.generate(() -> GENERATOR.draw(draws))
                .filter(plan -> plan.features().names().contains("log"))
                // These features exclude the fault.
                .filter(plan ->
                        Collections.disjoint(plan.features().names(), Set.of("spare-broker", "small-send-buffers")))
                .limit(2L * PLANS)
                .toList();
        int shuffled = 0;
        for (EpisodePlan plan : plans) {
            for (PlannedFault fault : plan.faults()) {
                if (fault.template().equals("fast-elections")) {
                    shuffled++;
                    assertThat(fault.startMs()).isZero();
                    assertThat(plan.faults())
                            .allMatch(other -> other.startMs() + other.durationMs() <= fault.durationMs());
                }
            }
        }
        assertThat((double) shuffled / plans.size()).isCloseTo(0.62, within(1.9 / Math.sqrt(plans.size())));
    }

    @Test
    void onlyAnEpisodeThatReplacesADiskHasFrequentPreferredElections() {
        String interval = "leader.imbalance.check.interval.seconds";
        FeatureChoice choice = new FeatureChoice(Set.of("wipe"), Set.of());
        FeatureSet features =
                generator(Runtimes.named("process"), choice).draw(draws).features();
        EpisodeGenerator simulated = generator(Runtimes.named("simulation"));
        List<PlannedFault> wipe = List.of(new PlannedFault(0, 500, "wipe", 1));
        List<PlannedFault> stop = List.of(new PlannedFault(0, 500, "stop", 1));
        EpisodePlan wiped = new EpisodePlan(features, wipe);

        assertThat(simulated.scenario(wiped, 1).cluster().properties()).containsKey(interval);
        assertThat(simulated
                        .scenario(new EpisodePlan(features, stop), 1)
                        .cluster()
                        .properties())
                .doesNotContainKey(interval);
        assertThat(GENERATOR.scenario(wiped, 1).cluster().properties()).containsKey(interval);
    }

    @Test
    void membersWithSlowPollsReceiveSeveralRecordsAtOnce() {
        EpisodeGenerator generator =
                generator(Runtimes.named("simulation"), new FeatureChoice(Set.of("slow-polls"), Set.of()));
        for (int i = 1; i <= 10; i++) {
            assertThat(ScenarioWriter.text(generator.scenario(generator.draw(draws), i)))
                    .contains("max.poll.records: '50'");
        }
    }

    @Test
    void onlyAnEpisodeThatDeletesItsMetadataLogMayLoseEvidence() {
        Set<String> shortLog = Set.of("short-metadata-log");
        for (FeatureChoice choice :
                List.of(new FeatureChoice(shortLog, Set.of()), new FeatureChoice(Set.of(), shortLog))) {
            EpisodeGenerator generator = generator(Runtimes.named("simulation"), choice);

            assertThat(generator.scenario(generator.draw(draws), 1).limits().allowMissingEvidence())
                    .isEqualTo(choice.excluded().isEmpty());
        }
    }

    @Test
    void anEpisodeEndsWithAtMostOneChain() {
        FeatureChoice choice = new FeatureChoice(Set.of("short-metadata-log", "broker-outage"), Set.of());
        EpisodeGenerator generator = generator(Runtimes.named("simulation"), choice);
        for (int i = 1; i <= 10; i++) {
            assertThat(generator.draw(draws).faults())
                    .extracting(PlannedFault::template)
                    .contains("broker-outage")
                    .doesNotContain("snapshot-after-lag");
        }
    }

    @Test
    void everyEpisodeHasTheRequiredFeaturesAndNoneOfTheExcluded() {
        FeatureChoice choice = new FeatureChoice(Set.of("short-transactions", "stop"), Set.of("small-isr", "end-txn"));
        EpisodeGenerator generator = generator(Runtimes.named("process"), choice);
        for (int i = 1; i <= 100; i++) {
            EpisodePlan plan = generator.draw(draws);
            assertThat(plan.features().names())
                    .contains("txn", "short-transactions")
                    .doesNotContain("small-isr");
            assertThat(plan.faults())
                    .map(PlannedFault::template)
                    .contains("stop")
                    .doesNotContain("end-txn");
        }
    }

    @Test
    void featuresThatNoEpisodeCanHaveAreRefused() {
        assertThatThrownBy(
                        () -> generator(Runtimes.named("process"), new FeatureChoice(Set.of("txn", "log"), Set.of())))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("--with");
        assertThatThrownBy(() -> generator(Runtimes.named("process"), new FeatureChoice(Set.of("preempt"), Set.of())))
                .hasMessageContaining("on real nodes");
        assertThatThrownBy(() -> new FeatureChoice(Set.of("smal-isr"), Set.of()))
                .hasMessageContaining("did you mean 'small-isr'");
    }

    @Test
    void requiredTemplatesThatConflictAreNotDropped() {
        assertThatThrownBy(() ->
                        generator(Runtimes.named("process"), new FeatureChoice(Set.of("wipe", "kill-two"), Set.of())))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("a loss of data");

        // A power loss may be combined with a crash of a broker only if it hits a controller.
        EpisodeGenerator generator =
                generator(Runtimes.named("simulation"), new FeatureChoice(Set.of("power-loss", "kill-two"), Set.of()));
        for (int i = 1; i <= 10; i++) {
            assertThat(generator.draw(draws).faults())
                    .map(PlannedFault::template)
                    .contains("power-loss", "kill-two");
        }
    }

    @Test
    void faultsThatNeedASpecialClusterAreDrawnIfTheyAreGiven() {
        EpisodeGenerator generator = generator(
                "disk-full: $A", "clock-skew: {nodes: $A, by: <-10m|2s>}", "upgrade: {nodes: [$A], to: 'kafka:4.3.1'}");
        assertThat(Stream.generate(() -> generator.draw(draws))
                        .limit(50)
                        .flatMap(plan -> generator.scenario(plan, 1).faults().stream())
                        .map(fault -> fault.fault().name()))
                .contains("disk-full", "clock-skew", "upgrade", "kill");
    }

    @Test
    void anErrorInOneChoiceOfACustomFaultIsReportedAtOnce() {
        assertThatThrownBy(() -> generator("pause: <1|2|7>"))
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith("--fault 'pause: <1|2|7>': ")
                .hasMessageContaining("pause: 7");
        assertThatThrownBy(() -> generator("pause: 1, for: 2s")).hasMessageContaining("the hunt chooses it");
    }

    @Test
    void everySettingOfAnEpisodeAndOfItsUserIsInEffect() {
        EpisodeGenerator generator = generator(
                "kafka", Map.of("min.insync.replicas", "1"), Runtimes.named("simulation"), FeatureChoice.RANDOM);
        // A later feature can choose the other group protocol, or fewer producers.
        var overridden = List.of(
                "heartbeat.interval.ms",
                "session.timeout.ms",
                "partition.assignment.strategy",
                "group.remote.assignor",
                "producer-acks");
        Set<String> warnings = new TreeSet<>();
        for (int i = 1; i <= PLANS; i++) {
            Scenario scenario = generator.scenario(generator.draw(draws), i);
            assertThat(scenario.limits().unchecked().covers("min.insync.replicas"))
                    .isFalse();
            assertThat(scenario.limits().unchecked().covers("replica.lag.time.max.ms"))
                    .isTrue();
            warnings.addAll(RequestComparison.beforeStart(ScheduleFile.replaySettings(
                    Map.of(),
                    scenario.document().with(UncheckedSettings.KEY, overridden).compile(),
                    Path.of(""))));
        }

        assertThat(warnings).isEmpty();
    }
}
