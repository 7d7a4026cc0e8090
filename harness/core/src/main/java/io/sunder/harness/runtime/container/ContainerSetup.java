package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.JvmTarget.Server;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.cluster.SecretFiles;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Creates a node's container, and the files and programs in it. The container has the image of the link engines, which
 * is normally that of the nodes. A program of another image, as after an upgrade, finds the files in a volume.
 */
final class ContainerSetup {
    /** The node's directory inside the container. */
    static final String HOME = "/var/lib/sunder";

    static final String DATA = HOME + "/data";

    /** The mount point of the volume that holds the {@link RemoteStore}. */
    static final String REMOTE_STORE = "/var/lib/sunder-remote-store";

    private static final String PROPERTIES = HOME + "/server.properties";
    private static final String LAUNCHER = "launcher.jar";

    /** The directory with the scenario's jars and that of the remote store. */
    private static final String PLUGINS = "plugins";

    private static final String SCRIPT = "start.sh";

    private final String cluster;
    private final Images images;
    private final ContainerAddresses addresses;
    private final Node node;
    private final ClusterSpec spec;
    private final ShellContainer container;
    private final Optional<ContainerDisk> disk;
    private final Optional<NodeRecipe> recipe;
    private final Map<String, String> environment = new TreeMap<>();

    /** Starts the container, and writes the node's files to it and, for reference, to the run directory. */
    ContainerSetup(
            RunNetwork network,
            Images images,
            ContainerAddresses addresses,
            Node node,
            ClusterSpec spec,
            Credentials credentials,
            NodeFiles files) {
        this.cluster = network.name();
        this.images = images;
        this.addresses = addresses;
        this.node = node;
        this.spec = spec;
        this.recipe = addresses.recipe(node, spec, DATA, cluster);
        this.container = network.container(images.engine(), node.name(), addresses.bindAddress(node));
        this.disk = ContainerDisk.create(network, container, node, spec.faultSupport());
        environment.putAll(credentials.nodeEnvironment());
        recipe.ifPresent(launch -> environment.putAll(launch.environment()));
        startContainer(network);
        writeFiles(files);
        install(spec.target());
    }

    private void startContainer(RunNetwork network) {
        addresses.hosts(node).forEach(container::withExtraHost);
        recipe.ifPresent(launch -> launch.ready().port().ifPresent(container::addExposedPort));
        if (!spec.targets().stream().allMatch(this::isInOwnImage)) {
            container.addVolume(network.volume(node.name(), Map.of()), HOME);
        }
        if (hasRemoteStore()) {
            container.addVolume(network.volume("remote-store", Map.of()), REMOTE_STORE);
        }
        container
                .withWorkingDirectory(HOME)
                .withCreateContainerCmdModifier(command -> command.withHostName(node.name()))
                .start();
    }

    private void writeFiles(NodeFiles files) {
        Map<String, String> texts = new TreeMap<>(recipe.map(NodeRecipe::files).orElse(Map.of()));
        Map<String, byte[]> contents = new TreeMap<>(Map.of("data/", new byte[0], PLUGINS + "/", new byte[0]));
        spec.target().jvm().ifPresent(target -> {
            boolean adjustableClock = spec.faultSupport().adjustableClocks();
            NodeLayout layout = addresses.layout(node, DATA);
            List<String> format = spec.formatArguments(target, layout, cluster);
            texts.putAll(target.files(layout, RemoteStore.propertiesOf(spec, node, REMOTE_STORE, HOME)));
            texts.put(SCRIPT, script(target, layout, format, spec.jvmOptions(), adjustableClock));
            contents.put(LAUNCHER, NodeJar.content());
            if (adjustableClock) {
                contents.putAll(ContainerClock.files(Duration.ZERO));
                environment.putAll(ContainerClock.CLOCK.environment());
            }
        });
        files.write(SecretFiles.masked(texts), addresses.hosts(node));
        texts.forEach((name, text) -> contents.put(name, text.getBytes(StandardCharsets.UTF_8)));
        container.files().put(HOME, contents);
    }

    ShellContainer container() {
        return container;
    }

    Optional<ContainerDisk> disk() {
        return disk;
    }

    Optional<NodeRecipe> recipe() {
        return recipe;
    }

    /**
     * Returns the container's start script, which formats the data directory if necessary and runs the server. It
     * bypasses the image's own scripts, so that all images behave the same. Its argument is the directory of the jars.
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
                exec java $shared %2$s -cp %3$s%4$s/%5$s:'%4$s/%7$s/*' %6$s
                """.formatted(
                        ImageBuilder.CLASS_DATA,
                        ShellContainer.quoted(options),
                        ImageBuilder.jarsIn("\"$1\""),
                        HOME,
                        LAUNCHER,
                        ShellContainer.quoted(arguments),
                        PLUGINS);
    }

    /** Returns whether the container mounts the volume that the brokers of a run share. */
    boolean hasRemoteStore() {
        return node.isBroker() && spec.target().jvm().isPresent() && RemoteStore.isUsed(spec.properties());
    }

    /** Copies the jars that the image of a target lacks into the container. */
    void install(Target program) {
        program.jvm().ifPresent(jvm -> {
            List<Path> plugins =
                    new ArrayList<>(RemoteStore.jars(spec, jvm, CacheDirectory.find(), ClusterProgress.silent()));
            plugins.addAll(spec.jars());
            for (int i = 0; i < plugins.size(); i++) {
                container.files().putPrograms(HOME + "/" + PLUGINS, Map.of(i + ".jar", plugins.get(i)));
            }
            if (!images.nodeJars().isEmpty()) {
                Map<String, Path> jars = images.nodeJars().stream()
                        .collect(Collectors.toMap(jar -> jar.getFileName().toString(), jar -> jar));
                container.files().putPrograms(images.jars(jvm), jars);
            }
        });
    }

    /** Starts the program of a target that is installed, and appends its output to a file. */
    ContainerProcess launch(Target program, Path log) {
        List<String> command = recipe.map(NodeRecipe::commandInImage)
                .orElseGet(() -> List.of(
                        "/bin/sh",
                        HOME + "/" + SCRIPT,
                        images.jars(program.jvm().orElseThrow())));
        ContainerProcess.Streams streams = ContainerProcess.Streams.appendingTo(log);
        if (isInOwnImage(program)) {
            return ContainerProcess.start(container, command, environment, streams);
        }
        return ContainerProcess.startFromImage(
                container,
                recipe.flatMap(NodeRecipe::image)
                        .map(ImageFinder.withoutPulling(container.daemon())::require)
                        .orElseGet(() -> images.nodes(program)),
                create -> create.withEntrypoint(command).withUser("0:0").withWorkingDir(HOME),
                environment,
                streams);
    }

    private boolean isInOwnImage(Target program) {
        return recipe.isEmpty() && images.nodes(program).equals(images.engine());
    }
}
