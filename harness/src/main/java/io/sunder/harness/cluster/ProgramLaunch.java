package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Topology;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How a program of a target file is started. It knows nothing of Sunder, so it gets a process group of its own, which takes the
 * signals, and a guard that ends that group with the harness, and what has left it (see {@link OrphanGuard}). The process id is the program's.
 *
 * @param ownHosts a command that runs another one with the node's hosts file as {@code /etc/hosts}; empty if it knows no other node
 */
record ProgramLaunch(NodeRecipe recipe, NodeFiles files, List<String> ownHosts) implements NodeLaunch {
    /** The guard stands outside the group, so that a pause doesn't freeze it. Its pipe also closes when the program has ended. */
    private static final String GUARDED = """
            cd "$1" && shift || exit
            exec 3<&0 </dev/null
            unset %2$s
            (setsid /bin/sh -c 'read -r _; kill -KILL "-$2"; %1$s' sunder-guard "$$ $PWD" $$ <&3 >/dev/null 2>&1 &)
            export %2$s="$$ $PWD"
            exec setsid "$@" 3<&-
            """.formatted(OrphanGuard.SWEEP, OrphanGuard.MARK);

    private static final String BOUND = "mount --bind \"$1\" /etc/hosts && shift && exec \"$@\"";

    /**
     * Writes the node's files.
     *
     * @throws ClusterException if it needs a hosts file of its own, and the kernel forbids that
     */
    static ProgramLaunch prepare(NodeRecipe recipe, Node node, NodeFiles files, Addresses addresses) {
        files.write(recipe.files(), addresses.hosts(node));
        boolean connects = addresses.topology().ports().values().stream()
                .flatMap(List::stream)
                .anyMatch(Topology.Port::isForNodes);
        return new ProgramLaunch(recipe, files, connects ? ownHosts("unshare", files.hosts()) : List.of());
    }

    /** Root needs a mount namespace; others a user namespace besides. */
    static List<String> ownHosts(String unshare, Path hosts) {
        String refusal = "";
        try {
            // Programs look up this machine's own name, too.
            Files.write(hosts, Files.readAllBytes(Path.of("/etc/hosts")), StandardOpenOption.APPEND);
            for (String namespaces : List.of("-m", "-rm")) {
                List<String> command =
                        List.of(unshare, namespaces, "/bin/sh", "-c", BOUND, "sunder-node", hosts.toString());
                Process trial =
                        new ProcessBuilder(command).redirectErrorStream(true).start();
                refusal = new String(trial.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
                if (trial.onExit().join().exitValue() == 0) {
                    return command;
                }
            }
        } catch (IOException e) {
            refusal = String.valueOf(e.getMessage());
        }
        throw new ClusterException(
                "links between these nodes need a hosts file for each, in a mount namespace, which this machine refuses: "
                        + refusal
                        + "\n        run the nodes in containers: --runtime docker, with an 'image' in the target file"
                        + "\n        or allow namespaces: see sysctl kernel.apparmor_restrict_unprivileged_userns and user.max_user_namespaces");
    }

    @Override
    public Process launch(List<String> within, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(recipe.environment());
        return NodeLaunch.start(
                Stream.of(
                                within,
                                ownHosts,
                                List.of(
                                        "/bin/sh",
                                        "-c",
                                        GUARDED,
                                        "sunder-node",
                                        files.directory().toString()),
                                recipe.command())
                        .flatMap(List::stream)
                        .toList(),
                files,
                all);
    }
}
