package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts the program of a target file. The program does not cooperate with Sunder, so it runs in its own process group,
 * which receives the signals. When the harness exits, a guard kills the group and any process that has left it (see
 * {@link OrphanGuard}). The pid is that of the program itself.
 *
 * @param hostsWrapper a wrapper command that mounts the node's hosts file as {@code /etc/hosts}; empty if nodes do not
 *     connect to each other
 */
record ProgramLaunch(NodeRecipe recipe, NodeFiles files, List<String> hostsWrapper) implements NodeLaunch {
    /** The guard runs outside the group, so a pause does not suspend it. Its pipe also closes if the program exits. */
    private static final String GUARDED = """
            cd "$1" && shift || exit
            exec 3<&0 </dev/null
            unset %2$s
            (setsid /bin/sh -c 'read -r _; kill -KILL "-$2"; %1$s' sunder-guard "$$ $PWD" $$ <&3 >/dev/null 2>&1 &)
            export %2$s="$$ $PWD"
            exec setsid "$@" 3<&-
            """.formatted(OrphanGuard.SWEEP, OrphanGuard.MARK);

    private static final String BIND_HOSTS = "mount --bind \"$1\" /etc/hosts && shift && exec \"$@\"";

    /** Writes the node's files. Throws {@link ClusterException} if a required mount namespace is not allowed. */
    static ProgramLaunch prepare(NodeRecipe recipe, Node node, NodeFiles files, Addresses addresses) {
        files.write(recipe.files(), addresses.hosts(node));
        boolean connects = addresses.topology().ports().values().stream()
                .flatMap(List::stream)
                .anyMatch(Topology.Port::isForNodes);
        return new ProgramLaunch(recipe, files, connects ? hostsWrapper("unshare", files.hosts()) : List.of());
    }

    /** Returns the wrapper command. Root needs only a mount namespace; other users also need a user namespace. */
    static List<String> hostsWrapper(String unshare, Path hosts) {
        String error = "";
        try {
            // Programs also resolve the machine's own host name.
            Files.write(hosts, Files.readAllBytes(Path.of("/etc/hosts")), StandardOpenOption.APPEND);
            for (String namespaces : List.of("-m", "-rm")) {
                List<String> command =
                        List.of(unshare, namespaces, "/bin/sh", "-c", BIND_HOSTS, "sunder-node", hosts.toString());
                CommandOutput attempt = CommandOutput.of(command);
                error = attempt.text();
                if (attempt.status() == 0) {
                    return command;
                }
            }
        } catch (IOException e) {
            error = String.valueOf(e.getMessage());
        }
        throw new ClusterException(
                "links between these nodes need a mount namespace for each node's hosts file, which this machine does not allow: "
                        + error
                        + "\n        run the nodes in containers: --runtime docker, with an 'image' in the target file"
                        + "\n        or allow namespaces: see sysctl kernel.apparmor_restrict_unprivileged_userns and user.max_user_namespaces");
    }

    @Override
    public Process launch(List<String> commandPrefix, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(recipe.environment());
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(hostsWrapper);
        command.addAll(List.of(
                "/bin/sh", "-c", GUARDED, "sunder-node", files.directory().toString()));
        command.addAll(recipe.command());
        return NodeLaunch.start(command, files, all);
    }
}
