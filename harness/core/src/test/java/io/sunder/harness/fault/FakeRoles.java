package io.sunder.harness.fault;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/** One partition whose leader, replicas and ISR a test sets. */
public final class FakeRoles implements Roles {
    public List<String> partitions = List.of("orders-0");
    public List<Integer> brokers = List.of(1, 2, 3);
    public volatile OptionalInt leader = OptionalInt.of(1);
    public volatile List<Integer> isr = List.of(1, 2, 3);
    public volatile List<Integer> replicas = List.of(1, 2, 3);
    public final List<Integer> voters = new CopyOnWriteArrayList<>(List.of(101));

    public volatile List<Integer> instances = List.of();

    @Override
    public List<Integer> instances() {
        return instances;
    }

    @Override
    public List<Integer> brokers() {
        return brokers;
    }

    @Override
    public OptionalInt leader(String key) {
        return leader;
    }

    @Override
    public List<Integer> replicas(String key) {
        return replicas;
    }

    @Override
    public List<Integer> isr(String key) {
        return isr;
    }

    @Override
    public OptionalInt controller() {
        return OptionalInt.of(101);
    }

    @Override
    public List<Integer> voters() {
        return List.copyOf(voters);
    }

    @Override
    public List<String> partitions() {
        return partitions;
    }

    @Override
    public OptionalLong lastFetchMs(int controller) {
        return OptionalLong.empty();
    }

    @Override
    public OptionalInt coordinator(Selector.CoordinatorRole role, String name) {
        return OptionalInt.of(role == Selector.CoordinatorRole.GROUP ? 2 : 3);
    }
}
