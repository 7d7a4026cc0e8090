package io.sunder.harness.runner;

import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.TerminalTimeline;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.ScheduleEnd;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.UniqueNames;
import io.sunder.harness.run.trust.Seal;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.workloads.client.RunNames;
import io.sunder.workloads.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Executes a {@link ScenarioRun} in a new directory, and then checks, diagnoses and reports it. */
public final class ScenarioRunner {
    /** The settings before the random faults and the unique names were drawn. */
    private final RunSettings written;

    private final RunSettings settings;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private boolean keepData;
    private boolean showsTimeline;
    private Optional<ExternalClients> externalClients = Optional.empty();
    private Consumer<RunResult> onVerdict = result -> {};

    /**
     * Creates a runner that prints the progress to {@code console}, and ends the run early if {@code stop} is
     * requested.
     */
    public ScenarioRunner(RunSettings settings, Console console, Interruption stop, Clock clock) {
        this.written = settings;
        this.settings = UniqueNames.apply(settings, RunNames.unique()).withRandomFaults(clock);
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /** Sets whether the nodes' partition logs are kept regardless of size. By default, large logs are only dumped. */
    public ScenarioRunner keepingData(boolean enabled) {
        keepData = enabled;
        return this;
    }

    /** Makes the run print its {@linkplain TerminalTimeline timeline} as soon as the history is checked. */
    public ScenarioRunner showingTimeline() {
        showsTimeline = true;
        return this;
    }

    /** Passes the result to a receiver as soon as it is known, which may be before the replay and the report. */
    public ScenarioRunner announcingVerdictTo(Consumer<RunResult> receiver) {
        onVerdict = receiver;
        return this;
    }

    /**
     * Executes the run.
     *
     * @param now the wall-clock time, used only to name the run directory
     * @throws RunException if the harness fails
     * @throws StoppedException if a stop was requested before the workload started
     */
    public RunResult execute(Instant now) throws InterruptedException {
        return execute(now, new ScheduleEnd(settings.scenario()));
    }

    /**
     * Executes the run with a listener that decides when the workload ends and may inject faults manually. A simulation
     * runs in another JVM and follows only its scenario, so it calls only {@link RunListener#created}.
     */
    public RunResult execute(Instant now, RunListener listener) throws InterruptedException {
        Validation.require(settings);
        if (settings.scenario().startsNodes()) {
            settings.runtime().prepare(console);
        }
        RunDirectory directory =
                RunDirectory.create(settings.store(), settings.scenario().name(), now);
        // Users with their own clients need the path, because the directory has the cluster's addresses.
        Consumer<String> output = externalClients.isPresent() ? console::print : console::detail;
        output.accept("run       " + directory.path());
        listener.created(directory);
        saveScenario(directory);
        RunConclusion conclusion = conclusion(directory);
        CheckedHistory checked;
        try {
            run(directory).execute(listener);
            checked = conclusion.check();
        } catch (RuntimeException e) {
            RunResult salvaged = conclusion.salvage(e);
            onVerdict.accept(salvaged);
            return salvaged;
        }
        return conclusion.conclude(checked, onVerdict);
    }

    /** Lets clients of the user take part in the run. */
    public ScenarioRunner with(ExternalClients clients) {
        externalClients = Optional.of(clients);
        return this;
    }

    /** Records the run in an existing directory, and checks its history. Reports only a run that was aborted. */
    CheckedHistory recordAndCheck(RunDirectory directory) throws InterruptedException {
        saveScenario(directory);
        try {
            run(directory).execute(new ScheduleEnd(settings.scenario()));
        } catch (RuntimeException e) {
            conclusion(directory).salvage(e);
        }
        return HistoryCheck.examine(directory.history());
    }

    private void saveScenario(RunDirectory directory) {
        Seal.ofThisUser().write(directory.scenario(), written.scenarioFile());
        written.writtenFile().ifPresent(text -> RunDirectory.write(directory.written(), text));
    }

    RunContext context(RunDirectory directory) {
        return new RunContext(settings, directory, console, stop, clock, externalClients);
    }

    ScenarioRun run(RunDirectory directory) {
        return new ScenarioRun(context(directory), written.scenario(), keepData);
    }

    /** Returns the steps that follow the run in a directory. */
    RunConclusion conclusion(RunDirectory directory) {
        return new RunConclusion(context(directory), written.scenario(), keepData, checked -> {
            if (showsTimeline) {
                TerminalTimeline.print(checked.history(), checked.verdict(), console);
            }
        });
    }
}
