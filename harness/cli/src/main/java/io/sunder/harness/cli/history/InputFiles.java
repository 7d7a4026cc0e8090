package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Printable;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.CloseShieldInputStream;

/**
 * Finds the files that one argument names. A directory or an archive stands for the runs and other evidence in it.
 * A path may continue into an archive, as in {@code nightly.zip/stale-az/20270105T061500.000Z}.
 */
final class InputFiles {
    private static final int MAX_LISTED = 20;

    /**
     * A file that was found. It is a {@link HistoryInput} by itself only if it is a history.
     *
     * @param test the directory of the ducktape test that wrote it; only the logs of one test belong together
     */
    record InputFile(FileKind kind, HistoryInput input, Optional<Path> test) {}

    private final List<InputFile> found = new ArrayList<>();
    private Path origin;
    private boolean temporary;
    private boolean streamed;

    private InputFiles(Path argument) {
        origin = argument;
    }

    /** Returns at least one file. If the argument cannot be read, the source of that file throws the error. */
    static List<InputFile> of(Path argument, StoreOption store) {
        InputFiles files = new InputFiles(argument);
        try {
            files.add(argument, store);
        } catch (IOException | UncheckedIOException e) {
            String reason = IoReason.of(
                    e instanceof UncheckedIOException io ? Objects.requireNonNull(io.getCause()) : (IOException) e);
            files.found.clear();
            files.refuse(argument, "cannot be read: " + Printable.line(reason), Optional.empty());
        }
        return files.found;
    }

    private void refuse(Path file, String reason, Optional<Path> test) {
        Supplier<HistorySource> failure = () -> {
            throw new HistoryException(file, 0, reason);
        };
        found.add(new InputFile(
                FileKind.UNKNOWN, new HistoryInput(file, List.of(file), Optional.empty(), failure, false), test));
    }

    /**
     * Returns the one file that an argument names, whatever it contains: a path, a pipe, standard input, an archive's
     * entry, or an archive of one file. The source can be read repeatedly.
     */
    static HistorySource one(Path argument) {
        Path existing = existingPart(argument);
        HistorySource file = inFile(StoreOption.source(argument.equals(OutputFile.STANDARD) ? argument : existing));
        FileKind kind = FileKind.of(() -> file);
        if (!kind.isArchive()) {
            return existing.equals(argument) ? file : StoreOption.source(argument);
        }
        try {
            Path directory = temporaryDirectory();
            Archive.unpack(file.file().orElseThrow(), kind, directory);
            Path entry = directory.resolve(existing.relativize(argument));
            if (Files.isDirectory(entry)) {
                try (Stream<Path> all = Files.walk(entry)) {
                    List<Path> files = DirectoryFiles.evidence(
                            entry, all.filter(Files::isRegularFile).sorted().toList());
                    if (files.size() != 1) {
                        throw new HistoryException(
                                argument,
                                0,
                                "is an archive of " + files.size() + " files; name one, as in "
                                        + existing.resolve("FILE") + ", or save a spreadsheet as text");
                    }
                    entry = files.get(0);
                }
            }
            return HistorySource.of(entry).named(argument.toString(), String.valueOf(entry.getFileName()));
        } catch (IOException e) {
            throw file.unreadable(0, e);
        }
    }

    /** Returns the archive into which a path continues, or else the path. */
    static Path existingPart(Path file) {
        return Stream.iterate(file, Objects::nonNull, Path::getParent)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(file);
    }

    /** Returns a source that has a file, and copies a stream for that. */
    static HistorySource inFile(HistorySource source) {
        return source.file().isPresent()
                ? source
                : RunException.wrapIo(
                        source.where() + " cannot be copied",
                        () -> source.copiedTo(temporaryDirectory().resolve("history")));
    }

    /** Creates a directory that is deleted when the process exits. */
    static Path temporaryDirectory() throws IOException {
        Path directory = Files.createTempDirectory("sunder-input");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Uncheck.run(() -> DirectoryTree.delete(directory))));
        return directory;
    }

    private void add(Path argument, StoreOption store) throws IOException {
        // The other files of a run are its products. Any other directory stands for all that it has.
        RunDirectory run = RunDirectory.of(argument);
        boolean searched = Files.isDirectory(argument) && !(Files.exists(run.log()) && Files.exists(run.history()));
        Path file = searched ? argument : store.history(argument.toString());
        if (!file.equals(argument)) {
            boolean usual = store.directory.equals(new StoreOption().directory);
            String storeOption = usual ? "" : " --store " + NextCommands.word(store.directory);
            add(FileKind.HISTORY, HistorySource.of(file), NextCommands.word(argument) + storeOption);
        } else if (file.equals(OutputFile.STANDARD)) {
            addStream(HistorySource.standardInput(System.in), System.in);
        } else if (Files.isDirectory(file)) {
            addDirectory(file, file);
        } else if (HistorySource.of(file).file().isEmpty()) {
            addStream(HistorySource.of(file), new FileInputStream(file.toFile()));
        } else {
            Path existing = existingPart(file);
            FileKind kind = FileKind.of(() -> HistorySource.of(existing));
            if (kind.isArchive()) {
                origin = existing;
                addDirectory(unpack(existing, kind).resolve(existing.relativize(file)), file);
            } else {
                add(existing.equals(file) ? kind : FileKind.UNKNOWN, HistorySource.of(file), NextCommands.word(file));
            }
        }
    }

    private void add(FileKind kind, HistorySource source, String words) {
        add(kind, source, words, Optional.empty());
    }

    private void add(FileKind kind, HistorySource source, String words, Optional<Path> test) {
        Optional<String> arguments = Optional.of(words).filter(any -> !streamed);
        List<Path> files =
                Stream.concat(Stream.of(origin), source.file().stream()).toList();
        found.add(new InputFile(
                kind, new HistoryInput(origin, files, arguments, () -> source, temporary || streamed), test));
    }

    /** Buffers only the start of a stream, because a history can have any size. */
    private void addStream(HistorySource names, InputStream stream) throws IOException {
        streamed = true;
        InputStream in = new BufferedInputStream(stream);
        in.mark(Integer.MAX_VALUE);
        Supplier<HistorySource> fromStart = () -> {
            Uncheck.run(in::reset);
            return HistorySource.of(names.where(), names.name(), CloseShieldInputStream.wrap(in));
        };
        FileKind kind = FileKind.of(fromStart);
        HistorySource source = fromStart.get();
        in.mark(0);
        if (kind.isArchive()) {
            addDirectory(unpack(inFile(source).file().orElseThrow(), kind), origin);
        } else {
            add(kind, source, "");
        }
    }

    private Path unpack(Path archive, FileKind kind) throws IOException {
        temporary = true;
        Path directory = temporaryDirectory();
        Archive.unpack(archive, kind, directory);
        return directory;
    }

    /** Adds the content of a directory, which the user knows as {@code shown}. In an archive, it may be one file. */
    private void addDirectory(Path directory, Path shown) throws IOException {
        Path root = directory.toRealPath();
        DirectoryFiles content = new DirectoryFiles(root);
        list(content.unrecognized().stream().map(root::relativize).toList(), shown);
        Map<Path, FileKind> chosen = content.chosen();
        if (chosen.isEmpty()) {
            throw new IOException("it contains no run, history or log");
        }
        boolean oneHistory = chosen.size() == 1
                || (chosen.values().stream().allMatch(FileKind.LOG::equals)
                        && chosen.keySet().stream()
                                        .map(content::testOf)
                                        .distinct()
                                        .count()
                                == 1);
        chosen.forEach((file, kind) -> {
            Path path = shown.resolve(root.relativize(file));
            Optional<Path> test = content.testOf(file).map(real -> shown.resolve(root.relativize(real)));
            if (kind.isArchive()) {
                refuse(path, "is an archive; it is read only if it is an argument of its own", test);
            } else if (kind == FileKind.UNKNOWN
                    && file.toFile().length() == 0
                    && FileKind.mayBeEvidence(HistorySource.of(file))) {
                refuse(path, "is empty", test);
            } else {
                Path alone = content.isOnlyHistoryOfRun(file) ? path.resolveSibling("") : path;
                Path named = oneHistory
                        ? shown
                        : test.filter(any -> kind == FileKind.LOG).orElse(alone);
                String name = String.valueOf(oneHistory ? file.getFileName() : path);
                add(kind, HistorySource.of(file).named(path.toString(), name), NextCommands.word(named), test);
            }
        });
    }

    private static void list(List<Path> unrecognized, Path directory) {
        if (!unrecognized.isEmpty()) {
            System.err.println("sunder: note: " + unrecognized.size() + " file(s) of "
                    + Printable.line(directory.toString()) + " are not recognized, and are not checked:");
            unrecognized.stream()
                    .limit(MAX_LISTED)
                    .forEach(file -> System.err.println("  " + Printable.line(file.toString())));
            if (unrecognized.size() > MAX_LISTED) {
                System.err.println("  and " + (unrecognized.size() - MAX_LISTED) + " more");
            }
        }
    }
}
