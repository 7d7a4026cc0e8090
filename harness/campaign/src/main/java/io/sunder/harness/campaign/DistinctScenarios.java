package io.sunder.harness.campaign;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import java.util.HashMap;
import java.util.Map;

/**
 * Requires that the scenarios of a campaign have different names, and that the cells of a matrix test different things.
 * Otherwise a row of the table would name a value that was not tested.
 */
public final class DistinctScenarios {
    private final Map<String, MatrixCell> byName = new HashMap<>();
    private final Map<Tested, MatrixCell> byTested = new HashMap<>();

    private record Tested(String source, String target, Map<String, String> settings) {}

    /** Adds a cell with the scenario that it became, or throws a {@link ScenarioException}. */
    public void add(MatrixCell cell, Scenario scenario) {
        MatrixCell namesake = byName.putIfAbsent(scenario.name(), cell);
        if (namesake != null) {
            throw new ScenarioException(
                    cell.source(),
                    "a second scenario with the name '" + scenario.name() + "'; the first is " + namesake.describe());
        }
        Map<String, String> settings = new HashMap<>(ScenarioWriter.settings(scenario));
        settings.remove("name");
        MatrixCell same = byTested.putIfAbsent(
                new Tested(cell.source(), scenario.namedTarget().name(), settings), cell);
        if (same != null) {
            throw new ScenarioException(
                    cell.source(),
                    "tests the same as the cell " + same.coordinates().describe()
                            + ": the values are equal, or an option replaces them. Only --seeds varies the seed");
        }
    }
}
