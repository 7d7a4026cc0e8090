package io.sunder.harness.cli.history;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.convert.FileKind;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.trace.TraceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/** Sorts the files below a directory into the histories of its runs, other evidence, and the rest. */
final class DirectoryFiles {
    /** The names of a run's history, by precedence. */
    private static final List<String> HISTORIES =
            List.of("history.jsonl.zst", "history.jsonl.gz", "history.jsonl", "history.edn", "history.edn.gz");

    /**
     * Jepsen's other forms of a history. They cannot be read, but stand for a run that lacks its {@code history.edn}.
     */
    private static final List<String> JEPSEN_HISTORIES = List.of("test.jepsen", "test.fressian");

    /**
     * The logs of Sunder and Jepsen. They mark a run even if its history is missing, as it is if the cluster did not
     * start. The other files in their directories are products of the run.
     */
    private static final List<String> RUN_LOGS = List.of("sunder.log", "jepsen.log", "results.edn");

    /** The JSON Lines that Sunder's jobs write beside their runs. */
    private static final List<String> JOB_FILES = List.of("results.jsonl", "crash-points.jsonl");

    /** The logs that ducktape writes into the directory of each test. */
    private static final List<String> TEST_LOGS = List.of("test_log.info", "test_log.debug");

    private final List<Path> runs;
    private final Set<Path> tests;
    private final Map<Path, FileKind> chosen = new LinkedHashMap<>();
    private final List<Path> unrecognized = new ArrayList<>();

    /** Reads a directory, which must be a real path. In an archive, it may be one file. */
    DirectoryFiles(Path root) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !isSecondName(file, root))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        runs = histories(files);
        tests = directoriesWith(TEST_LOGS, files);
        runs.forEach(history -> chosen.put(history, FileKind.HISTORY));
        Set<Path> products = directoriesWith(RUN_LOGS, files);
        List<Path> others = evidence(root, files).stream()
                .filter(file ->
                        !isNamed(file, HISTORIES) && !file.endsWith(TraceFile.NAME) && !chosen.containsKey(file))
                .filter(file -> ancestors(file).noneMatch(products::contains) || isAnotherHistory(file, products))
                .toList();
        for (Path file : others) {
            HistorySource source = HistorySource.of(file);
            FileKind kind = file.toString().endsWith(".jar") ? FileKind.UNKNOWN : FileKind.of(() -> source);
            if (kind != FileKind.UNKNOWN || (!isNamed(file, JOB_FILES) && FileKind.mayBeEvidence(source))) {
                chosen.put(file, kind);
            } else {
                unrecognized.add(file);
            }
        }
        if (chosen.isEmpty()) {
            // They may be brokers' logs. Otherwise their reader says what is wrong with each.
            unrecognized.forEach(file -> chosen.put(file, FileKind.UNKNOWN));
            unrecognized.clear();
        }
    }

    /** Jepsen writes only one history, so a second is the user's. A run of Sunder may have slices of its own. */
    private static boolean isAnotherHistory(Path file, Set<Path> runs) {
        HistorySource source = HistorySource.of(file);
        return !isNamed(file, RUN_LOGS)
                && ancestors(file)
                        .filter(runs::contains)
                        .noneMatch(run -> Files.exists(RunDirectory.of(run).log()))
                && FileKind.of(() -> source) == FileKind.HISTORY
                && FileKind.mentionsRecord(source);
    }

    /** Returns the history of each run, even if it is missing, and then all other files that are or may be evidence. */
    Map<Path, FileKind> chosen() {
        return chosen;
    }

    /** Returns the other files, without those that belong to a run. */
    List<Path> unrecognized() {
        return unrecognized;
    }

    /** Returns whether the directory of a file stands for that file. */
    boolean isOnlyHistoryOfRun(Path file) {
        return runs.contains(file)
                && historiesOf(RunDirectory.of(file.resolveSibling(""))).size() == 1;
    }

    /** Returns the directory of the ducktape test to which a file belongs. */
    Optional<Path> testOf(Path file) {
        return ancestors(file).filter(tests::contains).findFirst();
    }

    /** Returns whether a link, such as {@code latest}, leads to a file that the directory has anyway. */
    private static boolean isSecondName(Path file, Path root) {
        Path real = Uncheck.get(file::toRealPath);
        return !real.equals(file) && real.startsWith(root);
    }

    /** The fault-free twin of a run is a part of that run. */
    private static List<Path> histories(List<Path> files) {
        List<RunDirectory> runs = files.stream()
                .filter(file -> isNamed(file, HISTORIES) || isNamed(file, RUN_LOGS) || file.endsWith(TraceFile.NAME))
                .map(file -> file.resolveSibling(""))
                .distinct()
                .map(RunDirectory::of)
                .toList();
        Set<Path> twins = runs.stream().map(RunDirectory::faultFree).collect(Collectors.toSet());
        return runs.stream()
                .filter(run -> ancestors(run.path()).noneMatch(twins::contains))
                .flatMap(run -> historiesOf(run).stream())
                .toList();
    }

    /** A run that has its log has one history, perhaps with copies. Elsewhere, each file may be another history. */
    private static List<Path> historiesOf(RunDirectory run) {
        List<Path> present = existing(run, HISTORIES).toList();
        if (present.isEmpty()) {
            boolean ofJepsen = !Files.exists(run.log())
                    && existing(run, RUN_LOGS).findAny().isPresent();
            return List.of(existing(run, JEPSEN_HISTORIES)
                    .findFirst()
                    .orElse(ofJepsen ? run.path().resolve("history.edn") : run.history()));
        }
        return existing(run, RUN_LOGS).findAny().isPresent() ? present.subList(0, 1) : present;
    }

    private static Stream<Path> existing(RunDirectory run, List<String> names) {
        return names.stream().map(run.path()::resolve).filter(Files::exists);
    }

    private static Set<Path> directoriesWith(List<String> names, List<Path> files) {
        return files.stream()
                .filter(file -> isNamed(file, names))
                .map(file -> file.resolveSibling(""))
                .collect(Collectors.toSet());
    }

    private static Stream<Path> ancestors(Path file) {
        return Stream.iterate(file, Objects::nonNull, Path::getParent);
    }

    private static boolean isNamed(Path file, List<String> names) {
        return names.contains(String.valueOf(file.getFileName()));
    }

    /** Omits hidden files, reports, and the traces of histories. */
    static List<Path> evidence(Path root, List<Path> files) {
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
