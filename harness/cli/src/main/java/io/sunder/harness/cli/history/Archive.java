package io.sunder.harness.cli.history;

import io.sunder.histories.convert.FileKind;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.IOUtils;

/**
 * Unpacks a zip file, or a tar file that may be compressed with gzip or zstd. The archive is not trusted: only regular
 * files are created, only below the given directory, and only up to a limit. It must be complete, because a missing
 * entry could be a run that failed.
 */
final class Archive {
    private static final int MAX_FILES = 200_000;
    private static final int MAX_PADDING_BYTES = 4 << 20;
    private static final long MAX_EXPANSION = 200;
    private static final long ALWAYS_ALLOWED_BYTES = 256L << 20;

    private final Path directory;
    private long bytesLeft;
    private int files;

    private Archive(Path directory, long maxBytes) {
        this.directory = directory;
        this.bytesLeft = maxBytes;
    }

    /** Unpacks an archive into an empty directory, or throws if it is damaged, unsafe or too large. */
    static void unpack(Path file, FileKind kind, Path directory) throws IOException {
        Archive archive = new Archive(directory, Math.max(ALWAYS_ALLOWED_BYTES, MAX_EXPANSION * Files.size(file)));
        if (kind == FileKind.ZIP) {
            archive.zip(file);
        } else {
            archive.tar(HistorySource.of(file).content());
        }
    }

    private void zip(Path file) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(file).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    boolean written = !entry.isDirectory() && !entry.isUnixSymlink() && write(entry.getName(), in);
                    if (written && in.getChecksum().getValue() != entry.getCrc()) {
                        throw new IOException("the checksum of " + entry.getName() + " is wrong");
                    }
                }
            }
        }
    }

    private void tar(HistorySource.Content content) throws IOException {
        try (Tar tar = new Tar(content.bytes())) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isCheckSumOK()) {
                    throw new IOException("the header of " + entry.getName() + " is damaged");
                } else if (!entry.isDirectory() && !entry.isSymbolicLink() && !entry.isLink()) {
                    write(entry.getName(), tar);
                }
            }
            // This also reads the checksum of the compressed data.
            byte[] padding = content.bytes().readNBytes(MAX_PADDING_BYTES);
            if (padding.length == MAX_PADDING_BYTES || !Arrays.equals(padding, new byte[padding.length])) {
                throw new IOException("it has data after its end, such as another archive");
            }
            if (!tar.ended || content.truncation().get().isPresent()) {
                throw new IOException("it is truncated");
            }
        }
    }

    /** Writes a file and returns true, unless it is an index of Kafka, which is preallocated and mostly zeros. */
    private boolean write(String name, InputStream content) throws IOException {
        Path file = resolve(name);
        if (name.endsWith(".index") || name.endsWith(".timeindex")) {
            return false;
        }
        Files.createDirectories(file.resolveSibling(""));
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            bytesLeft -= IOUtils.copyLarge(content, out, 0, bytesLeft + 1);
        }
        if (bytesLeft < 0 || ++files > MAX_FILES) {
            throw new IOException("it expands to more than " + MAX_EXPANSION + " times its size, or has more than "
                    + MAX_FILES + " files; if you trust it, unpack it yourself");
        }
        return true;
    }

    private Path resolve(String name) throws IOException {
        try {
            Path file = directory.resolve(name).normalize();
            if (file.startsWith(directory) && !file.equals(directory)) {
                return file;
            }
            throw new IOException("the entry " + name + " lies outside the archive");
        } catch (InvalidPathException e) {
            throw new IOException("the name of an entry is not valid", e);
        }
    }

    /**
     * Records whether the block of zeros that ends an archive was read. The library treats the end of a truncated input
     * like that block.
     */
    private static final class Tar extends TarArchiveInputStream {
        private boolean ended;

        Tar(InputStream in) {
            super(in, TarConstants.DEFAULT_RCDSIZE); // so that it reads nothing after the end
        }

        @Override
        protected boolean isEOFRecord(byte[] record) {
            ended |= record != null && super.isEOFRecord(record);
            return super.isEOFRecord(record);
        }
    }
}
