package io.sunder.simulator.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.Simulations;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

class PreemptionTest {
    private static final int SEEDS = 60;
    private static final Preemption.Intensity SOME_SITES = new Preemption.Intensity(0.3, Duration.ofMillis(20));

    /** Can be claimed twice only if a thread is preempted between two accesses that no lock separates. */
    private static final class Ticket {
        private volatile boolean claimed;

        boolean claim() {
            if (claimed) {
                return false;
            }
            claimed = true;
            return true;
        }

        synchronized boolean claimWithLock() {
            return claim();
        }
    }

    private static List<Integer> seedsWithTwoClaims(Preemption.Intensity intensity, Predicate<Ticket> claim)
            throws IOException {
        List<Integer> seeds = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            int current = seed;
            Simulations.run(seed, () -> {
                SimulatedProcess.current().preemption().setIntensity(intensity);
                Ticket ticket = new Ticket();
                Background<Boolean> first = Background.call(() -> claim.test(ticket));
                Background<Boolean> second = Background.call(() -> claim.test(ticket));
                if (first.result() && second.result()) {
                    seeds.add(current);
                }
            });
        }
        return seeds;
    }

    @InSimulatorJvm
    void findsACheckThenActRaceOnAVolatileFieldWithTheSameSeedsEachTime() throws Exception {
        assertThat(seedsWithTwoClaims(SOME_SITES, Ticket::claim))
                .hasSizeBetween(1, SEEDS - 1)
                .isEqualTo(seedsWithTwoClaims(SOME_SITES, Ticket::claim));
    }

    @InSimulatorJvm
    void theRaceNeedsPreemption() throws Exception {
        assertThat(seedsWithTwoClaims(Preemption.Intensity.NONE, Ticket::claim)).isEmpty();
    }

    @InSimulatorJvm
    void aFocusHoldsOnlyItsThreadsInItsClasses() throws Exception {
        List<String> held = new ArrayList<>();
        Simulations.run(1, () -> {
            Thread main = Thread.currentThread();
            Preemption.Intensity all = new Preemption.Intensity(1, Duration.ofMillis(20));
            Predicate<String> ticket = Ticket.class.getName()::equals;
            SimulatedProcess.current()
                    .preemption()
                    .setFocuses(List.of(
                            new PreemptionFocus(
                                    all, main::equals, ticket.negate(), (site, hold) -> held.add("other class")),
                            new PreemptionFocus(all, thread -> false, ticket, (site, hold) -> held.add("other thread")),
                            new PreemptionFocus(all, main::equals, ticket, (site, hold) -> held.add("ticket"))));
            new Ticket().claim();
            SimulatedProcess.current().preemption().setFocuses(List.of());
        });
        assertThat(held).containsExactly("ticket", "ticket");
    }

    @InSimulatorJvm
    void aLockPreventsTheRace() throws Exception {
        assertThat(seedsWithTwoClaims(SOME_SITES, Ticket::claimWithLock)).isEmpty();
    }
}
