package io.sunder.testkit.bench;

import java.time.Duration;
import java.util.Locale;

/**
 * The cost of the same work on processes and in simulation.
 *
 * @param units the number of episodes or runs that each cost covers
 */
record RuntimeCosts(SearchCost processes, SearchCost simulation, int units) {
    static final String HEADER =
            String.format(Locale.ROOT, "%-32s%12s%12s%10s", "", "processes", "simulation", "ratio");

    String cpuRow(String label) {
        return row(label, processes.cpu(), simulation.cpu());
    }

    String wallRow(String label) {
        return row(label, processes.wall(), simulation.wall());
    }

    /** The times are seconds per unit. A ratio above 1 means that simulation is cheaper. */
    private String row(String label, Duration onProcesses, Duration inSimulation) {
        double real = onProcesses.toNanos() / 1e9 / units;
        double simulated = inSimulation.toNanos() / 1e9 / units;
        return String.format(Locale.ROOT, "%-32s%12.2f%12.2f%10.2f", label, real, simulated, real / simulated);
    }
}
