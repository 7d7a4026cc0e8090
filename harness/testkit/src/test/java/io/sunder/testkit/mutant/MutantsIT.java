package io.sunder.testkit.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.defect.Attribution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that each mutant can be exposed. {@code -Dsunder.mutants=REGEX} selects some. Runs that miss are kept. */
@Tag("mutants")
class MutantsIT {
    /** A seed holds for one build of Sunder, so the following seeds are tried too. */
    private static final int SEEDS = Integer.getInteger("sunder.mutants.seeds", 4);

    private final Attribution attribution =
            new Attribution(new OngoingRuns(RunReporter::new), Path.of("target", "mutants"));

    static Stream<Mutant> mutants() {
        return Mutant.all().stream()
                .filter(mutant -> mutant.name().matches(System.getProperty("sunder.mutants", ".*")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void itsScenarioShowsAViolationThatTheControlDoesNotHave(Mutant mutant) {
        List<String> defects = List.of(mutant.name());
        Scenario written = DefectCatalogue.plant(Overrides.NONE, defects)
                .parse(mutant.name(), mutant.scenarioText())
                .document()
                .adding("require", List.of("contract"))
                .compile();
        List<String> misses = new ArrayList<>();
        for (int i = 0; i < SEEDS; i++) {
            Scenario scenario =
                    written.document().with("seed", written.seed() + i).compile();
            RunSummary result = attribution.simulate(scenario);
            List<AnomalyKind> suspects = Attribution.suspects(mutant.name(), result);
            if (!suspects.isEmpty()) {
                RunSummary control = attribution.control(scenario);
                System.out.println(mutant + ", seed " + scenario.seed() + ": " + result.anomalies() + "; control "
                        + control.status() + " " + control.headline());
                assertThat(control.hasVerdict()).as(control.reason()).isTrue();
                assertThat(control.newFindings()).as(control.runPath()).isEmpty();
                assertThat(control.violations())
                        .doesNotContainKey(suspects.get(0).json());
                assertThat(mutant.tookEffectIn(control.directory().orElseThrow()))
                        .isFalse();
                result.deleteRun();
                control.deleteRun();
                return;
            }
            boolean tookEffect = mutant.tookEffectIn(result.directory().orElseThrow());
            misses.add(result.runPath() + (tookEffect ? ": " : ": no effect, ") + result.reason());
        }
        fail(mutant + " was not exposed:\n" + String.join("\n", misses));
    }
}
