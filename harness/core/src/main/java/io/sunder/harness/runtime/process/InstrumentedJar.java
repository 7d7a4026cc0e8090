package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jacoco.agent.AgentJar;
import org.jacoco.core.JaCoCo;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.runtime.OfflineInstrumentationAccessGenerator;
import org.jacoco.core.runtime.WildcardMatcher;

/**
 * A cached jar with a target's server classes, instrumented offline by JaCoCo, and the JaCoCo agent. It precedes
 * the target's jars on the class path. With {@code -javaagent}, every node start would repeat the instrumentation and
 * could not use the {@link ClassDataArchive}.
 */
public final class InstrumentedJar {
    /**
     * The JVM option that makes nodes use this jar and write {@code coverage-PID.exec} to their directories. A
     * simulation writes one such file to its run directory.
     */
    public static final String OPTION = "-Dsunder.node.coverage=true";

    /** Without a session id, the agent looks up the host name. */
    private static final String AGENT_SETTINGS = "output=none\nsessionid=node\n";

    private InstrumentedJar() {}

    /** Returns a test of whether a path within a jar is one of the {@link JvmTarget#serverClasses}. */
    public static Predicate<String> selection(JvmTarget target) {
        Map<Boolean, String> patterns = target.serverClasses().stream()
                .collect(Collectors.partitioningBy(pattern -> pattern.startsWith("!"), Collectors.joining(":")));
        WildcardMatcher included = new WildcardMatcher(patterns.get(false));
        WildcardMatcher excluded =
                new WildcardMatcher(Objects.requireNonNull(patterns.get(true)).replace("!", ""));
        return path -> path.endsWith(".class")
                && included.matches(path.replace('/', '.'))
                && !excluded.matches(path.replace('/', '.'));
    }

    /** Returns the class files of a class path whose paths within their jars pass a test, by those paths. */
    public static Map<String, byte[]> classes(List<Path> jars, Predicate<String> selected) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (selected.test(entry.getName())) {
                        classes.putIfAbsent(
                                entry.getName(), zip.getInputStream(entry).readAllBytes());
                    }
                }
            }
        }
        return classes;
    }

    /** Returns the jar, writing it only once: a class data archive is invalid if a jar's modification time changes. */
    static synchronized Path in(Path cacheDirectory, JvmTarget target, List<Path> jars) {
        Path jar = cacheDirectory.resolve("instrumented-%s-%x.jar"
                .formatted(
                        ClassDataArchive.fingerprint(jars),
                        List.of(JaCoCo.VERSION, target.serverClasses()).hashCode()));
        if (!Files.exists(jar)) {
            ClusterException.wrapIo(
                    "the classes of " + target + " cannot be instrumented for coverage in " + cacheDirectory,
                    () -> AtomicFile.write(jar, content(classes(jars, selection(target)))));
        }
        return jar;
    }

    private static byte[] content(Map<String, byte[]> originals) throws IOException {
        Instrumenter instrumenter = new Instrumenter(new OfflineInstrumentationAccessGenerator());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes);
                InputStream agentJar = AgentJar.getResourceAsStream();
                ZipInputStream agent = new ZipInputStream(agentJar)) {
            for (Map.Entry<String, byte[]> original : originals.entrySet()) {
                jar.putNextEntry(new ZipEntry(original.getKey()));
                jar.write(instrumenter.instrument(original.getValue(), original.getKey()));
            }
            for (ZipEntry entry = agent.getNextEntry(); entry != null; entry = agent.getNextEntry()) {
                if (entry.getName().startsWith("org/")) {
                    jar.putNextEntry(new ZipEntry(entry.getName()));
                    agent.transferTo(jar);
                }
            }
            jar.putNextEntry(new ZipEntry("jacoco-agent.properties"));
            jar.write(AGENT_SETTINGS.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }
}
