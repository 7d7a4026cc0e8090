package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.stream.Stream;

/** Reductions of the number of clients and operations. */
final class LoadReductions {
    private static final int MIN_RATE = 20;
    private static final int LIMITED_RATE = 200;

    private static final int LIMITED_IN_FLIGHT = 16;

    private LoadReductions() {}

    static List<Reduction> all() {
        return List.of(
                workload(Workload.PRODUCERS, 1),
                new Reduction(Workload.IN_FLIGHT.key(), LoadReductions::inFlight),
                workload(Workload.CONSUMERS, 0),
                workload(Workload.END_OFFSET_READERS, 0),
                workload(TxnWorkload.TRANSACTORS, 1),
                workload(TxnWorkload.SENDS, 1),
                new Reduction("rate", LoadReductions::rate));
    }

    /** Returns whether a scenario has more nodes or partitions than another, or more load of the same workload. */
    static boolean isLarger(Scenario one, Scenario other) {
        if (one.cluster().brokers() > other.cluster().brokers()
                || one.partitions().size() > other.partitions().size()) {
            return true;
        }
        return one.workload().kind().equals(other.workload().kind())
                && Stream.of(
                                Workload.PRODUCERS,
                                Workload.IN_FLIGHT,
                                Workload.CONSUMERS,
                                Workload.END_OFFSET_READERS,
                                Workload.RATE,
                                TxnWorkload.TRANSACTORS,
                                TxnWorkload.SENDS)
                        .filter(one.workload()::has)
                        .anyMatch(setting -> amount(one, setting) > amount(other, setting));
    }

    private static int amount(Scenario scenario, Setting<Integer> setting) {
        int value = scenario.workload().get(setting);
        boolean isLimit = setting.equals(Workload.IN_FLIGHT) || setting.equals(Workload.RATE);
        return isLimit && value == 0 ? Integer.MAX_VALUE : value;
    }

    private static List<Scenario> inFlight(Scenario scenario) {
        if (!scenario.workload().has(Workload.IN_FLIGHT)) {
            return List.of();
        }
        int current = scenario.workload().get(Workload.IN_FLIGHT);
        return with(Workload.IN_FLIGHT, scenario, current == 0 ? List.of(1, LIMITED_IN_FLIGHT) : between(1, current));
    }

    private static List<Scenario> rate(Scenario scenario) {
        int current = scenario.workload().get(Workload.RATE);
        return with(
                Workload.RATE, scenario, current == 0 ? List.of(MIN_RATE, LIMITED_RATE) : between(MIN_RATE, current));
    }

    /** Reduces one numeric setting, if the workload has it. */
    private static Reduction workload(Setting<Integer> setting, int minimum) {
        return new Reduction(
                setting.key(),
                scenario -> scenario.workload().has(setting)
                        ? with(
                                setting,
                                scenario,
                                between(minimum, scenario.workload().get(setting)))
                        : List.of());
    }

    /** Fewer clients, or fewer sends in flight, may no longer offer the rate, which is then only an upper limit. */
    private static List<Scenario> with(Setting<Integer> setting, Scenario scenario, List<Integer> numbers) {
        return numbers.stream()
                .map(number -> scenario.withWorkload(scenario.workload().with(setting, number)))
                .map(reduced -> reduced.workload().hasWrittenRate()
                                && !reduced.workload().isOpenLoop()
                        ? reduced.withUnchecked(List.of(Workload.RATE.key()))
                        : reduced)
                .toList();
    }

    /** Returns the minimum and the value halfway to it, as far as they are below the current value. */
    private static List<Integer> between(int minimum, int current) {
        if (current <= minimum) {
            return List.of();
        }
        int half = (minimum + current) / 2;
        return half > minimum ? List.of(minimum, half) : List.of(minimum);
    }
}
