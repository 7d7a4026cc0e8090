package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.JvmTarget.Server;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.NodeClock;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The command that starts a node's JVM as a local process.
 *
 * @param classPath the launcher jar and the target's jars; a class data archive does not accept wildcards
 * @param options JVM options, with the user's last so that they take precedence
 * @param mainClass the server's main class
 * @param properties the file that the server reads, which is not among its {@code files} if it has secrets
 * @param formatArguments the arguments of {@code kafka-storage format}, used only if the data directory is unformatted;
 *     empty if the server formats the directory itself
 */
record NodeCommand(
        List<Path> classPath,
        List<String> options,
        String mainClass,
        NodeFiles files,
        Path properties,
        List<String> formatArguments)
        implements NodeLaunch {

    /**
     * A terminal sends SIGINT and SIGHUP to all its processes, but nodes must stay up until the run has healed its
     * faults and done its final reads. A JVM installs no handler for a signal that is already ignored.
     */
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "sunder-node");

    /** No archive is created if the user disables class data sharing. */
    private static final String SHARING_OFF = "-Xshare:off";

    /**
     * The parts of the command that all nodes of one target share.
     *
     * @param nativeDirectory the nodes' temporary directory, where libraries unpack native code
     * @param archive the class data archive for this class path, if any
     */
    record NodeProgram(JvmTarget target, List<Path> classPath, Path nativeDirectory, Optional<Path> archive) {
        /** Downloads missing jars, and creates the class data archive on first use of a target. */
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
                    : new ClassDataArchive(cache, classPath).findOrCreate(target, progress);
            return new NodeProgram(target, classPath, CacheDirectory.nativeLibrariesIn(cache), archive);
        }

        /** Returns a copy with more jars. The archive remains valid, because they follow its class path. */
        NodeProgram appending(List<Path> jars) {
            return new NodeProgram(
                    target, Stream.concat(classPath.stream(), jars.stream()).toList(), nativeDirectory, archive);
        }

        /** Returns the command for a node whose files have been written. */
        NodeCommand commandFor(NodeLayout layout, ClusterSpec spec, NodeFiles files, Path properties, String cluster) {
            Server server = target.server();
            List<String> options = new ArrayList<>(server.jvmOptions(server.heapMb(layout.node())));
            options.add("-Djava.io.tmpdir=" + nativeDirectory);
            archive.ifPresent(file -> options.add("-XX:SharedArchiveFile=" + file));
            if (spec.faultSupport().adjustableClocks()) {
                options.add(new NodeClock("", files.directory().toString()).option());
            }
            options.addAll(spec.jvmOptions());
            return new NodeCommand(
                    classPath,
                    options,
                    server.mainClass(),
                    files,
                    properties,
                    spec.formatArguments(target, layout, cluster));
        }
    }

    /** Returns the harness's own Java executable, which is known to exist and to be recent enough. */
    static Path currentJava() {
        return javaOf(Path.of(System.getProperty("java.home")));
    }

    static Path javaOf(Path home) {
        Path java = home.resolve("bin").resolve("java");
        if (!Files.isExecutable(java)) {
            throw new ClusterException("no Java to run nodes with: " + java + " is not an executable file; run the"
                    + " harness with a complete JDK or JRE");
        }
        return java;
    }

    List<String> arguments() {
        List<String> command = new ArrayList<>();
        command.add(currentJava().toString());
        command.add("-Djdk.net.hosts.file=" + files.hosts());
        command.addAll(KafkaConfiguration.loggingOptions(files.directory()));
        command.add("-XX:ErrorFile=" + files.directory().resolve("hs_err_%p.log"));
        command.addAll(options);
        command.add("-cp");
        command.add(String.join(
                File.pathSeparator, classPath.stream().map(Path::toString).toList()));
        command.add(NodeJar.MAIN_CLASS);
        command.add(mainClass);
        command.add(properties.toString());
        command.add(files.data().toString());
        command.addAll(formatArguments);
        return command;
    }

    @Override
    public Process launch(List<String> commandPrefix, Map<String, String> environment) {
        List<String> command = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
        command.addAll(commandPrefix);
        command.addAll(arguments());
        return NodeLaunch.start(command, files, environment);
    }
}
