package io.sunder.harness.runtime.container;

import io.sunder.harness.io.files.ModuleClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The class path of the embedded link engine. It is copied into containers of any image that has Java, so the engine
 * needs no image of its own and always has the harness's version.
 */
public final class EngineJars {
    private static final String DIRECTORY = "/opt/sunder";

    private EngineJars() {}

    /**
     * Returns the command that runs a main class. The JVM is small, because several share the machine with the nodes.
     */
    public static List<String> command(Class<?> main) {
        return List.of(
                "java",
                "-Xms16m",
                "-Xmx1g", // for the batch headers of the largest fetches
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                DIRECTORY + "/classes:" + DIRECTORY + "/*",
                main.getName());
    }

    public static void copyTo(ContainerFiles container) {
        Map<String, Path> files = new TreeMap<>();
        for (Path element : classPath()) {
            if (Files.isDirectory(element)) {
                ImageBuilder.tree(element, "classes")
                        .forEach(entry -> files.put(entry.path(), entry.source().orElseThrow()));
            } else {
                files.put(element.getFileName().toString(), element);
            }
        }
        container.putPrograms(DIRECTORY, files);
    }

    /** Returns the jars and directories on this machine. */
    static List<Path> classPath() {
        return ModuleClassPath.of("sunder-proxy");
    }
}
