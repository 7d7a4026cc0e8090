package io.sunder.harness.campaign;

import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folders of a store of runs, of which only those are kept that are evidence. */
public final class RunFolders {
    /** What a person or a tool reads of a run, the best first. */
    private static final List<String> READ =
            List.of("report.html", "verdict.json", "history.jsonl.zst", "schedule.yaml", "sunder.log");

    private final Path root;

    /**
     * @param root has a folder for each scenario's name, as every store does
     */
    public RunFolders(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    /**
     * Makes sure that the runs in here are those of whoever is going to remove some of them.
     *
     * @param known whether the folder above has what it left there before
     * @throws RunException if there are runs of somebody else
     */
    public void requireOwn(boolean known) {
        boolean any = folders(root).stream()
                .flatMap(scenario -> folders(scenario).stream())
                .anyMatch(run -> RunDirectory.isName(run.getFileName().toString()));
        if (any && !known) {
            throw new RunException(root + " has runs that were not made from here, and would be removed;"
                    + " name another folder with --folder");
        }
    }

    /** Removes all folders of runs but those that results name, wherever the store was when they were written. */
    public void removeAllBut(List<CaseResult> results) {
        removeAllBut(results.stream().flatMap(result -> run(result).stream()).collect(Collectors.toSet()));
    }

    /** What a result's run left to read, as paths from the folder that this store is in; none if it is gone. */
    List<String> files(CaseResult result) {
        return run(result).stream()
                .flatMap(run -> READ.stream().map(run::resolve))
                .filter(Files::isRegularFile)
                .map(file -> root.resolveSibling("").relativize(file).toString().replace('\\', '/'))
                .toList();
    }

    /**
     * Copies a result's run into another store, but for links.
     *
     * @return the result with its new folder; without one if the run is not here
     */
    CaseResult copy(CaseResult result, Path store) throws IOException {
        Optional<Path> found = run(result)
                .map(Path::normalize)
                .filter(run -> run.startsWith(root)
                        && RunDirectory.isName(run.getFileName().toString())
                        && Files.isDirectory(run));
        if (found.isEmpty()) {
            return result.withoutFolder();
        }
        Path name = root.relativize(found.get());
        // Two machines may begin a run in the same millisecond.
        Path copy = Files.exists(store.resolve(name))
                ? RunDirectory.create(store, name.getName(0).toString(), Instant.now())
                        .path()
                : store.resolve(name);
        try (Stream<Path> files = Files.find(found.get(), Integer.MAX_VALUE, (path, file) -> file.isRegularFile())) {
            for (Path file : files.toList()) {
                Path target = copy.resolve(found.get().relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        return result.withFolder(copy.toString());
    }

    private Optional<Path> run(CaseResult result) {
        return Optional.of(result.folder())
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .filter(folder -> folder.getNameCount() >= 2)
                .map(folder -> root.resolve(folder.subpath(folder.getNameCount() - 2, folder.getNameCount())));
    }

    /** Removes all folders of runs but these, and has latest lead to one that is there. */
    public void removeAllBut(Set<Path> kept) {
        for (Path scenario : folders(root)) {
            for (Path run : folders(scenario)) {
                if (RunDirectory.isName(run.getFileName().toString()) && !kept.contains(run)) {
                    delete(run);
                }
            }
            RunDirectory.mendLatest(scenario);
        }
        RunDirectory.mendLatest(root);
    }

    /** Removes the links {@code latest}: whoever packs the folder as a CI artefact follows them, and packs a run three times. */
    public void unlink() {
        for (Path folder :
                Stream.concat(Stream.of(root), folders(root).stream()).toList()) {
            try {
                if (Files.isSymbolicLink(folder.resolve("latest"))) {
                    Files.delete(folder.resolve("latest"));
                }
            } catch (IOException e) {
                throw new RunException(folder + " can't be changed: " + IoReason.of(e), e);
            }
        }
    }

    private static List<Path> folders(Path folder) {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> list = Files.list(folder)) {
            return list.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new RunException(folder + " can't be read: " + IoReason.of(e), e);
        }
    }

    private static void delete(Path run) {
        try {
            DirectoryTree.delete(run);
        } catch (IOException e) {
            throw new RunException(run + " can't be removed: " + IoReason.of(e), e);
        }
    }

    /**
     * The right to work in a folder of results: two at a time would run everything twice and remove each other's runs. It ends with
     * the process at the latest, however that ends.
     */
    public static final class FolderLock implements AutoCloseable {
        private final FileChannel channel;

        private FolderLock(FileChannel channel) {
            this.channel = channel;
        }

        /**
         * Takes it; makes the folder if there is none.
         *
         * @return empty if somebody else works there
         * @throws RunException if the folder can't be written
         */
        public static Optional<FolderLock> take(Path folder) {
            try {
                Files.createDirectories(folder);
                FileChannel channel =
                        FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                try {
                    if (channel.tryLock() != null) {
                        return Optional.of(new FolderLock(channel));
                    }
                } catch (OverlappingFileLockException e) {
                    // This very process has it.
                }
                channel.close();
                return Optional.empty();
            } catch (IOException e) {
                throw new RunException(folder + " can't be used: " + IoReason.of(e), e);
            }
        }

        /** Lets others work there. */
        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new RunException("the lock of a folder can't be given back: " + IoReason.of(e), e);
            }
        }
    }
}
