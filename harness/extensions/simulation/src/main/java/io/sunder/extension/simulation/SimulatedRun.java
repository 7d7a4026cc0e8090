package io.sunder.extension.simulation;

import io.sunder.extension.simulation.runtime.SimulatedApplication;
import io.sunder.extension.simulation.runtime.SimulationWorker;
import io.sunder.extension.simulation.runtime.WorkerInstallation;
import io.sunder.extension.simulation.runtime.WorkerInstallation.NodeClassPath;
import io.sunder.extension.simulation.runtime.WorkerMessage;
import io.sunder.extension.simulation.runtime.WorkerRequest;
import io.sunder.extension.simulation.runtime.WorkerTask;
import io.sunder.extension.simulation.runtime.WorkerTuning;
import io.sunder.harness.broker.ProgramFiles;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.JvmSizing;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.UncheckedRun;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.harness.runner.replay.SimulationTotals;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Has a worker record a run in a simulation. See {@link SimulationMain} for the other side. */
final class SimulatedRun {
    /** Covers the phases of a run that the scenario's limits do not: each has a timeout far below this. */
    private static final Duration TIME_LIMIT_MARGIN = Duration.ofHours(1);

    private SimulatedRun() {}

    /** Throws a {@link ScenarioException} that names everything besides faults which the simulator cannot run. */
    static void requireSupported(RunSettings settings) {
        Scenario scenario = settings.scenario();
        List<String> problems = new ArrayList<>();
        for (Target target : settings.cluster().targets()) {
            if (target.jvm().isEmpty()) {
                problems.add(
                        (target.existingCluster().isPresent() ? "the existing cluster " : "the target file ") + target);
            }
        }
        ClientChoice.program(scenario)
                .ifPresent(client -> problems.add("the client adapter '" + SecretSettings.maskedText(client) + "'"));

        if (!scenario.cluster().security().equals(Security.NONE)) {
            problems.add("the TLS or SASL of 'security'");
        }
        if (!(settings.engine() instanceof LinkEngine.Auto || settings.engine() instanceof LinkEngine.Embedded)) {
            problems.add("a real Toxiproxy");
        }
        scenario.workload().application().map(SimulatedApplication::obstacles).ifPresent(problems::addAll);
        if (!problems.isEmpty()) {
            throw new ScenarioException(
                    scenario.name(),
                    "cannot be simulated, because a simulation cannot contain " + String.join(", ", problems)
                            + "; use --runtime process or docker");
        }
    }

    /** Runs the simulation; see {@link WorkerRuntime#record}. */
    static void record(RunContext run, Scenario written, WorkerTuning tuning) {
        Console console = run.console();
        WorkerInstallation installation = WorkerInstallation.get(console::progress);
        Map<String, String> builds = new HashMap<>(installation.builds());
        Map<String, List<String>> classPaths = new HashMap<>();
        Map<String, List<String>> plugins = new HashMap<>();
        List<Path> inputs = new ArrayList<>(installation.files());
        ClusterSpec cluster = run.settings().cluster();
        for (Target target : cluster.targets()) {
            NodeClassPath classPath = installation.classPath(target.jvm().orElseThrow(), console::progress);
            // The user's jars get a class loader of their own, since another scenario may have other versions of them.
            List<String> ofNodes = Stream.concat(
                            classPath.jars().stream(), installation.plugins(cluster.jars()).stream())
                    .toList();
            classPaths.put(target.toString(), ofNodes);
            builds.put(target.toString(), classPath.build());
            List<Path> jars =
                    RemoteStore.jars(cluster, target.jvm().orElseThrow(), CacheDirectory.find(), console::progress);
            List<String> rewritten = installation.plugins(jars);
            plugins.put(target.toString(), rewritten);
            inputs.addAll(classPath.originals());
            Stream.concat(ofNodes.stream(), rewritten.stream()).map(Path::of).forEach(inputs::add);
        }
        if (!cluster.jars().isEmpty()) {
            builds.put("jars", ProgramFiles.checksum(cluster.jars()));
            inputs.addAll(cluster.jars());
        }
        List<Path> library =
                ClientChoice.isLibrary(run.scenario()) ? ClientChoice.jars(run.scenario(), console) : List.of();
        List<String> client = installation.client(library);
        if (!library.isEmpty()) {
            builds.put("client", ProgramFiles.checksum(library));
            client.stream().map(Path::of).forEach(inputs::add);
        }

        List<String> options = new ArrayList<>();
        run.scenario().workload().application().ifPresent(application -> {
            builds.put("application", SimulatedApplication.build(application));
            options.addAll(SimulatedApplication.jvmOptions(application, builds.get("application")));
            inputs.addAll(SimulatedApplication.files(application));
        });
        console.progress("starting the simulation");
        WorkerMessage result = simulate(
                run,
                task(run, installation, tuning, options, inputs),
                request(run, written, classPaths, plugins, client));
        sealSchedule(run.directory().schedule());
        if (run.stop().isRequested()) {
            throw stopped(run);
        }
        switch (result.kind()) {
            case FINISHED -> save(run, JsonMapper.shared().readValue(result.text(), SimulationTotals.class), builds);
            case REFUSED -> throw new ScenarioException("simulation", result.text());
            default -> throw new RunException(result.text());
        }
    }

    private static void sealSchedule(Path schedule) {
        RunException.wrapIo(schedule + " cannot be read", () -> StateFile.text(schedule))
                .ifPresent(text -> Seal.ofThisUser().write(schedule, text));
    }

    /** The worker was killed, so its files end with their last complete block. */
    private static StoppedException stopped(RunContext run) {
        String message = "the simulation was stopped; the same seed repeats it";
        if (!Files.exists(run.directory().history())) {
            return new StoppedException(message);
        }
        UncheckedRun unchecked = new UncheckedRun(run.directory(), () -> {});
        unchecked.saveProvisionalVerdict();
        return new StoppedException(message + "\n" + unchecked.describe());
    }

    private static WorkerRequest request(
            RunContext run,
            Scenario written,
            Map<String, List<String>> classPaths,
            Map<String, List<String>> plugins,
            List<String> client) {
        Duration readyTimeout = run.settings().readyTimeout();
        Duration timeLimit = written.limits()
                .time()
                .plus(written.limits()
                        .recovery()
                        .multipliedBy(written.faults().stream().anyMatch(FaultSpec::untilRecovered) ? 8 : 4))
                .plus(readyTimeout)
                .plus(TIME_LIMIT_MARGIN);
        return new WorkerRequest(
                // In full, so that the order of the author's settings cannot change the run of a seed.
                ScenarioWriter.textWithSecrets(
                        written.inFull().withTarget(written.target().toString()).compile()),
                written.seed(),
                run.directory().path().toString(),
                readyTimeout.toMillis(),
                timeLimit.toMillis(),
                classPaths,
                plugins,
                client,
                run.settings().cluster().newerVersions(),
                LogLevel.valueOf(run.settings().simulation().logLevel().name()),
                run.settings().jvmOptions().contains(InstrumentedJar.OPTION));
    }

    private static WorkerTask task(
            RunContext run,
            WorkerInstallation installation,
            WorkerTuning tuning,
            List<String> ofApplication,
            List<Path> inputs) {
        JvmSizing sizing = new JvmSizing(run.scenario());
        WorkerTuning compilers = sizing.isLargeSimulation() ? WorkerTuning.MANY_SIMULATIONS : tuning;
        List<String> options =
                new ArrayList<>(compilers.jvmOptions(run.settings().cluster().targets()));
        options.addAll(sizing.workerOptions());
        options.addAll(ofApplication);
        options.addAll(run.settings().jvmOptions());
        options.remove(InstrumentedJar.OPTION); // it is part of the request
        run.settings().simulation().debuggerPort().ifPresent(port -> {
            options.add("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=127.0.0.1:" + port);
            options.add("-D" + SimulationWorker.DEBUGGER_PROPERTY + "=true");
        });
        options.addAll(Pattern.compile("\\s+")
                .splitAsStream(System.getenv().getOrDefault("SUNDER_WORKER_OPTIONS", ""))
                .filter(option -> !option.isEmpty())
                .toList());
        return new WorkerTask(
                installation.command(SimulationMain.class, options),
                run.settings().simulation().debuggerPort(),
                inputs,
                directory -> directory.endsWith(".git") || isRun(directory),
                run.directory().history());
    }

    /** The store is often in an application's directory. */
    private static boolean isRun(Path directory) {
        try {
            return RunDirectory.isName(String.valueOf(directory.toRealPath().getFileName()));
        } catch (IOException deleted) {
            return true;
        }
    }

    /** A simulation has nothing to clean up, so a stop request kills it at once. */
    private static WorkerMessage simulate(RunContext run, WorkerTask task, WorkerRequest request) {
        try (SimulationWorker worker = SimulationWorker.acquire(task)) {
            run.stop().onForce(worker::kill);
            run.stop().starting(true);
            try {
                if (run.stop().isRequested()) {
                    worker.kill();
                }
                return worker.simulate(task, request, message -> show(message, run.console()));
            } finally {
                run.stop().starting(false);
                run.stop().onForce(() -> {});
            }
        }
    }

    private static void show(WorkerMessage message, Console console) {
        switch (message.kind()) {
            case PROGRESS -> console.progress(message.text());
            case DETAIL -> console.detail(message.text());
            case NOTE -> console.result(message.text());
            default -> console.print(message.text());
        }
    }

    private static void save(RunContext run, SimulationTotals totals, Map<String, String> builds) {
        RunDirectory directory = run.directory();
        RunException.wrapIo(
                directory.path() + " cannot be written",
                () -> SimulationRecord.of(run.scenario().seed(), totals, directory.history(), builds)
                        .write(directory.path()));
        run.console()
                .detail(String.format(
                        Locale.ROOT,
                        "simulated %.1f s in %,d steps, network latency %.1f ms, trace hash %s",
                        totals.virtualMillis() / 1e3,
                        totals.steps(),
                        totals.latencyMicros() / 1e3,
                        totals.traceHash()));
    }
}
