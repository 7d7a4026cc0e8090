package io.sunder.harness.runtime.container;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.histories.history.IoReason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.output.CloseShieldOutputStream;

/** Copies files into and out of a container, through the engine's API. */
public record ContainerFiles(DockerDaemon daemon, String container) {
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int READABLE_BY_OTHERS = 044;

    /**
     * Writes small files to a directory, creating it and its parents.
     *
     * @param directory an absolute path in the container
     * @param contents file contents by name; a name that ends in a slash is an empty directory
     */
    void put(String directory, Map<String, byte[]> contents) {
        put(directory, contents, 0644);
    }

    /** Copies local files, given by their names in the container's directory, and makes them executable. */
    void putPrograms(String directory, Map<String, Path> files) {
        Map<String, byte[]> contents = new TreeMap<>();
        files.forEach((name, file) ->
                contents.put(name, ClusterException.wrapIo(file + " cannot be read", () -> Files.readAllBytes(file))));
        put(directory, contents, 0755);
    }

    private void put(String directory, Map<String, byte[]> contents, int fileMode) {
        putArchive(tar -> {
            for (Map.Entry<String, byte[]> file : contents.entrySet()) {
                TarArchiveEntry entry = new TarArchiveEntry(directory.substring(1) + "/" + file.getKey());
                entry.setMode(file.getKey().endsWith("/") ? 0777 : fileMode);
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        });
    }

    /** Unpacks the entries that {@code content} writes into the root directory. They need not fit in memory. */
    public void putArchive(IOConsumer<TarArchiveOutputStream> content) {
        try (FileChannel archive = FileChannel.open(
                Files.createTempFile("sunder-", ".tar"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            OutputStream out =
                    new BufferedOutputStream(CloseShieldOutputStream.wrap(Channels.newOutputStream(archive)));
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name())) {
                tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                content.accept(tar);
            }
            InputStream in = Channels.newInputStream(archive.position(0));
            daemon.call(
                    "copy files into container " + container,
                    docker -> docker.copyArchiveToContainerCmd(container)
                            .withRemotePath("/")
                            .withTarInputStream(in));
        } catch (IOException e) {
            throw new ClusterException(
                    "files for container " + container + " cannot be archived: " + IoReason.of(e), e);
        }
    }

    /** Copies the contents of a local directory into a directory of the container. */
    void putTree(Path source, String directory) {
        daemon.call(
                "copy " + source + " into container " + container,
                docker -> docker.copyArchiveToContainerCmd(container)
                        .withHostResource(source.toString())
                        .withDirChildrenOnly(true)
                        .withRemotePath(directory));
    }

    /** Returns the content of a small file; empty if the file does not exist. */
    Optional<byte[]> read(String file) {
        Optional<InputStream> archive = daemon.callIfExists(
                "copy " + file + " out of container " + container,
                docker -> docker.copyArchiveFromContainerCmd(container, file));
        if (archive.isEmpty()) {
            return Optional.empty();
        }
        try (TarArchiveInputStream tar = new TarArchiveInputStream(archive.get(), StandardCharsets.UTF_8.name())) {
            return tar.getNextEntry() == null ? Optional.empty() : Optional.of(tar.readAllBytes());
        } catch (IOException e) {
            throw new ClusterException(file + " of container " + container + " cannot be read: " + IoReason.of(e), e);
        }
    }

    /**
     * Copies the contents of a container directory, given by its absolute path, over the files in a local one. Symbolic
     * links that lead out of it are omitted.
     */
    public void fetch(String directory, Path target) {
        try (InputStream in = daemon.call(
                        "copy " + directory + " out of container " + container,
                        docker -> docker.copyArchiveFromContainerCmd(container, directory));
                TarArchiveInputStream tar = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name())) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path file = localPath(entry.getName(), target);
                if (entry.isDirectory()) {
                    FileUtils.forceMkdir(file.toFile()); // it may be a link to a directory
                } else if (entry.isLink()) {
                    Files.copy(localPath(entry.getLinkName(), target), file, StandardCopyOption.REPLACE_EXISTING);
                } else if (entry.isSymbolicLink()) {
                    Path link = Path.of(directory).resolve(target.relativize(file));
                    Path referent = link.resolveSibling(entry.getLinkName()).normalize();
                    if (referent.startsWith(directory) && Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
                        Files.createSymbolicLink(
                                file,
                                Path.of(".").resolve(link.resolveSibling("").relativize(referent)));
                    }
                } else if (entry.isFile()) {
                    FileUtils.forceMkdirParent(file.toFile());
                    if ((entry.getMode() & READABLE_BY_OTHERS) == 0) {
                        AtomicFile.writePrivately(file, "");
                    }
                    writeSparse(tar, file);
                }
            }
        } catch (IOException e) {
            throw ClusterException.ofIo(
                    directory + " of container " + container + " cannot be copied to " + target,
                    e,
                    "free disk space there");
        }
    }

    /** The first element of a name in the archive is the directory itself. */
    private static Path localPath(String name, Path target) throws IOException {
        Path file = target.resolve(name.substring(name.indexOf('/') + 1)).normalize();
        if (!file.startsWith(target)) {
            throw new IOException(name + " is outside the directory");
        }
        return file;
    }

    /** Writes a sparse file by skipping zero blocks. Kafka's index files have 10 MB each but are almost empty. */
    private static void writeSparse(InputStream in, Path file) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(0);
            byte[] block = new byte[BLOCK_BYTES];
            byte[] zeros = new byte[BLOCK_BYTES];
            for (int read = in.readNBytes(block, 0, BLOCK_BYTES);
                    read > 0;
                    read = in.readNBytes(block, 0, BLOCK_BYTES)) {
                if (Arrays.equals(block, 0, read, zeros, 0, read)) {
                    out.seek(out.getFilePointer() + read);
                } else {
                    out.write(block, 0, read);
                }
            }
            out.setLength(out.getFilePointer());
        }
    }
}
