package io.sunder.harness.run.directory;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.io.files.StateFile;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The directory of a run, {@code store/<scenario>/<time>/}, and the paths of its files. The symbolic links
 * {@code store/latest} and {@code store/<scenario>/latest} point to the newest run.
 */
public final class RunDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z");
    private static final String LATEST = "latest";
    private static final String LIVE = "live.txt";
    private static final int MAX_ATTEMPTS = 100;

    private final Path path;

    private RunDirectory(Path path) {
        this.path = path;
    }

    /**
     * Creates the directory of a new run. Runs that start in the same millisecond get different directories.
     *
     * @throws RunException if the store cannot be written
     */
    public static synchronized RunDirectory create(Path store, String scenario, Instant now) {
        try {
            Path parent = store.toAbsolutePath().normalize().resolve(scenario);
            if (parent.toString().contains(",")) {
                throw new RunException("the store " + store + " has a comma in its path, which Kafka's log.dirs treats"
                        + " as a separator; choose another directory");
            }
            for (int later = 0; later < MAX_ATTEMPTS; later++) {
                Path fresh = parent.resolve(STAMP.format(now.plusMillis(later)));
                Files.createDirectories(parent);
                try {
                    Files.createDirectory(fresh);
                } catch (FileAlreadyExistsException | NoSuchFileException e) {
                    // Another run has this name, or the parent directory was just deleted with the scenario's last run.
                    continue;
                }
                link(parent.resolve(LATEST), fresh.getFileName());
                link(parent.resolveSibling(LATEST), parent.getFileName().resolve(fresh.getFileName()));
                return new RunDirectory(fresh);
            }
            throw new RunException("no free directory name in " + parent + " after " + MAX_ATTEMPTS + " attempts");
        } catch (IOException e) {
            throw new RunException(
                    "the store " + store + " cannot be written: " + IoReason.of(e)
                            + "; choose another directory with --store",
                    e);
        }
    }

    /**
     * Replaces a link atomically, unless the user has something else of that name. Synchronized because all threads of
     * a process use the same temporary name.
     */
    private static synchronized void link(Path link, Path target) throws IOException {
        if (isForeign(link)) {
            return;
        }
        Path fresh =
                link.resolveSibling("." + LATEST + "." + ProcessHandle.current().pid() + ".unfinished");
        try {
            Files.deleteIfExists(fresh);
            Files.createSymbolicLink(fresh, target);
            Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (UnsupportedOperationException e) {
            // The file system has no symbolic links, and the run does not need them.
            return;
        }
    }

    /** Returns whether something exists that is not a link to a run. */
    private static boolean isForeign(Path link) throws IOException {
        try {
            return !isName(fileName(Files.readSymbolicLink(link)));
        } catch (NoSuchFileException e) {
            return false;
        } catch (NotLinkException e) {
            return true;
        }
    }

    /** Returns the directory of an existing run. */
    public static RunDirectory of(Path path) {
        return new RunDirectory(path.toAbsolutePath().normalize());
    }

    /** Returns the directory of the run that has recorded a history, if any. */
    public static Optional<RunDirectory> containing(Path history) {
        return Optional.of(of(history.resolveSibling("")))
                .filter(run ->
                        run.history().endsWith(String.valueOf(history.getFileName())) && Files.exists(run.scenario()));
    }

    /**
     * Returns the directories that a user-supplied name may refer to, most likely first.
     *
     * @param name a run directory, or a path relative to the store: {@code latest}, {@code quickstart} (its latest run)
     *     or {@code quickstart/20261202T165412.878Z}
     * @param store the directory that contains all runs
     */
    public static Stream<RunDirectory> named(String name, Path store) {
        Path named = Path.of(name);
        return Stream.of(named, store.resolve(named))
                .flatMap(path -> Stream.concat(
                        Stream.of(path, path.resolve(LATEST)),
                        Stream.of(path).flatMap(RunDirectory::latestWithoutLink)))
                .filter(Files::isDirectory)
                .map(RunDirectory::of);
    }

    /** Resolves {@code latest} where there are no links, as in a campaign directory or an extracted archive. */
    private static Stream<Path> latestWithoutLink(Path path) {
        Path parent = path.endsWith(LATEST) ? path.resolveSibling("") : path;
        Path directory = Files.isDirectory(parent.resolve("runs")) ? parent.resolve("runs") : parent;
        try {
            return parent.toString().isEmpty() ? Stream.empty() : newest(directory).map(directory::resolve).stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    /** Returns whether the name has the form of a run directory's name. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Points {@code latest} to the newest remaining run if its target was deleted.
     *
     * @param directory a store, or a scenario's directory in a store
     * @throws RunException if the link cannot be changed
     */
    public static synchronized void repairLatest(Path directory) {
        Path latest = directory.resolve(LATEST);
        if (!Files.isDirectory(directory) || Files.exists(latest)) {
            return;
        }
        try {
            Optional<Path> newest = newest(directory);
            Optional<Path> linked = Optional.empty();
            // Another process may have created and linked a newer run in the meantime.
            while (newest.isPresent() && !newest.equals(linked)) {
                link(latest, newest.get());
                linked = newest;
                newest = newest(directory);
            }
            if (newest.isEmpty() && !isForeign(latest)) {
                Files.deleteIfExists(latest);
            }
        } catch (NoSuchFileException e) {
            // A run was deleted during the search. The process that deleted it repairs the link afterwards.
            return;
        } catch (IOException e) {
            throw new RunException(latest + " cannot be changed: " + IoReason.of(e), e);
        }
    }

    /** Returns the relative path of the newest run in a scenario's directory or a store. */
    private static Optional<Path> newest(Path directory) throws IOException {
        try (Stream<Path> runs =
                Files.find(directory, 2, (path, file) -> file.isDirectory() && isName(fileName(path)))) {
            return runs.max(Comparator.comparing(RunDirectory::fileName)).map(directory::relativize);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String fileName(Path path) {
        return String.valueOf(path.getFileName());
    }

    /**
     * Deletes the directory and the links to it, and also the scenario's directory if this was its last run.
     *
     * @throws RunException if a file cannot be deleted
     */
    public void delete() {
        deleteTree(path);
        repairLatest(path.resolve("..").normalize());
        removeEmpty(path.resolve("..").normalize());
        repairLatest(path.resolve("../..").normalize());
    }

    /**
     * Deletes a scenario's directory if it is empty. Each JUnit test is a scenario, so a suite would otherwise leave
     * hundreds of them. Synchronized with {@link #create}.
     */
    private static synchronized void removeEmpty(Path directory) {
        try {
            if (!Files.isSymbolicLink(directory)) {
                Files.deleteIfExists(directory);
            }
        } catch (DirectoryNotEmptyException e) {
            // The scenario has other runs, or one is starting.
            return;
        } catch (IOException e) {
            throw new RunException(directory + " cannot be removed: " + IoReason.of(e), e);
        }
    }

    /** Returns the directory with the logs and the data of an application's instances. */
    public Path application() {
        return path.resolve("application");
    }

    /** Returns the directory of the second run that provides an application's expected results. */
    public Path faultFree() {
        return path.resolve("fault-free");
    }

    /**
     * Deletes the nodes' logs and data, an application's data and its fault-free run, or throws {@link RunException}.
     * The history, the derived files and the instances' logs remain.
     */
    public void deleteNodes() {
        deleteTree(nodes());
        deleteTree(application().resolve("data"));
        deleteTree(faultFree());
    }

    /** Returns the smaller scenario that the triage of a campaign or hunt has found for this run. */
    public Path shrunk() {
        return path.resolve("shrunk.yaml");
    }

    /** Dumps the replicas of the partitions with violations, from which their signatures are derived. */
    public void dumpViolated(Verdict verdict) throws IOException {
        NodeData.dumpViolated(path, path, verdict.findings());
    }

    private static void deleteTree(Path root) {
        RunException.wrapIo(root + " cannot be removed", () -> DirectoryTree.delete(root));
    }

    /** Writes a file atomically, or throws {@link RunException}. */
    public static void write(Path file, CharSequence text) {
        RunException.wrapIo(file + " cannot be written", () -> AtomicFile.write(file, text));
    }

    /** Returns the absolute path of the directory. */
    public Path path() {
        return path;
    }

    /** Returns the path of the scenario as it was run. */
    public Path scenario() {
        return path.resolve("scenario.yaml");
    }

    /** Returns the path of the user's file, without the options of the run. */
    public Path written() {
        return path.resolve("written.yaml");
    }

    /** Returns the path of the faults as they were injected, with resolved targets. */
    public Path schedule() {
        return path.resolve("schedule.yaml");
    }

    /** Returns the path of the history. */
    public Path history() {
        return path.resolve("history.jsonl.zst");
    }

    /** Returns the path of the protocol trace. */
    public Path trace() {
        return path.resolve(TraceFile.NAME);
    }

    /** Returns the path of the verdict. */
    public Path verdict() {
        return path.resolve("verdict.json");
    }

    /** Returns the path of the HTML report. */
    public Path report() {
        return path.resolve("report.html");
    }

    /** Publishes the run's progress for processes that watch the store. A failure is only logged. */
    public void showLive(List<String> screen) {
        try {
            AtomicFile.write(path.resolve(LIVE), ProcessHandle.current().pid() + "\n" + String.join("\n", screen));
        } catch (IOException e) {
            LoggerFactory.getLogger(RunDirectory.class).debug("cannot write the progress file", e);
        }
    }

    public void endLive() {
        var _ = path.resolve(LIVE).toFile().delete();
    }

    /** Returns the run's current progress, or empty if the run has finished or its process has exited. */
    public Optional<String> live() {
        try {
            String[] parts = StateFile.text(path.resolve(LIVE)).orElse("").split("\n", 2);
            return ProcessHandle.of(Long.parseLong(parts[0])).map(alive -> parts[parts.length - 1]);
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the path of the harness's log. */
    public Path log() {
        return path.resolve("sunder.log");
    }

    /** Returns the existing log files of the harness, of the client programs and of the nodes. */
    public List<Path> logs() {
        return Stream.of(Stream.of(log()), entries(clients()), entries(nodes()).map(node -> new NodeFiles(node).log()))
                .flatMap(logs -> logs)
                .filter(Files::isRegularFile)
                .toList();
    }

    private static Stream<Path> entries(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath);
    }

    /** Returns the path of the file that lists the API addresses of the link engines during the run. */
    public Path links() {
        return path.resolve("links.url");
    }

    /** Returns the directory for the logs of client programs. */
    public Path clients() {
        return path.resolve("clients");
    }

    /** Returns the directory that contains the nodes' directories. */
    public Path nodes() {
        return path.resolve("nodes");
    }
}
