package io.sunder.harness.fault.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ConditionTest {
    private final FakeRoles roles = new FakeRoles();

    private Watch trigger(Condition condition) {
        return condition.watch(new RunState(
                roles,
                () -> 0,
                fault -> Optional.empty(),
                fault -> true,
                () -> false,
                new NemesisClock(() -> Duration.ZERO)));
    }

    @Test
    void seesAShrunkIsr() {
        Watch trigger = trigger(new PartitionCondition.IsrShrunk("orders-0"));
        assertEquals(Optional.empty(), trigger.poll());
        roles.isr = List.of(1, 3);
        assertEquals(Optional.of("the ISR of orders-0 is [1, 3]"), trigger.poll());
    }

    @Test
    void anUndescribedPartitionHasNoShrunkIsr() {
        roles.leader = OptionalInt.empty();
        roles.isr = List.of();
        assertEquals(
                Optional.empty(),
                trigger(new PartitionCondition.IsrShrunk("orders-0")).poll());
    }

    @Test
    void anIsrIsRestoredOnlyAfterItWasShrunk() {
        Watch trigger = trigger(new PartitionCondition.IsrRestored("orders-0"));
        assertEquals(Optional.empty(), trigger.poll());
        roles.isr = List.of(1);
        assertEquals(Optional.empty(), trigger.poll());
        roles.isr = List.of(1, 2, 3);
        assertEquals(Optional.of("the ISR of orders-0 is [1, 2, 3] again"), trigger.poll());
    }

    @Test
    void aLeaderChangeRequiresANewLeader() {
        Watch trigger = trigger(new PartitionCondition.LeaderChanged("orders-0"));
        assertEquals(Optional.empty(), trigger.poll());
        roles.leader = OptionalInt.empty();
        assertEquals(Optional.empty(), trigger.poll());
        roles.leader = OptionalInt.of(1);
        assertEquals(Optional.empty(), trigger.poll());
        roles.leader = OptionalInt.of(2);
        assertEquals(Optional.of("orders-0 is led by 2, initially by 1"), trigger.poll());
    }

    @Test
    void aFollowerLagsWhenItLacksMoreThanThatManyRecords() {
        Map<Integer, Long> lags = new HashMap<>(Map.of(1, 900L, 2, 100L));
        RunProgress progress = new RunProgress() {
            @Override
            public long acknowledged() {
                return 0;
            }

            @Override
            public OptionalLong lag(String key, int replica) {
                return lags.containsKey(replica) ? OptionalLong.of(lags.get(replica)) : OptionalLong.empty();
            }
        };
        RunState run = new RunState(
                roles,
                progress,
                fault -> Optional.empty(),
                fault -> true,
                () -> false,
                new NemesisClock(() -> Duration.ZERO));
        Watch any = new PartitionCondition.Lag("orders-0", Optional.empty(), 100).watch(run);
        Watch three = new PartitionCondition.Lag("orders-0", Optional.of(new Selector.ById(3)), 100).watch(run);

        assertEquals(Optional.empty(), any.poll(), "the leader, and one with just as many");
        lags.put(2, 101L);
        assertEquals(Optional.of("broker-2 lags by 101 records of orders-0"), any.poll());
        assertEquals(Optional.empty(), three.poll());
        lags.put(3, 500L);
        assertEquals(Optional.of("broker-3 lags by 500 records of orders-0"), three.poll());
    }

    @Test
    void anIsrIsRestoredAfterALeaderlessPeriodButNotAfterMissingResponses() {
        Watch trigger = trigger(new PartitionCondition.IsrRestored("orders-0"));
        roles.leader = OptionalInt.empty();
        roles.replicas = List.of();
        assertEquals(Optional.empty(), trigger.poll());
        roles.leader = OptionalInt.of(1);
        roles.replicas = List.of(1, 2, 3);
        assertEquals(Optional.empty(), trigger.poll());

        roles.leader = OptionalInt.empty();
        assertEquals(Optional.empty(), trigger.poll());
        roles.leader = OptionalInt.of(1);
        assertEquals(Optional.of("the ISR of orders-0 is [1, 2, 3] again"), trigger.poll());
    }
}
