package io.sunder.harness.cli.option;

import io.sunder.harness.cluster.incident.BrokerLogFiles;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.Ownership;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/**
 * Writes a command's output to a regular file (replaced atomically), a device, a pipe, or standard output ({@code -}).
 */
public final class OutputFile {
    public static final Path STANDARD = Path.of("-");

    private static final Pattern LOG_NAME = Pattern.compile(".*\\.log");

    private OutputFile() {}

    /**
     * Writes text, compressed according to the file's extension ({@code .gz}, {@code .zst}).
     *
     * @throws HistoryException if the file cannot be written; its previous content is kept
     */
    public static void write(Path file, IOConsumer<Writer> content) {
        deliver(file, out -> {
            OutputStream compressed =
                    file.equals(STANDARD) ? out : Compression.of(file).compress(out);
            Writer text = new OutputStreamWriter(compressed, StandardCharsets.UTF_8);
            content.accept(text);
            text.close(); // writes the compressor's trailer
        });
    }

    /**
     * Throws a {@link UsageException} if {@link Ownership} protects an output, or if it has what the command could only
     * read. The latter stops {@code import -o *.log}, in which the shell makes the first log the output.
     *
     * @param inputs the files that the command reads; the traces beside them count too
     * @param written the kinds of file that the command can write
     */
    public static void requireReplaceable(Path file, Collection<Path> inputs, Set<FileKind> written) {
        if (file.equals(STANDARD)) {
            return;
        }
        Stream<Path> traces = inputs.stream()
                .flatMap(input -> TraceFile.names(String.valueOf(input.getFileName())).stream()
                        .map(input::resolveSibling));
        Ownership.requireOutput(file, Stream.concat(inputs.stream(), traces).toList());
        if (Files.isRegularFile(file) && file.toFile().length() > 0) {
            FileKind kind = FileKind.of(() -> HistorySource.of(file));
            boolean isEvidence = kind == FileKind.UNKNOWN
                    ? LOG_NAME.matcher(file.toString()).matches() || BrokerLogFiles.isLog(HistorySource.of(file))
                    : !written.contains(kind);
            if (isEvidence) {
                throw new UsageException(file + " has a log, a history or an archive, which the output would replace;"
                        + " choose another file with -o, or delete this one first");
            }
        }
    }

    /** Throws a {@link UsageException} if the name of a file that will hold JSON Lines promises another format. */
    public static void requireJsonLinesName(Path file) {
        ExportFormat named = ExportFormat.of(file);
        if (named != ExportFormat.JSONL) {
            throw new UsageException(file + ": this command writes JSON Lines, not " + named
                    + "; name a .jsonl file, and convert it with 'sunder export'");
        }
    }

    /** Copies a finished file to the destination, with the same guarantees as {@link #write}. */
    public static void copy(Path finished, Path file) {
        deliver(file, out -> Files.copy(finished, out));
    }

    private static void deliver(Path file, IOConsumer<OutputStream> content) {
        try {
            if (file.equals(STANDARD)) {
                OutputStream out = StandardOutput.stream();
                content.accept(out);
                out.flush();
            } else if (Files.isDirectory(file)) {
                throw new IOException("it is a directory");
            } else if (Files.exists(file) && !Files.isRegularFile(file)) {
                writeTo(file, content);
            } else {
                // replaces the target of a symbolic link, not the link
                replace(Files.exists(file) ? file.toRealPath() : file, content);
            }
        } catch (StandardOutput.LostException e) {
            return; // reported by StandardOutput when the command exits
        } catch (IOException e) {
            throw new HistoryException(file, 0, "cannot be written: " + IoReason.of(e));
        }
    }

    private static void writeTo(Path file, IOConsumer<OutputStream> content) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file, StandardOpenOption.WRITE))) {
            content.accept(out);
        }
    }

    private static void replace(Path file, IOConsumer<OutputStream> content) throws IOException {
        Path temporary = temporary(file);
        try {
            writeTo(temporary, content);
            Files.move(temporary, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Creates a temporary file beside the destination, without overwriting an existing file. */
    private static Path temporary(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            throw new IOException("there is no directory " + directory);
        }
        int others = 0;
        while (true) {
            try {
                return Files.createFile(
                        file.resolveSibling(file.getFileName() + ".unfinished" + (others == 0 ? "" : others)));
            } catch (FileAlreadyExistsException e) {
                others++;
            }
        }
    }
}
