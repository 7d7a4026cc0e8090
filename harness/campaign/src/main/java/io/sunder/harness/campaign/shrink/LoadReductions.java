package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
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
                new Reduction(Workload.CLIENT_GROUPS.key(), LoadReductions::withoutOneGroup),
                workload(Workload.PRODUCERS, 1),
                workload(Workload.IN_FLIGHT, 1, LIMITED_IN_FLIGHT),
                workload(Workload.CONSUMERS, 0),
                workload(Workload.END_OFFSET_READERS, 0),
                workload(TxnWorkload.TRANSACTORS, 1),
                workload(TxnWorkload.SENDS, 1),
                workload(Workload.RATE, MIN_RATE, LIMITED_RATE));
    }

    /** A candidate is invalid while a fault refers to its missing group. */
    private static List<ScenarioDocument> withoutOneGroup(Scenario scenario) {
        return scenario.clientGroups().stream()
                .map(group -> scenario.document().without("workload." + Workload.CLIENT_GROUPS.key() + "." + group))
                .toList();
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

    private static Reduction workload(Setting<Integer> setting, int minimum) {
        return workload(setting, minimum, minimum);
    }

    /** Reduces one numeric setting, if the workload has it. In place of no limit, it also tries {@code limit}. */
    private static Reduction workload(Setting<Integer> setting, int minimum, int limit) {
        return new Reduction(setting.key(), scenario -> {
            int current = scenario.workload().has(setting) ? amount(scenario, setting) : minimum;
            return (current == Integer.MAX_VALUE ? List.of(minimum, limit) : between(minimum, current))
                    .stream()
                            .map(number -> with(scenario, scenario.workload().with(setting, number)))
                            .toList();
        });
    }

    /** Fewer clients, or fewer sends in flight, may no longer offer the rate, which is then only an upper limit. */
    private static ScenarioDocument with(Scenario scenario, WorkloadSettings load) {
        ScenarioDocument reduced = scenario.document().withWorkload(load);
        return (load.hasWrittenRate() && !load.isOpenLoop())
                ? reduced.adding(UncheckedSettings.KEY, List.of(Workload.RATE.key()))
                : reduced;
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
