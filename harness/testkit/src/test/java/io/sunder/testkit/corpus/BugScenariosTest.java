package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@link BugScenariosIT} runs every scenario of a bug, and runs it as documented. */
class BugScenariosTest {
    private static final String ALL = "io.sunder.testkit.corpus.BugScenario#all";

    @Test
    void everyScenarioOfABugSaysWhatItReproduces() {
        List<String> listed = ScenarioLibrary.groups().entrySet().stream()
                .filter(group -> group.getKey().startsWith("Bugs of released Kafka"))
                .flatMap(group -> group.getValue().stream())
                .toList();

        assertThat(BugScenario.all().map(BugScenario::toString)).isNotEmpty().containsAll(listed);
    }

    @Test
    void noTwoBugsOfOneReleaseHaveTheSameDescription() {
        Map<List<?>, Set<String>> tickets = BugScenario.all()
                .collect(Collectors.groupingBy(
                        one -> List.of(
                                one.scenario().namedTarget().name(),
                                Set.copyOf(one.bug().anomalies()),
                                one.bug().step().pattern(),
                                one.bug().error().map(Pattern::pattern)),
                        Collectors.mapping(one -> one.bug().ticket(), Collectors.toSet())));

        assertThat(tickets.values()).allSatisfy(same -> assertThat(same).hasSize(1));
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void theTestedReleaseIsAmongTheAffectedOnes(BugScenario one) {
        String tested = one.replaysExactly()
                ? one.scenario().namedTarget().name()
                : one.scenario().workload().get(Workload.CLIENT);

        assertThat(one.bug().releases()).contains(tested.substring(tested.indexOf(':') + 1));
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void oneIdNamesTheScenarioAndThePageWithItsCommand(BugScenario one) throws IOException {
        String id = one.bug().ticket().toLowerCase(Locale.ROOT);
        Path page = Path.of("../../docs/findings", id + ".md");

        assertThat(ScenarioLibrary.names()).contains(id);
        if (Files.exists(page) || !one.bug().ticket().matches("KAFKA-\\d+")) {
            assertThat(Files.readString(page)).containsPattern("\\./sunder " + one.command() + "(?! +--)");
        }
    }

    /** The nightly part {@code selftest} shows that new runs have the table's tickets. */
    @Test
    void noRecognizerMatchesTheSavedRunOfAnotherBugOrOfAMutant() throws IOException {
        Map<String, String> reproduced = BugScenario.all()
                .collect(Collectors.toMap(
                        BugScenario::toString, one -> "ticket:" + one.bug().ticket()));
        Set<String> matched = new HashSet<>();
        for (String line : Files.readAllLines(Path.of("saved-runs.tsv"))) {
            if (line.contains("ticket:") && !line.startsWith("#")) {
                CorpusRow row = CorpusRow.parse(line);
                row.counts().keySet().stream()
                        .filter(name -> name.startsWith("ticket:") && !name.equals("ticket:none"))
                        .forEach(ticket -> {
                            assertThat(ticket).as(row.name()).isEqualTo(reproduced.get(row.name()));
                            matched.add(ticket);
                        });
            }
        }
        assertThat(matched)
                .containsAll(Recognizers.bugs().stream()
                        .map(bug -> "ticket:" + bug.ticket())
                        .toList());
    }
}
