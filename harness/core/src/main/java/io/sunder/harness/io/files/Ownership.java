package io.sunder.harness.io.files;

import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which files a command may replace or delete: those that Sunder has made, and the one that the user names as
 * the output. Inputs and the evidence of stored runs are never among them. Each refusal is a {@link UsageException},
 * and precedes any change.
 */
public final class Ownership {
    /** The file that proves which command a result folder belongs to. Some CI services omit hidden files. */
    public static final String MARKER = "sunder-folder.txt";

    private static final String FORMAT = "sunder-folder/1 ";
    private static final String OTHER_FOLDER = "; choose another directory with --folder";
    private static final String OTHER_FILE = "; choose another file with -o";
    private static final int MAX_EXAMINED_BYTES = 1 << 24;

    /** A run has at least three of these files. One or two of them may be a user's. */
    private static final List<String> RUN_FILES =
            List.of("history.jsonl.zst", "sunder.log", "scenario.yaml", "schedule.yaml", "verdict.json", ".seal");

    /** The entries of a run that cannot be generated again, in contrast to its report and a user's exports. */
    private static final Pattern EVIDENCE = Pattern.compile(
            "(?i)(history|trace)\\.jsonl\\.zst|(log-lines|appended)\\.jsonl|.*\\.(json|yaml|log|bin|exec|url|seal)");

    private Ownership() {}

    /**
     * Makes a folder the command's own, and creates it if necessary. Entries that the command never writes may belong
     * to anyone.
     *
     * @param inputs the files and directories that the command reads; they need not exist
     * @throws UsageException if the command could replace or delete an input, or an entry that it has not made
     * @throws RunException if the folder cannot be read or written
     */
    public static void claim(Path folder, FolderKind kind, Collection<Path> inputs) {
        RunException.wrapIo(folder + " cannot be used", () -> {
            List<Path> entries = entries(folder);
            for (Path entry : entries.stream().filter(kind::writes).toList()) {
                for (Path input : inputs) {
                    if (Files.exists(input) && resolved(input).startsWith(resolved(entry))) {
                        throw new UsageException(input + " is an input, and the results in " + folder
                                + " may replace it" + OTHER_FOLDER);
                    }
                }
            }
            Optional<FolderKind> owner = owner(folder);
            if (!owner.equals(Optional.of(kind))) {
                for (Path entry : entries) {
                    if (entry.endsWith(MARKER) ? owner.isEmpty() : kind.writes(entry) && !isTrend(entry)) {
                        throw new UsageException(
                                owner.map(other -> folder + " was written by 'sunder " + other.command + "'")
                                                .orElse(entry + " would be replaced, but 'sunder " + kind.command
                                                        + "' has not written it")
                                        + OTHER_FOLDER);
                    }
                }
            }
            if (!owner.equals(Optional.of(kind)) || !Files.exists(folder.resolve(MARKER))) {
                Files.createDirectories(folder);
                AtomicFile.write(folder.resolve(MARKER), FORMAT + kind.command + "\n");
            }
        });
    }

    /** {@linkplain #claim Claims} a folder, and deletes what the command has written there. */
    public static void clear(Path folder, FolderKind kind) throws IOException {
        claim(folder, kind, List.of());
        for (Path entry : entries(folder)) {
            if (kind.writes(entry) && !entry.endsWith(MARKER)) {
                DirectoryTree.delete(entry);
            }
        }
    }

    /** A nightly job continues its trend by copying that file into a new folder. */
    private static boolean isTrend(Path entry) throws IOException {
        return entry.endsWith("nights.json") && contains(entry, "\\A\\{\"earlier\":\\[.*],\"own\":\\[");
    }

    private static Optional<FolderKind> owner(Path folder) throws IOException {
        Path marker = folder.resolve(MARKER);
        for (FolderKind kind : FolderKind.values()) {
            if (Files.exists(marker, LinkOption.NOFOLLOW_LINKS)
                    ? contains(marker, "\\A" + FORMAT + kind.command + "\\s*\\z")
                    : kind.isRecognizedIn(folder)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /**
     * Checks a file that the user has named as the output. Links are followed.
     *
     * @param inputs the files that the command reads, apart from its standard input; they need not exist
     * @throws UsageException if it is an input, or belongs to the evidence of a run or to the results of a job
     */
    public static void requireOutput(Path output, Collection<Path> inputs) {
        if (Files.exists(output) && !Files.isRegularFile(output)) {
            return; // Writing to a device or a pipe replaces nothing.
        }
        RunException.wrapIo(output + " cannot be used", () -> {
            for (Path input : Stream.concat(inputs.stream(), Stream.of(Path.of("/dev/stdin")))
                    .toList()) {
                if (Files.exists(output) && Files.exists(input) && Files.isSameFile(input, output)) {
                    throw new UsageException(output + " is an input of this command" + OTHER_FILE);
                }
            }
            Path file = resolved(output);
            for (Path entry = file; entry.getParent() != null; entry = entry.getParent()) {
                Path directory = entry.resolveSibling("");
                if (isRun(directory)) {
                    boolean isEvidence = entry.equals(file)
                            ? EVIDENCE.matcher(String.valueOf(file.getFileName()))
                                    .matches()
                            : Files.exists(file);
                    if (isEvidence) {
                        throw new UsageException(output + " is evidence of the run " + directory + OTHER_FILE);
                    }
                    return;
                }
            }
            if (Files.exists(file)
                    && owner(file.resolveSibling(""))
                            .filter(kind -> kind.writes(file) || file.endsWith(MARKER))
                            .isPresent()) {
                throw new UsageException(output + " belongs to the results in its directory" + OTHER_FILE);
            }
        });
    }

    /**
     * Checks a file whose name the command has chosen.
     *
     * @param signature a regular expression for a part of the content that only Sunder writes
     * @param advice what the user can do, such as "name another file with -o"
     * @throws UsageException if the file exists, and Sunder has not written it
     */
    public static void requireOwn(Path file, String signature, String advice) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && !RunException.wrapIo(file + " cannot be read", () -> contains(file, signature))) {
            throw new UsageException(file + " would be replaced, but Sunder has not written it; " + advice);
        }
    }

    /** Returns whether a directory is that of a run, whatever its name. */
    public static boolean isRun(Path directory) {
        return RUN_FILES.stream().map(directory::resolve).filter(Files::exists).count() >= 3;
    }

    /** Resolves the links in a path whose last elements may not exist. */
    private static Path resolved(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        return Files.exists(absolute) || absolute.getParent() == null
                ? absolute.toRealPath()
                : resolved(absolute.resolveSibling("")).resolve(absolute.getFileName());
    }

    static List<Path> entries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    static boolean contains(Path file, String pattern) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Pattern.compile(pattern)
                    .matcher(new String(in.readNBytes(MAX_EXAMINED_BYTES), StandardCharsets.ISO_8859_1))
                    .find();
        }
    }
}
