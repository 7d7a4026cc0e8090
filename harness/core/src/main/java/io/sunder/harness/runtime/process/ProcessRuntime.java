package io.sunder.harness.runtime.process;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.LinkedCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Runs the nodes as local processes. */
public final class ProcessRuntime implements ClusterRuntime {

    /** Probes on first use, because a simulation also loads this runtime, and must not open a socket for it. */
    private static final class Host {
        static final Optional<String> OBSTACLE = obstacle(AddressClaim.UNUSED, Path.of("/proc/net/tcp"));
    }

    /** Returns why this machine cannot run nodes as processes, or empty if it can. */
    public static Optional<String> obstacle() {
        return Host.OBSTACLE;
    }

    /** Each link needs its own loopback address, and the kernel's table shows the connections that bypass the links. */
    static Optional<String> obstacle(InetAddress loopback, Path connectionTable) {
        if (AddressClaim.isInUse(new InetSocketAddress(loopback, 0))) {
            return Optional.of("local processes need all of 127.0.0.0/8, as on Linux");
        }
        return Files.isReadable(connectionTable)
                ? Optional.empty()
                : Optional.of("local processes need " + connectionTable + ", as on Linux");
    }

    @Override
    public boolean usesSundersJava() {
        return true;
    }

    @Override
    public String name() {
        return "process";
    }

    @Override
    public String nodes() {
        return "processes";
    }

    @Override
    public Optional<String> whyUnavailable(ClusterProgress progress) {
        return obstacle();
    }

    @Override
    public void prepare(Console console) {
        obstacle().ifPresent(reason -> {
            throw new ClusterException(
                    "this machine cannot use --runtime process: " + reason + "; use --runtime docker");
        });
    }

    @Override
    public LinkedCluster create(ClusterRequest request) {
        request.console().detail("runtime   process: the nodes are local processes");
        return LinkedCluster.withLocalLinks(
                request,
                mesh -> ProcessCluster.create(request.spec(), request.directory(), request.console()::progress));
    }

    @Override
    public void requireFits(LinkEngine engine) {
        if (engine instanceof LinkEngine.Container) {
            throw new ScenarioException(
                    "--toxiproxy container",
                    "requires nodes in containers; add --runtime docker, or give a toxiproxy-server executable");
        }
    }
}
