package io.sunder.harness.run;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.target.WholeFile;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * A run's folder in the store, {@code store/<scenario>/<time>/}, with the names of what lies in it.
 * {@code store/latest} and {@code store/<scenario>/latest} lead to the newest.
 */
public final class RunDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z");
    private static final String LATEST = "latest";
    private static final String LIVE = "live.txt";
    private static final int TRIES = 100;

    private final Path path;

    private RunDirectory(Path path) {
        this.path = path;
    }

    /**
     * Makes the folder of a new run. Two runs that begin in the same millisecond get different folders.
     *
     * @throws RunException if the store can't be written
     */
    public static synchronized RunDirectory create(Path store, String scenario, Instant now) {
        try {
            Path parent = store.toAbsolutePath().normalize().resolve(scenario);
            if (parent.toString().contains(",")) {
                throw new RunException("the store " + store
                        + " has a comma in its path, where Kafka's log.dirs ends; name another folder for it");
            }
            for (int later = 0; later < TRIES; later++) {
                Path fresh = parent.resolve(STAMP.format(now.plusMillis(later)));
                Files.createDirectories(parent);
                try {
                    Files.createDirectory(fresh);
                } catch (FileAlreadyExistsException | NoSuchFileException e) {
                    // Another run has the name, or whoever removed the scenario's last run has removed its folder just
                    // now.
                    continue;
                }
                link(parent.resolve(LATEST), fresh.getFileName());
                link(parent.resolveSibling(LATEST), parent.getFileName().resolve(fresh.getFileName()));
                return new RunDirectory(fresh);
            }
            throw new RunException("no free folder name in " + parent + " after " + TRIES + " tries");
        } catch (IOException e) {
            throw new RunException(
                    "the store " + store + " can't be written: " + IoReason.of(e)
                            + "; name another folder with --store",
                    e);
        }
    }

    /** Replaces a link at once, so that nobody ever finds it missing. One at a time: a process has one name for fresh ones. */
    private static synchronized void link(Path link, Path target) throws IOException {
        Path fresh = link.resolveSibling(
                link.getFileName() + "." + ProcessHandle.current().pid());
        try {
            Files.deleteIfExists(fresh);
            Files.createSymbolicLink(fresh, target);
            Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (UnsupportedOperationException e) {
            // A file system without links: the folder itself is all there is.
            return;
        }
    }

    /** The folder of a run that was made before. */
    public static RunDirectory of(Path path) {
        return new RunDirectory(path.toAbsolutePath().normalize());
    }

    /**
     * The folders that a person may mean, those first that are more likely.
     *
     * @param name a run's folder, or its path below the store: {@code latest}, {@code quickstart} (its latest run) or {@code
     *     quickstart/20261202T165412.878Z}
     * @param store the folder of all runs
     */
    public static Stream<RunDirectory> named(String name, Path store) {
        Path given = Path.of(name);
        return Stream.of(given, store.resolve(given))
                .flatMap(path -> Stream.concat(
                        Stream.of(path, path.resolve(LATEST)), Stream.of(path).flatMap(RunDirectory::unlinked)))
                .filter(Files::isDirectory)
                .map(RunDirectory::of);
    }

    /** What {@code latest} would lead to where there are no links: in a campaign's folder, or one that came out of an archive. */
    private static Stream<Path> unlinked(Path path) {
        Path above = path.endsWith(LATEST) ? path.resolveSibling("") : path;
        Path folder = Files.isDirectory(above.resolve("runs")) ? above.resolve("runs") : above;
        try {
            return above.toString().isEmpty() ? Stream.empty() : newest(folder).map(folder::resolve).stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    /** When the run began, as its folder's name tells. */
    public Instant began() {
        return STAMP.withResolverStyle(ResolverStyle.LENIENT).parse(fileName(path), Instant::from);
    }

    /** Whether a folder of this name, inside one of a scenario's name, is a run's. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Has {@code latest} lead to the newest run that there is, if the one that it led to is gone.
     *
     * @param folder a store, or a scenario's folder in one
     * @throws RunException if the link can't be changed
     */
    public static synchronized void mendLatest(Path folder) {
        Path latest = folder.resolve(LATEST);
        if (!Files.isDirectory(folder) || Files.exists(latest)) {
            return;
        }
        try {
            Optional<Path> newest = newest(folder);
            Optional<Path> linked = Optional.empty();
            // Another process may have made a newer one, and linked it, in between.
            while (newest.isPresent() && !newest.equals(linked)) {
                link(latest, newest.get());
                linked = newest;
                newest = newest(folder);
            }
            if (newest.isEmpty()) {
                Files.deleteIfExists(latest);
            }
        } catch (NoSuchFileException e) {
            // A run vanished under the search: whoever removes it mends the link after that.
            return;
        } catch (IOException e) {
            throw new RunException(latest + " can't be changed: " + IoReason.of(e), e);
        }
    }

    /** The newest run in a scenario's folder, or in the scenarios' folders of a store; relative to it. */
    private static Optional<Path> newest(Path folder) throws IOException {
        try (Stream<Path> runs = Files.find(folder, 2, (path, file) -> file.isDirectory() && isName(fileName(path)))) {
            return runs.max(Comparator.comparing(RunDirectory::fileName)).map(folder::relativize);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String fileName(Path path) {
        return String.valueOf(path.getFileName());
    }

    /**
     * Removes the folder with all that is in it, the links to it, and the scenario's folder if this was its last run.
     *
     * @throws RunException if something can't be removed
     */
    public void delete() {
        try {
            DirectoryTree.delete(path);
        } catch (IOException e) {
            throw new RunException(path + " can't be removed: " + IoReason.of(e), e);
        }
        mendLatest(path.resolve("..").normalize());
        removeEmpty(path.resolve("..").normalize());
        mendLatest(path.resolve("../..").normalize());
    }

    /**
     * Each test of a suite is a scenario of its own: those that passed would leave hundreds of empty folders. Never while a run
     * gets its folder in there.
     */
    private static synchronized void removeEmpty(Path folder) {
        try {
            Files.deleteIfExists(folder);
        } catch (DirectoryNotEmptyException e) {
            // Other runs of the scenario are there, or one begins.
            return;
        } catch (IOException e) {
            throw new RunException(folder + " can't be removed: " + IoReason.of(e), e);
        }
    }

    /**
     * Removes what the nodes left, their logs and data; the history and all that was made of it stays.
     *
     * @throws RunException if something can't be removed
     */
    public void deleteNodes() {
        try {
            DirectoryTree.delete(nodes());
        } catch (IOException e) {
            throw new RunException(nodes() + " can't be removed: " + IoReason.of(e), e);
        }
    }

    /**
     * Writes one of its files at once: whoever looks finds all of it, or what was there before.
     *
     * @throws RunException if it can't be written
     */
    public static void write(Path file, CharSequence text) {
        try {
            WholeFile.write(file, text);
        } catch (IOException e) {
            throw new RunException(file + " can't be written: " + IoReason.of(e), e);
        }
    }

    /** The folder itself, absolute. */
    public Path path() {
        return path;
    }

    /** The scenario as it was run. */
    public Path scenario() {
        return path.resolve("scenario.yaml");
    }

    /** The faults as they were, with resolved targets. */
    public Path schedule() {
        return path.resolve("schedule.yaml");
    }

    /** The history. */
    public Path history() {
        return path.resolve("history.jsonl.zst");
    }

    /** The verdict. */
    public Path verdict() {
        return path.resolve("verdict.json");
    }

    /** The page that shows what happened. */
    public Path page() {
        return path.resolve("report.html");
    }

    /** Tells whoever watches the store what goes on. Nothing depends on it, so a failure is only logged. */
    void showLive(List<String> screen) {
        try {
            WholeFile.write(path.resolve(LIVE), ProcessHandle.current().pid() + "\n" + String.join("\n", screen));
        } catch (IOException e) {
            LoggerFactory.getLogger(RunDirectory.class).debug("the progress can't be shown", e);
        }
    }

    void endLive() {
        var unused = path.resolve(LIVE).toFile().delete();
    }

    /** What the run shows at the moment; empty if it is over, or its process is gone. */
    public Optional<String> live() {
        try {
            String[] parts = Files.readString(path.resolve(LIVE)).split("\n", 2);
            return ProcessHandle.of(Long.parseLong(parts[0])).map(alive -> parts[parts.length - 1]);
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The harness's own log. */
    public Path log() {
        return path.resolve("sunder.log");
    }

    /** Where the run's links are commanded while it lasts. */
    public Path links() {
        return path.resolve("links.url");
    }

    /** The logs of client programs. */
    public Path clients() {
        return path.resolve("clients");
    }

    /** The node's folders. */
    public Path nodes() {
        return path.resolve("nodes");
    }

    /** Leads the harness's own log, and that of the Kafka clients in it, into the run's folder. */
    static final class RunLog implements AutoCloseable {
        private final Logger root;
        private final FileAppender<ILoggingEvent> appender = new FileAppender<>();

        RunLog(Path file) {
            LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
            PatternLayoutEncoder encoder = new PatternLayoutEncoder();
            encoder.setContext(context);
            encoder.setPattern("%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{30} - %msg%n");
            encoder.start();
            appender.setContext(context);
            appender.setFile(file.toString());
            appender.setEncoder(encoder);
            appender.start();
            root = context.getLogger(Logger.ROOT_LOGGER_NAME);
            // Whoever has loggers of their own, as a test suite has, goes on with their level.
            if (root.getLevel() == Level.OFF) {
                root.setLevel(Level.INFO);
            }
            root.addAppender(appender);
        }

        @Override
        public void close() {
            root.detachAppender(appender);
            appender.stop();
        }
    }
}
