package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class ScheduleFileTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("s", """
            name: s
            target: kafka
            topics: [{name: orders, partitions: 1, replication-factor: 3}]
            time-limit: 20s
            properties: {sunder.defect: KIP-101}
            faults:
              - {id: f1, at: 5s, pause: 3, for: 2s}
              - {id: f2, when: {acked: 500}, kill: leader(orders-0), restart-after: 6s}
              - {id: f3, after: f2, pause: any, for: 1s}
              - {id: f4, at: 19s, pause: any}
            """);

    private static final List<InjectedFault> STRUCK = List.of(
            injected("f1", pause(3), 5_001, 7_002, Optional.of("was paused")),
            injected("f2", new KillFault(new Selector.ById(2)), 5_010, 11_110, Optional.of("gone")),
            new InjectedFault(
                    "f3",
                    "pause",
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Duration.ofSeconds(20),
                    Optional.of(Duration.ofSeconds(20)),
                    Optional.empty(),
                    Optional.of("its trigger never came")),
            injected("f4", pause(1), 20_100, 20_200, Optional.empty()));

    private static RunSettings settings(LinkEngine engine) {
        return new RunSettings(SCENARIO, Path.of("store"), engine, Duration.ofSeconds(33));
    }

    private static RecordedSchedule written(LinkEngine engine) {
        return written(engine, STRUCK, SCENARIO.limits().time());
    }

    private static RecordedSchedule written(LinkEngine engine, List<InjectedFault> injected, Duration length) {
        return RecordedSchedule.read(
                "schedule.yaml",
                new ScheduleFile(settings(engine), key -> List.of(2, 3, 1)).text(injected, length, Map.of()));
    }

    @Test
    void aManuallyEndedRunRecordsItsActualDuration() {
        List<InjectedFault> manual = List.of(injected("t1", pause(2), 25_000, 26_000, Optional.of("was paused")));
        Scenario concrete = written(new LinkEngine.Embedded(), manual, Duration.ofMillis(27_300))
                .concrete();

        assertEquals(Duration.ofMillis(27_300), concrete.limits().time());
        assertEquals(List.of(at("t1", 25_000, 1_000, pause(2), false)), concrete.faults());
    }

    /** A trigger's timeout may extend past the early end, and such a schedule could not be read back. */
    @Test
    void anEarlyEndCapsTheTimeoutsOfTriggers() {
        List<InjectedFault> early = STRUCK.subList(0, 2);
        Duration length = Duration.ofMillis(11_200);
        Anchor planned = written(new LinkEngine.Embedded(), early, length)
                .planned()
                .faults()
                .get(1)
                .anchor();

        assertEquals(length, ((Anchor.On) planned).within());
    }

    @Test
    void listsOnlyTheFaultsThatWereInjected() {
        Scenario concrete = written(new LinkEngine.Embedded()).concrete();

        assertEquals(
                List.of(
                        at("f1", 5_001, 2_001, pause(3), false),
                        at("f2", 5_010, 6_100, new KillFault(new Selector.ById(2)), false),
                        at("f4", 19_999, 100, pause(1), true)),
                concrete.faults());
    }

    @Test
    void aLimitStaysWithTheNodeThatTheRecordedFaultHit() {
        Scenario limited = ScenarioFile.parse("s", """
                nodes: {slow: follower(orders-0)}
                topics: [{name: orders}]
                max-follower-lag: {slow: 1s}
                faults: [{id: f1, at: 5s, pause: slow, for: 2s}]
                """);
        RunSettings settings =
                new RunSettings(limited, Path.of("store"), new LinkEngine.Embedded(), Duration.ofSeconds(33));

        RecordedSchedule schedule = RecordedSchedule.read(
                "schedule.yaml",
                new ScheduleFile(settings, _ -> List.of(1, 2, 3))
                        .text(STRUCK.subList(0, 1), limited.limits().time(), Map.of("slow", List.of(3))));

        assertEquals(
                List.of(3),
                schedule.concrete().schedule().nodes().getFirst().role().ids());
        assertEquals(limited.schedule().nodes(), schedule.planned().schedule().nodes());
    }

    @Test
    void keepsThePlannedFormOfAFault() {
        Scenario planned = written(new LinkEngine.Embedded()).planned();

        FaultSpec f2 = SCENARIO.faults().get(1);
        assertEquals(f2, planned.faults().get(1));
        assertEquals(SCENARIO.faults().get(3).fault(), planned.faults().get(2).fault());
        assertTrue(planned.faults().get(2).optional(), "it had no effect, so a replay may do without it");
    }

    @Test
    void recordsTargetReplicaAssignmentAndSettings() {
        RecordedSchedule schedule = written(new LinkEngine.Program(Path.of("/opt/toxiproxy-server")));

        assertEquals("kafka:4.4.0", schedule.concrete().target().toString());
        assertEquals(
                List.of(List.of(2, 3, 1)), schedule.concrete().topics().get(0).replicas());
        assertEquals("KIP-101", schedule.concrete().cluster().properties().get("sunder.defect"));
        RunSettings again = ScheduleFile.replaySettings(schedule.run(), schedule.concrete(), Path.of("store"));
        assertEquals(new LinkEngine.Program(Path.of("/opt/toxiproxy-server")), again.engine());
        assertEquals(Duration.ofSeconds(33), again.readyTimeout());
        assertEquals(Runtimes.byDefault(), again.runtime());
    }

    @Test
    void everyEngineIsReadBack() {
        for (LinkEngine engine : List.of(
                new LinkEngine.Auto(),
                new LinkEngine.Embedded(),
                new LinkEngine.Container(),
                new LinkEngine.Running(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8474)))) {
            RecordedSchedule schedule = written(engine);

            assertEquals(
                    engine,
                    ScheduleFile.replaySettings(schedule.run(), schedule.concrete(), Path.of("store"))
                            .engine());
        }
    }

    @Test
    void aPlainScenarioIsRejectedAsASchedule() {
        ScenarioException refused =
                Assertions.assertThrows(ScenarioException.class, () -> RecordedSchedule.read("my.yaml", "name: s"));

        assertTrue(String.valueOf(refused.getMessage()).contains("not a recorded schedule"), refused.getMessage());
    }

    private static Fault pause(int id) {
        return new PauseFault(new Selector.ById(id));
    }

    private static FaultSpec at(String id, long at, long lasts, Fault fault, boolean optional) {
        return new FaultSpec(id, new Anchor.At(Duration.ofMillis(at)), Duration.ofMillis(lasts), fault, optional);
    }

    private static InjectedFault injected(String id, Fault fault, long began, long ended, Optional<String> witness) {
        return new InjectedFault(
                id,
                fault.name(),
                Optional.empty(),
                Optional.of(fault),
                List.of("broker-1"),
                Duration.ofMillis(began),
                Optional.of(Duration.ofMillis(ended)),
                witness,
                Optional.empty());
    }
}
