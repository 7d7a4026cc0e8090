package io.sunder.harness.io.files;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.LocalArtifactRequest;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.graph.visitor.FilteringDependencyVisitor;
import org.eclipse.aether.util.graph.visitor.PreorderNodeListGenerator;

/**
 * Resolves a Kafka release as Maven would, with the user's settings, mirrors, credentials, local repository and offline
 * mode. Throws {@link ClusterException} if the version is unknown or a download fails.
 */
public final class MavenClassPath {
    /** Used only for releases that do not depend on Log4j 2. */
    private static final String FALLBACK_LOG4J = "2.25.4";

    private static final String SERVER = "org.apache.kafka:kafka_2.13:";

    /** Only the Connect tools need this dependency, and it pulls in a web server. */
    private static final Exclusion NO_CONNECT = new Exclusion("org.apache.kafka", "connect-runtime", "*", "*");

    private final String version;
    private final ClusterProgress progress;
    private final DownloadProgress downloads;
    private final ContextOverrides settings;

    public MavenClassPath(String version, ClusterProgress progress) {
        this(version, progress, MavenSettings.of(System.getenv()));
    }

    MavenClassPath(String version, ClusterProgress progress, ContextOverrides.Builder settings) {
        this.version = version;
        this.progress = progress;
        this.downloads = new DownloadProgress(progress);
        this.settings = settings.transferListener(downloads).build();
    }

    /** Returns the jars of the server, its runtime dependencies and a logging backend. */
    public List<Path> resolve() {
        progress.step("resolving kafka:" + version);
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            requireRelease(maven);
            List<Artifact> artifacts = collect(maven, List.of(SERVER + version));
            if (artifacts.stream().noneMatch(a -> a.getArtifactId().startsWith("log4j-slf4j"))) {
                artifacts = collect(maven, List.of(SERVER + version, loggingBinding(artifacts)));
            }
            return fetch(maven, artifacts);
        }
    }

    /** Returns the jars of artifacts, given as {@code group:name:version}, and their dependencies except Connect. */
    public List<Path> resolve(List<String> roots) {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            return fetch(maven, collect(maven, roots));
        }
    }

    /** Returns the jars of kafka-clients and of a logger that writes to standard error. */
    public List<Path> resolveClients() {
        progress.step("resolving kafka-clients " + version);
        try {
            return resolve(List.of("org.apache.kafka:kafka-clients:" + version));
        } catch (ClusterException e) {
            throw new ClusterException(
                    "kafka-clients " + version
                            + " cannot be fetched; check the version, the network and Maven's settings.xml ("
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage() + ")",
                    e);
        }
    }

    /** Returns the jar with {@code LocalTieredStorage}. Kafka 4.4 moved that class from its tests to their fixtures. */
    public List<Path> resolveRemoteStore() {
        progress.step("resolving the remote store of kafka:" + version);
        boolean fixtures = new ComparableVersion(version).compareTo(new ComparableVersion("4.4.0-alpha")) >= 0;
        String classifier = fixtures ? "test-fixtures" : "test";
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            return fetch(
                    maven,
                    List.of(new DefaultArtifact("org.apache.kafka", "kafka-storage", classifier, "jar", version)));
        }
    }

    /** Returns the source jars of the broker, storage and controller. Reports a failure and returns an empty list. */
    public List<Path> resolveSources() {
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            List<Artifact> sources = Stream.of("kafka_2.13", "kafka-storage", "kafka-metadata")
                    .<Artifact>map(name -> new DefaultArtifact("org.apache.kafka", name, "sources", "jar", version))
                    .toList();
            return fetch(maven, sources);
        } catch (ClusterException e) {
            progress.step("the sources of kafka:" + version + " are not available; continuing without them");
            return List.of();
        }
    }

    /** Resolves the server jar first, to distinguish an unknown version from a missing dependency. */
    private void requireRelease(Context maven) {
        ArtifactRequest request =
                new ArtifactRequest(new DefaultArtifact(SERVER + version), maven.remoteRepositories(), "");
        try {
            maven.repositorySystem().resolveArtifact(maven.repositorySystemSession(), request);
        } catch (ArtifactResolutionException e) {
            if (maven.repositorySystemSession().isOffline()) {
                throw new ClusterException(
                        "kafka:" + version + " is not in the local Maven repository " + localRepository(maven)
                                + " and Maven is set to work offline; go online once, or name an unpacked build with"
                                + " --kafka-home",
                        e);
            }
            if (isMissing(e)) {
                throw new ClusterException(
                        "there is no release kafka:" + version + " (" + SERVER + version + " was looked for in "
                                + repositories(maven) + "); check the version, for example on kafka.apache.org",
                        e);
            }
            throw unreachable(maven, e);
        }
    }

    private static boolean isMissing(ArtifactResolutionException e) {
        List<Exception> causes =
                e.getResults().stream().flatMap(r -> r.getExceptions().stream()).toList();
        return !causes.isEmpty() && causes.stream().allMatch(ArtifactNotFoundException.class::isInstance);
    }

    private List<Artifact> collect(Context maven, List<String> roots) {
        CollectRequest request = new CollectRequest();
        request.setRepositories(maven.remoteRepositories());
        for (String root : roots) {
            request.addDependency(new Dependency(new DefaultArtifact(root), "runtime", false, List.of(NO_CONNECT)));
        }
        try {
            DependencyNode graph = maven.repositorySystem()
                    .collectDependencies(maven.repositorySystemSession(), request)
                    .getRoot();
            PreorderNodeListGenerator order = new PreorderNodeListGenerator();
            graph.accept(new FilteringDependencyVisitor(order, DependencyFilterUtils.classpathFilter("runtime")));
            return order.getDependencies(true).stream()
                    .map(Dependency::getArtifact)
                    .toList();
        } catch (DependencyCollectionException e) {
            throw unreachable(maven, e);
        }
    }

    /** Returns the SLF4J binding for Log4j. Kafka depends on both, but not on the binding. */
    private static String loggingBinding(List<Artifact> artifacts) {
        String log4j = versionOf(artifacts, "log4j-core", FALLBACK_LOG4J);
        String slf4j = versionOf(artifacts, "slf4j-api", "1.7");
        String binding = slf4j.startsWith("1.") ? "log4j-slf4j-impl" : "log4j-slf4j2-impl";
        return "org.apache.logging.log4j:" + binding + ":" + log4j;
    }

    private static String versionOf(List<Artifact> artifacts, String artifactId, String fallback) {
        return artifacts.stream()
                .filter(a -> a.getArtifactId().equals(artifactId))
                .map(Artifact::getVersion)
                .findFirst()
                .orElse(fallback);
    }

    private List<Path> fetch(Context maven, List<Artifact> artifacts) {
        List<ArtifactRequest> requests = new ArrayList<>();
        int missing = 0;
        for (Artifact artifact : artifacts) {
            requests.add(new ArtifactRequest(artifact, maven.remoteRepositories(), ""));
            missing += isLocal(maven, artifact) ? 0 : 1;
        }
        downloads.expect(missing);
        try {
            return maven.repositorySystem().resolveArtifacts(maven.repositorySystemSession(), requests).stream()
                    .map(ArtifactResult::getArtifact)
                    .map(artifact -> artifact.getFile().toPath().toAbsolutePath())
                    .toList();
        } catch (ArtifactResolutionException e) {
            throw unreachable(maven, e);
        }
    }

    private static boolean isLocal(Context maven, Artifact artifact) {
        LocalArtifactRequest request = new LocalArtifactRequest(artifact, maven.remoteRepositories(), "");
        return maven.repositorySystemSession()
                .getLocalRepositoryManager()
                .find(maven.repositorySystemSession(), request)
                .isAvailable();
    }

    private ClusterException unreachable(Context maven, Exception e) {
        return new ClusterException(
                "the files of kafka:" + version + " cannot be fetched from " + repositories(maven) + ": "
                        + e.getMessage() + "; check the network and Maven's settings.xml, or name an unpacked build"
                        + " with --kafka-home",
                e);
    }

    private static String repositories(Context maven) {
        return maven.remoteRepositories().stream()
                .map(repository -> repository.getId())
                .toList()
                .toString();
    }

    private static Path localRepository(Context maven) {
        return maven.repositorySystemSession().getLocalRepository().getBasedir().toPath();
    }

    /** Reports every downloaded jar and every tenth POM. */
    private static final class DownloadProgress extends AbstractTransferListener {
        private final ClusterProgress progress;
        private int expectedJars;
        private int jars;
        private int poms;

        DownloadProgress(ClusterProgress progress) {
            this.progress = progress;
        }

        /** Sets the number of jars that remain to be downloaded. */
        synchronized void expect(int count) {
            expectedJars = count;
            jars = 0;
        }

        @Override
        public synchronized void transferSucceeded(TransferEvent event) {
            String name = event.getResource().getResourceName();
            if (name.endsWith(".jar")) {
                jars++;
                String of = expectedJars >= jars ? "/" + expectedJars : "";
                progress.step("downloading " + jars + of + " " + name.substring(name.lastIndexOf('/') + 1));
            } else if (name.endsWith(".pom")) {
                poms++;
                if (poms % 10 == 1) {
                    progress.step("looking up dependencies (" + poms + " POMs read)");
                }
            }
        }
    }
}
