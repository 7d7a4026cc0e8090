package io.sunder.harness.nemesis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.KillFault;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.histories.history.FaultEffects;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FaultSchedulerTest {
    private static final Duration FOR_EVER = Duration.ofDays(1);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private final RecordedFault fault = new RecordedFault();
    private volatile boolean diskFull;
    private final AtomicLong acknowledged = new AtomicLong();
    private final FakeRoles roles = new FakeRoles();
    private final long origin = System.nanoTime();
    private FaultScheduler nemesis = nemesis(List.of(), (action, chance) -> Optional.empty());

    @AfterEach
    void close() {
        nemesis.close();
    }

    @Test
    void writesBeginWitnessAndEndInThisOrder() {
        nemesis = nemesis(List.of(spec(Duration.ZERO, Duration.ofMillis(300))), (action, chance) -> prepared(fault));
        fault.bites = true;
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.size() == 3);
        assertEquals(List.of("f1 begin", "f1 witness: it bit", "f1 end: it bit"), events);
        assertEquals(List.of("begin", "heal"), fault.calls);
    }

    @Test
    void healsAFaultWhoseBeginFailed() {
        fault.beginFails = true;
        nemesis = nemesis(List.of(spec(Duration.ZERO, Duration.ofMillis(50))), (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("heal"));
        StruckFault struck = nemesis.struck().get(0);
        assertTrue(struck.witness().isEmpty());
        assertEquals(Optional.of("could not strike: no such node"), struck.problem());
    }

    @Test
    void healsWhatIsOnWhenTheRunEndsAndBeginsNothingAfterwards() {
        FaultSpec later = new FaultSpec("later", Duration.ofHours(1), FOR_EVER, kill());
        nemesis = nemesis(List.of(spec(Duration.ZERO, FOR_EVER), later), (action, chance) -> prepared(fault));
        nemesis.start();
        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));

        nemesis.healAll();
        nemesis.healAll();

        assertEquals(List.of("begin", "heal"), fault.calls);
        assertEquals(List.of("f1 begin", "f1 end", "later begin", "later end"), events);
        assertEquals(
                Optional.of("the run ended before it began"),
                nemesis.struck().get(1).problem());
    }

    @Test
    void whatHadNotBegunWhenSomebodyStoppedTheRunIsNoFaultOfItsHistory() {
        FaultSpec later = new FaultSpec("later", Duration.ofHours(1), FOR_EVER, kill());
        nemesis = nemesis(List.of(spec(Duration.ZERO, FOR_EVER), later), (action, chance) -> prepared(fault));
        nemesis.start();
        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));

        assertEquals(List.of("later"), nemesis.callOff());
        nemesis.healAll();
        assertEquals(List.of("f1 begin", "f1 end"), events);
    }

    @Test
    void aHealThatFailsIsTriedAgainAndOnlyThenIsTheFaultOver() {
        fault.failingHeals = 1;
        nemesis = nemesis(
                List.of(
                        spec(Duration.ZERO, Duration.ofMillis(50)),
                        on("second", new Condition.Healed("f1"), Duration.ofHours(1))),
                (action, chance) -> prepared(fault));
        nemesis.start();
        await().atMost(5, SECONDS).until(() -> fault.calls.contains("heal"));
        assertEquals(List.of("f1 begin"), events);

        await().atMost(10, SECONDS).until(() -> events.contains("second begin"));
        assertEquals(List.of("begin", "heal", "heal", "begin"), fault.calls);
        assertEquals(List.of("f1 begin", "f1 end", "second begin"), events);
        assertEquals(Optional.empty(), nemesis.struck().get(0).problem());
    }

    @Test
    void whatCannotBeHealedIsTriedInHealingAllAndLetBeAtTheEnd() {
        fault.failingHeals = Integer.MAX_VALUE;
        nemesis = nemesis(List.of(spec(Duration.ZERO, FOR_EVER)), (action, chance) -> prepared(fault));
        nemesis.start();
        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));

        nemesis.healAll();
        assertEquals(List.of("begin", "heal"), fault.calls);
        assertEquals(List.of("f1 begin"), events);
        nemesis.close();
        nemesis.close();
        assertEquals(List.of("begin", "heal", "heal"), fault.calls);
        assertEquals(List.of("f1 begin", "f1 end"), events);
        assertEquals(
                Optional.of("could not be healed: no controller"),
                nemesis.struck().get(0).problem());
    }

    @Test
    void healsOnTimeAndInAnyCaseThoughTheWitnessCannotBeHad() {
        fault.witnessFails = true;
        nemesis = nemesis(List.of(spec(Duration.ZERO, Duration.ofMillis(200))), (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("heal"));
        await().atMost(5, SECONDS).until(() -> events.equals(List.of("f1 begin", "f1 end")));
    }

    @Test
    void healsTheOthersThoughTheHistoryCannotBeWritten() {
        RecordedFault other = new RecordedFault();
        Iterator<Injection> faults = List.<Injection>of(fault, other).iterator();
        nemesis = nemesis(
                List.of(spec(Duration.ZERO, FOR_EVER), new FaultSpec("f2", Duration.ZERO, FOR_EVER, kill())),
                (action, chance) -> next(faults));
        nemesis.start();
        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin") && other.calls.contains("begin"));
        diskFull = true;

        assertThrows(IllegalStateException.class, () -> nemesis.healAll());
        assertTrue(fault.calls.contains("heal") && other.calls.contains("heal"));
        diskFull = false;
    }

    @Test
    void aFaultThatCannotBePreparedIsOverAtOnce() {
        nemesis = nemesis(List.of(spec(Duration.ZERO, FOR_EVER)), (action, chance) -> {
            throw new IllegalStateException("no such link");
        });
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.equals(List.of("f1 begin", "f1 end")));
        assertEquals(
                Optional.of("could not be prepared: no such link"),
                nemesis.struck().get(0).problem());
    }

    @Test
    void waitsUntilSomebodyPlaysTheRole() {
        AtomicBoolean led = new AtomicBoolean();
        nemesis = nemesis(
                List.of(spec(Duration.ZERO, FOR_EVER)),
                (action, chance) -> led.get() ? prepared(fault) : Optional.empty());
        nemesis.start();
        await().pollDelay(Duration.ofMillis(250)).until(() -> events.isEmpty());
        led.set(true);

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));
    }

    @Test
    void howOftenItHadToBeTriedChangesNoDraw() {
        List<Long> draws = new CopyOnWriteArrayList<>();
        nemesis = nemesis(List.of(spec(Duration.ZERO, FOR_EVER)), (action, chance) -> {
            draws.add(chance.get().nextLong());
            return draws.size() < 3 ? Optional.empty() : prepared(fault);
        });
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));
        assertEquals(List.of(draws.get(0), draws.get(0), draws.get(0)), draws);
    }

    @Test
    void aFaultWithoutEffectHasNoWitness() {
        nemesis = nemesis(List.of(spec(Duration.ZERO, Duration.ofMillis(250))), (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.size() == 2);
        assertEquals(List.of("f1 begin", "f1 end"), events);
    }

    @Test
    void beginsWhenItsTriggerComesAndSaysWhy() {
        nemesis = nemesis(
                List.of(on("f1", new Condition.Acked(500), Duration.ofHours(1))), (action, chance) -> prepared(fault));
        nemesis.start();
        acknowledged.set(499);
        await().pollDelay(Duration.ofMillis(200)).until(() -> events.isEmpty());
        acknowledged.set(512);

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));
        assertTrue(reasons.get(0).startsWith("512 sends are acknowledged at "), reasons.toString());
    }

    @Test
    void givesUpWhenTheTriggerDoesNotComeInTime() {
        nemesis = nemesis(
                List.of(on("f1", new Condition.Acked(500), Duration.ofMillis(100))),
                (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.equals(List.of("f1 begin", "f1 end")));
        assertEquals(
                Optional.of("its trigger never came: 500 acknowledged sends within 100ms"),
                nemesis.struck().get(0).problem());
        assertEquals(List.of(), fault.calls);
    }

    @Test
    void theEndOfTheRunIsTheEndOfWaitingForATrigger() {
        nemesis = nemesis(
                List.of(on("f1", new Condition.IsrShrunk("orders-0"), Duration.ofSeconds(45))),
                (action, chance) -> prepared(fault));
        nemesis.start();
        nemesis.healAll();

        assertEquals(
                Optional.of("its trigger never came: a shrunk ISR of orders-0 within 45s"),
                nemesis.struck().get(0).problem());
    }

    @Test
    void beginsAfterTheHealOfAnother() {
        nemesis = nemesis(
                List.of(
                        on("second", new Condition.Healed("f1"), Duration.ofHours(1)),
                        spec(Duration.ZERO, Duration.ofMillis(100))),
                (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.equals(List.of("f1 begin", "f1 end", "second begin")));
        assertEquals(List.of("begin", "heal", "begin"), fault.calls);
    }

    @Test
    void beginsWhenAnotherHasTakenEffectNotWhenThatBegins() {
        nemesis = nemesis(
                List.of(
                        on("second", new Condition.Witnessed("f1"), Duration.ofHours(1)),
                        spec(Duration.ZERO, FOR_EVER)),
                (action, chance) -> prepared(fault));
        nemesis.start();
        await().during(Duration.ofMillis(300)).atMost(5, SECONDS).until(() -> events.equals(List.of("f1 begin")));

        fault.bites = true;
        await().atMost(5, SECONDS).until(() -> events.contains("second begin"));
        assertEquals(
                List.of("f1 begin", "f1 witness: it bit", "second begin"),
                events.stream().limit(3).toList());
    }

    @Test
    void doesNotBeginAfterOneThatNeverBegan() {
        nemesis = nemesis(
                List.of(
                        on("second", new Condition.Healed("f1"), Duration.ofHours(1)),
                        on("f1", new Condition.Acked(1), Duration.ZERO)),
                (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> events.size() == 4);
        assertEquals(
                Optional.of("its trigger never came: the heal of f1, which did not begin"),
                nemesis.struck().get(0).problem());
        assertEquals(List.of(), fault.calls);
    }

    @Test
    void aConditionIsNotLookedAtBeforeItsTime() {
        acknowledged.set(5);
        Duration soon = Duration.ofNanos(System.nanoTime() - origin).plusMillis(400);
        FaultSpec waiting = new FaultSpec(
                "f1",
                new Anchor.On(new Condition.Acked(1), soon, Duration.ZERO, Duration.ofHours(1)),
                FOR_EVER,
                kill());
        nemesis = nemesis(List.of(waiting), (action, chance) -> prepared(fault));
        nemesis.start();

        await().atMost(5, SECONDS).until(() -> fault.calls.contains("begin"));
        assertTrue(nemesis.struck().get(0).began().compareTo(soon) >= 0);
    }

    @Test
    void anOptionalFaultMayMissButItsHealMayNot() {
        fault.beginFails = true;
        FaultSpec missed = new FaultSpec("f1", Duration.ZERO, Duration.ofMillis(50), kill());
        List<Map<String, Object>> ends = new CopyOnWriteArrayList<>();
        for (boolean optional : List.of(true, false)) {
            FaultSpec spec = new FaultSpec("f1", missed.anchor(), missed.lasts(), missed.fault(), optional);
            try (FaultScheduler one = nemesis(List.of(spec), (action, chance) -> prepared(fault), ends::add)) {
                one.start();
                await().atMost(5, SECONDS).until(() -> !one.struck().isEmpty());
            }
        }

        List<Map<String, Object>> over =
                ends.stream().filter(value -> "end".equals(value.get("phase"))).toList();
        assertEquals("could not strike: no such node", over.get(0).get("note"));
        assertEquals(true, over.get(0).get("optional"));
        assertEquals("could not strike: no such node", over.get(1).get("error"));
    }

    /** Two may be struck at the same time. */
    private static synchronized Optional<Prepared> next(Iterator<Injection> faults) {
        return prepared(faults.next());
    }

    private static Optional<Prepared> prepared(Injection injection) {
        return Optional.of(new Prepared(kill(), injection));
    }

    private static FaultSpec on(String id, Condition condition, Duration within) {
        return new FaultSpec(id, new Anchor.On(condition, Duration.ZERO, within), FOR_EVER, kill());
    }

    private FaultScheduler nemesis(
            List<FaultSpec> schedule, BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> builder) {
        return nemesis(schedule, builder, this::write);
    }

    private FaultScheduler nemesis(
            List<FaultSpec> schedule,
            BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> builder,
            Consumer<Map<String, Object>> log) {
        return new FaultScheduler(
                schedule,
                builder,
                roles,
                acknowledged::get,
                (kind, value) -> log.accept(value),
                () -> Duration.ofNanos(System.nanoTime() - origin),
                id -> new SplittableRandom(1));
    }

    private void write(Map<String, Object> value) {
        if (diskFull) {
            throw new IllegalStateException("disk full");
        }
        if (value.containsKey("trigger")) {
            reasons.add(value.get("trigger").toString());
        }
        String words = value.containsKey("witness") ? ": " + value.get("witness") : "";
        events.add(value.get("id") + " " + value.get("phase") + words);
    }

    private FaultSpec spec(Duration at, Duration lasts) {
        return new FaultSpec("f1", at.plusNanos(System.nanoTime() - origin), lasts, kill());
    }

    private static Fault kill() {
        return new KillFault(new Selector.ById(1));
    }

    private static final class RecordedFault implements Injection {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile boolean bites;
        volatile boolean beginFails;
        volatile boolean witnessFails;
        volatile int failingHeals;

        @Override
        public List<String> targets() {
            return List.of("broker-1");
        }

        @Override
        public FaultEffects does() {
            return FaultEffects.NONE;
        }

        @Override
        public void begin() {
            calls.add("begin");
            if (beginFails) {
                throw new FaultException("no such node");
            }
        }

        @Override
        public Optional<String> witness() {
            if (witnessFails) {
                throw new IllegalStateException("no metrics");
            }
            return bites ? Optional.of("it bit") : Optional.empty();
        }

        @Override
        public void heal() {
            calls.add("heal");
            if (calls.stream().filter("heal"::equals).count() <= failingHeals) {
                throw new FaultException("no controller");
            }
        }
    }

    private static FaultSpec atStart(Duration lasts) {
        return new FaultSpec(
                "early",
                new Anchor.Start(),
                lasts,
                LinkFault.fromClients(new Cut(), Direction.BOTH, new Selector.ById(1)));
    }

    @Test
    void aFaultAtTheStartIsHealedOnTimeToldLaterAndNotStruckAgain() throws InterruptedException {
        List<FaultSpec> schedule = List.of(atStart(Duration.ofMillis(50)));
        fault.bites = true;
        try (StartFaults early = new StartFaults(schedule, link -> Optional.of(fault))) {
            early.begin();
            assertTrue(early.awaitOver(Duration.ofSeconds(20)));
            early.tell((kind, value) -> events.add(kind + " " + value.get("phase")));
        }
        nemesis = nemesis(schedule, (action, chance) -> prepared(fault));
        nemesis.start();
        nemesis.healAll();

        assertEquals(List.of("cut begin", "cut witness", "cut end"), events);
        assertEquals(List.of("begin", "heal"), fault.calls);
    }

    @Test
    void aFaultAtTheStartIsOnAtOnceAndHealedIfTheStartFails() {
        try (StartFaults early = new StartFaults(List.of(atStart(FOR_EVER)), link -> Optional.of(fault))) {
            early.begin();
            assertEquals(List.of("begin"), fault.calls);
        }
        assertEquals(List.of("begin", "heal"), fault.calls);
    }
}
