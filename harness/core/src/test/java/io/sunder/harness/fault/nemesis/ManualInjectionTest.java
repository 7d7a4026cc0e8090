package io.sunder.harness.fault.nemesis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.event.EventJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManualInjectionTest {
    private static final Duration FOR_EVER = Duration.ofDays(1);

    private final FakeCluster cluster = new FakeCluster();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final long origin = System.nanoTime();
    private volatile boolean roleExists = true;
    private final LinkMesh mesh = LinkMesh.embedded();
    private final FaultContext context = new FaultContext(cluster, mesh, new FakeRoles(), new FakeAdministrator());
    private final FaultScheduler nemesis = new FaultScheduler(
            List.of(),
            (fault, random) -> roleExists ? context.prepare(fault, random) : Optional.empty(),
            new FakeRoles(),
            () -> 0,
            event -> events.add(
                    event.id() + " " + EventJson.write(event).get("phase").asString()),
            () -> Duration.ofNanos(System.nanoTime() - origin),
            id -> new SplittableRandom(1));

    @AfterEach
    void close() {
        nemesis.close();
        mesh.close();
    }

    @Test
    void isActiveOnReturnAndIsHealedById() throws InterruptedException {
        InjectedFault injected = nemesis.inject(spec("by-hand"));

        assertEquals(List.of("broker-2"), injected.targets());
        assertEquals(NodeState.STOPPED, cluster.state(2));
        await().atMost(60, SECONDS).until(() -> events.contains("by-hand witness"));
        nemesis.heal("another");
        assertEquals(NodeState.STOPPED, cluster.state(2));
        nemesis.heal("by-hand");
        nemesis.heal("by-hand");
        assertEquals(NodeState.RUNNING, cluster.state(2));
        assertEquals(List.of("by-hand begin", "by-hand witness", "by-hand end"), events);
    }

    @Test
    void isHealedWithAllOthersAtTheEnd() throws InterruptedException {
        nemesis.inject(spec("by-hand"));

        nemesis.healAll();

        assertEquals(NodeState.RUNNING, cluster.state(2));
    }

    @Test
    void reportsWhyTheInjectionFailed() throws InterruptedException {
        nemesis.inject(spec("first"));

        String message = assertThrows(FaultException.class, () -> nemesis.inject(spec("second")))
                .getMessage();

        assertTrue(message.contains("second") && message.contains("cannot kill broker-2"), message);
    }

    @Test
    void refusesANameThatIsTaken() throws InterruptedException {
        nemesis.inject(spec("by-hand"));

        assertThrows(IllegalArgumentException.class, () -> nemesis.inject(spec("by-hand")));
    }

    @Test
    void doesNotWaitForARoleOnceTheRunIsOver() {
        roleExists = false;
        nemesis.healAll();

        String message = assertThrows(FaultException.class, () -> nemesis.inject(spec("late")))
                .getMessage();

        assertTrue(message.contains("the run ended before it began"), message);
    }

    private static FaultSpec spec(String id) {
        return new FaultSpec(id, Duration.ZERO, FOR_EVER, new KillFault(new Selector.ById(2)));
    }
}
