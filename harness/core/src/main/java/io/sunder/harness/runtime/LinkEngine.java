package io.sunder.harness.runtime;

import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkMesh;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What injects the faults on bytes. Sunder's own engine is part of every link, for the trace and the faults on
 * messages.
 */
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

    /** What injects the faults on bytes. */
    enum EngineKind {
        /** The real Toxiproxy, or a program with the same command line. */
        TOXIPROXY,
        /** Sunder's engine, whose jars are copied into containers of an image that has Java. */
        EMBEDDED
    }

    /**
     * Parses the value of {@code --toxiproxy}.
     *
     * @throws IllegalArgumentException with a user-facing message if it names no engine
     */
    static LinkEngine parse(String text) {
        if (text.equals("embedded") || text.equals("container")) {
            return of(text).orElseThrow();
        }
        File program = new File(text);
        if (program.isFile() && program.canExecute()) {
            return new Program(program.toPath().toAbsolutePath());
        }
        if (text.matches("[A-Za-z0-9.-]+:\\d{1,5}") && Integer.parseInt(text.replaceFirst(".*:", "")) <= 0xFFFF) {
            return of("running " + text).orElseThrow();
        }
        throw new IllegalArgumentException("'" + text + "' is not an executable toxiproxy-server,"
                + " an address such as 127.0.0.1:8474, 'embedded' or 'container'");
    }

    /** Returns the text that is stored in {@code schedule.yaml} and parsed by {@link #of}. */
    String text();

    /** Parses the text form of an engine, or returns empty if it is unknown. */
    static Optional<LinkEngine> of(String text) {
        if (text.startsWith("program ")) {
            return Optional.of(new Program(Path.of(text.substring("program ".length()))));
        }
        if (text.startsWith("running ")) {
            int colon = text.lastIndexOf(':');
            String host = text.substring("running ".length(), colon);
            return Optional.of(new Running(new InetSocketAddress(host, Integer.parseInt(text.substring(colon + 1)))));
        }
        return Stream.<LinkEngine>of(new Embedded(), new Container(), new Auto())
                .filter(engine -> engine.text().equals(text))
                .findFirst();
    }

    /**
     * Uses the embedded engine alone for local processes, and in containers also Toxiproxy, if its image can be had.
     */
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
