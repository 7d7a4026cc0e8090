package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Volume;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.JvmTarget.Server;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClusterProgress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Creates a node's containers: the initial one, and replacements after a change of target or data. All have the same
 * name, address and files.
 */
final class ContainerSetup {
    /** The node's directory inside the container. */
    static final String HOME = "/var/lib/sunder";

    static final String DATA = HOME + "/data";

    /** The mount point of the volume that holds the {@link RemoteStore}. */
    static final String REMOTE_STORE = "/var/lib/sunder-remote-store";

    private static final String PROPERTIES = HOME + "/server.properties";
    private static final String LAUNCHER = "launcher.jar";

    /** The jar of the remote store. The JVM ignores this entry of the class path if the file does not exist. */
    private static final String PLUGIN = "plugin.jar";

    private final RunNetwork network;
    private final Images images;
    private final ContainerAddresses addresses;
    private final Node node;
    private final Optional<ContainerDisk> disk;
    private final ClusterSpec spec;
    private final Map<String, String> environment = new TreeMap<>();
    private final Optional<NodeRecipe> recipe;
    /** The contents of the node's directory by file name. A name that ends in a slash is an empty directory. */
    private final Map<String, byte[]> contents = new ConcurrentHashMap<>();

    /**
     * Writes the node's files to the run directory for reference, and keeps them for each container.
     *
     * @param disk holds the data if present; otherwise the data is stored in the container
     */
    ContainerSetup(
            RunNetwork network,
            Images images,
            ContainerAddresses addresses,
            Node node,
            ClusterSpec spec,
            Credentials credentials,
            NodeFiles files,
            Optional<ContainerDisk> disk) {
        this.network = network;
        this.images = images;
        this.addresses = addresses;
        this.node = node;
        this.disk = disk;
        this.spec = spec;
        this.recipe = addresses.recipe(node, spec, DATA, network.name());
        environment.putAll(credentials.nodeEnvironment());
        Map<String, String> texts = new TreeMap<>();
        spec.target().jvm().ifPresent(target -> texts.putAll(prepareJvm(target, spec)));
        recipe.ifPresent(launch -> {
            texts.putAll(launch.files());
            environment.putAll(launch.environment());
        });
        files.write(texts, addresses.hosts(node));
        texts.forEach((name, text) -> contents.put(name, text.getBytes(StandardCharsets.UTF_8)));
        contents.put("data/", new byte[0]);
    }

    /** Prepares a JVM node, and returns the text files that are also written to the run directory. */
    private Map<String, String> prepareJvm(JvmTarget target, ClusterSpec spec) {
        boolean adjustableClock = spec.faultSupport().adjustableClocks();
        contents.put(LAUNCHER, NodeJar.content());
        if (adjustableClock) {
            contents.put(ContainerClock.LIBRARY, ContainerClock.library());
            setClock(Duration.ZERO);
            environment.putAll(ContainerClock.CLOCK.environment());
        }
        NodeLayout layout = addresses.layout(node, DATA);
        Map<String, String> texts =
                new TreeMap<>(target.files(layout, RemoteStore.propertiesOf(spec, node, REMOTE_STORE, HOME)));
        texts.put(
                "start.sh",
                script(
                        target,
                        layout,
                        spec.formatArguments(target, layout, network.name()),
                        spec.jvmOptions(),
                        adjustableClock));
        return texts;
    }

    Optional<NodeRecipe> recipe() {
        return recipe;
    }

    /**
     * Returns the container's start script, which formats the data directory if necessary and runs the server. It
     * bypasses the image's own scripts, so that every image with jars in the usual location behaves the same.
     *
     * @param adjustableClock whether the node has an adjustable clock, which it must report
     */
    static String script(
            JvmTarget target,
            NodeLayout layout,
            List<String> formatArguments,
            List<String> userOptions,
            boolean adjustableClock) {
        Server server = target.server();
        List<String> options = new ArrayList<>(server.jvmOptions(server.heapMb(layout.node())));
        options.addAll(KafkaConfiguration.loggingOptions(Path.of(HOME)));
        options.add("-Dsunder.node.container=true");
        if (adjustableClock) {
            options.add(ContainerClock.CLOCK.option());
        }
        options.addAll(userOptions);
        List<String> arguments = new ArrayList<>(List.of(NodeJar.MAIN_CLASS, server.mainClass(), PROPERTIES, DATA));
        arguments.addAll(formatArguments);
        return """
                #!/bin/sh
                [ -e %1$s ] && shared=-XX:SharedArchiveFile=%1$s
                exec java $shared %2$s -cp %3$s%4$s/%5$s:%4$s/%7$s %6$s
                """.formatted(
                        ImageBuilder.CLASS_DATA,
                        quoted(options),
                        ImageBuilder.jarsIn(target.image().jars()),
                        HOME,
                        LAUNCHER,
                        quoted(arguments),
                        PLUGIN);
    }

    private static String quoted(List<String> arguments) {
        return arguments.stream()
                .map(argument -> argument.matches("[A-Za-z0-9_./:=,@%+-]+")
                        ? argument
                        : "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** Sets the clock offset for future containers, and returns the file to write to the current one. */
    Map<String, byte[]> setClock(Duration skew) {
        return setFile(NodeClock.OFFSET_FILE, NodeClock.setting(skew));
    }

    /** Adds a file to the directory of future containers, and returns it for the current one. */
    Map<String, byte[]> setFile(String name, String text) {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        contents.put(name, content);
        return Map.of(name, content);
    }

    /** Returns whether the containers mount the {@link #remoteStoreVolume}. */
    boolean hasRemoteStore() {
        return node.isBroker() && spec.target().jvm().isPresent() && RemoteStore.isUsed(spec.properties());
    }

    /** Returns the name of the volume that the brokers of a run share. */
    static String remoteStoreVolume(RunNetwork network) {
        return network.name() + "-remote-store";
    }

    /** Returns the container name. */
    String name() {
        return network.name() + "-" + node.name();
    }

    /** Creates a container without starting it, and returns its id. */
    String create(Target program) {
        DockerDaemon daemon = network.daemon();
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network.id())
                .withExtraHosts(addresses.hosts(node).entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue())
                        .toArray(String[]::new))
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
        List<Bind> binds = new ArrayList<>();
        disk.ifPresent(each -> binds.add(each.bind()));
        if (hasRemoteStore()) {
            binds.add(new Bind(remoteStoreVolume(network), new Volume(REMOTE_STORE)));
        }
        host.withBinds(binds);
        String image = recipe.flatMap(NodeRecipe::image).orElseGet(() -> images.nodes(program));
        CreateContainerCmd command = network.containerCommand(image, name(), host)
                .withHostName(node.name())
                .withUser("0:0")
                .withIpv4Address(addresses.bindAddress(node).getHostAddress())
                .withWorkingDir(HOME)
                .withEntrypoint(recipe.map(NodeRecipe::commandInImage).orElse(List.of("/bin/sh", HOME + "/start.sh")))
                .withEnv(environment.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
        String id = daemon.call("create the container of " + node + " from image " + image, docker -> command)
                .getId();
        ContainerFiles files = new ContainerFiles(daemon, id);
        files.put(HOME, contents);
        program.jvm().stream()
                .flatMap(jvm -> RemoteStore.jars(spec, jvm, CacheDirectory.find(), ClusterProgress.silent()).stream())
                .forEach(jar -> files.putPrograms(HOME, Map.of(PLUGIN, jar)));
        if (!images.nodeJars().isEmpty()) {
            files.putPrograms(
                    program.jvm().orElseThrow().image().jars(),
                    images.nodeJars().stream()
                            .collect(Collectors.toMap(jar -> jar.getFileName().toString(), jar -> jar)));
        }
        return id;
    }
}
