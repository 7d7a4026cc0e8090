package io.sunder.harness.run.plan;

import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.run.directory.RunException;
import io.sunder.harness.run.plan.RunSettings.RuntimeKind;
import io.sunder.harness.runtime.container.Images.EngineKind;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** What injects the faults on bytes. Sunder's own engine is part of every link, for the trace and the faults on messages. */
public sealed interface LinkEngine {
    /**
     * Creates a mesh on this engine for a cluster of local processes.
     *
     * @throws LinkException if the engine is unavailable
     */
    LinkMesh mesh(long seed);

    /** Returns the engine that a cluster in containers must use, or empty if either will do. */
    default Optional<EngineKind> inContainers() {
        return Optional.empty();
    }

    /** Throws a {@link ScenarioException} if nodes on a runtime cannot use this engine. */
    default void requireFits(RuntimeKind runtime) {
        if (runtime == RuntimeKind.PROCESS && this instanceof Container) {
            throw new ScenarioException(
                    "--toxiproxy container",
                    "requires nodes in containers; add --runtime docker, or give a" + " toxiproxy-server executable");
        }
        if (runtime.mayUseContainers() && (this instanceof Program || this instanceof Running)) {
            throw new ScenarioException(
                    "--toxiproxy",
                    "names a server on this machine, which containers cannot reach; give its"
                            + " image with --image toxiproxy=IMAGE");
        }
    }

    /**
     * Parses the value of {@code --toxiproxy}.
     *
     * @throws IllegalArgumentException with a user-facing message if it names no engine
     */
    static LinkEngine parse(String text) {
        if (text.equals("embedded") || text.equals("container")) {
            return of(text);
        }
        File program = new File(text);
        if (program.isFile() && program.canExecute()) {
            return new Program(program.toPath().toAbsolutePath());
        }
        if (text.matches("[A-Za-z0-9.-]+:\\d{1,5}") && Integer.parseInt(text.replaceFirst(".*:", "")) <= 0xFFFF) {
            return of("running " + text);
        }
        throw new IllegalArgumentException("'" + text + "' is not an executable toxiproxy-server,"
                + " an address such as 127.0.0.1:8474, 'embedded' or 'container'");
    }

    /** Returns the text that is stored in {@code schedule.yaml} and parsed by {@link #of}. */
    String text();

    /**
     * Parses the text form of an engine.
     *
     * @throws RunException if the engine is unknown
     */
    static LinkEngine of(String text) {
        if (text.startsWith("program ")) {
            return new Program(Path.of(text.substring("program ".length())));
        }
        if (text.startsWith("running ")) {
            int colon = text.lastIndexOf(':');
            String host = text.substring("running ".length(), colon);
            return new Running(new InetSocketAddress(host, Integer.parseInt(text.substring(colon + 1))));
        }
        return Stream.of(new Embedded(), new Container(), new Auto())
                .filter(engine -> engine.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new RunException("the run's schedule names an unknown engine '" + text + "'"));
    }

    /** Uses the embedded engine alone for local processes, and in containers also Toxiproxy, if its image can be had. */
    record Auto() implements LinkEngine {
        @Override
        public String text() {
            return "auto";
        }

        @Override
        public LinkMesh mesh(long seed) {
            return LinkMesh.embedded(seed);
        }
    }

    /** Sunder's own engine. It runs inside the harness, or in a container if the nodes do. */
    record Embedded() implements LinkEngine {
        @Override
        public String text() {
            return "embedded";
        }

        @Override
        public LinkMesh mesh(long seed) {
            return LinkMesh.embedded(seed);
        }

        @Override
        public Optional<EngineKind> inContainers() {
            return Optional.of(EngineKind.EMBEDDED);
        }
    }

    /** The official Toxiproxy image, for nodes in containers. */
    record Container() implements LinkEngine {
        @Override
        public String text() {
            return "container";
        }

        @Override
        public LinkMesh mesh(long seed) {
            throw new IllegalStateException("the nodes are not in containers");
        }

        @Override
        public Optional<EngineKind> inContainers() {
            return Optional.of(EngineKind.TOXIPROXY);
        }
    }

    /** A {@code toxiproxy-server} process that the run starts and stops. */
    record Program(Path path) implements LinkEngine {
        @Override
        public String text() {
            return "program " + path;
        }

        @Override
        public LinkMesh mesh(long seed) {
            return LinkMesh.throughToxiproxy(path, seed);
        }
    }

    /** An existing Toxiproxy server. */
    record Running(InetSocketAddress api) implements LinkEngine {
        @Override
        public String text() {
            return "running " + api.getHostString() + ":" + api.getPort();
        }

        @Override
        public LinkMesh mesh(long seed) {
            return LinkMesh.throughToxiproxy(api, seed);
        }
    }
}
