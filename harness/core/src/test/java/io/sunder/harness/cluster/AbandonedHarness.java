package io.sunder.harness.cluster;

import io.sunder.harness.broker.Target;
import io.sunder.harness.runtime.process.ProcessCluster;
import java.io.OutputStream;
import java.nio.file.Path;

/** A harness in a separate JVM for tests to kill. It starts a small cluster, pauses the broker and waits. */
public final class AbandonedHarness {
    private AbandonedHarness() {}

    public static void main(String[] args) throws Exception {
        ClusterSpec spec = ClusterSpec.of(Target.parse("target-broker")).withBrokers(1);
        ProcessCluster cluster = RunningCluster.start(spec, Path.of(args[0])).cluster();
        cluster.node(1).pause();
        System.out.println();
        System.out.println(cluster.pid(1).orElseThrow());
        System.out.println(cluster.pid(101).orElseThrow());
        System.out.println("ready");
        // Block until the test kills this JVM or exits.
        System.in.transferTo(OutputStream.nullOutputStream());
    }
}
