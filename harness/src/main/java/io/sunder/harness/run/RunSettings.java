package io.sunder.harness.run;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a run is told besides its scenario.
 *
 * @param scenario the experiment, with whatever the command line changed
 * @param text the scenario's YAML as it was read, kept in the run's folder unless the scenario differs from it
 * @param store the folder of all runs
 * @param engine what drives the links
 * @param readyTimeout how long the cluster may take until it serves
 * @param containers where the cluster runs, and which images are used if in containers
 * @param jvmOptions further options for the nodes' JVMs
 */
public record RunSettings(
        Scenario scenario,
        String text,
        Path store,
        LinkEngine engine,
        Duration readyTimeout,
        Containers containers,
        List<String> jvmOptions) {
    /** The stream of chance that random schedules come from. */
    private static final int RANDOM_SCHEDULE = 0x5EED;

    public RunSettings {
        scenario.requireSecrets();
    }

    /** Without further options for the nodes. */
    public RunSettings(
            Scenario scenario,
            String text,
            Path store,
            LinkEngine engine,
            Duration readyTimeout,
            Containers containers) {
        this(scenario, text, store, engine, readyTimeout, containers, List.of());
    }

    /** A run of local processes. */
    public RunSettings(Scenario scenario, String text, Path store, LinkEngine engine, Duration readyTimeout) {
        this(scenario, text, store, engine, readyTimeout, new Containers(RuntimeKind.PROCESS, ImageSettings.none()));
    }

    /** Where nodes run. */
    public enum RuntimeKind {
        /** As local processes. */
        PROCESS,
        /** In containers. */
        DOCKER,
        /** In containers if a daemon answers and has the images, else as local processes. */
        AUTO;

        /**
         * Reads {@code process}, {@code docker} or {@code auto}.
         *
         * @throws IllegalArgumentException with a message for a person if it is none of them
         */
        public static RuntimeKind of(String text) {
            return switch (text) {
                case "process" -> PROCESS;
                case "docker" -> DOCKER;
                case "auto" -> AUTO;
                default ->
                    throw new IllegalArgumentException(
                            "'" + text + "' is no runtime; process, docker or auto was expected");
            };
        }
    }

    /**
     * Where the cluster runs.
     *
     * @param runtime as asked for
     * @param images those that the user named
     */
    public record Containers(RuntimeKind runtime, ImageSettings images) {}

    /** The same with the faults that the scenario's random nemesis draws, if it has one. */
    RunSettings drawn(Clock clock) {
        Scenario drawn = scenario.withRandomFaults(clock.chance(scenario.seed(), RANDOM_SCHEDULE));
        return new RunSettings(
                new TargetFit(drawn).withoutUnfitDraws(scenario),
                text,
                store,
                engine,
                readyTimeout,
                containers,
                jvmOptions);
    }

    /**
     * The cluster that is wanted.
     *
     * @throws IllegalArgumentException with a message for a person if there can't be one like this
     */
    public ClusterSpec cluster() {
        return ClusterSpec.of(Target.parse(scenario.target()))
                .withBrokers(scenario.cluster().brokers())
                .withControllers(scenario.cluster().controllers())
                .withProperties(scenario.cluster().properties())
                .withReadyTimeout(readyTimeout)
                .withJvmOptions(jvmOptions)
                .withFaultSupport(faultSupport(scenario));
    }

    /**
     * Said before anything is started.
     *
     * @throws ScenarioException if the target can't serve the workload, or a fault leaves the nodes no time to get ready
     */
    public void requireRunnable() {
        RunWorkload.requireServed(scenario);
        new TargetFit(scenario).require();
        RunClients.requireServed(scenario);
        for (FaultSpec fault : scenario.faults()) {
            if (fault.atStart() && fault.lasts().compareTo(readyTimeout) >= 0) {
                throw new ScenarioException(
                        scenario.name(),
                        0,
                        0,
                        "the fault '" + fault.id() + "' takes all of the " + DurationText.format(readyTimeout)
                                + " in which the cluster has to get ready; shorten it, or raise --ready-timeout");
            }
        }
    }

    /** What a scenario's faults ask of the nodes. */
    static FaultSupport faultSupport(Scenario scenario) {
        return scenario.faults().stream()
                .map(spec -> spec.fault().needs())
                .reduce(FaultSupport.none(), FaultSupport::and);
    }

    /** The file of the scenario as it is run, which has to make the same run again: what the command line changed is in it, secrets are not. */
    String scenarioFile() {
        boolean secrets = !scenario.withoutSecrets().equals(scenario);
        if (!secrets && textSaysAll()) {
            return text;
        }
        String comments = text.lines()
                .takeWhile(line -> line.startsWith("#"))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return comments + ScenarioWriter.text(scenario);
    }

    private boolean textSaysAll() {
        try {
            Scenario written = ScenarioFile.parse("scenario.yaml", text);
            return withWholeTarget(written).equals(withWholeTarget(scenario));
        } catch (ScenarioException e) {
            // What the command line changed is what makes it whole: a fault on broker 5 and --brokers 5.
            return false;
        }
    }

    /** {@code kafka} means the same as {@code kafka:4.4.0}. */
    private static Scenario withWholeTarget(Scenario scenario) {
        return scenario.withTarget(Target.parse(scenario.target()).toString());
    }
}
