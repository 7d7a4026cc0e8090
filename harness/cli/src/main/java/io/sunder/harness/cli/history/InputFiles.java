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
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Printable;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.CloseShieldInputStream;

/**
 * Finds the files that one argument names. A directory or an archive stands for the runs and other evidence in it.
 * A path may continue into an archive, as in {@code nightly.zip/stale-az/20270105T061500.000Z}.
 */
final class InputFiles {
    /** The names of a run's history, by precedence. */
    private static final List<String> HISTORIES =
            List.of("history.jsonl.zst", "history.jsonl.gz", "history.jsonl", "history.edn", "history.edn.gz");

    /** The files that mark a run even if its history is missing, as it is if the cluster did not start. */
    private static final List<String> OTHER_RUN_FILES = List.of("sunder.log", TraceFile.NAME);

    /** The logs of Sunder and Jepsen. The other files in their directories are products of the run. */
    private static final List<String> RUN_LOGS = List.of("sunder.log", "jepsen.log", "results.edn");

    /** A file that was found. It is a {@link HistoryInput} by itself only if it is a history. */
    record InputFile(FileKind kind, HistoryInput input) {}

    private final List<InputFile> found = new ArrayList<>();
    private Path origin;
    private boolean temporary;
    private boolean streamed;

    private InputFiles(Path argument) {
        origin = argument;
    }

    /**
     * Returns at least one file. If the argument cannot be read, the source of that file throws the error.
     *
     * @param everyRun whether a directory without a link to its latest run stands for all its runs, or for the newest
     */
    static List<InputFile> of(Path argument, StoreOption store, boolean everyRun) {
        InputFiles files = new InputFiles(argument);
        try {
            files.add(argument, store, everyRun);
        } catch (IOException | UncheckedIOException e) {
            String reason = IoReason.of(
                    e instanceof UncheckedIOException io ? Objects.requireNonNull(io.getCause()) : (IOException) e);
            files.found.clear();
            files.refuse(argument, "cannot be read: " + Printable.line(reason));
        }
        return files.found;
    }

    private void refuse(Path file, String reason) {
        Supplier<HistorySource> failure = () -> {
            throw new HistoryException(file, 0, reason);
        };
        found.add(new InputFile(
                FileKind.UNKNOWN, new HistoryInput(file, List.of(file), Optional.empty(), failure, false)));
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
                    List<Path> files = evidence(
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

    private void add(Path argument, StoreOption store, boolean everyRun) throws IOException {
        Path latest = store.history(argument.toString());
        boolean collection = Files.isDirectory(argument)
                && !Files.isSymbolicLink(argument.resolve("latest"))
                && !latest.equals(RunDirectory.of(argument).history());
        boolean several = Files.isDirectory(argument)
                && historiesOf(RunDirectory.of(argument)).count() > 1;
        Path file = (everyRun && collection) || several ? argument : latest;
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
        Optional<String> arguments = Optional.of(words).filter(any -> !streamed);
        List<Path> files =
                Stream.concat(Stream.of(origin), source.file().stream()).toList();
        found.add(new InputFile(kind, new HistoryInput(origin, files, arguments, () -> source, temporary || streamed)));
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
        List<Path> files;
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !isSecondName(file, root))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        List<Path> runs = histories(files);
        List<Path> others = evidence(root, files);
        List<Path> chosen = runs.isEmpty()
                ? others
                : Stream.concat(runs.stream(), besideRuns(others)).toList();
        if (chosen.isEmpty()) {
            throw new IOException("it contains no run, history or log");
        }
        List<FileKind> kinds = chosen.stream()
                .map(file -> runs.contains(file) ? FileKind.HISTORY : FileKind.of(() -> HistorySource.of(file)))
                .toList();
        boolean oneHistory = chosen.size() == 1 || kinds.stream().allMatch(FileKind.LOG::equals);
        for (int i = 0; i < chosen.size(); i++) {
            Path file = chosen.get(i);
            Path path = shown.resolve(root.relativize(file));
            if (kinds.get(i).isArchive()) {
                refuse(path, "is an archive; it is read only if it is an argument of its own");
                continue;
            }
            boolean isOnlyHistoryOfRun = runs.contains(file)
                    && historiesOf(RunDirectory.of(file.resolveSibling(""))).count() == 1;
            add(
                    kinds.get(i),
                    HistorySource.of(file)
                            .named(path.toString(), String.valueOf(oneHistory ? file.getFileName() : path)),
                    NextCommands.word(oneHistory ? shown : isOnlyHistoryOfRun ? path.resolveSibling("") : path));
        }
    }

    /** Returns whether a link, such as {@code latest}, leads to a file that the directory has anyway. */
    private static boolean isSecondName(Path file, Path root) {
        Path real = Uncheck.get(file::toRealPath);
        return !real.equals(file) && real.startsWith(root);
    }

    /** Returns the history of each run, even if it is missing. The fault-free twin of a run is a part of that run. */
    private static List<Path> histories(List<Path> files) {
        List<RunDirectory> runs = files.stream()
                .filter(file -> isNamed(file, HISTORIES) || isNamed(file, OTHER_RUN_FILES))
                .map(file -> file.resolveSibling(""))
                .distinct()
                .map(RunDirectory::of)
                .toList();
        return runs.stream()
                .filter(run -> runs.stream().noneMatch(other -> run.path().startsWith(other.faultFree())))
                .flatMap(InputFiles::historiesOf)
                .toList();
    }

    /** A run that has its log has one history, perhaps with copies. Elsewhere, each file may be another history. */
    private static Stream<Path> historiesOf(RunDirectory run) {
        List<Path> present = HISTORIES.stream()
                .map(run.path()::resolve)
                .filter(Files::exists)
                .toList();
        boolean hasLog = RUN_LOGS.stream().map(run.path()::resolve).anyMatch(Files::exists);
        return present.isEmpty() ? Stream.of(run.history()) : present.stream().limit(hasLog ? 1 : present.size());
    }

    /** Returns the recognizable histories, logs and archives that are not a part of a run. */
    private static Stream<Path> besideRuns(List<Path> files) {
        Set<Path> products = files.stream()
                .filter(file -> isNamed(file, RUN_LOGS))
                .map(file -> file.resolveSibling(""))
                .collect(Collectors.toSet());
        return files.stream()
                .filter(file -> !isNamed(file, HISTORIES))
                .filter(file ->
                        Stream.iterate(file, Objects::nonNull, Path::getParent).noneMatch(products::contains))
                .filter(file -> !file.toString().endsWith(".jar"))
                .filter(file -> FileKind.of(() -> HistorySource.of(file)) != FileKind.UNKNOWN);
    }

    private static boolean isNamed(Path file, List<String> names) {
        return names.contains(String.valueOf(file.getFileName()));
    }

    /** Omits hidden files, reports, and the traces of histories. Any other file could be damaged evidence. */
    private static List<Path> evidence(Path root, List<Path> files) {
        Set<Path> traces = files.stream()
                .flatMap(file -> TraceFile.names(String.valueOf(file.getFileName())).stream()
                        .map(file::resolveSibling))
                .collect(Collectors.toSet());
        return files.stream()
                .filter(file -> !traces.contains(file))
                .filter(file -> !root.relativize(file).toString().matches("(.*/)?\\..*|.*\\.html"))
                .toList();
    }
}
