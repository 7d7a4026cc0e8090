package io.sunder.extension.application.run;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.Output;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** The application under test, if the scenario has one. */
public final class ApplicationPart implements RunPart {
    private Optional<ApplicationPhase> phase = Optional.empty();

    @Override
    public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
        ApplicationSpec.of(scenario.workload())
                .flatMap(application -> problem(scenario, cluster, application))
                .ifPresent(problem -> {
                    throw new ScenarioException(scenario.name(), problem);
                });
        return List.of();
    }

    private static Optional<String> problem(Scenario scenario, Capabilities cluster, ApplicationSpec application) {

        if (scenario.limits().traceMb() == 0) {
            return Optional.of("the workload application follows its instances in the protocol trace; remove"
                    + " 'trace-limit-mb: 0'");
        }
        if (application.outputs().stream().anyMatch(output -> output.expected() instanceof Output.Expected.FaultFreeRun)
                && cluster.target().existingCluster().isPresent()) {
            return Optional.of("'expected: fault-free-run' starts a second cluster, which is impossible for an existing"
                    + " one; use 'expected: {command: COMMAND}'");
        }
        if (!Files.isDirectory(application.directory())) {
            return Optional.of("the application's directory " + application.directory()
                    + " does not exist; correct 'directory' in the workload");
        }
        if (scenario.faults().stream().anyMatch(spec -> spec.effects().include(Effect.TOPIC_DELETION))) {
            return Optional.of("the results of an application cannot be checked if a fault recreates a topic");
        }
        if (scenario.faults().stream().anyMatch(spec -> misusesService(spec.fault(), scenario))) {
            return Optional.of(
                    "a service of the application can only be the 'to' of a fault on the bytes of a link from instances,"
                            + " as in 'cut: {from: instance(1), to: service(db)}'; to kill it, make it one of the 'programs'");
        }
        if (sendsToFixedPortOfImage(application)) {
            return Optional.of(
                    "the URL of 'send' has a fixed port of this machine, but Sunder reaches a program in an image only at"
                            + " ${SUNDER_PORT}; use that in the URL, and pass it to the program with 'env'");
        }
        long records = RunningApplication.input(scenario, application).count();
        return records >= scenario.limits().minAcknowledged()
                ? Optional.empty()
                : Optional.of("the input has only " + records + " records, but a verdict needs "
                        + scenario.limits().minAcknowledged() + "; add records, or lower 'min-acknowledged'");
    }

    private static boolean sendsToFixedPortOfImage(ApplicationSpec application) {
        return application.launches().stream().allMatch(launch -> launch.image().isPresent())
                && application.services().stream()
                        .allMatch(service -> service.address().isEmpty())
                && application.inputs().stream()
                        .anyMatch(input -> input.destination() instanceof Input.Request request
                                && request.url().matches("https?://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/.*)?"));
    }

    private static boolean misusesService(Fault fault, Scenario scenario) {
        boolean onLinkFromInstances = LinkFault.of(fault)
                .filter(link -> !(link.effect() instanceof FrameEffect)
                        && link.links() instanceof LinkFault.Between ends
                        && ends.from().map(Selector::isInstance).orElse(true))
                .isPresent();
        return !onLinkFromInstances
                && fault.selectors().stream()
                        .flatMap(selector -> selector.parts().stream())
                        .anyMatch(one -> ScenarioCapabilities.isOfApplication(one, scenario));
    }

    @Override
    public void start(ActiveRun run) throws InterruptedException {
        phase = ApplicationSpec.of(run.context().scenario().workload())
                .map(application -> new ApplicationPhase(run, application));
        if (phase.isPresent()) {
            phase.get().start();
        }
    }

    @Override
    public void workloadStarted(ActiveRun run) throws InterruptedException {
        if (phase.isPresent()) {
            phase.get().awaitProcessing(run.time());
        }
    }

    @Override
    public void afterHeal(ActiveRun run) {
        phase.ifPresent(ApplicationPhase::endInput);
    }

    @Override
    public void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {
        if (phase.isPresent() && complete) {
            phase.get().finish();
        }
    }

    @Override
    public void close() {
        phase.ifPresent(ApplicationPhase::close);
    }
}
