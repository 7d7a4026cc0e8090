package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.extension.hunt.feature.FeatureSet;
import io.sunder.extension.hunt.template.ScenarioTemplates;
import io.sunder.extension.simulation.fault.PreemptFault;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioEpisodesTest {
    private static final String COPY = """
            name: copy
            workload: {name: application, command: ./copy, instances: 2, reads: in, writes: out, guarantee: exactly-once}
            faults: [{at: 1s, wipe: 1, restart-after: 1s}]
            """;
    private static final String SINK = """
            name: sink
            brokers: 1
            workload: {name: application, command: ./sink, reads: in, results: ./list, guarantee: at-least-once}
            """;
    private static final String GROUP = "name: group\nbrokers: 5\nworkload: {name: group}\n";

    @TempDir
    private Path folder;

    private FeatureChoice features = FeatureChoice.RANDOM;
    private List<String> customFaults = List.of();
    private ClusterRuntime runtime = Runtimes.named("process");

    private HuntSettings settings(String text) {
        return new HuntSettings(
                Target.parse("kafka"),
                Map.of(),
                customFaults,
                features,
                Duration.ofHours(1),
                1,
                1,
                Baseline.NONE,
                false,
                folder,
                Optional.empty(),
                RuntimeChoice.NONE.on(runtime),
                Optional.of(ScenarioFile.parse("base", text)),
                Optional.empty());
    }

    private List<Scenario> episodes(String text) {
        Episodes episodes = Episodes.of(settings(text));
        return IntStream.rangeClosed(1, 40)
                .mapToObj(number -> episodes.scenario(episodes.plan(1, number), number))
                .toList();
    }

    private Stream<FaultSpec> faults(String text) {
        return episodes(text).stream().flatMap(episode -> episode.faults().stream());
    }

    @Test
    void anEpisodeKeepsTheRequirementsOfItsScenario() {
        for (String require : List.of("", "require: order", "require: contract")) {
            assertThat(episodes(GROUP + require))
                    .map(Scenario::requirements)
                    .containsOnly(ScenarioFile.parse("base", GROUP + require).requirements());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {topic: $T, set: {unclean.leader.election.enable: true}} | true
            config: {topic: $T, set: {flush.messages: 1}}                    | false
            wipe: leader($P)                                                 | false
            """)
    void onlyAFaultThatReplacesTheSettingsRemovesTheDefaultRequirement(String fault, boolean removes) {
        customFaults = List.of(fault);
        Episodes episodes = Episodes.of(settings("name: plain\nrequire: order"));
        EpisodePlan plan = new EpisodePlan(
                new FeatureSet(List.of()),
                List.of(new EpisodePlan.PlannedFault(0, 1_000, new CustomFault(fault).name(), 1)));

        assertThat(episodes.scenario(plan, 1).requirements().written())
                .isEqualTo(removes ? List.of("contract", "order") : List.of("order"));
    }

    private static Stream<String> awaitedApis(Stream<FaultSpec> faults) {
        return faults.flatMap(fault -> fault.event().stream())
                .map(event -> event.filter().api())
                .distinct();
    }

    @ParameterizedTest
    @ValueSource(strings = {COPY, SINK, GROUP})
    void episodesKeepTheScenarioAndCanBeRunFromTheirFiles(String text) {
        HuntSettings settings = settings(text);
        Scenario base = settings.base().orElseThrow();
        List<Scenario> episodes = episodes(text);

        assertThat(episodes).isEqualTo(episodes(text));
        for (Scenario episode : episodes) {
            assertThat(episode.cluster()).isEqualTo(base.cluster());
            assertThat(episode.topics()).isEqualTo(base.topics());
            assertThat(episode.workload()).isEqualTo(base.workload());
            assertThat(episode.faults()).isNotEmpty();
            String file = ScenarioWriter.text(episode);
            assertThat(ScenarioWriter.text(ScenarioFile.parse("episode", file))).isEqualTo(file);
            Validation.require(settings.episode(episode));
        }
        assertThat(episodes.stream().map(Scenario::faults)).doesNotHaveDuplicates();
    }

    @Test
    void noFaultDestroysDataOrChangesATopic() {
        assertThat(faults(COPY).map(spec -> spec.fault().kind().name()).distinct())
                .contains("kill", "pause", "stop", "blackhole", "isolate")
                .isSubsetOf(
                        "error",
                        "drop",
                        "kill",
                        "stop",
                        "pause",
                        "isolate",
                        "halves",
                        "elect",
                        "reassign",
                        "blackhole",
                        "stall",
                        "cut",
                        "delay",
                        "reset",
                        "throttle",
                        "slice",
                        "close");
    }

    @Test
    void instancesAreKilledOnlyAtRequestsThatTheyMaySend() {
        assertThat(awaitedApis(faults(COPY)))
                .containsExactlyInAnyOrder("Produce", "OffsetCommit", "TxnOffsetCommit", "EndTxn");
        assertThat(awaitedApis(faults(SINK))).containsExactly("OffsetCommit");
        assertThat(episodes(SINK))
                .allMatch(episode -> awaitedApis(episode.faults().stream()).count() > 0);
        assertThat(faults(GROUP)).noneMatch(spec -> spec.effects().has(PossibleEffects.Trait.ON_INSTANCES));
    }

    @Test
    void withAndWithoutChooseTemplates() {
        features = new FeatureChoice(Set.of("expire-session"), Set.of());
        assertThat(episodes(COPY))
                .allMatch(episode -> episode.faults().stream().anyMatch(ScenarioEpisodesTest::expiresSession));

        features = new FeatureChoice(Set.of(), Set.of("expire-session"));
        assertThat(faults(COPY)).noneMatch(ScenarioEpisodesTest::expiresSession);

        features = new FeatureChoice(Set.of("txn"), Set.of());
        assertThatThrownBy(() -> episodes(COPY))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll("--with txn does not apply", "kill-at-produce");
    }

    private static boolean expiresSession(FaultSpec spec) {
        return spec.duration().equals(ScenarioTemplates.SESSION_EXPIRY);
    }

    @Test
    void aCustomFaultIsValidatedAgainstTheScenario() {
        customFaults = List.of("throttle: {from: instance(2), to: leader($P), kilobytes-per-second: 5}");
        assertThat(faults(COPY).filter(spec -> spec.effects().has(PossibleEffects.Trait.ON_INSTANCES)))
                .anyMatch(spec -> spec.fault().kind().name().equals("throttle"));
        assertThatThrownBy(() -> episodes(SINK))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("there is no instance(2)");
    }

    @Test
    void onlyAJavaCommandIsSimulated() {
        runtime = Runtimes.named("simulation");
        assertThatThrownBy(() -> episodes(COPY)).hasMessageContaining("and not 'java'");
    }

    @Test
    void anApplicationThatDoesNotStartEndsTheHuntAndCanBeCorrected() throws IOException {
        ScenarioException exited = new ScenarioException("copy", "instance 1 exited");
        RunExecutor failing = (planned, created) -> {
            throw exited;
        };
        try (Hunt hunt = Hunt.open(settings(COPY), new OngoingRuns(RunReporter::new), Console.silent())) {
            ParallelRunner runner = new ParallelRunner(new OngoingRuns(RunReporter::new), failing, System::nanoTime);
            assertThatThrownBy(() -> hunt.run(runner, failing, () -> false)).isSameAs(exited);
        }
        assertThat(new ResultFile(folder).read()).isEmpty();

        Hunt.open(settings(COPY.replace("./copy", "./corrected")), new OngoingRuns(RunReporter::new), Console.silent())
                .close();
    }

    @Test
    void onlyASimulationPreemptsThreads() {
        assertThat(faults(COPY)).noneMatch(spec -> spec.fault() instanceof PreemptFault);
        runtime = Runtimes.named("simulation");
        assertThat(faults(COPY.replace("./copy", "java Copy"))
                        .map(FaultSpec::fault)
                        .filter(PreemptFault.class::isInstance)
                        .map(fault -> ((PreemptFault) fault).nodes().isInstance()))
                .contains(true, false);
    }
}
