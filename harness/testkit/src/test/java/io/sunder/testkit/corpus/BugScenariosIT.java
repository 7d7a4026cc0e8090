package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.Main;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each scenario of a bug of Kafka once, with its documented command and therefore with the seed in its file. If a
 * change of Sunder makes one miss its bug, make the scenario more reliable, or else choose another seed.
 */
@Tag("bugs")
class BugScenariosIT {
    /** A run on processes depends on timing, so no simulation runs beside it. */
    private static final String CPUS = "cpus";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path store;

    static Stream<BugScenario> simulated() {
        return BugScenario.all().filter(BugScenario::replaysExactly);
    }

    static Stream<BugScenario> onProcesses() {
        return BugScenario.all().filter(one -> !one.replaysExactly());
    }

    static Stream<BugScenario> withControl() {
        return simulated().filter(one -> one.bug().unaffected().isPresent());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("simulated")
    @Execution(ExecutionMode.CONCURRENT)
    @ResourceLock(value = CPUS, mode = ResourceAccessMode.READ)
    void aSimulationShowsTheBug(BugScenario one) {
        assertShown(one);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("onProcesses")
    @ResourceLock(CPUS)
    void aRunOnProcessesShowsTheBug(BugScenario one) {
        assertShown(one);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("withControl")
    @Execution(ExecutionMode.CONCURRENT)
    @ResourceLock(value = CPUS, mode = ResourceAccessMode.READ)
    void anUnaffectedTargetIsValid(BugScenario one) {
        assertThat(sunder(one.command() + " --target " + one.bug().unaffected().orElseThrow()))
                .as("%s in %s", one, store)
                .isZero();
    }

    private void assertShown(BugScenario one) {
        int exitCode = sunder(one.command());

        RunDirectory run = RunDirectory.of(store.resolve("latest"));
        Verdict verdict = HistoryCheck.check(run.history());
        assertThat(one.bug().differences(verdict, run.logs()))
                .as("%s in %s", one, store)
                .isEmpty();
        assertThat(exitCode).as("%s", one).isEqualTo(verdict.outcome().exitCode());
    }

    /** Runs the command in this JVM, so that all simulations share warm workers. */
    private int sunder(String command) {
        return Main.commandLine()
                .execute(Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--quiet", "--store=" + store))
                        .toArray(String[]::new));
    }
}
