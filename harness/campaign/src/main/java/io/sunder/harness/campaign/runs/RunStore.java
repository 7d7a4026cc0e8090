package io.sunder.harness.campaign.runs;

import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.trace.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The store of run directories in a campaign, hunt or shrink directory. Only runs that are evidence are kept. */
public final class RunStore {
    /** The files of a run that summaries link to, the most useful first. */
    private static final List<String> LINKED_FILES = List.of(
            "report.html",
            "verdict.json",
            "history.jsonl.zst",
            TraceFile.NAME,
            "schedule.yaml",
            "shrunk.yaml",
            "sunder.log");

    private final Path parent;
    private final Path root;

    /** Creates an accessor for the store {@code runs} in a directory of results. */
    public RunStore(Path directory) {
        this.parent = directory;
        this.root = directory.resolve("runs").toAbsolutePath().normalize();
    }

    /** Returns the absolute path of the store, which has one subdirectory per scenario. */
    public Path root() {
        return root;
    }

    /** Deletes all runs except those of the results. The store may have been moved since the results were written. */
    public void removeAllBut(List<RunSummary> results) {
        Set<Path> kept =
                results.stream().flatMap(result -> locate(result).stream()).collect(Collectors.toSet());
        for (Path run : runs()) {
            if (!kept.contains(run)) {
                RunException.wrapIo(run + " cannot be deleted", () -> DirectoryTree.delete(run));
            }
        }
        subdirectories(root).forEach(RunDirectory::repairLatest);
        RunDirectory.repairLatest(root);
    }

    /** Returns the existing files of a result's run that are worth a link, relative to the store's parent. */
    public List<String> files(RunSummary result) {
        return locate(result).stream()
                .flatMap(run -> LINKED_FILES.stream().map(run::resolve))
                .filter(Files::isRegularFile)
                .map(file -> root.resolveSibling("").relativize(file).toString().replace('\\', '/'))
                .toList();
    }

    /**
     * Copies a result's run into another store, without symbolic links.
     *
     * @return the result with its new directory, or with none if the run is not in this store
     */
    public RunSummary copy(RunSummary result, RunStore destination) throws IOException {
        Optional<Path> found = existing(result);
        if (found.isEmpty()) {
            return result.movedTo("");
        }
        Path name = root.relativize(found.get());
        // Two machines may start a run in the same millisecond.
        Path copy = Files.exists(destination.root.resolve(name))
                ? RunDirectory.create(destination.root, name.getName(0).toString(), Instant.now())
                        .path()
                : destination.root.resolve(name);
        copyFiles(found.get(), copy);
        // A relative path stays relative, so that the summaries are valid on another machine too.
        Path inStore = destination.root.relativize(copy);
        return result.movedTo(
                destination.parent.resolve("runs").resolve(inStore).toString());
    }

    /** Copies the files of a run into a new run directory. Links are left out. */
    public static void copyFiles(Path run, Path copy) throws IOException {
        try (Stream<Path> files = Files.find(run, Integer.MAX_VALUE, (path, file) -> file.isRegularFile())) {
            for (Path file : files.toList()) {
                Path target = copy.resolve(run.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Deletes the {@code latest} links. CI tools follow them, and would archive a run three times. */
    public void unlink() {
        for (Path directory :
                Stream.concat(Stream.of(root), subdirectories(root).stream()).toList()) {
            Path link = directory.resolve("latest");
            if (Files.isSymbolicLink(link)) {
                RunException.wrapIo(directory + " cannot be changed", () -> Files.delete(link));
            }
        }
    }

    /**
     * Prepares the run of a saved result for changes. The store may have been downloaded, so this deletes the run's
     * links.
     *
     * @return the result with its directory in this store, or with none if it is not there
     */
    public RunSummary adopt(RunSummary result) {
        Optional<Path> run = existing(result);
        run.ifPresent(path -> RunException.wrapIo(path + " cannot be changed", () -> {
            try (Stream<Path> links = Files.find(path, Integer.MAX_VALUE, (any, file) -> file.isSymbolicLink())) {
                for (Path link : links.toList()) {
                    Files.delete(link);
                }
            }
        }));
        return result.movedTo(run.map(Path::toString).orElse(""));
    }

    /** Follows no link. */
    private Optional<Path> existing(RunSummary result) {
        return locate(result).filter(run -> runs().contains(run));
    }

    private Optional<Path> locate(RunSummary result) {
        return Optional.of(Path.of(result.runPath()))
                .filter(run -> run.getNameCount() >= 2)
                .map(run -> root.resolve(run.subpath(run.getNameCount() - 2, run.getNameCount())));
    }

    private List<Path> runs() {
        return subdirectories(root).stream()
                .flatMap(scenario -> subdirectories(scenario).stream())
                .filter(RunStore::isRun)
                .toList();
    }

    private static boolean isRun(Path directory) {
        return RunDirectory.isName(directory.getFileName().toString());
    }

    private static List<Path> subdirectories(Path directory) {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> list = Files.list(directory)) {
            return list.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        } catch (IOException e) {
            throw new RunException(directory + " cannot be read: " + IoReason.of(e), e);
        }
    }
}
