package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class SelectorTest {
    private static Roles roles(OptionalInt leader, List<Integer> isr) {
        return new Roles() {
            @Override
            public List<Integer> brokers() {
                return List.of(1, 2, 3, 4, 5);
            }

            @Override
            public OptionalInt leader(String key) {
                return leader;
            }

            @Override
            public List<Integer> replicas(String key) {
                return List.of(3, 1, 2);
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
                return List.of(101, 102, 104);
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
            public List<Integer> rack(String name) {
                return name.equals("a") ? List.of(1, 3, 5) : List.of(2, 4);
            }

            @Override
            public OptionalInt coordinator(Selector.CoordinatorRole role, String name) {
                return OptionalInt.of(role == Selector.CoordinatorRole.GROUP ? 2 : 3);
            }
        };
    }

    /** Avoids {@code java.util.Random}, whose first values are almost equal for adjacent seeds. */
    private static RandomGenerator chance(int seed) {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    private static List<Integer> resolve(String text, int seed) {
        return Selector.parse(text).orElseThrow().resolve(roles(OptionalInt.of(3), List.of(1, 3)), chance(seed));
    }

    @Test
    void resolvesARack() {
        assertEquals(List.of(1, 3, 5), resolve("rack(a)", 1));
        assertEquals(List.of(2, 4), resolve("rack(b)", 1));
    }

    @Test
    void resolvesRolesOfAPartition() {
        assertEquals(List.of(3), resolve("leader(orders-0)", 1));
        assertEquals(List.of(1, 2), resolve("followers(orders-0)", 1));
        assertEquals(List.of(1), resolve("isr-follower(orders-0)", 1));
        assertEquals(List.of(101), resolve("controller", 1));
    }

    @Test
    void drawsEveryFollowerBySomeSeedAndTheSameByTheSame() {
        Set<List<Integer>> drawn = new HashSet<>();
        for (int seed = 0; seed < 50; seed++) {
            drawn.add(resolve("follower(orders-0)", seed));
            assertEquals(resolve("follower(orders-0)", seed), resolve("follower(orders-0)", seed));
        }

        assertEquals(Set.of(List.of(1), List.of(2)), drawn);
    }

    @Test
    void drawsMinoritiesAndMajorities() {
        assertEquals(2, resolve("minority", 7).size());
        assertEquals(3, resolve("majority", 7).size());
        assertEquals(1, resolve("any", 7).size());
    }

    @Test
    void drawsControllersAmongTheVoters() {
        Set<List<Integer>> standbys = new HashSet<>();
        Set<List<Integer>> majorities = new HashSet<>();
        for (int seed = 0; seed < 50; seed++) {
            standbys.add(resolve("standby-controller", seed));
            majorities.add(resolve("controller-majority", seed));
        }

        assertEquals(Set.of(List.of(102), List.of(104)), standbys);
        assertEquals(Set.of(List.of(101, 102), List.of(101, 104), List.of(102, 104)), majorities);
    }

    @Test
    void isEmptyWhileOnePartIsUnresolved() {
        Selector both = new Selector.All(
                List.of(new Selector.ById(1), Selector.parse("leader(orders-0)").orElseThrow()));

        assertTrue(
                both.resolve(roles(OptionalInt.empty(), List.of()), chance(1)).isEmpty());
    }

    @Test
    void resolvesCoordinators() {
        assertEquals(List.of(2), resolve("coordinator(billing)", 1));
        assertEquals(List.of(3), resolve("txn-coordinator(tx 1)", 1));
    }

    @Test
    void theLastInTheIsrIsTheOnlyOneThoughItMayBeGone() {
        Selector last = Selector.parse("last-in-isr(orders-0)").orElseThrow();

        assertEquals(List.of(2), resolved(last, roles(OptionalInt.empty(), List.of(2))));
        assertEquals(List.of(), resolved(last, roles(OptionalInt.of(2), List.of(2, 3))));
        assertEquals(List.of(), resolved(last, roles(OptionalInt.empty(), List.of())));
    }

    private static List<Integer> resolved(Selector selector, Roles roles) {
        return selector.resolve(roles, chance(1));
    }

    @Test
    void notSelectsAnotherBrokerOnlyWhileTheRoleIsResolved() {
        Selector other = Selector.parse("not(leader(orders-0))").orElseThrow();
        FakeRoles cluster = new FakeRoles();
        Set<List<Integer>> drawn = new HashSet<>();
        for (int seed = 0; seed < 30; seed++) {
            drawn.add(other.resolve(cluster, new SplittableRandom(seed)));
        }
        assertEquals(Set.of(List.of(2), List.of(3)), drawn);

        cluster.leader = OptionalInt.empty();
        assertEquals(List.of(), other.resolve(cluster, new SplittableRandom(1)));
    }
}
