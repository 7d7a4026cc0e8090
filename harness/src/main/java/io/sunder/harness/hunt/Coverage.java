package io.sunder.harness.hunt;

import io.sunder.harness.cluster.InstrumentedJar;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.File;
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

/** Which branches of a target's replication code have run, as nodes with the {@link InstrumentedJar} tell it. Thread-safe. */
final class Coverage {
    static final String FILE = "coverage.exec";

    private final JvmTarget target;
    private final File file;
    private final ExecutionDataStore all = new ExecutionDataStore();

    /** @param corpus has what earlier hunts reached; that of other builds of a class counts for nothing */
    Coverage(JvmTarget target, Path corpus) throws IOException {
        this.target = target;
        this.file = corpus.resolve(FILE).toFile();
        if (file.exists()) {
            load(file.toPath());
        }
    }

    /** Takes what the nodes have told since the last call; returns whether any of it is new. */
    synchronized boolean gather(Path nodes) throws IOException {
        long before = probes();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(nodes)) {
            for (Path node : folders) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(node, "coverage-*.exec")) {
                    for (Path told : files) {
                        load(told);
                        Files.delete(told);
                    }
                }
            }
        }
        return probes() > before;
    }

    private void load(Path from) throws IOException {
        ExecFileLoader loader = new ExecFileLoader();
        loader.load(from.toFile());
        loader.getExecutionDataStore().accept(all);
    }

    private long probes() {
        return all.getContents().stream()
                .map(ExecutionData::getProbes)
                .mapToLong(probes ->
                        IntStream.range(0, probes.length).filter(i -> probes[i]).count())
                .sum();
    }

    synchronized void save() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        all.accept(new ExecutionDataWriter(bytes));
        WholeFile.write(file.toPath(), bytes.toByteArray());
    }

    /** Writes JaCoCo's report, line by line where the sources can be had; returns its totals in words. */
    synchronized String report(Path folder, ClusterProgress progress) throws IOException {
        IBundleCoverage bundle = analysed(progress);
        List<URL> sources = new ArrayList<>();
        for (Path source : target.sources(progress)) {
            sources.add(source.toUri().toURL());
        }
        try (URLClassLoader files = new URLClassLoader(sources.toArray(URL[]::new), null)) {
            IReportVisitor report = new HTMLFormatter().createVisitor(new FileMultiReportOutput(folder.toFile()));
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

    private IBundleCoverage analysed(ClusterProgress progress) throws IOException {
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
