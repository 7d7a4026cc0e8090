package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.runtime.process.ClassDataArchive;
import io.sunder.histories.history.IoReason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.function.IOConsumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds images without a registry. The base is {@code sunder/java}, made from this JVM, or an image that the user
 * names. On top of it come {@code sunder/kafka} (jars from Maven), {@code sunder/target-broker} (jars from the build)
 * and optionally {@code sunder/toxiproxy} (the user's binary).
 */
public final class ImageBuilder {
    /** The class data archive in Sunder's images, which halves JVM startup time. */
    static final String CLASS_DATA = "/opt/classes.jsa";

    private static final String CLASS_LIST = "/opt/classes.list";
    private static final String PATH = "/opt/java/bin:/usr/bin:/bin";
    private static final int STANDALONE_HEAP_MB = 512;
    private static final int FILE_MODE = 0644;
    private static final int EXECUTABLE_MODE = 0755;

    /**
     * A file or directory in the build context.
     *
     * @param path the path in the archive, without a leading slash
     * @param mode the POSIX permissions
     * @param source the file to copy, following links; empty for a directory or inline text
     * @param text the inline content; empty for a directory or a copied file
     */
    record ContextEntry(String path, int mode, Optional<Path> source, String text) {
        static ContextEntry file(String path, Path source) {
            int mode = Files.isExecutable(source) ? EXECUTABLE_MODE : FILE_MODE;
            return new ContextEntry(path, mode, Optional.of(source), "");
        }

        static ContextEntry text(String path, String text) {
            return new ContextEntry(path, FILE_MODE, Optional.empty(), text);
        }

        static ContextEntry directory(String path, int mode) {
            return new ContextEntry(path + "/", mode, Optional.empty(), "");
        }
    }

    private final DockerDaemon daemon;
    private final Path cache;
    private final ClusterProgress progress;

    /** Creates a builder that keeps resolved class paths and temporary build contexts in the cache directory. */
    public ImageBuilder(DockerDaemon daemon, Path cache, ClusterProgress progress) {
        this.daemon = daemon;
        this.cache = cache;
        this.progress = progress;
    }

    /**
     * Builds all images needed to run the given targets.
     *
     * @param base an image with {@code java}, {@code sh} and the basic file tools on its path; empty to build one
     * @param toxiproxy a Linux {@code toxiproxy-server} binary to build an additional image from
     * @param rebuildRuntime whether to rebuild an existing Java runtime image
     * @return the image names, in build order
     * @throws ClusterException if a build fails
     */
    public List<String> build(
            List<JvmTarget> targets, Optional<String> base, Optional<Path> toxiproxy, boolean rebuildRuntime) {
        List<String> names = new ArrayList<>();
        String baseImage = base.map(ImageFinder.pulling(daemon, progress)::require)
                .orElseGet(() -> java(rebuildRuntime, names::add));
        targets.forEach(target -> names.add(nodes(target, baseImage)));
        toxiproxy.ifPresent(program -> names.add(build(
                Images.LOCAL_TOXIPROXY,
                "toxiproxy",
                baseImage,
                "COPY toxiproxy /toxiproxy\nENTRYPOINT [\"/toxiproxy\"]",
                List.of(ContextEntry.file("toxiproxy", program)))));
        return names;
    }

    /** Builds the image of a target on one that the daemon has, and returns its name. */
    String nodes(JvmTarget target, String baseImage) {
        progress.step("looking for the jars of " + target);
        List<ContextEntry> content = new ArrayList<>();
        target.jars(cache, progress).forEach(jar -> content.add(ContextEntry.file("jars/" + jar.getFileName(), jar)));
        String directory = target.image().jars();
        // The base may have the jars of another release.
        String steps = "USER 0:0\nRUN rm -rf " + directory + "\nCOPY jars/ " + directory + "/";
        Optional<Path> classes = ClassDataArchive.classList(target, cache, progress);
        if (classes.isPresent()) {
            content.add(ContextEntry.file("classes", classes.get()));
            steps += "\nCOPY classes " + CLASS_LIST + "\nRUN "
                    + archiveClasses(jarsIn(target.image().jars()));
        }
        if (!target.standaloneArguments().isEmpty()) {
            String command = "exec java " + String.join(" ", target.server().jvmOptions(STANDALONE_HEAP_MB))
                    + " -XX:SharedArchiveFile=" + CLASS_DATA + " -cp "
                    + jarsIn(target.image().jars()) + " " + target.server().mainClass() + " "
                    + String.join(" ", target.standaloneArguments()) + " \"$@\"";
            steps += "\nEXPOSE 9092\nENTRYPOINT "
                    + JsonMapper.shared().writeValueAsString(List.of("/bin/sh", "-c", command, target.family()));
        }
        return build(target.image().local(), target.family(), baseImage, steps, content);
    }

    /** Returns a command that creates the class data archive. A failure is ignored, because the archive is optional. */
    private static String archiveClasses(String classPath) {
        return "java -Xshare:dump -XX:SharedClassListFile=" + CLASS_LIST + " -XX:SharedArchiveFile=" + CLASS_DATA
                + " -cp " + classPath + " >/dev/null 2>&1 || true";
    }

    /** Returns a shell expression for the jars of a directory, sorted by name, each followed by a colon. */
    static String jarsIn(String directory) {
        return "\"$(printf '%s:' " + directory + "/*.jar)\"";
    }

    /** Returns the image of this machine's Java, or throws {@link ClusterException} if that cannot be built. */
    String java(boolean rebuildRuntime, Consumer<String> onBuilt) {
        JavaRuntime.requireRunsOn(daemon);
        String name = "sunder/java:" + System.getProperty("java.version").replaceAll("[^A-Za-z0-9_.-]", "-");
        if (!rebuildRuntime && daemon.hasImage(name)) {
            return name;
        }
        progress.step("building a Java runtime with jlink");
        withTemporaryDirectory(directory -> build(
                name,
                "java",
                "scratch",
                "COPY rootfs/ /\nENV PATH=" + PATH + " LANG=C.UTF-8",
                JavaRuntime.build(directory)));
        onBuilt.accept(name);
        return name;
    }

    /** Returns an entry for every file under a directory, sorted by path. */
    static List<ContextEntry> tree(Path root, String prefix) {
        try (var files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .sorted()
                    .map(file -> ContextEntry.file(prefix + "/" + root.relativize(file), file))
                    .toList();
        } catch (IOException e) {
            throw new ClusterException(root + " cannot be read: " + IoReason.of(e), e);
        }
    }

    private String build(String name, String purpose, String base, String step, List<ContextEntry> content) {
        progress.step("building " + name);
        String dockerfile = "FROM " + base + "\n" + step + "\nLABEL " + Images.PURPOSE + "=" + purpose + "\n";
        List<ContextEntry> entries = new ArrayList<>(content);
        entries.add(ContextEntry.text("Dockerfile", dockerfile));
        withTemporaryDirectory(directory -> {
            Path archive = directory.resolve("context.tar");
            writeContext(entries, archive);
            try (InputStream in = Files.newInputStream(archive)) {
                daemon.client()
                        .buildImageCmd(in)
                        .withTags(Set.of(name))
                        .withRemove(true)
                        .withNetworkMode("none")
                        .exec(new BuildImageResultCallback())
                        .awaitImageId();
            } catch (DockerException e) {
                throw daemon.failure("build " + name, e);
            } catch (DockerClientException e) {
                throw new ClusterException("Docker cannot build " + name + ": " + e.getMessage(), e);
            }
        });
        return name;
    }

    private void withTemporaryDirectory(IOConsumer<Path> work) {
        try {
            Files.createDirectories(cache);
            Path directory = Files.createTempDirectory(cache, "image-");
            try {
                work.accept(directory);
            } finally {
                DirectoryTree.delete(directory);
            }
        } catch (IOException e) {
            throw ClusterException.ofIo("cannot prepare an image in " + cache, e, "free disk space there");
        }
    }

    /** Writes a tar archive without duplicate paths. A fixed modification time keeps the Docker build cache valid. */
    private static void writeContext(List<ContextEntry> entries, Path archive) throws IOException {
        Set<String> written = new HashSet<>();
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive));
                TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (ContextEntry entry : entries) {
                if (written.add(entry.path())) {
                    write(entry, tar);
                }
            }
        }
    }

    private static void write(ContextEntry entry, TarArchiveOutputStream tar) throws IOException {
        byte[] text = entry.text().getBytes(StandardCharsets.UTF_8);
        TarArchiveEntry header = new TarArchiveEntry(entry.path());
        header.setMode(entry.mode());
        header.setModTime(0);
        header.setSize(entry.source().isPresent() ? Files.size(entry.source().get()) : text.length);
        tar.putArchiveEntry(header);
        if (entry.source().isPresent()) {
            Files.copy(entry.source().get(), tar);
        } else {
            tar.write(text);
        }
        tar.closeArchiveEntry();
    }
}
