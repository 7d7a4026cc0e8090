package io.sunder.extension.application.deployment;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.cluster.LoopbackPorts;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.Application.Service;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The directory, the ports and the variables of one application in one run. */
public final class ApplicationEnvironment {
    /** Stands for a service or a command in place of an instance's number. Their connections bypass the links. */
    public static final int NO_INSTANCE = 0;

    private final ApplicationSpec application;
    private final Path data;
    private final RunningProgram.Host host;
    private final Routes direct;
    private final IntFunction<Routes> links;
    private final List<Integer> instancePorts;

    /**
     * Creates the shared directory, and chooses the ports.
     *
     * @param directory receives the logs, and the shared directory
     * @param links returns how the instance with a number connects
     * @param host where the programs run, unless that is this machine
     * @throws ClusterException if the directory is not writable
     */
    public ApplicationEnvironment(
            ApplicationSpec application,
            Path directory,
            ClientAccess kafka,
            IntFunction<Routes> links,
            Optional<RunningProgram.Host> host) {
        this.application = application;
        this.host = host.orElseGet(LocalHost::new);
        this.data = directory.toAbsolutePath().normalize().resolve("data");
        this.links = links;
        ClusterException.wrapIo(data + " cannot be created", () -> Files.createDirectories(data));
        Map<String, InetSocketAddress> services = new HashMap<>();
        application
                .services()
                .forEach(service -> services.put(
                        service.name(),
                        LoopbackPorts.address(service.port()
                                .filter(any -> service.launch().image().isEmpty())
                                .orElseGet(LoopbackPorts::next))));
        this.direct = new Routes(kafka, services);
        this.instancePorts = application.instances().stream()
                .map(any -> LoopbackPorts.next())
                .toList();
    }

    public ApplicationSpec application() {
        return application;
    }

    RunningProgram.Host host() {
        return host;
    }

    /** Returns the directory that all programs and commands share as {@code SUNDER_DATA}. */
    public Path data() {
        return data;
    }

    /** Returns a file next to that directory. */
    Path file(String name) {
        return data.resolveSibling(name);
    }

    /** Returns how an instance connects, or how anything else does. */
    public Routes routes(int instance) {
        return instance == NO_INSTANCE ? direct : links.apply(instance);
    }

    /** Returns the variables of a command. Successive turns get the ports of successive instances of each program. */
    public Map<String, String> ofCommand(long turn) {
        return variables(NO_INSTANCE, portOf(application.programs().get(0), turn), turn, Map.of());
    }

    /** Returns the variables of an instance, and of its readiness check. */
    public Map<String, String> ofInstance(int number) {
        return variables(
                number,
                instancePorts.get(number - 1),
                0,
                application.instances().get(number - 1).launch().environment());
    }

    /** Returns the variables of a service or its readiness check. In an image, they have different ports. */
    Map<String, String> ofService(Service service, int port) {
        return variables(NO_INSTANCE, port, 0, service.launch().environment());
    }

    /** Returns the address of a service on this machine. */
    InetSocketAddress address(Service service) {
        return Objects.requireNonNull(direct.services().get(service.name()));
    }

    List<Integer> instancePorts() {
        return instancePorts;
    }

    /** Returns the fixed addresses, each with its destinations among the routes of a client. */
    Map<String, Function<Routes, List<InetSocketAddress>>> fixedAddresses() {
        Map<String, Function<Routes, List<InetSocketAddress>>> fixed = new LinkedHashMap<>();
        application.bootstrap().ifPresent(address -> fixed.put(address, Routes::brokers));
        for (Service service : application.services()) {
            service.address()
                    .ifPresent(address -> fixed.put(
                            address, routes -> List.of(routes.services().get(service.name()))));
        }
        return fixed;
    }

    private int portOf(Program program, long turn) {
        return instancePorts.get(application.instances().indexOf(program) + (int) (turn % program.instances()));
    }

    /** The user's variables take precedence. */
    private Map<String, String> variables(int instance, int port, long turn, Map<String, String> own) {
        Routes routes = routes(instance);
        Map<String, String> provided = new HashMap<>(routes.kafka().environment());
        routes.services().forEach((name, address) -> {
            provided.put(variable(name, "HOST"), address.getAddress().getHostAddress());
            provided.put(variable(name, "PORT"), Integer.toString(address.getPort()));
        });
        application
                .programs()
                .forEach(program ->
                        provided.put(variable(program.name(), "PORT"), Integer.toString(portOf(program, turn))));
        provided.put("SUNDER_INSTANCE", Integer.toString(instance));
        provided.put("SUNDER_PORT", Integer.toString(port));
        provided.put("SUNDER_DATA", data.toString());
        Map<String, String> all = new HashMap<>(provided);
        List.of(application.environment(), own)
                .forEach(given -> given.forEach((name, value) -> all.put(name, expand(value, provided))));
        return all;
    }

    private static String variable(String name, String suffix) {
        return "SUNDER_" + name.toUpperCase(Locale.ROOT).replace('-', '_') + "_" + suffix;
    }

    /** Replaces each {@code ${NAME}} of some variables in a text. */
    public static String expand(String text, Map<String, String> variables) {
        String expanded = text;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            expanded = expanded.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        return expanded;
    }
}
