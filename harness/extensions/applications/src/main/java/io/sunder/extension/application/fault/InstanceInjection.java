package io.sunder.extension.application.fault;

import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.InstanceFaults.Action;
import io.sunder.histories.history.event.FaultEffects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Kills, pauses or stops instances of the application. It has no effects, because it excuses nothing in the cluster.
 */
public class InstanceInjection implements Injection {
    /** The time for which the heal of a stop waits for the exit, before it kills the instance. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Action action;
    private final List<ApplicationInstance> instances;
    /** The instances that this fault has changed and not healed. */
    private final List<ApplicationInstance> injected = new ArrayList<>();

    private final Map<ApplicationInstance, String> proofs = new HashMap<>();
    private Optional<String> whyNoWitness = Optional.empty();

    public InstanceInjection(FaultContext context, Selector selected, Action action) {
        this.action = action;
        this.instances = selected.ids().stream()
                .map(context::instance)
                .map(ApplicationInstance.class::cast)
                .toList();
    }

    @Override
    public List<String> targets() {
        return instances.stream().map(ApplicationInstance::name).toList();
    }

    @Override
    public FaultEffects effects() {
        return FaultEffects.NONE;
    }

    @Override
    public void start() {
        for (ApplicationInstance instance : instances) {
            if (action == Action.KILL ? !instance.isAlive() : instance.state() != ApplicationInstance.State.RUNNING) {
                throw new FaultException(instance.name() + " is not running");
            }
            // Record the instance first: it must be healed even if the injection times out.
            injected.add(instance);
            switch (action) {
                case KILL -> {
                    instance.kill();
                    proveEnd(instance, " was killed, and its processes and connections are gone");
                }
                case PAUSE -> {
                    instance.pause();
                    prove(
                            instance,
                            instance::connectionsOfOtherProcesses,
                            " was paused and its processes were suspended");
                }
                case STOP -> instance.terminate();
            }
        }
    }

    @Override
    public Optional<String> witness() {
        if (action == Action.STOP) {
            injected.forEach(this::observeExit);
        }
        return proofs.size() == instances.size()
                ? Optional.of(instances.stream()
                        .map(instance -> instance.describe() + proofs.get(instance))
                        .collect(Collectors.joining("; ")))
                : Optional.empty();
    }

    private void observeExit(ApplicationInstance instance) {
        if (!proofs.containsKey(instance) && whyNoWitness.isEmpty()) {
            instance.exitStatus()
                    .ifPresent(status -> proveEnd(instance, " received SIGTERM and exited with status " + status));
        }
    }

    /** The threads of a killed process may hold its sockets a little longer than the process is listed. */
    private void proveEnd(ApplicationInstance instance, String proof) {
        BooleanSupplier closed = () -> instance.connections() == 0;
        LongSupplier remaining =
                () -> Deadline.after(CLOSE_TIMEOUT).await(closed, POLL_INTERVAL, "ending " + instance.name())
                        ? 0
                        : instance.connections();
        prove(instance, remaining, proof);
    }

    /** A command such as {@code docker compose up} only attaches to the process that does the work. */
    private void prove(ApplicationInstance instance, LongSupplier count, String proof) {
        long unaffectedConnections;
        try {
            unaffectedConnections = count.getAsLong();
        } catch (ClusterException e) {
            whyNoWitness = Optional.of(
                    "another process may hold connections of " + instance.describe() + ": " + e.getMessage());
            return;
        }
        if (unaffectedConnections == 0) {
            proofs.put(instance, proof);
        } else {
            whyNoWitness = Optional.of("another process still holds " + unaffectedConnections + " connection(s) of "
                    + instance.describe() + "; its command must run the program itself, and 'image' runs a container");
        }
    }

    @Override
    public Optional<String> whyNoWitness() {
        return whyNoWitness;
    }

    @Override
    public void heal() {
        BestEffort.forEach(injected, instance -> {
            switch (action) {
                case KILL -> instance.start();
                case PAUSE -> instance.resume();
                case STOP -> restartAfterExit(instance);
            }
            injected.remove(instance);
        });
    }

    private void restartAfterExit(ApplicationInstance instance) {
        if (!Deadline.after(GRACE_PERIOD)
                .await(
                        () -> instance.state() != ApplicationInstance.State.STOPPING,
                        POLL_INTERVAL,
                        "stopping " + instance.name())) {
            whyNoWitness = Optional.of(instance.name() + " did not exit after SIGTERM and was killed");
            instance.killIfStopping();
        }
        observeExit(instance);
        instance.start();
    }
}
