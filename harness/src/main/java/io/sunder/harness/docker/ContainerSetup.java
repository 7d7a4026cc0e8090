package io.sunder.harness.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.JvmTarget.Server;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Target;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
 * What a node's containers are made of: the one that it begins with and, if it becomes another program or gets other data,
 * those that take its place. They all have the same name, address and files.
 */
final class ContainerSetup {
    /** Where the node's files are in the container. */
    static final String HOME = "/var/lib/sunder";

    static final String DATA = HOME + "/data";

    private static final String PROPERTIES = HOME + "/server.properties";
    private static final String LIBRARY = "libfaketime.so.1";
    private static final String LAUNCHER = "launcher.jar";

    /** An image with another C library than this machine's can't load the library; its nodes don't start then, and say so. */
    private static final NodeClock CLOCK = new NodeClock(HOME + "/" + LIBRARY, HOME);

    private final RunNetwork network;
    private final Images images;
    private final ContainerAddresses addresses;
    private final Node node;
    private final Optional<ContainerDisk> disk;
    private final Map<String, String> environment = new TreeMap<>();
    private final Optional<NodeRecipe> recipe;
    /** The files in the node's folder, by name; a name with a slash at its end is an empty folder. */
    private final Map<String, byte[]> contents = new ConcurrentHashMap<>();

    /**
     * Writes the node's files, here for people and later into each container.
     *
     * @param disk holds the data if it is there; else the data goes with the container
     */
    ContainerSetup(
            RunNetwork network,
            Images images,
            ContainerAddresses addresses,
            Node node,
            ClusterSpec spec,
            NodeFiles files,
            Optional<ContainerDisk> disk) {
        this.network = network;
        this.images = images;
        this.addresses = addresses;
        this.node = node;
        this.disk = disk;
        this.recipe = addresses.recipe(node, spec, DATA, network.name());
        Map<String, String> texts = new TreeMap<>();
        spec.target().jvm().ifPresent(target -> texts.putAll(prepareJvm(target, spec)));
        recipe.ifPresent(told -> {
            texts.putAll(told.files());
            environment.putAll(told.environment());
        });
        files.write(texts, addresses.hosts(node));
        texts.forEach((name, text) -> contents.put(name, text.getBytes(StandardCharsets.UTF_8)));
        contents.put("data/", new byte[0]);
    }

    /** Returns the files that people read, too. */
    private Map<String, String> prepareJvm(JvmTarget target, ClusterSpec spec) {
        boolean clocked = spec.faultSupport().movableClocks();
        contents.put(LAUNCHER, NodeJar.content());
        if (clocked) {
            contents.put(LIBRARY, read(NodeClock.libraryHere()));
            setClock(Duration.ZERO);
            environment.putAll(CLOCK.environment());
        }
        NodePlace place = addresses.place(node, DATA);
        Map<String, String> texts = new TreeMap<>(target.files(place, spec.propertiesOf(node)));
        texts.put("start.sh", script(target, place, network.name(), spec.jvmOptions(), clocked));
        return texts;
    }

    Optional<NodeRecipe> recipe() {
        return recipe;
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new ClusterException(file + " can't be read: " + IoReason.of(e), e);
        }
    }

    /**
     * The script that a container runs in each of its lives: it formats the data folder if the server needs that and
     * it hasn't been done, and becomes the server. It is started by its main class, not by an image's own scripts, so
     * that every image with the jars in the usual place behaves the same.
     *
     * @param cluster tells this cluster's ids apart from any other's
     * @param clocked whether the node has a clock that can be set, which it tells
     */
    static String script(JvmTarget target, NodePlace place, String cluster, List<String> userOptions, boolean clocked) {
        Server server = target.server();
        List<String> options = new ArrayList<>(server.jvmOptions(server.heapMb(place.node())));
        options.add("-Dlog4j2.configurationFile=" + HOME + "/log4j2.properties");
        options.add("-Dlog4j2.disable.jmx=true");
        options.add("-Dsunder.node.container=true");
        if (clocked) {
            options.add(CLOCK.option());
        }
        options.addAll(userOptions);
        List<String> arguments = new ArrayList<>(List.of(NodeJar.MAIN_CLASS, server.mainClass(), PROPERTIES, DATA));
        arguments.addAll(target.formatArguments(place, cluster));
        return """
                #!/bin/sh
                [ -e %1$s ] && shared=-XX:SharedArchiveFile=%1$s
                exec java $shared %2$s -cp %3$s%4$s/%5$s %6$s
                """.formatted(
                        ImageBuilder.CLASS_DATA,
                        quoted(options),
                        ImageBuilder.jarsIn(target.image().jars()),
                        HOME,
                        LAUNCHER,
                        quoted(arguments));
    }

    private static String quoted(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[A-Za-z0-9_./:=,@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** What the file that sets the clock holds from now on, in later containers, too. */
    Map<String, byte[]> setClock(Duration by) {
        byte[] setting = NodeClock.setting(by).getBytes(StandardCharsets.UTF_8);
        contents.put(NodeClock.SETTING, setting);
        return Map.of(NodeClock.SETTING, setting);
    }

    /** The name of each of the containers. */
    String name() {
        return network.name() + "-" + node.name();
    }

    /**
     * Makes a container that doesn't run yet.
     *
     * @return its id
     */
    String make(Target program) {
        DockerDaemon daemon = network.daemon();
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network.id())
                .withExtraHosts(addresses.hosts(node).entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue())
                        .toArray(String[]::new))
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
        disk.ifPresent(each -> host.withBinds(each.bind()));
        String image = recipe.flatMap(NodeRecipe::image).orElseGet(() -> images.nodes(program));
        CreateContainerCmd command = daemon.client()
                .createContainerCmd(image)
                .withName(name())
                .withHostName(node.name())
                .withLabels(network.labels())
                .withUser("0:0")
                .withIpv4Address(addresses.own(node).getHostAddress())
                .withWorkingDir(HOME)
                .withEntrypoint(recipe.map(NodeRecipe::commandInImage).orElse(List.of("/bin/sh", HOME + "/start.sh")))
                .withEnv(environment.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList())
                .withHostConfig(host);
        String id = daemon.ask(
                "make the container of " + node + " of image " + image,
                () -> command.exec().getId());
        new ContainerFiles(daemon, id).put(HOME, contents);
        return id;
    }
}
