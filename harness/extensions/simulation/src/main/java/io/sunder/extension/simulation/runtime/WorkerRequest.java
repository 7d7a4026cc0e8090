package io.sunder.extension.simulation.runtime;

import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import java.util.List;
import java.util.Map;

/**
 * One simulation for a worker to run. It is sent as a line of JSON.
 *
 * @param scenario the YAML of the scenario, with its secrets
 * @param directory the absolute path of the run directory
 * @param timeLimitMillis the virtual time after which the simulation counts as stuck
 * @param classPaths the rewritten jars of each target that the nodes may run
 * @param plugins the rewritten jars that each target needs in addition for this scenario
 * @param client the rewritten jars of the workload's kafka-clients; empty for the built-in one
 * @param newerVersions see {@link NewerVersions}
 * @param logLevel below INFO, each node also writes a {@code debug.log}
 * @param coverage whether to write the code coverage to the run directory
 */
public record WorkerRequest(
        String scenario,
        long seed,
        String directory,
        long readyTimeoutMillis,
        long timeLimitMillis,
        Map<String, List<String>> classPaths,
        Map<String, List<String>> plugins,
        List<String> client,
        List<NewerVersions.Definition> newerVersions,
        LogLevel logLevel,
        boolean coverage) {}
