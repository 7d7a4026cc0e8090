package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.container.ImageBuilder.ContextEntry;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The contents of a minimal Java image: a {@code jlink} runtime of this JVM, {@code sh}, {@code cat} and their shared
 * libraries. It is a third of the size of the smallest distribution image with Java, and needs no registry.
 */
final class JavaRuntime {
    /** The modules that the brokers and the engine need. An extra one is cheap; a missing one fails at run time. */
    private static final String MODULES = "java.base,java.logging,java.management,java.management.rmi,java.naming,"
            + "java.net.http,java.rmi,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.management,"
            + "jdk.management.agent,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.security.jgss,jdk.unsupported,jdk.zipfs,"
            + "java.compiler,java.desktop,java.instrument,java.scripting,jdk.httpserver";

    private static final List<Path> TOOLS = Stream.of("sh", "cat", "mv", "rm", "head", "chmod")
            .map(JavaRuntime::tool)
            .toList();

    /** Libraries that Kafka's native code and name resolution load at run time, so that ldd does not list them. */
    private static final List<String> DYNAMICALLY_LOADED = List.of(
            "libstdc++.so.6",
            "libgcc_s.so.1",
            "libpthread.so.0",
            "libdl.so.2",
            "librt.so.1",
            "libnss_files.so.2",
            "libnss_dns.so.2",
            "libresolv.so.2");

    /** Matches {@code libz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x...)}, and the loader's line without an arrow. */
    private static final Pattern LIBRARY = Pattern.compile("\\s*(?:\\S+ => )?(/\\S+) \\(0x[0-9a-f]+\\)");

    private JavaRuntime() {}

    /**
     * Builds the runtime and returns the image contents.
     *
     * @param directory an empty directory for the output of {@code jlink}
     * @throws ClusterException if the runtime cannot be built on this machine
     */
    static List<ContextEntry> build(Path directory) {
        try {
            Path java = directory.resolve("java");
            jlink(java);
            List<ContextEntry> entries = new ArrayList<>(ImageBuilder.tree(java, "rootfs/opt/java"));
            entries.removeIf(entry -> entry.path().startsWith("rootfs/opt/java/legal/"));
            List<Path> programs = new ArrayList<>(programsIn(java));
            programs.addAll(TOOLS);
            Set<Path> libraries = new LinkedHashSet<>(librariesOf(programs));
            libraries.removeIf(library -> library.startsWith(java));
            libraries.addAll(dynamicallyLoaded(libraries));
            TOOLS.forEach(tool -> entries.add(ContextEntry.file("rootfs" + tool, tool)));
            locations(libraries).forEach((path, library) -> entries.add(ContextEntry.file("rootfs" + path, library)));
            entries.add(ContextEntry.directory("rootfs/tmp", 01777));
            entries.add(ContextEntry.text("rootfs/etc/passwd", "root:x:0:0:root:/root:/bin/sh\n"));
            entries.add(ContextEntry.text("rootfs/etc/group", "root:x:0:\n"));
            entries.add(ContextEntry.text("rootfs/etc/nsswitch.conf", "hosts: files dns\n"));
            return entries;
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot build the Java runtime for images in " + directory + ": " + IoReason.of(e), e);
        }
    }

    /**
     * Returns the libraries by their paths in the image. It has no {@code ld.so.cache}, so all but the loader go to the
     * directory of the C library, which the loader searches by default. The first library with a name is used.
     */
    static Map<Path, Path> locations(Collection<Path> libraries) {
        Optional<Path> libc = libraries.stream()
                .filter(library -> library.endsWith("libc.so.6"))
                .findFirst();
        Map<Path, Path> located = new LinkedHashMap<>();
        for (Path library : libraries) {
            String name = library.getFileName().toString();
            boolean stays = libc.isEmpty() || name.startsWith("ld-");
            located.putIfAbsent(stays ? library : libc.get().resolveSibling(name), library);
        }
        return located;
    }

    /** Throws {@link ClusterException} unless the daemon's containers have this machine's system and architecture. */
    static void requireRunsOn(DockerDaemon daemon) {
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        if (!System.getProperty("os.name").equals("Linux")
                || !architecture.equals(
                        daemon.call("describe itself", DockerClient::versionCmd).getArch())) {
            throw new ClusterException(
                    "this system's Java does not run in the engine's containers; build on an image that has"
                            + " Java: sunder setup images --base IMAGE (for example eclipse-temurin:21-jre)");
        }
    }

    private static void jlink(Path target) throws IOException {
        Path jlink = Path.of(System.getProperty("java.home"), "bin", "jlink");
        if (!Files.isExecutable(jlink)) {
            throw new ClusterException(
                    jlink + " does not exist; run Sunder with a complete JDK, or build on an image that"
                            + " has Java: sunder setup images --base IMAGE");
        }
        List<String> command = new ArrayList<>(List.of(jlink.toString(), "--add-modules", MODULES));
        command.addAll(List.of("--no-header-files", "--no-man-pages", "--output", target.toString()));
        CommandOutput output = CommandOutput.of(command);
        if (output.status() != 0) {
            throw new ClusterException("jlink failed: " + output.text());
        }
    }

    /** Returns the libraries that are loaded at run time, from the directories of the given ones. */
    static List<Path> dynamicallyLoaded(Set<Path> libraries) {
        return libraries.stream()
                .map(Path::getParent)
                .distinct()
                .flatMap(directory -> DYNAMICALLY_LOADED.stream().map(directory::resolve))
                .filter(Files::isRegularFile)
                .toList();
    }

    /** Returns the paths of the shared libraries that the programs need. Requires {@code ldd}. */
    static Set<Path> librariesOf(Collection<Path> programs) {
        Set<Path> found = new TreeSet<>();
        for (Path program : programs) {
            found.addAll(parseLdd(ldd(program)));
        }
        return found;
    }

    static Set<Path> parseLdd(List<String> lines) {
        Set<Path> found = new TreeSet<>();
        for (String line : lines) {
            Matcher matcher = LIBRARY.matcher(line);
            if (matcher.matches()) {
                found.add(Path.of(matcher.group(1)));
            }
        }
        return found;
    }

    /** Ignores the exit code: ldd fails for files that are not dynamic executables, and these need no libraries. */
    private static List<String> ldd(Path program) {
        try {
            CommandOutput output = CommandOutput.withoutErrors(List.of("ldd", program.toString()));
            return output.text().lines().toList();
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot list the libraries that Java needs with ldd (" + e.getMessage()
                            + "); build on an image that has Java: sunder setup images --base IMAGE",
                    e);
        }
    }

    /** Returns all executables and shared libraries under a directory. */
    private static List<Path> programsIn(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(".so") || Files.isExecutable(file))
                    .toList();
        }
    }

    private static Path tool(String name) {
        Path inBin = Path.of("/bin", name);
        return Files.exists(inBin) ? inBin : Path.of("/usr/bin", name);
    }
}
