package io.sunder.harness.campaign.parallel;

import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.plan.JvmSizing;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.runtime.Machine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.workload.Workload;
import java.util.stream.DoubleStream;

/** Estimates how much of a machine a run on real nodes needs. */
public final class RunLoad {
    /** One core suffices for a run that stays within all of these. The quickstart has five JVMs, with Sunder's. */
    private static final double JVMS_PER_CORE = 5;

    private static final double SENDS_PER_CORE = 300;
    private static final double BYTES_PER_SECOND_AND_CORE = 1_000_000;
    private static final double PARTITIONS_PER_CORE = 50;

    /** What a JVM needs besides its heap. */
    private static final int NATIVE_MB = 200;

    private static final double USABLE_MEMORY = 0.75;

    /** One JVM has the clients and the links of all runs. */
    private static final int MAX_RUNS = 16;

    private RunLoad() {}

    /**
     * Returns the fraction of the machine, which is 1 if the run must be alone.
     *
     * @param compared whether its times are compared with those of other runs, as in a matrix
     */
    public static double share(RunSettings settings, boolean compared, Machine machine) {
        Scenario scenario = settings.scenario();
        // Other runs could be the reason for the unknown verdict that it expects.
        if (mayConflict(settings) || scenario.expected().outcome() == Outcome.UNKNOWN) {
            return 1;
        }
        int jvms = scenario.cluster().brokers() + scenario.cluster().controllers() + 1;
        long bytes = ((long) jvms * (new JvmSizing(scenario).heapMb() + NATIVE_MB)) << 20;
        double cores = compared || limitsTimes(scenario.limits()) ? jvms : Math.min(jvms, cores(scenario, jvms));
        double share = Math.max(cores / machine.cores(), (double) bytes / machine.memoryBytes() / USABLE_MEMORY);
        return Math.clamp(share, 1.0 / MAX_RUNS, 1);
    }

    private static double cores(Scenario scenario, int jvms) {
        double rate = scenario.workload().get(Workload.RATE);
        double sends = rate == 0 ? Double.POSITIVE_INFINITY : rate;
        return DoubleStream.of(
                        Math.max(1, Math.rint(jvms / JVMS_PER_CORE)),
                        sends / SENDS_PER_CORE,
                        sends * scenario.workload().payloads().maxBytes() / BYTES_PER_SECOND_AND_CORE,
                        scenario.plannedPartitions().size() / PARTITIONS_PER_CORE)
                .max()
                .orElseThrow();
    }

    /** The user's programs and servers may have fixed ports, files or names. */
    private static boolean mayConflict(RunSettings settings) {
        Scenario scenario = settings.scenario();
        return scenario.instances() > 0
                || !scenario.startsNodes()
                || settings.engine() instanceof LinkEngine.Running
                || Privileges.of(scenario).stream().anyMatch(privilege -> !isPrivate(privilege, scenario));
    }

    private static boolean isPrivate(Privilege privilege, Scenario scenario) {
        return switch (privilege.kind()) {
            case IMAGE -> true;
            // A build of Kafka, and further jars, are started like a release. A JVM option may open a port.
            case PROGRAM ->
                scenario.target().jvm().isPresent()
                        && scenario.cluster().jvm().options().isEmpty();
            case COMMAND, SETTING, SERVER, CHANGE -> false;
        };
    }

    private static boolean limitsTimes(Scenario.Limits limits) {
        return limits.maxUnavailable().isPresent()
                || !limits.maxSendLatency().isEmpty()
                || !limits.followers().isEmpty();
    }
}
