package io.sunder.harness.cli.setup;

import static io.sunder.harness.cli.setup.ListCommandTest.listed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Lists the scenarios of all bundled extensions. */
@ResourceLock(Resources.SYSTEM_OUT)
class ListedLibraryTest {

    @Test
    void aScenarioThatShowsABugIsNotSaidToBeValid() {
        assertThat(Invocation.of(Path.of(""), "list scenarios --all").output())
                .containsSubsequence("correct broker", "  quickstart ", "Bugs of released Kafka", "  kafka-9199 ")
                .containsPattern("  vacuous .* Expected: unknown")
                .doesNotContain("Expected: valid");
    }

    @Test
    void everyMatrixIsListedAndAllItsCellsCanRun() {
        assertThat(listed("list matrices"))
                .contains("tune-fetch-size", "tune-throttle")
                .allSatisfy(name -> {
                    Invocation checked = Invocation.of(Path.of(""), "run --dry-run " + name);
                    checked.expect(ExitCode.VALID, " runs of ");
                    assertThat(checked.output()).doesNotContain("warning");
                });
    }

    @Test
    void aFewScenariosOfEveryGroupAreListedUnlessAllAreRequested() {
        assertThat(listed("list scenarios")).containsExactlyInAnyOrderElementsOf(ListCommand.FIRST_SCENARIOS);
        assertThat(ScenarioLibrary.groups().values())
                .allSatisfy(group -> assertThat(group).containsAnyElementsOf(ListCommand.FIRST_SCENARIOS));
        assertThat(Invocation.of(Path.of(""), "list scenarios").output()).contains("'sunder list scenarios --all'");
        assertEquals(ScenarioLibrary.names(), listed("list scenarios --all"));
    }
}
