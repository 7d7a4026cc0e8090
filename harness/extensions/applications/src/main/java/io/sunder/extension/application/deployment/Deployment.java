package io.sunder.extension.application.deployment;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.trace.InstanceRequests;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.Application.Service;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services and the instances of an application, and their supervisor. None outlives this JVM. Thread-safe. */
public final class Deployment implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deployment.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration RESTART_BACKOFF = Duration.ofSeconds(2);

    private final ApplicationEnvironment environment;
    private final Optional<ApplicationContainers> containers;
    private final SharedData data;
    private final List<ApplicationInstance> instances;
    private final CrashPointLog crashPoints;
    private final List<ServiceProcess> services = new CopyOnWriteArrayList<>();

    /** Ends what has been started, in the reverse order. */
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();

    private final ScheduledExecutorService supervisor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("sunder-instances").factory());

    private volatile boolean restartingAfterFailure;

    /**
     * Prepares the instances without starting them.
     *
     * @param network is called only if the application has an image
     * @throws ClusterException if an image is unavailable
     */
    public Deployment(
            ApplicationEnvironment environment,
            ApplicationInstance.Listener listener,
            Supplier<ApplicationNetwork> network) {
        this.environment = environment;
        this.crashPoints = new CrashPointLog(environment);
        ApplicationSpec application = environment.application();
        if (application.programs().stream()
                .anyMatch(program -> program.launch().image().isEmpty())) {
            // Witnesses and fixed addresses need this list, so fail now if the system has none.
            var _ = environment.host().connections();
        }
        boolean hasImages = application.launches().stream()
                .anyMatch(launch -> launch.image().isPresent());
        Optional<ApplicationNetwork> joined = hasImages ? Optional.of(network.get()) : Optional.empty();
        this.containers = joined.map(this::prepareContainers);
        this.data = new SharedData(environment, joined);
        List<ApplicationInstance> prepared = new ArrayList<>();
        for (Program program : application.instances()) {
            int number = prepared.size() + 1;
            String name = InstanceNames.name(number);
            Path log = environment.file(name + ".log");
            prepared.add(new ApplicationInstance(
                    number,
                    Optional.of(program.name())
                            .filter(any -> application.programs().size() > 1),
                    log,
                    environment,
                    crashPoints,
                    container(name),
                    () -> launch(name, program.launch(), environment.ofInstance(number), log),
                    listener));
        }
        this.instances = List.copyOf(prepared);
        var _ = supervisor.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private ApplicationContainers prepareContainers(ApplicationNetwork network) {
        try {
            closers.push(network::close);
            return new ApplicationContainers(environment, network);
        } catch (RuntimeException e) {
            try (network) {
                throw e;
            }
        }
    }

    private Optional<ProgramContainer> container(String name) {
        return containers.flatMap(all -> all.of(name));
    }

    private RunningProgram launch(String name, Application.Launch launch, Map<String, String> variables, Path log) {
        Optional<ProgramContainer> container = container(name);
        return container.isPresent()
                ? container.get().start(launch.command(), data.forContainer(variables), log)
                : environment
                        .host()
                        .start(
                                name,
                                launch.command().orElseThrow(),
                                environment.application().directory(),
                                variables,
                                log);
    }

    public SharedData data() {
        return data;
    }

    /** Returns why a program in an image is cut off through no fault of its own, if one is. */
    public Optional<String> containerFailure() {
        return containers.flatMap(ApplicationContainers::failure);
    }

    /** Returns the instances in the order of their numbers. */
    public List<ApplicationInstance> all() {
        return instances;
    }

    public CrashPointLog crashPoints() {
        return crashPoints;
    }

    /** Starts to observe the crash points of the instances, which must not have been started. */
    public void observeCrashPoints(Optional<InstanceRequests> requests) {
        crashPoints.observe(environment, requests);
    }

    /** Returns the instance with a number, from 1. */
    public ApplicationInstance get(int number) {
        return instances.get(number - 1);
    }

    /** Returns the services that have been started. */
    public List<ServiceProcess> services() {
        return List.copyOf(services);
    }

    /** Starts listening on the application's fixed addresses. Throws {@link ClusterException} if one is unavailable. */
    public void listen() {
        environment.fixedAddresses().forEach(this::listen);
    }

    private void listen(String address, Function<Routes, List<InetSocketAddress>> destinations) {
        closers.push(
                new FixedAddress(address, client -> destinations.apply(environment.routes(ownerOf(client))))::close);
    }

    /** The connections of services and commands belong to no instance. */
    private int ownerOf(SocketAddress client) {
        return instances.stream()
                .filter(instance -> instance.hasConnectionFrom(client))
                .mapToInt(ApplicationInstance::number)
                .findFirst()
                .orElse(ApplicationEnvironment.NO_INSTANCE);
    }

    /** Starts a service without waiting for it. Throws {@link ClusterException} if it cannot be launched. */
    public ServiceProcess start(Service service) {
        ServiceProcess process = new ServiceProcess(
                service,
                environment,
                (variables, log) -> launch(ServiceProcess.name(service), service.launch(), variables, log));
        services.add(process);
        closers.push(process::close);
        return process;
    }

    /** From now on, also restarts an instance that fails. One that exits with status 0 is always restarted. */
    public void supervise() {
        restartingAfterFailure = true;
    }

    private void poll() {
        for (ApplicationInstance instance : instances) {
            try {
                instance.poll();
                instance.limitLog();
                if (restartingAfterFailure || !instance.hasFailed()) {
                    instance.restartIfExited(RESTART_BACKOFF);
                }
                services.forEach(ServiceProcess::limitLog);
            } catch (RuntimeException e) {
                LOG.warn("{} cannot be supervised", instance.name(), e);
            }
        }
    }

    /** Kills all instances and stops the services, continuing after failures. Idempotent. */
    @Override
    public void close() {
        supervisor.shutdown();
        instances.forEach(instance -> closers.push(instance::close));
        // Everything must end even if the caller was interrupted.
        boolean interrupted = Thread.interrupted();
        List<RuntimeException> failures = new ArrayList<>();
        for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
            try {
                closer.run();
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
