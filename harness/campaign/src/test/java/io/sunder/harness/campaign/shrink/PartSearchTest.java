package io.sunder.harness.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinks files as their authors write them. */
class PartSearchTest {
    private static final String ZONES = """
            # Zone b lags \uD83D\uDC22, and is then elected.
            name: zones
            brokers: 3
            racks: [a, b, c]
            topics:
              - config: {min.insync.replicas: 2, unclean.leader.election.enable: true}  # as in production
                name: payments
                partitions: 1
                replicas: [[1, 2, 3]]
            workload: {name: follower-read, rate: 50}
            faults:
              # Some noise first.
              - id: noise
                at: 1s
                pause: 3
                for: 1s
              # The follower falls behind.
              - id: lags
                when: {acked: 100}
                blackhole: {from: rack(b), to: leader(payments-0)}
                for: 20s
              - {id: split, at: 5s, halves: {side: [rack(a), rack(c)]}, for: 10s}
            expect: valid
            """;

    @TempDir
    private Path directory;

    private int runsUntilStop = Integer.MAX_VALUE;

    private record Shrunk(String text, List<String> answers) {
        /** Returns the parts with an answer, without the reasons why some were not tried. */
        List<String> parts(String answer) {
            return answers.stream()
                    .filter(line -> line.startsWith(answer))
                    .map(line -> line.substring(answer.length()).strip())
                    .map(part -> answer.equals("not tried") ? part.substring(0, part.lastIndexOf(" (")) : part)
                    .toList();
        }
    }

    private Shrunk shrink(String text, Predicate<Scenario> loses) throws InterruptedException {
        return shrink(text, ScenarioFile.parse("s.yaml", text), loses);
    }

    private Shrunk shrink(String text, Scenario concrete, Predicate<Scenario> loses) throws InterruptedException {
        FakeBroker broker = new FakeBroker(1, scenario -> loses.test(scenario) ? Map.of("lost-write", 1.0) : Map.of());
        broker.stopAfter(runsUntilStop);
        TimeBudget budget = new TimeBudget(TimeBudget.UNLIMITED);
        Shrinker shrinker = Shrinker.forSimulation(
                broker, Symptom.of(AnomalyKind.LOST_WRITE), 3, 1, directory, budget, new ShrinkListener() {});
        Scenario smallest = shrinker.shrink(ScenarioFile.parse("s.yaml", text), concrete, List.of())
                .smallest()
                .orElseThrow();
        String saved = ShrinkDirectory.text(smallest, "");
        assertThat(ScenarioFile.parse("scenario.yaml", saved)).isEqualTo(smallest);
        return new Shrunk(saved, shrinker.answers(smallest));
    }

    @Test
    void aStepStaysIfTheOneBeforeItWouldBeHealedAtOnce() throws InterruptedException {
        Shrunk shrunk = shrink(
                "name: steps\nfaults:\n  - wait: {acked: 10}\n  - {id: down, kill: 1}\n  - {id: last, pause: 2, for: 1s}\n",
                scenario ->
                        scenario.faults().stream().anyMatch(fault -> fault.id().equals("down")));

        assertThat(shrunk.text()).contains("id: last");
        assertThat(shrunk.parts("not tried")).anyMatch(part -> part.contains("last"));
    }

    private static boolean lasts(Scenario scenario, String id, int seconds) {
        return scenario.faults().stream()
                .anyMatch(
                        fault -> fault.id().equals(id) && fault.duration().compareTo(Duration.ofSeconds(seconds)) >= 0);
    }

    private static boolean electsLaggingZone(Scenario scenario) {
        return lasts(scenario, "lags", 4)
                && lasts(scenario, "split", 3)
                && scenario.topics().get(0).config().containsKey("unclean.leader.election.enable");
    }

    @Test
    void theResultIsTheFileWithLessInIt() throws InterruptedException {
        Shrunk shrunk = shrink(ZONES, PartSearchTest::electsLaggingZone);

        // 5s would be enough for both faults, but has no margin.
        assertThat(shrunk.text).isEqualTo("""
                # Zone b lags \uD83D\uDC22, and is then elected.
                name: zones
                topics:
                  - config: {unclean.leader.election.enable: true}  # as in production
                    name: payments
                    replicas: [[1, 2, 3]]
                workload: {rate: 50}
                faults:
                  # The follower falls behind.
                  - id: lags
                    when: {acked: 100}
                    blackhole: {from: 2, to: leader(payments-0)}
                    for: 10s
                  - {id: split, at: 5s, halves: {side: [1, 3]}, for: 10s}
                """);
        assertThat(shrunk.parts("needed"))
                .containsExactly(
                        "fault lags (blackhole)",
                        "fault split (halves)",
                        "topic payments config unclean.leader.election.enable: true");
        assertThat(shrunk.parts("not needed")).contains("fault noise (pause)", "racks: [a, b, c]", "brokers: 3");
        assertThat(shrunk.parts("not tried"))
                .containsExactly("topic payments replicas: [[1, 2, 3]]", "workload rate: 50");
        assertThat(shrunk.parts("shortened")).containsExactly("fault lags (blackhole) to 10s");
    }

    @Test
    void settingsOnWhichTheChecksRelyAreNotTried() throws InterruptedException {
        Shrunk shrunk = shrink(ZONES + "contract: {acks: all}\n", PartSearchTest::electsLaggingZone);

        assertThat(shrunk.parts("not tried")).contains("topic payments config min.insync.replicas: 2");
        assertThat(shrunk.text).contains("min.insync.replicas").doesNotContain("rack");
    }

    @Test
    void aSearchThatIsStoppedClaimsOnlyWhatItTested() throws InterruptedException {
        runsUntilStop = 5; // three seeds of the original, and two faults

        Shrunk shrunk = shrink(ZONES, PartSearchTest::electsLaggingZone);

        assertThat(shrunk.parts("not needed")).containsExactly("fault noise (pause)");
        assertThat(shrunk.parts("needed")).containsExactly("fault lags (blackhole)");
    }

    @Test
    void aPartIsTriedAgainAfterAnotherWasRemoved() throws InterruptedException {
        Shrunk shrunk = shrink("name: s\nproperties:\n  num.io.threads: 2\n  num.network.threads: 2\n", scenario -> {
            Map<String, String> properties = scenario.cluster().properties();
            return properties.containsKey("num.io.threads") || !properties.containsKey("num.network.threads");
        });

        assertThat(shrunk.text).isEqualTo("name: s\n");
    }

    @Test
    void aRackOfSeveralBrokersBecomesTheirIds() throws InterruptedException {
        Shrunk shrunk = shrink(
                "name: s\nbrokers: 4\nracks: [a, b]\nfaults:\n- {at: 1s, kill: rack(a)}\n- {at: 2s, pause: [rack(b), 101]}\n",
                scenario -> scenario.faults().size() == 2 && scenario.cluster().brokers() == 4);

        assertThat(shrunk.text).contains("kill: [1, 3]}", "pause: [2, 4, 101]}").doesNotContain("rack");
    }

    @Test
    void aFaultKeepsWaitingForTheSameFaultOrGetsItsTime() throws InterruptedException {
        String text = """
                name: s
                faults:
                  - {at: 1s, pause: 1, for: 2s}
                  - after: f1
                    kill: 2
                    restart-after: 2s
                  - {after: f2, stop: 3}
                """;
        Scenario concrete = ScenarioFile.parse("s.yaml", text.replace("after: f1", "at: 3.012s"));

        Shrunk shrunk = shrink(
                text,
                concrete,
                scenario -> scenario.faults().stream()
                        .map(FaultSpec::fault)
                        .toList()
                        .containsAll(concrete.faults().stream()
                                .skip(1)
                                .map(FaultSpec::fault)
                                .toList()));

        assertThat(shrunk.text).doesNotContain("pause").contains("at: 3s", "{after: f1, stop: 3}");
    }

    @Test
    void stepsTakeTheirHealsAndTheirNamesWithThem() throws InterruptedException {
        String text = """
                name: s
                nodes: {old: leader(orders-0), other: follower(orders-0), slow: follower(orders-0)}
                faults:
                  - wait: {acked: 100}
                  - pause: other
                  - heal: other
                  - {id: noise, delay: {from: client, to: old, latency: 5ms}}
                  - cut: {from: slow, to: old}
                  - wait: {out-of-isr: slow}
                  - heal: [noise, cut]
                  - wait: 20s
                """;

        Shrunk shrunk = shrink(text, scenario -> {
            List<ScheduleEntry> entries = scenario.schedule().entries();
            return entries.stream().anyMatch(entry -> entry instanceof ScheduleEntry.Heal)
                    && ScenarioWriter.text(scenario).contains("cut")
                    && ScenarioWriter.text(scenario).contains("out-of-isr")
                    && entries.stream()
                            .anyMatch(entry -> entry instanceof ScheduleEntry.Sleep sleep
                                    && sleep.time().toSeconds() >= 2);
        });

        assertThat(shrunk.text).isEqualTo("""
                name: s
                nodes: {old: leader(orders-0), slow: follower(orders-0)}
                faults:
                  - cut: {from: slow, to: old}
                  - wait: {out-of-isr: slow}
                  - heal: [cut]
                  - wait: 5s
                """);
        assertThat(shrunk.parts("not needed")).contains("step 2 (pause: other)", "step 3 (heal: other)");
    }

    @Test
    void aFileWithAliasesIsShrunkLikeAnyOther() throws InterruptedException {
        Shrunk shrunk = shrink(
                "name: s\ntopics: [{name: a, config: &c {segment.ms: 100, flush.ms: 5}}, {name: b, config: *c}]\n",
                scenario -> scenario.topics().size() == 2
                        && scenario.topics().getLast().config().containsKey("flush.ms"));

        assertThat(shrunk.text).isEqualTo("name: s\ntopics:\n  - {name: a}\n  - {name: b, config: {flush.ms: 5}}\n");
        assertThat(shrunk.parts("needed")).contains("topic b config flush.ms: 5");
    }
}
