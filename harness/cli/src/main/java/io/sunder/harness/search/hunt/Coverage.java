package io.sunder.harness.search.hunt;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClusterProgress;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.run.directory.RunException;
import io.sunder.harness.runtime.process.InstrumentedJar;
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

/** The branch coverage of a target's replication code; see {@link InstrumentedJar#OPTION}. Thread-safe. */
final class Coverage {
    private static final String FILE = "coverage.exec";

    private final JvmTarget target;
    private final Path hunt;
    private final ExecutionDataStore all = new ExecutionDataStore();

    private Coverage(JvmTarget target, Path hunt) {
        this.target = target;
        this.hunt = hunt;
        load(hunt.resolve(FILE), all);
    }

    /**
     * Returns the coverage saved in a hunt's directory, or empty if the target does not run on a JVM. Data from other
     * builds of a class is ignored.
     */
    static Optional<Coverage> of(String target, Path hunt) {
        return Target.parse(target).jvm().map(jvm -> new Coverage(jvm, hunt));
    }

    /** Replaces the coverage in a directory with that of the given shards. Returns whether there is any. */
    static boolean merge(Path hunt, List<Path> shards) {
        ExecutionDataStore merged = new ExecutionDataStore();
        shards.forEach(shard -> load(shard.resolve(FILE), merged));
        save(merged, hunt);
        return !merged.getContents().isEmpty();
    }

    /**
     * Consumes the files that were written to a directory or its direct subdirectories since the last call. Returns
     * whether they cover new code.
     */
    synchronized boolean collect(Path directory) {
        long before = probes();
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(directory, Files::isDirectory)) {
            consume(directory);
            for (Path node : nodes) {
                consume(node);
            }
        } catch (IOException e) {
            throw new RunException("the coverage in " + directory + " cannot be read: " + IoReason.of(e), e);
        }
        return probes() > before;
    }

    private void consume(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "coverage-*.exec")) {
            for (Path file : files) {
                load(file, all);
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

    synchronized boolean isEmpty() {
        return all.getContents().isEmpty();
    }

    synchronized void save() {
        save(all, hunt);
    }

    private static void save(ExecutionDataStore data, Path hunt) {
        RunException.wrapIo(hunt.resolve(FILE) + " cannot be written", () -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            data.accept(new ExecutionDataWriter(bytes));
            AtomicFile.write(hunt.resolve(FILE), bytes.toByteArray());
        });
    }

    /** Writes JaCoCo's report, with source lines if the sources are available. Returns a summary of the totals. */
    synchronized String report(Path directory, ClusterProgress progress) throws IOException {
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
                + " branches of the replication code reached; "
                + bundle.getLineCounter().getMissedCount() + " lines never ran";
    }

    private IBundleCoverage analyze(ClusterProgress progress) throws IOException {
        CoverageBuilder builder = new CoverageBuilder();
        Analyzer analyzer = new Analyzer(all, builder);
        List<Path> jars = target.jars(CacheDirectory.find(progress), progress);
        for (Map.Entry<String, byte[]> original :
                InstrumentedJar.originals(target, jars).entrySet()) {
            analyzer.analyzeClass(original.getValue(), original.getKey());
        }
        return builder.getBundle("Replication code of " + target);
    }
}
