package io.sunder.harness.run;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.application.Application;
import java.nio.file.Files;
import java.util.Optional;

/** Rejects a run of an application that cannot work, before anything is started. */
final class ApplicationFit {
    private ApplicationFit() {}

    /** Throws a {@link ScenarioException} if the scenario has an application that cannot run with these settings. */
    static void require(RunSettings settings) {
        Scenario scenario = settings.scenario();
        scenario.workload()
                .application()
                .flatMap(application -> problem(settings, application))
                .ifPresent(problem -> {
                    throw new ScenarioException(scenario.name(), problem);
                });
    }

    private static Optional<String> problem(RunSettings settings, Application application) {
        Scenario scenario = settings.scenario();
        if (settings.isSimulated()) {
            return Optional.of("an application cannot connect to a simulated cluster; use --runtime process or docker");
        }
        if (!(settings.engine() instanceof LinkEngine.Auto || settings.engine() instanceof LinkEngine.Embedded)) {
            return Optional.of("the workload application needs the embedded link engine, which gives each instance its"
                    + " own links; run it without --toxiproxy");
        }
        if (scenario.limits().traceMb() == 0) {
            return Optional.of("the workload application follows its instances in the protocol trace; remove"
                    + " 'trace-limit-mb: 0'");
        }
        if (application.expected() instanceof Application.Expected.FaultFreeRun
                && Target.parse(scenario.target()).existingCluster().isPresent()) {
            return Optional.of("'expected: fault-free-run' starts a second cluster, which is impossible for an existing"
                    + " one; use 'expected: {command: COMMAND}'");
        }
        if (!Files.isDirectory(application.program().directory())) {
            return Optional.of("the application's directory "
                    + application.program().directory() + " does not exist; correct 'directory' in the workload");
        }
        return Optional.empty();
    }
}
