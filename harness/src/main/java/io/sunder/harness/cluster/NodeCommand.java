package io.sunder.harness.cluster;

import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.JvmTarget.Server;
import io.sunder.harness.target.NodePlace;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the JVM of a node that is a process is started.
 *
 * @param classPath the jar that begins a node and the target's, each by its path: a class data archive accepts no wildcard
 * @param options JVM options, the user's last so that they win
 * @param mainClass the server's
 * @param files the node's own
 * @param formatArguments for {@code kafka-storage format}, used only while the data directory is unformatted; empty if the
 *     server formats it itself
 */
record NodeCommand(
        List<Path> classPath, List<String> options, String mainClass, NodeFiles files, List<String> formatArguments)
        implements NodeLaunch {

    /**
     * A terminal sends Ctrl-C, and the news of its end, to everything that was started in it. Nodes must live on until
     * the run has healed and read what it can; a JVM leaves alone the signals that it finds ignored.
     */
    private static final List<String> DEAF_TO_TERMINAL =
            List.of("/bin/sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "sunder-node");

    /** A user who turned class data sharing off has no use for an archive. */
    private static final String SHARING_OFF = "-Xshare:off";

    /**
     * What the commands of all nodes that run one target have in common.
     *
     * @param unpacked where nodes put their temporary files, which are libraries' native code
     * @param archive class data made for exactly this class path, if there is any
     */
    record NodeProgram(JvmTarget target, List<Path> classPath, Path unpacked, Optional<Path> archive) {
        /** Fetches what is missing, and makes the archive at the first use of a target. */
        static NodeProgram prepare(JvmTarget target, List<String> jvmOptions, Path cache, ClusterProgress progress) {
            List<Path> jars = target.jars(cache, progress);
            List<Path> classPath = new ArrayList<>();
            classPath.add(NodeJar.in(cache));
            if (jvmOptions.contains(InstrumentedJar.OPTION)) {
                classPath.add(InstrumentedJar.in(cache, target, jars));
            }
            classPath.addAll(jars);
            Optional<Path> archive = jvmOptions.contains(SHARING_OFF)
                    ? Optional.empty()
                    : new ClassDataArchive(cache, classPath).findOrMake(target, progress);
            return new NodeProgram(target, classPath, CacheDirectory.nativeLibrariesIn(cache), archive);
        }

        /** The command of one node, whose files are written. */
        NodeCommand commandFor(NodePlace place, ClusterSpec spec, NodeFiles files, String cluster) {
            Server server = target.server();
            List<String> options = new ArrayList<>(server.jvmOptions(server.heapMb(place.node())));
            options.add("-Djava.io.tmpdir=" + unpacked);
            archive.ifPresent(file -> options.add("-XX:SharedArchiveFile=" + file));
            if (spec.faultSupport().movableClocks()) {
                options.add(new NodeClock("", files.directory().toString()).option());
            }
            options.addAll(spec.jvmOptions());
            return new NodeCommand(
                    classPath, options, server.mainClass(), files, target.formatArguments(place, cluster));
        }
    }

    /** The JVM that runs the harness: it is known to be there and new enough. */
    static Path thisJava() {
        return javaOf(Path.of(System.getProperty("java.home")));
    }

    static Path javaOf(Path home) {
        Path java = home.resolve("bin").resolve("java");
        if (!Files.isExecutable(java)) {
            throw new ClusterException("no Java to run nodes with: " + java + " is not an executable file; run the"
                    + " harness with a complete JDK or JRE, 17 or newer");
        }
        return java;
    }

    List<String> arguments() {
        List<String> command = new ArrayList<>();
        command.add(thisJava().toString());
        command.add("-Djdk.net.hosts.file=" + files.hosts());
        command.add("-Dlog4j2.configurationFile="
                + files.directory().resolve("log4j2.properties").toUri());
        command.add("-Dlog4j2.disable.jmx=true");
        command.add("-XX:ErrorFile=" + files.directory().resolve("hs_err_%p.log"));
        command.addAll(options);
        command.add("-cp");
        command.add(String.join(
                File.pathSeparator, classPath.stream().map(Path::toString).toList()));
        command.add(NodeJar.MAIN_CLASS);
        command.add(mainClass);
        command.add(files.properties().toString());
        command.add(files.data().toString());
        command.addAll(formatArguments);
        return command;
    }

    @Override
    public Process launch(List<String> within, Map<String, String> environment) {
        List<String> deaf = new ArrayList<>(DEAF_TO_TERMINAL);
        deaf.addAll(within);
        deaf.addAll(arguments());
        return NodeLaunch.start(deaf, files, environment);
    }
}
