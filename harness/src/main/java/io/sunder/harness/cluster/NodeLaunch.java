package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** How a node that is a local process is started. Its standard input stays open as long as this JVM lives, and the node ends when that closes. */
sealed interface NodeLaunch permits NodeCommand, ProgramLaunch {
    /**
     * Starts it.
     *
     * @param within a command that runs another one, such as {@code nsenter}; empty for none
     * @param environment what is added to this process's
     * @throws ClusterException if the process can't be made
     */
    Process launch(List<String> within, Map<String, String> environment);

    /** Starts a command in a node's folder, with its output in the node's log. */
    static Process start(List<String> command, NodeFiles files, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(files.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile()));
        // Read by every JVM; a debugger or agent meant for the harness would collide with itself in the nodes.
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new ClusterException(
                    "a node can't be started in " + files.directory() + ": " + e.getMessage()
                            + "; check that the directory can be written and that memory and processes are left",
                    e);
        }
    }
}
