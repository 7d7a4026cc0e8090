package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jdi.ArrayReference;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import io.sunder.extension.application.LedgerApplication;
import io.sunder.extension.application.LedgerScenario;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.SavedVerdict;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.decision.Result;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("applications")
class SimulatedApplicationIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeEach
    void requireSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @Test
    void theThreadsOfAnInstanceArePreemptedAndStalled() throws IOException, InterruptedException {
        Ended ended = LedgerScenario.simulate(folder, "idempotent", """
            faults:
              - {at: 200ms, preempt: {nodes: instance(1), percent: 50}, for: 1s}
              - {at: 1500ms, stall-threads: {nodes: instance(1), threads: main}, for: 1s}""");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
        assertThat(SavedVerdict.latest(folder.resolve("store")).witnessedFaults())
                .containsOnly("f1", "f2");
    }

    @Test
    void aHuntFindsALateCommitThatShrinksToOneFault() throws IOException, InterruptedException {
        LedgerScenario.simulate(folder, "late-commit", "");

        Ended hunt = SunderProcess.run(
                folder,
                LIMIT,
                "hunt",
                LedgerScenario.FILE,
                "--trust",
                "--runtime=simulation",
                "--first",
                "--budget=4m",
                "--with=preempt-instance",
                "--folder=hunt");
        assertThat(hunt.output()).doesNotContain("DIVERGED");

        RunSummary found = new ResultFile(folder.resolve("hunt"))
                .latest().stream()
                        .filter(result -> result.result() == Result.FAILED)
                        .findFirst()
                        .orElseThrow();
        assertThat(found.violations()).as(hunt.output()).containsKey("duplicate-result");
        Ended shrunk = SunderProcess.run(folder, LIMIT, "shrink", found.runPath());
        assertThat(shrunk.output())
                .containsPattern("(?s)original +\\d+ faults;.*\nshrunk +\\w+ [\\w.]+; .*exact: the same");
    }

    @Test
    void aReplayIsExactAlthoughADebuggerStopsInTheApplication() throws Exception {
        LedgerScenario.simulate(folder, "idempotent", "");
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }

        try (SunderProcess sunder = SunderProcess.start(folder, "replay", "latest", "--debugger=" + port)) {
            VirtualMachine worker =
                    await().atMost(LIMIT).ignoreExceptions().until(() -> attach(port), Objects::nonNull);
            runToMain(worker);
            // The JVM's main thread has the stack of the simulated thread that it runs.
            StackFrame frame = worker.allThreads().get(0).frame(0);
            assertThat(((ArrayReference) frame.getArgumentValues().get(0)).getValue(0))
                    .hasToString("\"idempotent\"");
            worker.dispose();

            assertThat(sunder.await(LIMIT).output()).contains("exact: the same trace hash");
        }
    }

    private static VirtualMachine attach(int port) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().endsWith("SocketAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(Integer.toString(port));
        return connector.attach(arguments);
    }

    private static void runToMain(VirtualMachine worker) throws InterruptedException {
        ClassPrepareRequest loading = worker.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(LedgerApplication.class.getName());
        loading.enable();
        for (int i = 0; i < 100; i++) {
            EventSet events = Objects.requireNonNull(worker.eventQueue().remove(LIMIT.toMillis()));
            for (var event : events) {
                if (event instanceof BreakpointEvent) {
                    return;
                } else if (event instanceof ClassPrepareEvent loaded) {
                    worker.eventRequestManager()
                            .createBreakpointRequest(loaded.referenceType()
                                    .methodsByName("main")
                                    .get(0)
                                    .location())
                            .enable();
                }
            }
            events.resume();
        }
        throw new AssertionError("the breakpoint was not reached");
    }

    @ParameterizedTest
    @CsvSource({"initializer, LedgerApplication$Waits", "database, localhost:5432", "native, rdkafka"})
    void whatCannotBeSimulatedIsRefusedByName(String feature, String name) throws IOException, InterruptedException {
        Ended ended = LedgerScenario.simulate(folder, feature, "");

        assertThat(ended.output()).contains("instance-1 cannot be simulated", name, "use --runtime process");
        assertThat(ended.exitCode()).isEqualTo(254);
    }
}
