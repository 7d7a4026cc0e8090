package io.sunder.harness.runtime.process;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts a node as a local process. The node exits when its standard input closes, at the latest with this JVM. */
interface NodeLaunch {
    /**
     * Starts the process.
     *
     * @param commandPrefix a wrapper command such as {@code nsenter}; empty for none
     * @param environment variables to add to the harness's environment
     * @throws ClusterException if the process cannot be started
     */
    Process launch(List<String> commandPrefix, Map<String, String> environment);

    /** Returns a launch that adds variables to the environment. */
    default NodeLaunch with(Map<String, String> variables) {
        return (commandPrefix, environment) -> {
            Map<String, String> all = new HashMap<>(environment);
            all.putAll(variables);
            return launch(commandPrefix, all);
        };
    }

    /** Starts a command in a node's directory, and appends its output to the node's log. */
    static Process start(List<String> command, NodeFiles files, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(files.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile()));
        // Every JVM reads these. A debugger or agent meant for the harness must not also start in the nodes.
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot start a node in " + files.directory() + ": " + e.getMessage()
                            + "; check that the directory is writable and that no memory or process limit is exceeded",
                    e);
        }
    }
}
