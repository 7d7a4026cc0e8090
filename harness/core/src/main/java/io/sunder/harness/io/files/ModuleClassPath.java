package io.sunder.harness.io.files;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.extension.Extension;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Finds the jars that one of Sunder's modules needs, so that another JVM can run it. The build records the runtime
 * dependencies of each module in a resource. This JVM's own class path may be a test's, with many other jars.
 */
public final class ModuleClassPath {
    private static final ClassLoader LOADER = ModuleClassPath.class.getClassLoader();

    private ModuleClassPath() {}

    /**
     * Returns the jar or directory of a module, followed by those of its dependencies. A library without a jar of its
     * own is omitted, because {@code sunder-junit} contains its libraries.
     *
     * @param artifactId such as {@code sunder-proxy}
     * @throws ClusterException if the module is not on this JVM's class path
     */
    public static List<Path> of(String artifactId) {
        return ClusterException.wrapIo("the jars of " + artifactId + " cannot be listed", () -> {
            Map<String, Path> libraries = librariesByArtifactId();
            Set<Path> classPath = new LinkedHashSet<>(List.of(location(artifactId)));
            for (String dependency : dependencies(artifactId)) {
                if (dependency.startsWith("sunder-")) {
                    classPath.add(location(dependency));
                } else if (libraries.containsKey(dependency)) {
                    classPath.add(libraries.get(dependency));
                }
            }
            return List.copyOf(classPath);
        });
    }

    /** Returns the jar or directory of an extension, followed by those of its dependencies if it is one of Sunder's. */
    public static List<Path> of(Extension extension) {
        String artifactId = "sunder-" + extension.name();
        return LOADER.getResource(listName(artifactId)) == null
                ? List.of(location(extension.getClass()))
                : of(artifactId);
    }

    /** Returns the jar or directory of a module alone, or throws as {@link #of} does. */
    public static Path location(String artifactId) {
        return root(dependencyList(artifactId));
    }

    /** Returns the jar or directory from which a class was loaded. */
    public static Path location(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static String listName(String artifactId) {
        return "META-INF/sunder/" + artifactId + ".classpath";
    }

    private static URL dependencyList(String artifactId) {
        String name = listName(artifactId);
        URL list = LOADER.getResource(name);
        if (list == null) {
            throw new ClusterException("the harness is incomplete: " + name + " is missing; build it with Maven");
        }
        return list;
    }

    /** The list has the form {@code lib/a-1.0.jar:lib/b-2.0.jar}. */
    private static List<String> dependencies(String artifactId) throws IOException {
        try (InputStream in = dependencyList(artifactId).openStream()) {
            String list = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Stream.of(list.split(":", -1))
                    .map(jar -> artifactId(Path.of(jar)))
                    .toList();
        }
    }

    private static Map<String, Path> librariesByArtifactId() throws IOException {
        Map<String, Path> libraries = new HashMap<>();
        for (URL manifest : Collections.list(LOADER.getResources(JarFile.MANIFEST_NAME))) {
            if (manifest.toString().startsWith("jar:file:")) {
                Path jar = root(manifest);
                libraries.putIfAbsent(artifactId(jar), jar);
            }
        }
        return libraries;
    }

    /** The version is ignored, because Maven may select another one for the module that uses this one. */
    private static String artifactId(Path jar) {
        return String.valueOf(jar.getFileName()).replaceFirst("-\\d.*", "");
    }

    /** Returns the jar or directory that contains a resource under {@code META-INF}. */
    private static Path root(URL resource) {
        String url = resource.toString();
        String root = url.substring(0, url.lastIndexOf("/META-INF/"));
        return Path.of(URI.create(root.replaceFirst("^jar:(.*)!$", "$1")));
    }
}
