package io.sunder.extension.hunt.coverage;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.IoReason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;
import org.jacoco.core.tools.ExecFileLoader;
import org.jacoco.report.FileMultiReportOutput;
import org.jacoco.report.IReportVisitor;
import org.jacoco.report.InputStreamSourceFileLocator;
import org.jacoco.report.html.HTMLFormatter;
import org.jspecify.annotations.Nullable;

/** The coverage of a target's server; see {@link InstrumentedJar#OPTION}. Thread-safe. */
public final class Coverage {
    private static final String FILE = "coverage.exec";

    private final JvmTarget target;
    private final Path hunt;
    private final ExecutionDataStore all = new ExecutionDataStore();
    private Optional<ChangedLines> changes;

    private Coverage(JvmTarget target, Path hunt) {
        this.target = target;
        this.hunt = hunt;
        load(hunt.resolve(FILE), all);
        this.changes = ChangedLines.read(hunt);
    }

    /**
     * Returns the coverage saved in a hunt's directory, or empty if the target does not run on a JVM. Data from other
     * builds of a class is ignored.
     */
    public static Optional<Coverage> of(Target target, Path hunt) {
        return target.jvm().map(jvm -> new Coverage(jvm, hunt));
    }

    /** Replaces the coverage in a directory with that of the given shards. Returns whether there is any. */
    public static boolean merge(Path hunt, List<Path> shards) {
        ExecutionDataStore merged = new ExecutionDataStore();
        shards.forEach(shard -> load(shard.resolve(FILE), merged));
        save(merged, hunt);
        shards.stream()
                .flatMap(shard -> ChangedLines.read(shard).stream())
                .reduce(ChangedLines::plus)
                .ifPresent(all -> all.write(hunt));
        return !merged.getContents().isEmpty();
    }

    /**
     * Starts to count the episodes that run each line in which the target differs from a reference, unless that has
     * begun.
     */
    public synchronized void trackChangesSince(Target reference, ClusterProgress progress) {
        if (changes.isEmpty() && reference.jvm().isPresent()) {
            List<Path> before = reference.jvm().get().jars(CacheDirectory.find(progress), progress);
            changes = Optional.of(RunException.wrapIo(
                    "the builds cannot be compared",
                    () -> ChangedLines.between(before, jars(progress), InstrumentedJar.selection(target))));
        }
    }

    /**
     * Consumes the files that an episode has written to a directory or its direct subdirectories, and saves the result.
     */
    public synchronized void collect(Path directory, Scenario episode) {
        ExecutionDataStore own = new ExecutionDataStore();
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(directory, Files::isDirectory)) {
            consume(directory, own);
            for (Path node : nodes) {
                consume(node, own);
            }
        } catch (IOException e) {
            throw new RunException("the coverage in " + directory + " cannot be read: " + IoReason.of(e), e);
        }
        changes = changes.map(lines -> lines.plus(episode, own));
        changes.ifPresent(lines -> lines.write(hunt));
        long before = probes();
        own.accept(all);
        if (probes() > before) {
            save(all, hunt);
        }
    }

    private static void consume(Path directory, ExecutionDataStore into) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "coverage-*.exec")) {
            for (Path file : files) {
                load(file, into);
                Files.delete(file);
            }
        }
    }

    private static void load(Path file, ExecutionDataStore into) {
        RunException.wrapIo(
                "the coverage cannot be read",
                () -> StateFile.read(file, content -> {
                    ExecFileLoader loader = new ExecFileLoader();
                    loader.load(new ByteArrayInputStream(content));
                    loader.getExecutionDataStore().accept(into);
                    return into;
                }));
    }

    private long probes() {
        return all.getContents().stream()
                .map(ExecutionData::getProbes)
                .mapToLong(probes ->
                        IntStream.range(0, probes.length).filter(i -> probes[i]).count())
                .sum();
    }

    public synchronized boolean isEmpty() {
        return all.getContents().isEmpty();
    }

    private static void save(ExecutionDataStore data, Path hunt) {
        RunException.wrapIo(hunt.resolve(FILE) + " cannot be written", () -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            data.accept(new ExecutionDataWriter(bytes));
            AtomicFile.write(hunt.resolve(FILE), bytes.toByteArray());
        });
    }

    /** Writes JaCoCo's report, with source lines if the sources are available. Returns a summary of the totals. */
    public synchronized String report(Path directory, ClusterProgress progress) throws IOException {
        IBundleCoverage bundle = analyze(progress);
        List<URL> sources = new ArrayList<>();
        for (Path source : target.sources(progress)) {
            sources.add(source.toUri().toURL());
        }
        try (URLClassLoader files = new URLClassLoader(sources.toArray(URL[]::new), null)) {
            IReportVisitor report = new HTMLFormatter().createVisitor(new FileMultiReportOutput(directory.toFile()));
            report.visitInfo(List.of(), all.getContents());
            report.visitBundle(bundle, new InputStreamSourceFileLocator("UTF-8", 4) {
                @Override
                protected @Nullable InputStream getSourceStream(String path) {
                    return files.getResourceAsStream(path);
                }
            });
            report.visitEnd();
        }
        ICounter branches = bundle.getBranchCounter();
        return branches.getCoveredCount() + " of " + branches.getTotalCount()
                + " branches of the server reached; "
                + bundle.getLineCounter().getMissedCount() + " lines never ran";
    }

    private IBundleCoverage analyze(ClusterProgress progress) throws IOException {
        CoverageBuilder builder = new CoverageBuilder();
        Analyzer analyzer = new Analyzer(all, builder);

        for (Map.Entry<String, byte[]> original : InstrumentedJar.classes(
                        jars(progress), InstrumentedJar.selection(target))
                .entrySet()) {
            analyzer.analyzeClass(original.getValue(), original.getKey());
        }
        return builder.getBundle("Server of " + target);
    }

    /** Writes the report on the changed lines, and returns its summary; empty if there is no reference. */
    public synchronized List<String> reportChanges(ClusterProgress progress) throws IOException {
        return changes.isPresent() ? new ChangeReport(changes.get(), jars(progress)).write(hunt) : List.of();
    }

    private List<Path> jars(ClusterProgress progress) {
        return target.jars(CacheDirectory.find(progress), progress);
    }
}
