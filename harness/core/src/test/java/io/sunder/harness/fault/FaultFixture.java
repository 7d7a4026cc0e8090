package io.sunder.harness.fault;

import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.link.LinkMesh;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Parses faults in schedule syntax and prepares them on a {@link FakeCluster}. */
public final class FaultFixture {
    public final FakeCluster cluster = new FakeCluster();
    public final FakeRoles roles = new FakeRoles();
    public final FakeAdministrator administrator = new FakeAdministrator();
    public final FakeTopics topics = new FakeTopics();

    /** Parses a fault such as {@code kill: leader(orders-0)} for three brokers and the given number of controllers. */
    public static Fault read(String fault, int controllers) {
        var kind = YamlValue.parseInline("fault", fault)
                .map()
                .entrySet()
                .iterator()
                .next();
        return FaultKinds.find(kind.getKey())
                .orElseThrow()
                .read(
                        kind.getValue(),
                        new ClusterNames(List.of("orders-0", "orders-1"), List.of(), 3, controllers)
                                .withAnyInstances());
    }

    public FaultContext on(LinkMesh mesh) {
        return new FaultContext(cluster, mesh, roles, administrator, new HealCheck(Duration.ofMillis(50)))
                .withTopics(topics);
    }

    /** Prepares the fault for injection. */
    public static Injection prepare(FaultContext context, Fault fault) {
        return context.prepare(fault, () -> new SplittableRandom(1))
                .orElseThrow()
                .injection();
    }
}
