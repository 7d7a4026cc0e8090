package io.sunder.harness.fault.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.link.trace.EventFeed;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.trace.ProtocolEvent;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs schedules in virtual time, with events that the test supplies. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EventTriggerTest {
    private static final List<ProtocolEvent> ELECTION =
            List.of(new ProtocolEvent(Kind.ELECTION, "", "orders-0", "NONE", Map.of(Role.LEADER, 2, Role.BROKER, 1)));

    private final VirtualClock clock = new VirtualClock();
    private final List<EventFeed.Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private final FakeRoles roles = new FakeRoles();
    private final List<String> injections = new ArrayList<>();
    private Optional<FaultScheduler> nemesis = Optional.empty();

    @AfterEach
    void close() {
        nemesis.ifPresent(FaultScheduler::close);
        clock.sleep(Duration.ofMillis(1));
    }

    private static List<ProtocolEvent> alterPartition(int sender) {
        Map<Role, Integer> nodes = Map.of(Role.SENDER, sender, Role.RECEIVER, 101);
        return List.of(new ProtocolEvent(Kind.REQUEST, "AlterPartition", "orders-0", "NONE", nodes));
    }

    private static List<FaultSpec> read(String faults) {
        return new ScheduleReader(
                        new ClusterNames(List.of("orders-0"), List.of(), 3, 1).withAnyInstances(),
                        Duration.ofSeconds(30),
                        false)
                .read(YamlValue.parse("faults", "[" + faults + "]"))
                .faults();
    }

    private void start(String faults) {
        RunProgress progress = new RunProgress() {
            @Override
            public long acknowledged() {
                return 0;
            }

            @Override
            public EventFeed.Subscription subscribe(EventFeed.Subscriber subscriber) {
                subscribers.add(subscriber);
                return () -> subscribers.remove(subscriber);
            }
        };
        nemesis = Optional.of(new FaultScheduler(
                clock,
                read(faults),
                (fault, random) -> Optional.of(new Prepared(fault, new Logged(fault.name() + " " + fault.yaml()))),
                roles,
                progress,
                event -> {},
                id -> new SplittableRandom(1)));
        nemesis.get().start();
    }

    private void recordAt(long timeMs, List<ProtocolEvent> entry) {
        clock.runUntilMs(timeMs);
        subscribers.forEach(subscriber -> subscriber.recorded(entry));
    }

    @Test
    void theFirstRequestAfterAnElectionTriggersAtOnceAndSuppliesTheTarget() {
        start("{when: {event: {is: request, api: AlterPartition, after: {event: election}}}, kill: event(sender)}");
        recordAt(110, alterPartition(1));
        recordAt(120, ELECTION);
        recordAt(123, alterPartition(2));
        clock.runUntilMs(1_000);

        assertThat(injections).containsExactly("123 kill 2");
        assertThat(subscribers).isEmpty();
    }

    @Test
    void onlyMatchingEventsAreCounted() {
        start("{when: {event: {is: request, sender: 3, nth: 2}, delay: 5ms}, pause: 1}");
        recordAt(10, alterPartition(3));
        recordAt(20, alterPartition(2));
        recordAt(30, alterPartition(3));
        clock.runUntilMs(1_000);

        assertThat(injections).containsExactly("35 pause 1");
    }

    @Test
    void aMessageWaitsAtItsLinkUntilTheFaultIsInjected() {
        start("{when: {event: request}, pause: event(sender)}");
        clock.runUntilMs(10);
        CompletableFuture<FrameHandling> released =
                subscribers.get(0).arrived(alterPartition(3)).orElseThrow();
        CompletableFuture<List<String>> atRelease = released.thenApply(_ -> List.copyOf(injections));
        clock.runUntilMs(11);

        assertThat(atRelease).isCompletedWithValue(List.of("10 pause 3"));
    }

    @ParameterizedTest
    @CsvSource({"kill, 1, DROPPED", "pause, 2, FORWARDED"})
    void theMessageOfAnInstanceIsDroppedIfTheFaultEndsTheInstance(String fault, int survivor, FrameHandling handling) {
        start("{when: {event: {is: request, sender: instance(any), nth: 2}}, " + fault + ": event(sender)}");
        roles.instances = List.of(InstanceNames.id(survivor));
        clock.runUntilMs(10);
        EventFeed.Subscriber watch = subscribers.get(0);

        assertThat(watch.arrived(List.of(new ProtocolEvent(Kind.REQUEST, "Produce", "", "NONE", Map.of()))))
                .isEmpty();
        assertThat(watch.arrived(alterPartition(3))).isEmpty();
        assertThat(watch.arrived(alterPartition(InstanceNames.id(1)))).isEmpty();
        CompletableFuture<FrameHandling> released =
                watch.arrived(alterPartition(InstanceNames.id(2))).orElseThrow();
        clock.runUntilMs(11);

        assertThat(injections).containsExactly("10 " + fault + " instance(2)");
        assertThat(released).isCompletedWithValue(handling);
    }

    @Test
    void aChainCountsEventsFromTheInjectionOfItsFirstFault() {
        start("{id: a, at: 107ms, pause: 3}, {when: {injected: a}, stop: 2},"
                + " {when: {event: {is: election, after: {injected: a}}}, kill: event(broker)}");
        recordAt(106, ELECTION);
        recordAt(108, ELECTION);
        clock.runUntilMs(1_000);

        assertThat(injections).containsExactlyInAnyOrder("107 pause 3", "107 stop 2", "108 kill 1");
    }

    @Test
    void withoutItsEventAFaultIsInjectedOnlyIfItHasAMaximumWait() {
        start("{when: {event: {is: election, max-wait: 200ms}}, pause: 1}, {when: {event: election}, kill: 2}");
        clock.runUntilMs(1_000);

        assertThat(injections).containsExactly("200 pause 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{at: 1s, kill: event(leader)} | needs a trigger such as",
                "{when: {event: fencing}, kill: event(leader)} | the event 'fencing' has no 'event(leader)'",
                "{when: {event: {is: election, api: Fetch}}, kill: 1} | does not apply to the event 'election'",
                "{when: {event: {is: request, api: Metadata}}, kill: 1} | the protocol trace has no API 'Metadata'",
                "{when: {event: {is: response, error: NOT_LEADER}}, kill: 1} | Kafka has no error 'NOT_LEADER'",
                "{when: {event: {is: election, after: {injected: ghost}}}, kill: 1} | ghost",
            })
    void aTriggerThatCannotWorkIsRefused(String fault, String problem) {
        assertThatThrownBy(() -> read(fault))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(problem);
    }

    private final class Logged implements Injection {
        private final String description;

        Logged(String description) {
            this.description = description;
        }

        @Override
        public List<String> targets() {
            return List.of();
        }

        @Override
        public FaultEffects effects() {
            return FaultEffects.NONE;
        }

        @Override
        public void start() {
            injections.add(clock.now().toMillis() + " " + description);
        }

        @Override
        public Optional<String> witness() {
            return Optional.empty();
        }

        @Override
        public void heal() {}
    }
}
