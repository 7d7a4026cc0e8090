package io.sunder.harness.run;

import io.sunder.harness.fault.RecreateTopicFault;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.application.InputRecords;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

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

    /** Returns the input of a scenario's application, or throws a {@link ScenarioException} if a file is invalid. */
    static InputRecords input(Scenario scenario, Application application) {
        Map<String, Integer> partitions =
                scenario.topics().stream().collect(Collectors.toMap(TopicSpec::name, TopicSpec::partitions));
        try {
            return new InputRecords(application, topic -> partitions.getOrDefault(topic, 1), scenario.seed());
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(scenario.name(), e.getMessage());
        }
    }

    /** Returns the scenario with only the topics that Sunder's own clients write and read. */
    static Scenario withInputTopics(Scenario scenario) {
        return scenario.workload()
                .application()
                .map(application -> scenario.withTopics(scenario.topics().stream()
                        .filter(topic -> application.reads().contains(topic.name()))
                        .toList()))
                .orElse(scenario);
    }

    private static Optional<String> problem(RunSettings settings, Application application) {
        Scenario scenario = settings.scenario();
        if (settings.isSimulated()) {
            return Optional.of("an application cannot connect to a simulated cluster; use --runtime process or docker");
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
        if (scenario.faults().stream().anyMatch(spec -> spec.fault() instanceof RecreateTopicFault)) {
            return Optional.of("the results of an application cannot be checked if a fault recreates a topic");
        }
        long records = input(scenario, application).count();
        return records >= scenario.limits().minAcknowledged()
                ? Optional.empty()
                : Optional.of("the input has only " + records + " records, but a verdict needs "
                        + scenario.limits().minAcknowledged() + "; add records, or lower 'min-acknowledged'");
    }
}
