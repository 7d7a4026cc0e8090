package io.sunder.extension.simulation.runtime;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.container.ShellContainer;
import io.sunder.simulator.RewriteCache;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.IOUtils;
import org.slf4j.LoggerFactory;

/**
 * Gives a container copies of local files, at their own paths. A jar comes from a volume, where it is named by its
 * checksum, so an engine receives it only once. It gets that name by a rename when it is complete, so containers can
 * share the volume and be killed at any time. {@link RewriteCache} deletes the files there that are no longer used.
 */
final class FileMirror {
    /** Where the container must mount the volume. */
    static final String CACHE = "/var/cache/sunder";

    /** Smaller jars include the agent of applications, whose checksum changes whenever it is written. */
    private static final long MIN_CACHED_BYTES = 4096;

    /** Keeps a scenario in a home directory from filling the engine's disk. */
    private static final long MAX_INPUT_BYTES = 2L << 30;

    private final ShellContainer container;
    private final Map<Path, State> sent = new HashMap<>();

    private record State(boolean directory, long bytes, FileTime modified) {}

    FileMirror(ShellContainer container) {
        this.container = container;
    }

    /** Copies what has changed in some files and directories since the last call, and deletes what no longer exists. */
    void update(List<Path> inputs, Predicate<Path> skipped) {
        List<Path> deleted = sent.keySet().stream().filter(Files::notExists).toList();
        for (Path path : deleted) {
            container.require("rm -rf " + quoted(path.toString()));
            sent.remove(path);
        }
        ClusterException.wrapIo("the inputs of the simulation cannot be copied to its container", () -> {
            Map<Path, State> changed = new TreeMap<>();
            for (Path input : inputs) {
                list(input, skipped, changed);
            }
            changed.entrySet().removeAll(sent.entrySet());
            if (!changed.isEmpty()) {
                send(changed);
                sent.putAll(changed);
            }
        });
    }

    private static void list(Path input, Predicate<Path> skipped, Map<Path, State> found) throws IOException {
        Set<FileVisitOption> options = Set.of(FileVisitOption.FOLLOW_LINKS);
        Files.walkFileTree(input.toAbsolutePath().normalize(), options, Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            private long bytes;

            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                return skipped.test(directory) ? FileVisitResult.SKIP_SUBTREE : visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                bytes += attributes.size();
                if (bytes > MAX_INPUT_BYTES) {
                    throw new IOException(input + " has more than 2 GiB; give the application a smaller 'directory'");
                }
                if (attributes.isDirectory() || attributes.isRegularFile()) {
                    found.put(
                            file,
                            new State(attributes.isDirectory(), attributes.size(), attributes.lastModifiedTime()));
                }
                return FileVisitResult.CONTINUE;
            }

            // A local worker could not read this file either, or it is a cycle of links.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void send(Map<Path, State> files) throws IOException {
        Set<String> cached =
                new HashSet<>(container.require("ls " + CACHE).lines().toList());
        String draft = "." + UUID.randomUUID() + ".unfinished";
        List<String> script = new ArrayList<>(List.of("cd " + CACHE));
        List<String> touch = new ArrayList<>(List.of("touch", "-c", "."));
        container.files().putArchive(tar -> {
            for (Map.Entry<Path, State> entry : files.entrySet()) {
                Path file = entry.getKey();
                if (entry.getValue().directory()) {
                    tar.putArchiveEntry(new TarArchiveEntry(file + "/"));
                    tar.closeArchiveEntry();
                } else if (file.toString().endsWith(".jar") && entry.getValue().bytes() >= MIN_CACHED_BYTES) {
                    String name = RewriteCache.checksum(file) + "-" + file.getFileName();
                    if (cached.add(name)) {
                        addFile(tar, file, CACHE + "/" + name + draft);
                        requireUnchanged(file, name);
                        script.add("sync %1$s && mv -f %1$s %2$s".formatted(quoted(name + draft), quoted(name)));
                    }
                    touch.add(name);
                    if (files.containsKey(file.getParent()) || sent.containsKey(file.getParent())) {
                        // An application may write to its directory, and must not reach the volume through a link.
                        script.add("rm -f %2$s && cp %1$s %2$s".formatted(quoted(name), quoted(file.toString())));
                    } else {
                        addLink(tar, file, CACHE + "/" + name);
                    }
                } else {
                    addFile(tar, file, file.toString());
                }
            }
        });
        script.add(ShellContainer.quoted(touch));
        container.require(String.join(" && ", script));
    }

    /** A build may be writing the jar, and the volume must never have other content under a checksum. */
    private static void requireUnchanged(Path jar, String name) throws IOException {
        if (!name.startsWith(RewriteCache.checksum(jar))) {
            throw new IOException(jar + " has changed during the copy");
        }
    }

    private static void addFile(TarArchiveOutputStream tar, Path file, String name) throws IOException {
        try (FileChannel content = FileChannel.open(file)) {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setMode(Files.isExecutable(file) ? 0755 : 0644);
            entry.setSize(content.size());
            tar.putArchiveEntry(entry);
            IOUtils.copyLarge(Channels.newInputStream(content), tar, 0, entry.getSize());
            tar.closeArchiveEntry();
        } catch (NoSuchFileException | AccessDeniedException e) {
            LoggerFactory.getLogger(FileMirror.class).debug("a local worker could not read {} either", file, e);
        }
    }

    private static void addLink(TarArchiveOutputStream tar, Path link, String target) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(link.toString(), TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }

    private static String quoted(String word) {
        return ShellContainer.quoted(List.of(word));
    }
}
