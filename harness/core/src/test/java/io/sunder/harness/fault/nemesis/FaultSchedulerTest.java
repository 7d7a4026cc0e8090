package io.sunder.harness.fault.nemesis;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Runs in virtual time. Calls and events are logged with their time in milliseconds. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FaultSchedulerTest {
    private static final long FOREVER = Duration.ofDays(1).toMillis();
    private static final Fault KILL = new KillFault(new Selector.ById(1));

    private final VirtualClock clock = new VirtualClock();
    private final List<String> events = new ArrayList<>();
    private final Map<String, Map<String, Object>> values = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final List<Long> draws = new ArrayList<>();
    /** Runs when a fault calls the method of this name. */
    private final Map<String, Runnable> hooks = new HashMap<>();

    private boolean diskFull;
    private boolean hasEffect;
    private boolean done;
    private boolean healsAtOnce;
    private boolean roleExists = true;
    private long acknowledged;
    private FaultScheduler nemesis = scheduler(List.of());

    @AfterEach
    void close() {
        nemesis.close();
        clock.sleep(ofMillis(1));
    }

    @Test
    void recordsBeginWitnessAndEndInThisOrder() {
        start(at("f1", 1000, 350));
        clock.runUntilMs(1150);
        hasEffect = true;
        clock.runUntilMs(5000);

        assertEquals(List.of("1000 f1 begin", "1200 f1 witness", "1350 f1 end"), events);
        assertEquals(List.of("1000 begin", "1350 heal"), calls);
        assertEquals("observed", value("f1 end").get("witness"));
    }

    @Test
    void theLastHealIsKnownOnlyWhenNoFaultIsPendingOrActive() {
        start(at("late", 2000, 500), at("early", 0, 250));
        clock.runUntilMs(1000);
        assertEquals(Optional.empty(), nemesis.lastHeal());
        clock.runUntilMs(2200);
        assertEquals(Optional.empty(), nemesis.lastHeal());
        clock.runUntilMs(5000);
        assertEquals(Optional.of(ofMillis(2500)), nemesis.lastHeal());
    }

    @Test
    void anOutageOutlastsItsDurationAndTheOtherFaults() {
        start(
                new FaultSpec("outage", new Anchor.At(Duration.ZERO), ofMillis(300), KILL, false, true),
                at("other", 0, 200));
        clock.runUntilMs(1000);

        assertEquals(Optional.of(ofMillis(300)), nemesis.lastHeal());
        assertEquals(1, nemesis.healAllExceptOutages().size());
        assertEquals(
                List.of("200 other end"),
                events.stream().filter(event -> event.endsWith("end")).toList());
        nemesis.healAll();
        assertEquals("1000 outage end", events.getLast());
    }

    @Test
    void aFaultCanWaitForAllThatDoNotDependOnIt() {
        start(
                on("last", new Condition.AllHealed(), FOREVER),
                on("dependent", new Condition.Reached(Condition.Stage.INJECTED, "last"), FOREVER),
                at("early", 0, 200),
                at("late", 500, 220));
        clock.runUntilMs(1000);

        assertEquals(
                List.of("0 early begin", "500 late begin", "750 last begin", "750 dependent begin"),
                events.stream().filter(event -> event.endsWith("begin")).toList());
    }

    @Test
    void theEndEventHasTheIndexFromBeforeTheHeal() {
        hooks.put("heal", () -> events.add("an event during the heal"));
        hasEffect = true;
        start(at("f1", 0, 250));
        clock.runUntilMs(5000);

        assertEquals("an event during the heal", events.get(2));
        assertEquals(2L, value("f1 end").get("heal-invoked"));
    }

    @ParameterizedTest
    @CsvSource({"3000, 2900, true, 0", "3000, 5000, true, 1", "20000, 5000, true, 0", "3000, 5000, false, 0"})
    void aFaultThatLastsMuchLongerThanAskedGetsAWarning(long askedMs, long healMs, boolean atOnce, int warnings) {
        healsAtOnce = atOnce;
        hooks.put("heal", () -> clock.sleep(ofMillis(healMs)));
        start(at("f1", 0, askedMs));
        clock.runUntilMs(30_000);

        assertEquals(Collections.nCopies(warnings, "warning"), notes);
        assertEquals(
                warnings == 0 ? null : Map.of("asked-ms", askedMs, "lasted-ms", askedMs + healMs),
                value("f1 end").get("overrun"));
    }

    @Test
    void aSlowWitnessDoesNotCountAsTimeThatWasAskedFor() {
        healsAtOnce = true;
        hooks.put("witness", () -> clock.sleep(Duration.ofSeconds(20)));
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(1000);
        nemesis.healAll();

        assertEquals(
                Map.of("asked-ms", 1000L, "lasted-ms", 20_000L), value("f1 end").get("overrun"));
    }

    @Test
    void aFaultWithoutEffectHasNoWitness() {
        start(at("f1", 0, 250));
        clock.runUntilMs(5000);

        assertEquals(List.of("0 f1 begin", "250 f1 end"), events);
        assertEquals(
                Map.of("id", "f1", "targets", List.of("broker-1"), "phase", "end", "heal-invoked", 1L),
                value("f1 end"));
    }

    @Test
    void aFaultThatIsDoneIsHealedEarly() {
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(250);
        done = true;
        clock.runUntilMs(5000);

        assertEquals(List.of("0 begin", "300 heal"), calls);
    }

    /** With the former pool of four threads, two slow heals delayed a fault from 1.5 s to 6.5 s. */
    @ParameterizedTest
    @ValueSource(strings = {"prepare", "begin", "witness", "heal"})
    void slowFaultsDoNotDelayAnotherFault(String slowMethod) {
        List<FaultSpec> schedule = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            schedule.add(at("slow" + i, 0, 500));
        }
        schedule.add(at("punctual", 1500, 200));
        schedule.add(on("follower", new Condition.Reached(Condition.Stage.HEALED, "punctual"), FOREVER));
        hooks.put(slowMethod, () -> clock.sleep(Duration.ofSeconds(6)));
        start(schedule.toArray(FaultSpec[]::new));
        clock.runUntilMs(1000);
        hooks.clear();
        clock.runUntilMs(2000);

        assertEquals(
                List.of("1500 punctual begin", "1700 punctual end", "1700 follower begin"),
                events.stream().filter(event -> !event.contains("slow")).toList());
        assertTrue(events.stream().noneMatch(event -> event.matches(".*slow.* end")), events.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"begin", "witness", "isDone", "heal", "problem"})
    void aBugInAnInjectedFaultIsAnErrorEvenIfTheFaultIsOptionalAndTheFaultIsHealed(String method) {
        throwOnce(method, new IllegalStateException("bug"));
        start(optional(at("f1", 0, 1000)));
        clock.runUntilMs(5000);

        assertEquals(
                "failed unexpectedly: java.lang.IllegalStateException: bug",
                value("f1 end").get("error"));
        List<String> heals = switch (method) {
            case "heal" -> List.of("1000 heal", "3000 heal");
            case "problem" -> List.of("1000 heal");
            default -> List.of("0 heal");
        };
        assertEquals(heals, calls.subList(1, calls.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"acknowledged", "prepare", "targets", "effects"})
    void aBugBeforeTheInjectionIsAnErrorAndNothingIsInjected(String method) {
        acknowledged = 1;
        hooks.put(method, () -> {
            throw new AssertionError("bug");
        });
        start(optional(on("f1", new Condition.Acked(1), FOREVER)));
        clock.runUntilMs(5000);

        assertEquals(List.of("0 f1 begin", "0 f1 end"), events);
        assertEquals(
                "failed unexpectedly: java.lang.AssertionError: bug",
                value("f1 end").get("error"));
        assertEquals(List.of(), calls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"acknowledged", "witness"})
    void aPollThatTheClusterFailsIsRetried(String method) {
        acknowledged = 1;
        hasEffect = true;
        throwOnce(method, new FaultException("timeout"));
        start(on("f1", new Condition.Acked(1), FOREVER));
        clock.runUntilMs(1000);
        nemesis.healAll();

        assertEquals(Optional.of("observed"), nemesis.injected().get(0).witness());
        assertEquals(Optional.empty(), problem(0));
    }

    @Test
    void healsOnTimeAlthoughTheWitnessAlwaysFails() {
        throwAlways("witness", "no metrics");
        start(at("f1", 0, 200));
        clock.runUntilMs(5000);

        assertEquals(List.of("0 begin", "200 heal"), calls);
        assertEquals(List.of("0 f1 begin", "200 f1 end"), events);
    }

    @Test
    void aFailedInjectionIsHealedAndIsAnErrorUnlessTheFaultIsOptional() {
        throwAlways("begin", "no such node");
        start(at("f1", 0, 50), optional(at("f2", 100, 50)));
        clock.runUntilMs(5000);

        assertEquals(List.of("0 begin", "50 heal", "100 begin", "150 heal"), calls);
        assertEquals(Optional.of("could not be injected: no such node"), problem(0));
        assertEquals("could not be injected: no such node", value("f1 end").get("error"));
        assertEquals("could not be injected: no such node", value("f2 end").get("note"));
        assertEquals(true, value("f2 end").get("optional"));
        assertFalse(value("f2 end").containsKey("error"));
    }

    @Test
    void theEndOfTheRunHealsInScheduleOrderAndInjectsNothingMore() {
        start(at("later", 5000, FOREVER), at("f1", 100, FOREVER), at("f2", 0, FOREVER));
        clock.runUntilMs(1000);
        nemesis.healAll();
        nemesis.healAll();
        clock.runUntilMs(9000);

        assertEquals(List.of("0 begin", "100 begin", "1000 heal", "1000 heal"), calls);
        assertEquals(
                List.of("1000 f1 end", "1000 f2 end", "1000 later begin", "1000 later end"),
                events.subList(2, events.size()));
        assertEquals(Optional.of("the run ended before it began"), problem(0));
    }

    @Test
    void anInterruptedCallerStillWaitsForTheInjectionAndTheHeal() {
        hooks.put("begin", () -> clock.sleep(Duration.ofSeconds(3)));
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(1000);
        Thread.currentThread().interrupt();
        nemesis.healAll();

        assertTrue(Thread.interrupted());
        assertEquals(List.of("0 begin", "3000 heal"), calls);
    }

    @Test
    void aFaultThatIsBeingPreparedWhenTheRunEndsIsNotInjected() {
        hooks.put("prepare", () -> clock.sleep(Duration.ofSeconds(3)));
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(1000);
        nemesis.healAll();
        clock.runUntilMs(5000);

        assertEquals(List.of(), calls);
        assertEquals(List.of("1000 f1 begin", "1000 f1 end"), events);
    }

    @Test
    void cancelledFaultsAreNotRecorded() {
        start(at("f1", 0, FOREVER), at("later", 5000, FOREVER), optional(at("optional", 5000, FOREVER)));
        clock.runUntilMs(1000);

        assertEquals(List.of("later"), nemesis.cancelPending());
        nemesis.healAll();
        assertEquals(List.of("0 f1 begin", "1000 f1 end"), events);
    }

    @Test
    void aFailedHealIsRetriedAndTheFaultEndsOnlyWhenItSucceeds() {
        throwOnce("heal", new FaultException("no controller"));
        start(at("f1", 0, 50), on("second", new Condition.Reached(Condition.Stage.HEALED, "f1"), FOREVER));
        clock.runUntilMs(5000);

        assertEquals(List.of("0 begin", "50 heal", "2050 heal", "2050 begin"), calls);
        assertEquals(List.of("0 f1 begin", "2050 f1 end", "2050 second begin"), events);
        assertEquals(Optional.empty(), problem(0));
    }

    @Test
    void aFaultThatCannotBeHealedIsRetriedOnCloseAndIsAnErrorEvenIfOptional() {
        throwAlways("heal", "no controller");
        start(optional(at("f1", 0, FOREVER)));
        clock.runUntilMs(1000);
        nemesis.healAll();
        clock.runUntilMs(9000);
        assertEquals(List.of("0 f1 begin"), events);

        nemesis.close();
        nemesis.close();
        assertEquals(List.of("0 begin", "1000 heal", "9000 heal"), calls);
        assertEquals(List.of("0 f1 begin", "9000 f1 end"), events);
        assertEquals("could not be healed: no controller", value("f1 end").get("error"));
        assertFalse(value("f1 end").containsKey("error-source"));
    }

    @Test
    void aHealThatTheClusterFailsIsAttributedToTheCluster() {
        hooks.put("heal", () -> {
            throw new AdminException("no response", new IllegalStateException());
        });
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(1000);
        nemesis.close();
        assertEquals("could not be healed: no response", value("f1 end").get("error"));
        assertEquals("cluster", value("f1 end").get("error-source"));
    }

    @Test
    void healsAllFaultsAlthoughTheHistoryCannotBeWritten() {
        start(at("f1", 0, FOREVER), at("f2", 0, FOREVER));
        clock.runUntilMs(1000);
        diskFull = true;

        assertThrows(IllegalStateException.class, () -> nemesis.healAll());
        assertEquals(List.of("0 begin", "0 begin", "1000 heal", "1000 heal"), calls);
    }

    @Test
    void anErrorWhileRecordingTheEndDoesNotBlockTheEndOfTheRun() {
        start(at("f1", 0, FOREVER), at("f2", 0, FOREVER));
        clock.runUntilMs(1000);
        hooks.put("record", () -> {
            throw new OutOfMemoryError("simulated");
        });

        assertThrows(IllegalStateException.class, () -> nemesis.healAll());
        assertEquals(List.of("0 begin", "0 begin", "1000 heal", "1000 heal"), calls);
    }

    @Test
    void aManualInjectionFailsIfItCannotBeRecorded() {
        diskFull = true;

        FaultException failure = assertThrows(FaultException.class, () -> nemesis.inject(at("f1", 0, FOREVER)));
        assertTrue(failure.getMessage().endsWith("could not be injected: disk full"), failure.getMessage());
        assertFalse(calls.contains("0 begin"));
        assertThrows(IllegalStateException.class, () -> nemesis.healAll());
    }

    @Test
    void aFaultThatCannotBePreparedEndsAtOnce() {
        throwAlways("prepare", "no such link");
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(1000);

        assertEquals(List.of("0 f1 begin", "0 f1 end"), events);
        assertEquals(Optional.of("could not be prepared: no such link"), problem(0));
    }

    @Test
    void waitsForARoleWithTheSameRandomNumbersInEachAttempt() {
        roleExists = false;
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(150);
        roleExists = true;
        clock.runUntilMs(1000);

        assertEquals(List.of("200 begin"), calls);
        assertEquals(List.of(draws.get(0), draws.get(0), draws.get(0)), draws);
    }

    @Test
    void givesUpWhenNoNodeGetsTheRole() {
        roleExists = false;
        start(at("f1", 0, FOREVER));
        clock.runUntilMs(20_000);

        assertEquals(List.of("10100 f1 begin", "10100 f1 end"), events);
        assertEquals(Optional.of("found no node with the targeted role within 10s"), problem(0));
    }

    @Test
    void injectsAfterTheTriggerAndItsDelayAndRecordsTheTrigger() {
        Anchor anchor = new Anchor.On(new Condition.Acked(500), ofMillis(300), ofMillis(FOREVER));
        acknowledged = 499;
        start(at("f1", 0, FOREVER).withAnchor(anchor));
        clock.runUntilMs(220);
        acknowledged = 512;
        clock.runUntilMs(1000);

        assertEquals(List.of("550 begin"), calls);
        assertEquals("512 sends are acknowledged, 300ms ago", value("f1 begin").get("trigger"));
    }

    @Test
    void aConditionIsNotPolledBeforeItsTime() {
        Anchor anchor = new Anchor.On(new Condition.Acked(1), ofMillis(400), Duration.ZERO, ofMillis(FOREVER));
        acknowledged = 5;
        start(at("f1", 0, FOREVER).withAnchor(anchor));
        clock.runUntilMs(1000);

        assertEquals(List.of("400 begin"), calls);
    }

    @Test
    void aTriggerThatDoesNotFireInTimeSkipsTheFaultAndItsDependents() {
        start(
                on("second", new Condition.Reached(Condition.Stage.HEALED, "f1"), FOREVER),
                on("f1", new Condition.Acked(500), 100));
        clock.runUntilMs(1000);

        assertEquals(List.of("150 f1 begin", "150 f1 end", "200 second begin", "200 second end"), events);
        assertEquals(Optional.of("its trigger never fired: the heal of f1, which was not injected"), problem(0));
        assertEquals(Optional.of("its trigger never fired: 500 acknowledged sends within 100ms"), problem(1));
        assertEquals(List.of(), calls);
    }

    @Test
    void theEndOfTheRunEndsTheWaitForATrigger() {
        start(on("f1", new PartitionCondition.IsrShrunk("orders-0"), 45_000));
        clock.runUntilMs(1000);
        nemesis.healAll();

        assertEquals(Optional.of("its trigger never fired: a shrunk ISR of orders-0 within 45s"), problem(0));
    }

    @Test
    void aFaultCanWaitForTheWitnessOfAnother() {
        start(on("second", new Condition.Reached(Condition.Stage.WITNESSED, "f1"), FOREVER), at("f1", 0, FOREVER));
        clock.runUntilMs(320);
        hasEffect = true;
        clock.runUntilMs(1000);

        assertEquals(List.of("0 f1 begin", "400 f1 witness", "400 second begin"), events.subList(0, 3));
    }

    @Test
    void aStartFaultIsHealedOnTimeRecordedLaterAndNotInjectedAgain() throws InterruptedException {
        hasEffect = true;
        try (StartFaults early = new StartFaults(clock, List.of(atStart(50)), link -> Optional.of(new Recorded()))) {
            early.begin();
            assertFalse(early.awaitOver(ofMillis(49)));
            assertTrue(early.awaitOver(ofMillis(2)));
            early.writeTo(event -> events.add(
                    event.f() + " " + EventJson.write(event).get("phase").asString() + " " + event.atStart()));
        }
        start(atStart(50));
        clock.runUntilMs(1000);

        assertEquals(List.of("cut begin true", "cut witness true", "cut end true"), events);
        assertEquals(List.of("0 begin", "50 heal"), calls);
    }

    @Test
    void aStartFaultIsActiveAtOnceAndIsHealedIfTheStartFails() {
        try (StartFaults early =
                new StartFaults(clock, List.of(atStart(FOREVER)), link -> Optional.of(new Recorded()))) {
            early.begin();
            assertEquals(List.of("0 begin"), calls);
        }
        assertEquals(List.of("0 begin", "0 heal"), calls);
    }

    private void start(FaultSpec... schedule) {
        nemesis = scheduler(List.of(schedule));
        nemesis.start();
    }

    private FaultScheduler scheduler(List<FaultSpec> schedule) {
        return new FaultScheduler(
                clock,
                schedule,
                (fault, random) -> {
                    hook("prepare");
                    draws.add(random.get().nextLong());
                    return roleExists ? Optional.of(new Prepared(fault, new Recorded())) : Optional.empty();
                },
                new FakeRoles(),
                () -> {
                    hook("acknowledged");
                    return acknowledged;
                },
                new FaultScheduler.EventLog() {
                    @Override
                    public void record(FaultEvent event) {
                        write(JsonMapper.shared()
                                .convertValue(EventJson.write(event), new TypeReference<Map<String, Object>>() {}));
                    }

                    @Override
                    public void note(NemesisEvent event) {
                        notes.add(event.f());
                    }

                    @Override
                    public OptionalLong nextIndex() {
                        return OptionalLong.of(events.size());
                    }
                },
                id -> new SplittableRandom(1));
    }

    private void write(Map<String, Object> value) {
        hook("record");
        if (diskFull) {
            throw new IllegalStateException("disk full");
        }
        String event = value.get("id") + " " + value.get("phase");
        events.add(clock.now().toMillis() + " " + event);
        values.put(event, value);
    }

    private Map<String, Object> value(String event) {
        return values.getOrDefault(event, Map.of());
    }

    private Optional<String> problem(int index) {
        return nemesis.injected().get(index).problem();
    }

    private void hook(String method) {
        hooks.getOrDefault(method, () -> {}).run();
    }

    private void throwOnce(String method, RuntimeException exception) {
        hooks.put(method, () -> {
            hooks.remove(method);
            throw exception;
        });
    }

    private void throwAlways(String method, String message) {
        hooks.put(method, () -> {
            throw new FaultException(message);
        });
    }

    private static FaultSpec at(String id, long timeMs, long durationMs) {
        return new FaultSpec(id, ofMillis(timeMs), ofMillis(durationMs), KILL);
    }

    private static FaultSpec on(String id, Condition condition, long withinMs) {
        return new FaultSpec(id, new Anchor.On(condition, Duration.ZERO, ofMillis(withinMs)), ofMillis(FOREVER), KILL);
    }

    private static FaultSpec optional(FaultSpec spec) {
        return new FaultSpec(spec.id(), spec.anchor(), spec.duration(), spec.fault(), true);
    }

    private static FaultSpec atStart(long durationMs) {
        Fault cut = LinkFault.fromClients(new Cut(), Direction.BOTH, new Selector.ById(1));
        return new FaultSpec("early", new Anchor.Start(), ofMillis(durationMs), cut);
    }

    private final class Recorded implements Injection {
        @Override
        public List<String> targets() {
            hook("targets");
            return List.of("broker-1");
        }

        @Override
        public FaultEffects effects() {
            hook("effects");
            return FaultEffects.NONE;
        }

        @Override
        public void start() {
            calls.add(clock.now().toMillis() + " begin");
            hook("begin");
        }

        @Override
        public Optional<String> witness() {
            hook("witness");
            return hasEffect ? Optional.of("observed") : Optional.empty();
        }

        @Override
        public boolean isDone() {
            hook("isDone");
            return done;
        }

        @Override
        public Optional<String> problem() {
            hook("problem");
            return Optional.empty();
        }

        @Override
        public boolean healsAtOnce() {
            return healsAtOnce;
        }

        @Override
        public void heal() {
            calls.add(clock.now().toMillis() + " heal");
            hook("heal");
        }
    }
}
