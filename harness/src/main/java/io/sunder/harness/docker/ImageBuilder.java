package io.sunder.harness.docker;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import io.sunder.harness.cluster.ClassDataArchive;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.toxiproxy.EngineMain;
import io.sunder.histories.history.IoReason;
import java.io.BufferedOutputStream;
import java.io.File;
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
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds images without a registry: {@code sunder/java} from this JVM, or whatever base the user names; on it
 * {@code sunder/kafka} with the jars that Maven gives, {@code sunder/target-broker} with those of the build, {@code sunder/links} with the embedded engine, and
 * {@code sunder/toxiproxy} with a real one where the user has its program.
 */
public final class ImageBuilder {
    /** In our own images: the archive of classes with which their JVMs start in half the time. */
    static final String CLASS_DATA = "/opt/classes.jsa";

    private static final String CLASS_LIST = "/opt/classes.list";
    private static final String PATH = "/opt/java/bin:/usr/bin:/bin";
    private static final int ALONE_HEAP_MB = 512;
    private static final int FILE = 0644;
    private static final int PROGRAM = 0755;

    /**
     * One file or folder of the archive.
     *
     * @param path in the archive, without a leading slash
     * @param mode permissions
     * @param source the file that is copied, links followed; empty for a folder or for text
     * @param text the content if there is no source; empty for a folder
     */
    record ContextEntry(String path, int mode, Optional<Path> source, Optional<String> text) {
        static ContextEntry file(String path, Path source) {
            return new ContextEntry(
                    path, Files.isExecutable(source) ? PROGRAM : FILE, Optional.of(source), Optional.empty());
        }

        static ContextEntry text(String path, String text) {
            return new ContextEntry(path, FILE, Optional.empty(), Optional.of(text));
        }

        static ContextEntry folder(String path, int mode) {
            return new ContextEntry(path + "/", mode, Optional.empty(), Optional.empty());
        }
    }

    private final DockerDaemon daemon;
    private final Path cache;
    private final ClusterProgress progress;

    /**
     * A builder.
     *
     * @param cache where Kafka's jars are remembered, and archives are made
     * @param progress hears each step
     */
    public ImageBuilder(DockerDaemon daemon, Path cache, ClusterProgress progress) {
        this.daemon = daemon;
        this.cache = cache;
        this.progress = progress;
    }

    /**
     * Builds all that a run on each of these targets needs.
     *
     * @param base an image that has {@code java}, {@code sh} and {@code cat} on its path; empty to make one
     * @param toxiproxy a {@code toxiproxy-server} program for Linux to make an image of, too
     * @param fresh whether to make the Java runtime again although there is one
     * @return the names of the images, in the order in which they were built
     * @throws ClusterException if one can't be built
     */
    public List<String> build(List<JvmTarget> targets, Optional<String> base, Optional<Path> toxiproxy, boolean fresh) {
        List<String> names = new ArrayList<>();
        String under = base.orElseGet(() -> java(fresh, names));
        targets.forEach(target -> names.add(nodes(target, under)));
        names.add(links(under));
        toxiproxy.ifPresent(program -> names.add(build(
                Images.LOCAL_TOXIPROXY,
                "toxiproxy",
                under,
                "COPY toxiproxy /toxiproxy\nENTRYPOINT [\"/toxiproxy\"]",
                List.of(ContextEntry.file("toxiproxy", program)))));
        return names;
    }

    private String nodes(JvmTarget target, String under) {
        progress.step("looking for the jars of " + target);
        List<ContextEntry> content = new ArrayList<>();
        target.jars(cache, progress).forEach(jar -> content.add(ContextEntry.file("jars/" + jar.getFileName(), jar)));
        String steps = "COPY jars/ " + target.image().jars() + "/";
        Optional<Path> classes = ClassDataArchive.classList(target, cache, progress);
        if (classes.isPresent()) {
            content.add(ContextEntry.file("classes", classes.get()));
            steps += "\nCOPY classes " + CLASS_LIST + "\nRUN "
                    + archiveClasses(jarsIn(target.image().jars()));
        }
        if (!target.aloneInContainer().isEmpty()) {
            String command = "exec java " + String.join(" ", target.server().jvmOptions(ALONE_HEAP_MB))
                    + " -XX:SharedArchiveFile=" + CLASS_DATA + " -cp "
                    + jarsIn(target.image().jars()) + " " + target.server().mainClass() + " "
                    + String.join(" ", target.aloneInContainer()) + " \"$@\"";
            steps += "\nEXPOSE 9092\nENTRYPOINT "
                    + JsonMapper.shared().writeValueAsString(List.of("/bin/sh", "-c", command, target.family()));
        }
        return build(target.image().local(), target.family(), under, steps, content);
    }

    private String links(String under) {
        String classPath = "'" + EngineContainer.CLASS_PATH + "'";
        String steps =
                "COPY lib/ /opt/sunder/lib/\nRUN java -XX:DumpLoadedClassList=" + CLASS_LIST + " -cp " + classPath + " "
                        + EngineMain.class.getName() + " " + EngineMain.WARM_UP + " && " + archiveClasses(classPath);
        return build(Images.LINKS, "links", under, steps, ownClasses());
    }

    /** Only ever a help: an image without the archive works all the same. */
    private static String archiveClasses(String classPath) {
        return "java -Xshare:dump -XX:SharedClassListFile=" + CLASS_LIST + " -XX:SharedArchiveFile=" + CLASS_DATA
                + " -cp " + classPath + " >/dev/null 2>&1 || true";
    }

    /** A word for a shell: the jars of a folder in the order of their names, each followed by a colon. */
    static String jarsIn(String folder) {
        return "\"$(printf '%s:' " + folder + "/*.jar)\"";
    }

    private String java(boolean fresh, List<String> names) {
        String name = "sunder/java:" + System.getProperty("java.version").replaceAll("[^A-Za-z0-9_.-]", "-");
        if (!fresh && new ImageFinder(daemon, progress).isPresent(name)) {
            return name;
        }
        progress.step("making a Java runtime with jlink");
        inFolder(folder -> build(
                name,
                "java",
                "scratch",
                "COPY rootfs/ /\nENV PATH=" + PATH + " LANG=C.UTF-8",
                JavaRuntime.make(folder)));
        names.add(name);
        return name;
    }

    /** Everything that the harness itself runs with, bar what only its tests need. */
    private static List<ContextEntry> ownClasses() {
        List<ContextEntry> entries = new ArrayList<>();
        int number = 0;
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(element);
            if (Files.isDirectory(path) && !path.endsWith("test-classes")) {
                addTree(entries, path, "lib/classes-" + number++);
            } else if (Files.isRegularFile(path)) {
                entries.add(ContextEntry.file("lib/" + path.getFileName(), path));
            }
        }
        return entries;
    }

    private static void addTree(List<ContextEntry> entries, Path root, String prefix) {
        try (var files = Files.walk(root)) {
            files.filter(Files::isRegularFile)
                    .sorted()
                    .forEach(file -> entries.add(ContextEntry.file(prefix + "/" + root.relativize(file), file)));
        } catch (IOException e) {
            throw new ClusterException(root + " can't be read: " + IoReason.of(e), e);
        }
    }

    private String build(String name, String purpose, String base, String step, List<ContextEntry> content) {
        progress.step("building " + name);
        String dockerfile = "FROM " + base + "\n" + step + "\nLABEL " + Images.PURPOSE + "=" + purpose + "\n";
        List<ContextEntry> entries = new ArrayList<>(content);
        entries.add(ContextEntry.text("Dockerfile", dockerfile));
        inFolder(folder -> {
            Path archive = folder.resolve("context.tar");
            writeContext(entries, archive);
            try (InputStream in = Files.newInputStream(archive)) {
                return daemon.client()
                        .buildImageCmd(in)
                        .withTags(Set.of(name))
                        .withRemove(true)
                        .withNetworkMode("none")
                        .exec(new BuildImageResultCallback())
                        .awaitImageId();
            } catch (DockerException e) {
                throw daemon.refused("build " + name, e);
            } catch (DockerClientException e) {
                throw new ClusterException("Docker can't build " + name + ": " + e.getMessage(), e);
            }
        });
        return name;
    }

    /** Work that needs a folder for a while. */
    private interface FolderWork {
        String in(Path folder) throws IOException;
    }

    private String inFolder(FolderWork work) {
        try {
            Files.createDirectories(cache);
            Path folder = Files.createTempDirectory(cache, "image-");
            try {
                return work.in(folder);
            } finally {
                DirectoryTree.delete(folder);
            }
        } catch (IOException e) {
            throw new ClusterException(
                    "an image can't be prepared in " + cache + ": " + IoReason.of(e) + "; free space there", e);
        }
    }

    /** Writes what an image is built from, as the tar archive that the daemon takes; a path that occurs twice is written once. All files have the same time, for a stable cache. */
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
        byte[] text = entry.text().orElse("").getBytes(StandardCharsets.UTF_8);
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
