package io.sunder.harness.runtime.process;

import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.LinkedCluster;

/** Runs the nodes as local processes. */
public final class ProcessRuntime implements ClusterRuntime {

    @Override
    public String name() {
        return "process";
    }

    @Override
    public String nodes() {
        return "processes";
    }

    @Override
    public LinkedCluster create(ClusterRequest request) {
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

    @Override
    public boolean reusesClusters() {
        return true;
    }
}
