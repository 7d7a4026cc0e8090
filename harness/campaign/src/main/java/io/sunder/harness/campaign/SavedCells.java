package io.sunder.harness.campaign;

import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.histories.history.SunderException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Looks up the varied values of saved runs in the plans of their campaigns. */
public final class SavedCells {
    private final Map<Path, Map<String, Coordinates>> byCampaign = new HashMap<>();

    /** Returns the values of the run in {@code CAMPAIGN/runs/SCENARIO/TIME}, and none for any other directory. */
    public Map<String, String> valuesOf(Path run) {
        return Optional.ofNullable(run.toAbsolutePath().normalize().getParent())
                .filter(scenario -> scenario.getNameCount() >= 2)
                .map(scenario -> byCampaign
                        .computeIfAbsent(scenario.resolve("../..").normalize(), SavedCells::cells)
                        .get(String.valueOf(scenario.getFileName())))
                .map(Coordinates::values)
                .orElse(Map.of());
    }

    private static Map<String, Coordinates> cells(Path campaign) {
        try {
            return ShardFile.read(campaign).map(file -> file.plan().cells()).orElse(Map.of());
        } catch (SunderException damaged) {
            return Map.of(); // no verdict depends on the plan
        }
    }
}
