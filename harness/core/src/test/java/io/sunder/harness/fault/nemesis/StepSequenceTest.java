package io.sunder.harness.fault.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.NodeBindings;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the steps of scenarios in virtual time. Events are logged with their time in milliseconds. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StepSequenceTest {
    private static final String NODES =
            "nodes: {old: leader(orders-0), slow: follower(orders-0), fast: follower(orders-0), some: any}\n";

    private final VirtualClock clock = new VirtualClock();
    private final List<String> events = new ArrayList<>();
    private final List<String> untested = new ArrayList<>();
    private final List<FaultScheduler> started = new ArrayList<>();
    private int leader = 1;
    private List<Integer> isr = List.of(1, 2, 3);
    private long acknowledged;

    /** The log end offsets of the brokers that answer. */
    private final Map<Integer, Long> logEnds = new HashMap<>(Map.of(1, 0L, 2, 0L, 3, 0L));

    /** The ISR of the brokers that differ from the observed one. */
    private final Map<Integer, List<Integer>> ownIsr = new HashMap<>();

    private Runnable onInjection = () -> {};

    @AfterEach
    void close() {
        started.forEach(FaultScheduler::close);
        clock.sleep(Duration.ofMillis(1));
    }

    @Test
    void aStepFollowsTheInjectionOfAnOpenFaultAndTheHealOfATimedOne() {
        FaultScheduler nemesis = start("{wait: 1s}, {id: a, pause: 1}, {id: b, pause: 2, for: 2s}, {id: c, kill: 3},"
                + " {wait: 1s}, {heal: kill}, {wait: 60s}");
        clock.runUntilMs(63_000);
        assertThat(nemesis.lastHeal()).isEmpty();
        clock.runUntilMs(70_000);

        assertThat(events)
                .containsExactly("1000 a [1]", "1000 b [2]", "3000 b end", "3000 c [3]", "4000 c end", "64000 a end");
        assertThat(nemesis.lastHeal()).contains(Duration.ofSeconds(64));
        assertThat(untested).isEmpty();
    }

    @Test
    void aStepFollowsAFaultWithATriggerWhichDoesNotWaitForTheSteps() {
        start("{wait: 2s}, {id: a, at: 1s, pause: 1, for: 3s}, {id: b, kill: 2}");
        clock.runUntilMs(9000);

        assertThat(events).containsExactly("1000 a [1]", "4000 a end", "4000 b [2]", "4000 b end");
    }

    @Test
    void aWaitForAllHealsIncludesAnEarlierFaultThatIsNotYetDue() {
        start("{id: a, at: 5s, pause: 1, for: 1s}, {id: b, at: 1s, pause: 2, for: 1s}, {wait: {faults: healed}},"
                + " {id: c, kill: 3}");
        clock.runUntilMs(9000);

        assertThat(events).map(event -> event.split(" ", -1)[1]).containsExactly("b", "b", "a", "a", "c", "c");
        assertThat(untested).isEmpty();
    }

    @Test
    void aHealLeavesItsDurationToAFaultThatIsNotYetDue() {
        start("{id: a, at: 5s, kill: 1, restart-after: 2s}, {id: b, at: 1s, pause: 2}, {wait: 1s}, {heal: all}");
        clock.runUntilMs(9000);

        assertThat(events).containsExactly("1000 b [2]", "2000 b end", "5000 a [1]", "7000 a end");
    }

    @Test
    void aNameKeepsItsNodeAfterAnElection() {
        onInjection = () -> leader = 3;
        start("{id: a, pause: old}, {id: b, kill: old}, {id: c, kill: leader(orders-0)}");
        clock.runUntilMs(1000);

        assertThat(events).startsWith("0 a [1]", "0 b [1]", "0 c [3]");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void namesHaveDifferentNodesAndLeaveTheLeaderToItsName(long seed) {
        Scenario scenario = scenario("");
        List<NamedSelector> names = scenario.schedule().nodes();
        Roles roles = roles(scenario, seed);
        List<Integer> bound = new ArrayList<>();
        for (int index : List.of(3, 1, 0)) {
            bound.addAll(roles.nodesOf(names.get(index)));
        }

        assertThat(bound).containsExactlyInAnyOrder(1, 2, 3).endsWith(1);
        assertThat(roles.nodesOf(names.get(2))).as("no follower is left").isEmpty();
    }

    @Test
    void aWaitThatNeverEndsSaysWhatHappenedAndEndsTheSteps() {
        FaultScheduler nemesis =
                start("{id: a, kill: old}, {wait: {leader: {node: 2, partition: orders-0}}}, {kill: 2}");
        clock.runUntilMs(2000);
        leader = 3;
        clock.runUntilMs(40_000);
        nemesis.healAll();

        assertThat(untested).containsExactly("waited 30 s for broker 2 to lead orders-0; broker 3 was elected");
        assertThat(events).containsExactly("0 a [1]", "30000 a end");
        assertThat(nemesis.lastHeal()).contains(Duration.ofSeconds(30));
    }

    @Test
    void aWaitForTheIsrConcernsOnlyItsOwnBroker() {
        start("{wait: {out-of-isr: old}}, {id: a, kill: 2}, {wait: {in-isr: old}}");
        clock.runUntilMs(500);
        isr = List.of(1, 2);
        clock.runUntilMs(1000);
        leader = 2;
        isr = List.of(2);
        clock.runUntilMs(2000);
        isr = List.of(2, 1);
        clock.runUntilMs(3000);

        assertThat(events).containsExactly("1050 a [2]", "2050 a end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-isr", "leader"})
    void aBrokerThatIsStillStartingIsNotBackAlthoughTheMetadataListsIt(String state) {
        onInjection = () -> logEnds.remove(1);
        start("{id: a, kill: old}, {heal: old}, {wait: {" + state + ": old}}, {id: b, kill: 2}");
        clock.runUntilMs(2000);
        logEnds.put(1, 0L);
        clock.runUntilMs(3000);

        assertThat(events).contains("2050 b [2]");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFollowerIsNotBackWhileItOrItsLeaderKnowsBetterThanTheObserver(int informed) {
        ownIsr.put(informed, List.of(1, 3));
        start("{pause: 2, for: 1s}, {wait: {in-isr: {node: 2, partition: orders-0}}}, {id: b, kill: 1}");
        clock.runUntilMs(2000);
        ownIsr.clear();
        clock.runUntilMs(3000);

        assertThat(events).contains("2050 b [1]");
    }

    @Test
    void aFollowerIsBackWhenItHasWhatTheLeaderHadAtTheBeginningOfTheWait() {
        logEnds.putAll(Map.of(1, 100L, 2, 40L));
        start("{cut: 2-to-1, for: 1s}, {wait: {in-isr: {node: 2, partition: orders-0}}}, {id: b, kill: 1}");
        clock.runUntilMs(1500);
        logEnds.putAll(Map.of(1, 150L, 2, 99L));
        clock.runUntilMs(2000);
        logEnds.putAll(Map.of(1, 200L, 2, 100L));
        clock.runUntilMs(3000);

        assertThat(events).contains("2050 b [1]");
    }

    @Test
    void aWaitSaysThatABrokerDoesNotConfirmTheMetadata() {
        logEnds.remove(1);
        start("{pause: old}, {wait: {leader: old}, within: 2s}");
        clock.runUntilMs(3000);

        assertThat(untested).singleElement().asString().endsWith("but broker 1 does not confirm it");
    }

    @Test
    void aWaitSeesTheChangeThatTheFaultBeforeItHasCaused() {
        onInjection = () -> leader = 3;
        start("{id: a, kill: 1, restart-after: 1s}, {wait: 1s}, {wait: {leader-changed: orders-0}}, {id: b, kill: 2}");
        clock.runUntilMs(5000);

        assertThat(events).contains("2000 b [2]");
    }

    @Test
    void aWaitCountsOnlyItsOwnAcknowledgements() {
        acknowledged = 500;
        start("{wait: {acked: 100}, within: 2s}");
        clock.runUntilMs(1000);
        acknowledged = 599;
        clock.runUntilMs(5000);

        assertThat(untested).containsExactly("waited 2 s for 100 acknowledged sends; 99 were acknowledged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{wait: 9s}", "{wait: {acked: 1}}", "{kill: 1, for: 9s}, {wait: {in-isr: old}}"})
    void stepsThatTheEndOfTheRunCutsShortAreUntested(String steps) {
        FaultScheduler nemesis = start(steps);
        clock.runUntilMs(1000);
        nemesis.healAll();

        assertThat(untested).hasSize(1);
    }

    @Test
    void aLastFaultThatTheEndOfTheRunCutsShortIsUntested() {
        FaultScheduler nemesis = start("{id: a, kill: 1, restart-after: 60s}");
        clock.runUntilMs(1000);
        nemesis.healAll();

        assertThat(untested).containsExactly("the run ended before the fault 'a' (kill) was over");
    }

    @Test
    void stepsAreWrittenAsTheyAreReadAndOutlastTheDefaultTimeLimit() {
        Scenario scenario = scenario("{wait: 2m}, {cut: slow-to-old}, {elect: {partition: orders-0, leader: slow}},"
                + " {halves: {side: [slow, 101]}}, {bridge: {node: old, sides: [[slow], [fast]]}},"
                + " {majority-ring: {order: [old, slow, fast]}}, {heal: [cut, f3]}, {kill: not(old)},"
                + " {wait: {event: {is: election, leader: slow}, delay: 1s}, within: 1m}, {heal: all},"
                + " {when: {lag: {partition: orders-0, over: 5, replica: slow}}, pause: old, for: 1s}");

        assertThat(scenario.endsWithSteps()).isTrue();
        assertThat(scenario.limits().time()).isGreaterThan(Duration.ofMinutes(3));
        assertThat(ScenarioFile.parse("written", ScenarioWriter.text(scenario))).isEqualTo(scenario);
    }

    @Test
    void theExpectedTimeOmitsTheLimitsOfWaits() {
        Scenario scenario = scenario("{wait: 2s}, {id: a, kill: 1}, {wait: {witnessed: a}, within: 1m},"
                + " {pause: 2, for: 3s}, {heal: a}");

        assertThat(scenario.expectedTime())
                .isEqualTo(scenario.limits().afterLastHeal().orElseThrow().plusSeconds(5));
    }

    @Test
    void aRemovedFaultTakesItsWaitsAndHealsWithIt() {
        Scenario scenario = scenario("{id: a, kill: 1}, {wait: {witnessed: a}}, {id: b, pause: 2}, {heal: all}");

        assertThat(scenario.document()
                        .withFaults(scenario.faults().subList(1, 2))
                        .compile())
                .isEqualTo(scenario("{id: b, pause: 2}, {heal: b}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {kill: slwo}                                  | did you mean 'slow'?
            {wait: {leader: follower(orders-0)}}          | name the role
            {wait: {leader: some}}                        | the partition is missing
            {wait: {healed: a}}, {id: a, kill: 1}         | there is no fault 'a' before this wait
            {id: a, kill: 1, for: 1s}, {heal: a}          | no fault is active at this step
            {id: crash, kill: 1}, {heal: crsh}            | did you mean 'crash'?
            {sleep: 2s}                                   | did you mean 'wait'
            {wait: 2s, within: 3s}                        | applies only to a wait for a condition
            {at: 1s, when: {acked: 1}, kill: 1}           | cannot be combined
            """)
    void saysWhatIsWrong(String steps, String problem) {
        assertThatThrownBy(() -> scenario(steps))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(problem);
    }

    private static Scenario scenario(String steps) {
        return ScenarioFile.parse("steps.yaml", NODES + "faults: [" + steps + "]");
    }

    private FaultScheduler start(String steps) {
        Scenario scenario = scenario(steps);
        Roles roles = roles(scenario, 1);
        FaultScheduler nemesis = new FaultScheduler(
                clock,
                scenario.schedule().entries(),
                (fault, random) -> prepare(fault.mapSelectors(node -> Selector.of(node.resolve(roles, random.get())))),
                roles,
                new RunProgress() {
                    @Override
                    public long acknowledged() {
                        return acknowledged;
                    }

                    @Override
                    public Optional<ReplicaReport> ask(int broker, String partition) {
                        return Optional.ofNullable(logEnds.get(broker))
                                .map(end -> new ReplicaReport(
                                        OptionalInt.of(leader),
                                        ownIsr.getOrDefault(broker, isr),
                                        OptionalLong.of(end)));
                    }
                },
                new FaultScheduler.EventLog() {
                    @Override
                    public void record(FaultEvent event) {
                        if (!(event instanceof FaultEvent.Witnessed)) {
                            Object what = event instanceof FaultEvent.Begun ? event.targets() : "end";
                            events.add(clock.now().toMillis() + " " + event.id() + " " + what);
                        }
                    }

                    @Override
                    public void note(NemesisEvent event) {
                        if (event instanceof NemesisEvent.Note note) {
                            untested.addAll(note.problems());
                        }
                    }
                },
                id -> new SplittableRandom(1));
        started.add(nemesis);
        nemesis.start();
        return nemesis;
    }

    private Optional<Prepared> prepare(Fault fault) {
        return Optional.of(new Prepared(fault, new Injection() {
            @Override
            public List<String> targets() {
                return fault.selectors().stream().map(Selector::toString).toList();
            }

            @Override
            public FaultEffects effects() {
                return FaultEffects.NONE;
            }

            @Override
            public void start() {
                onInjection.run();
            }

            @Override
            public Optional<String> witness() {
                return Optional.of("observed");
            }

            @Override
            public void heal() {}
        }));
    }

    private Roles roles(Scenario scenario, long seed) {
        NodeBindings bindings = new NodeBindings(scenario.schedule().nodes(), new SplittableRandom(seed), event -> {});
        return new Roles() {
            @Override
            public List<Integer> nodesOf(NamedSelector name) {
                return bindings.nodesOf(name, this);
            }

            @Override
            public List<Integer> brokers() {
                return List.of(1, 2, 3);
            }

            @Override
            public OptionalInt leader(String partition) {
                return OptionalInt.of(leader);
            }

            @Override
            public List<Integer> replicas(String partition) {
                return brokers();
            }

            @Override
            public List<Integer> isr(String partition) {
                return isr;
            }

            @Override
            public OptionalInt controller() {
                return OptionalInt.of(101);
            }

            @Override
            public List<String> partitions() {
                return List.of("orders-0");
            }

            @Override
            public OptionalLong lastFetchMs(int controller) {
                return OptionalLong.empty();
            }

            @Override
            public OptionalInt coordinator(Selector.CoordinatorRole role, String name) {
                return OptionalInt.empty();
            }
        };
    }
}
