package io.sunder.harness.docker;

import io.sunder.harness.docker.ImageBuilder.ContextEntry;
import io.sunder.harness.target.ClusterException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of an image that holds this JVM's Java and little else: a runtime made by {@code jlink}, a shell to start it
 * with, {@code cat} to look at it with, and the libraries of all these. A third of the size of the smallest distribution
 * with Java, and built without any registry.
 */
final class JavaRuntime {
    /** What the brokers and the engine need; a module too many costs little, one that is missing shows only in a run. */
    private static final String MODULES = "java.base,java.logging,java.management,java.management.rmi,java.naming,"
            + "java.net.http,java.rmi,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.management,"
            + "jdk.management.agent,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.security.jgss,jdk.unsupported,jdk.zipfs,"
            + "java.compiler,java.desktop,java.instrument,java.scripting,jdk.crypto.ec,jdk.httpserver";

    private static final List<Path> TOOLS = List.of(Path.of("/bin/sh"), Path.of("/bin/cat"));

    /** Opened by name at run time, so that no loader lists them: native parts in Kafka's jars, and name look-up. */
    private static final List<String> BY_NAME =
            List.of("libstdc++.so.6", "libgcc_s.so.1", "libnss_files.so.2", "libnss_dns.so.2", "libresolv.so.2");

    /** {@code libz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x...)}, and the loader itself without an arrow. */
    private static final Pattern LIBRARY = Pattern.compile("\\s*(?:\\S+ => )?(/\\S+) \\(0x[0-9a-f]+\\)");

    private JavaRuntime() {}

    /**
     * Makes them.
     *
     * @param folder empty, for {@code jlink}'s output
     * @return the image's content
     * @throws ClusterException if this machine can't make it; says what else to do
     */
    static List<ContextEntry> make(Path folder) {
        requireLinux();
        try {
            Path java = folder.resolve("java");
            jlink(java);
            List<ContextEntry> entries = new ArrayList<>();
            addTree(entries, java, "rootfs/opt/java");
            List<Path> programs = new ArrayList<>(programsIn(java));
            programs.addAll(TOOLS);
            Set<Path> libraries = new LinkedHashSet<>(librariesOf(programs));
            libraries.removeIf(library -> library.startsWith(java));
            libraries.addAll(byName(libraries));
            TOOLS.forEach(tool -> entries.add(ContextEntry.file("rootfs" + tool, tool)));
            libraries.forEach(library -> entries.add(ContextEntry.file("rootfs" + library, library)));
            entries.add(ContextEntry.folder("rootfs/tmp", 01777));
            entries.add(ContextEntry.text("rootfs/etc/passwd", "root:x:0:0:root:/root:/bin/sh\n"));
            entries.add(ContextEntry.text("rootfs/etc/group", "root:x:0:\n"));
            entries.add(ContextEntry.text("rootfs/etc/nsswitch.conf", "hosts: files dns\n"));
            return entries;
        } catch (IOException e) {
            throw new ClusterException(
                    "the Java runtime for images can't be made in " + folder + ": " + IoReason.of(e), e);
        }
    }

    private static void requireLinux() {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new ClusterException("this system's Java doesn't run in Linux containers; build on an image that has"
                    + " Java: sunder images build --base IMAGE (for example eclipse-temurin:17-jre)");
        }
    }

    private static void jlink(Path target) throws IOException {
        Path jlink = Path.of(System.getProperty("java.home"), "bin", "jlink");
        if (!Files.isExecutable(jlink)) {
            throw new ClusterException(
                    jlink + " doesn't exist; run Sunder with a complete JDK, or build on an image that"
                            + " has Java: sunder images build --base IMAGE");
        }
        Process process = new ProcessBuilder(
                        jlink.toString(),
                        "--add-modules",
                        modules(),
                        "--no-header-files",
                        "--no-man-pages",
                        "--output",
                        target.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new ClusterException("jlink failed: " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while jlink ran", e);
        }
    }

    /** Those of the list that this JVM has: some were merged into others over the years. */
    private static String modules() {
        return String.join(
                ",",
                List.of(MODULES.split(",", -1)).stream()
                        .filter(name -> ModuleLayer.boot().findModule(name).isPresent()
                                || java.lang.module.ModuleFinder.ofSystem()
                                        .find(name)
                                        .isPresent())
                        .toList());
    }

    private static void addTree(List<ContextEntry> entries, Path root, String prefix) throws IOException {
        try (var files = Files.walk(root)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !root.relativize(file).startsWith("legal"))
                    .sorted()
                    .forEach(file -> entries.add(ContextEntry.file(prefix + "/" + root.relativize(file), file)));
        }
    }

    private static List<Path> byName(Set<Path> libraries) {
        Set<Path> folders = new LinkedHashSet<>();
        libraries.forEach(library -> folders.add(library.getParent()));
        List<Path> found = new ArrayList<>();
        for (Path folder : folders) {
            BY_NAME.stream().map(folder::resolve).filter(Files::isRegularFile).forEach(found::add);
        }
        return found;
    }

    /**
     * The shared libraries of this machine that programs need, by the paths under which its own loader finds them.
     *
     * @throws ClusterException if this machine has no {@code ldd}
     */
    private static Set<Path> librariesOf(Collection<Path> programs) {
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

    /** It fails for a file that is no program and needs nothing; what it printed tells all the same. */
    private static List<String> ldd(Path program) {
        try {
            Process process = new ProcessBuilder("ldd", program.toString())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return output.lines().toList();
        } catch (IOException e) {
            throw new ClusterException(
                    "the libraries that Java needs can't be found out with ldd (" + e.getMessage()
                            + "); build on an image that has Java: sunder images build --base IMAGE",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while looking for the libraries of " + program, e);
        }
    }

    /** Everything below a folder that a loader could be asked about. */
    private static List<Path> programsIn(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(".so") || Files.isExecutable(file))
                    .toList();
        }
    }
}
