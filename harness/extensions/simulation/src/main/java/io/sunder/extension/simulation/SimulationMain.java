package io.sunder.extension.simulation;

import io.sunder.extension.simulation.runtime.WorkerLoop;
import io.sunder.extension.simulation.runtime.WorkerMessage;
import io.sunder.extension.simulation.runtime.WorkerRequest;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.console.LiveStatus;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.ScheduleEnd;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Consumer;

/** The main class of a simulation worker. Inside each simulation, it records a run as on any other runtime. */
public final class SimulationMain {
    private SimulationMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        WorkerLoop.serve(SimulationMain::run);
    }

    private static void run(WorkerRequest request, PrintStream out, Consumer<WorkerMessage> messages)
            throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("scenario.yaml", request.scenario());
        RunSettings settings = new RunSettings(
                scenario,
                WorkerLoop.RUN_DIRECTORY,
                new LinkEngine.Embedded(),
                Duration.ofMillis(request.readyTimeoutMillis()),
                Runtimes.forExactReplay(),
                ImageSettings.none());
        Consumer<String> progress = text -> messages.accept(new WorkerMessage(WorkerMessage.Kind.PROGRESS, text));
        Console console = new Console(out, false, false, Integer.MAX_VALUE)
                .withoutLiveStatus()
                .withProgressTo(progress)
                .withDetailsTo(text -> messages.accept(new WorkerMessage(WorkerMessage.Kind.DETAIL, text)))
                .withNotesTo(text -> messages.accept(new WorkerMessage(WorkerMessage.Kind.NOTE, text)));
        Clock clock = Clock.system();
        RunContext run = new RunContext(
                settings.withRandomFaults(clock),
                RunDirectory.of(WorkerLoop.RUN_DIRECTORY),
                console,
                new Interruption(),
                clock);
        new ScenarioRun(run, scenario, false).record(new ReportingProgress(scenario, progress));
    }

    /** Reports the virtual time instead of the live status, which would scroll by too fast to be read. */
    private static final class ReportingProgress extends ScheduleEnd {
        private final Duration expected;
        private final Consumer<String> progress;
        private long reportedSeconds;

        ReportingProgress(Scenario scenario, Consumer<String> progress) {
            super(scenario);
            this.expected = scenario.expectedTime();
            this.progress = progress;
        }

        @Override
        public boolean isOver(Duration elapsed) {
            if (elapsed.toSeconds() > reportedSeconds) {
                reportedSeconds = elapsed.toSeconds();
                progress.accept("simulated " + LiveStatus.progress(elapsed, expected));
            }
            return super.isOver(elapsed);
        }
    }
}
