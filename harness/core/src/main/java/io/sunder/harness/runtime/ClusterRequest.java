package io.sunder.harness.runtime;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.io.console.Console;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What a run asks of its {@link ClusterRuntime}.
 *
 * @param scenario the scenario's name, for messages
 * @param directory the run directory
 * @param hasStartFaults whether faults are injected while the nodes start
 * @param hasInstances whether client groups, or the instances of an application, need links
 * @param onCreated must receive the cluster as soon as it exists, so that a forced stop can close it
 */
public record ClusterRequest(
        String scenario,
        ClusterSpec spec,
        LinkEngine engine,
        ImageSettings images,
        Path directory,
        long seed,
        boolean hasStartFaults,
        boolean hasInstances,
        Console console,
        Consumer<BrokerCluster> onCreated) {}
