package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.campaign.suite.SuiteScope;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.FromFiles;
import io.sunder.harness.scenario.MatrixAxis;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuitesTest {
    @TempDir
    private Path folder;

    /** Returns a suite for a configuration that is written as a scenario. */
    private SuiteWork work(String suite, String configuration, String... varied) throws IOException {
        List<Path> files = List.of(Files.writeString(folder.resolve("mine.yaml"), "name: mine\n" + configuration));
        return SuiteWork.of(
                Suite.named(suite),
                files,
                Stream.of(varied).map(MatrixAxis::parse).toList(),
                Overrides.NONE.from(new FromFiles(files)));
    }

    private List<Scenario> scenarios(SuiteWork work) {
        Overrides options = Overrides.NONE.from(new FromFiles(List.of(folder.resolve("mine.yaml"))));
        return work.cells().stream().map(cell -> cell.compile(options)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            standard | "brokers: 5\\ncontrollers: 3\\ntopics: [{name: paid}, {name: b, replication-factor: 2}]" | 22
            standard | "brokers: 3\\nproperties: {process.roles: 'broker,controller'}\\nworkload: {name: group}" | 11
            standard | "brokers: 2\\ntopics: [{name: paid, replication-factor: 1}]" | 5
            partitions | "brokers: 5\\ncontrollers: 3\\ntopics: [{name: paid}, {name: b, replication-factor: 2}]" | 116
            partitions | "brokers: 1\\nproperties: {process.roles: 'broker,controller'}" | 2
            """)
    void fitsTheUsersCluster(String suite, String configuration, int count) throws IOException {
        List<Scenario> all = scenarios(work(suite, configuration.translateEscapes()));

        assertThat(all).map(Scenario::name).hasSize(count).doesNotHaveDuplicates();
        for (Scenario scenario : all) {
            Validation.require(RuntimeChoice.NONE
                    .on(Runtimes.forExactReplay())
                    .settings(scenario, folder, RunSettings.DEFAULT_READY_TIMEOUT));
            assertThat(scenario.requirements()).isEqualTo(Requirements.DEFAULT);
            assertThat(scenario.takenFrom()).isEmpty();
        }
    }

    @Test
    void eachVariedValueGetsFaultsThatWaitLongEnoughForIt() throws IOException {
        SuiteWork work = work("standard", "defaults: kafka", "properties.replica.lag.time.max.ms=30000,300000");

        assertThat(scenarios(work))
                .filteredOn(scenario -> scenario.name().equals("cut-followers-crash_300000"))
                .singleElement()
                .extracting(scenario -> scenario.schedule().entries().get(1))
                .isInstanceOfSatisfying(
                        ScheduleEntry.Wait.class,
                        wait -> assertThat(wait.within().orElseThrow()).isGreaterThan(Duration.ofSeconds(450)));
    }

    @Test
    void aVariedValueReachesTheNodesThatHaveTheirOwn() throws IOException {
        String name = "replica.lag.time.max.ms";
        String mine = "properties: {%s@1: 30000}\nunchecked-settings: [%s]".formatted(name, name);
        List<Scenario> all = scenarios(work("standard", mine, "properties." + name + "=5000"));

        assertThat(all)
                .allSatisfy(scenario -> assertThat(scenario.cluster().properties())
                        .containsEntry(name, "5000")
                        .doesNotContainKey(name + "@1"));
        assertThat(all.getFirst().limits().unchecked().covers(name)).isFalse();
    }

    @Test
    void whatTheFilesLeaveUntestedAndAFailureThatWouldTakeHoursKeepTheJobFromPassing() throws IOException {
        assertThat(work("standard", "properties: {log.retention.ms: 1000}").untested())
                .singleElement()
                .asString()
                .contains("retention");
        assertThat(work("standard", "properties: {replica.lag.time.max.ms: 7200000}")
                        .untested())
                .anyMatch(reason -> reason.contains("cut-followers-crash"));
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void theFirstLineSaysIfTheUsersSettingsWereNotTested(boolean ofUsersFiles, boolean says) {
        var plan = new CampaignPlan(
                List.of(),
                "1",
                Map.of(),
                List.of(),
                Map.of(),
                List.of(new SuiteScope("standard", ofUsersFiles, List.of())));

        assertThat(CampaignReport.of(plan, List.of(), Map.of())
                        .decision()
                        .firstLine()
                        .contains("--from"))
                .isEqualTo(says);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "brokers: 3" | 6500
            "defaults: kafka" | 57000
            "properties: {broker.session.timeout.ms@101: 20000}" | 24500
            "workload: {producer: {request.timeout.ms: 15000}}" | 20000
            """)
    void aPartitionOutlastsTheTimeouts(String configuration, long ms) throws IOException {
        Scenario first =
                work("partitions", configuration).cells().getFirst().document().compile();

        assertThat(first.schedule().plannedTime()).hasMillis(ms);
    }

    @ParameterizedTest
    @CsvSource({"default.replication.factor", "min.insync.replicas"})
    void aVariedDefaultThatNoTopicTakesIsRefused(String name) {
        String topics = "topics: [{name: paid, config: {min.insync.replicas: 2}}]";

        assertThatThrownBy(() -> work("standard", topics, "properties." + name + "=1,3"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(name);
    }

    @Test
    void theNotesNameAReplacedDefaultAndAWeaknessThatOnlyAnAssessmentTries() throws IOException {
        String mine = "properties: {offsets.topic.replication.factor: 1}\ntopics: [{name: paid}]";
        SuiteWork work = work("standard", mine, "properties.min.insync.replicas=2");

        assertThat(work.scope().notes())
                .containsOnlyOnce("replaced: the default of properties.min.insync.replicas, by an option")
                .anyMatch(note -> note.startsWith("left out: coordinator-disk-lost"));
    }

    @Test
    void anUnknownSuiteIsRefused() {
        assertThatThrownBy(() -> Suite.named("standrad"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("standard");
    }
}
