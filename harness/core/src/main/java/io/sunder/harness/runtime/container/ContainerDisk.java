package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.NodeDisk;
import io.sunder.harness.error.ClusterException;
import java.util.Map;
import java.util.Optional;

/** A size-limited tmpfs volume for a node's data. It lasts as long as the node's container. */
final class ContainerDisk implements NodeDisk {
    private static final String BALLAST = ContainerSetup.DATA + "/.sunder-ballast";
    private static final String NO_SPACE = "No space left on device";

    /** The broker may free a little space while its disk is being filled. */
    private static final int ATTEMPTS = 5;
    /** The usual block size of a tmpfs. A kernel with larger pages gets a larger disk, which is filled all the same. */
    private static final int PAGE_BYTES = 4096;

    private final ShellContainer container;

    private ContainerDisk(ShellContainer container) {
        this.container = container;
    }

    /** Adds an empty disk to a node's container that is not started yet, if the node needs one. */
    static Optional<ContainerDisk> create(
            RunNetwork network, ShellContainer container, Node node, FaultSupport support) {
        if (support.diskBytes().isEmpty() || !node.isBroker()) {
            return Optional.empty();
        }
        // Podman 4 takes the option "size" for a quota of its own file system, which most do not support.
        String size = "nr_blocks=" + support.diskBytes().getAsLong() / PAGE_BYTES;
        Map<String, String> options = Map.of("type", "tmpfs", "device", "tmpfs", "o", size + ",mode=755");
        container.addVolume(network.volume(node.name() + "-disk", options), ContainerSetup.DATA);
        return Optional.of(new ContainerDisk(container));
    }

    @Override
    public synchronized void fill() {
        for (int attempt = 1; ; attempt++) {
            CommandOutput written = container.run("cat /dev/zero >>" + BALLAST);
            if (written.status() != 0 && written.text().contains(NO_SPACE)) {
                return;
            }
            if (attempt == ATTEMPTS) {
                throw new ClusterException("the disk of " + container.name() + " cannot be filled: " + written.text());
            }
        }
    }

    @Override
    public synchronized void free() {
        CommandOutput emptied = container.run("if [ -e " + BALLAST + " ]; then : >" + BALLAST + "; fi");
        if (emptied.status() != 0) {
            throw new ClusterException("the disk of " + container.name() + " cannot be freed: " + emptied.text());
        }
    }

    /** Returns whether a megabyte cannot be written to the disk. */
    synchronized boolean isFull() {
        String probe = ContainerSetup.DATA + "/.sunder-probe";
        CommandOutput written = container.run(
                "head -c 1048576 /dev/zero >" + probe + "; written=$?; rm -f " + probe + "; exit $written");
        return written.status() != 0 && written.text().contains(NO_SPACE);
    }
}
