package io.sunder.harness.campaign.suite;

import io.sunder.harness.scenario.Matrix;
import io.sunder.harness.scenario.MatrixAxis;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.ScenarioDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a suite adds to a campaign.
 *
 * @param untested the reasons why the campaign cannot pass
 */
public record SuiteWork(SuiteScope scope, List<MatrixCell> cells, List<String> untested) {
    /** Fits a suite to the configuration with each combination of varied values, since its faults depend on them. */
    public static SuiteWork of(Suite suite, List<Path> files, List<MatrixAxis> varied, Overrides options) {
        List<MatrixCell> cells = new ArrayList<>();
        Set<String> notes = new LinkedHashSet<>();
        Set<String> untested = new LinkedHashSet<>();
        for (MatrixCell variant : Matrix.cells(Suite.OPTION, "name: " + suite.name(), varied)) {
            Suite.Scenarios own = suite.scenarios(
                    files,
                    document -> new MatrixCell("", document, variant.varied(), variant.coordinates()).compile(options));
            String suffix = name(variant.document()).substring(suite.name().length());
            for (MatrixCell cell : own.cells()) {
                Map<String, String> values =
                        new LinkedHashMap<>(variant.coordinates().values());
                values.putAll(cell.coordinates().values());
                cells.add(new MatrixCell(
                        cell.text(),
                        cell.document().with("name", name(cell.document()) + suffix),
                        cell.varied(),
                        new Coordinates(cell.coordinates().scenario(), values)));
            }
            notes.addAll(own.notes());
            untested.addAll(own.untested());
        }
        return new SuiteWork(
                new SuiteScope(suite.name(), !files.isEmpty(), List.copyOf(notes)), cells, List.copyOf(untested));
    }

    private static String name(ScenarioDocument document) {
        return document.at("name").orElseThrow().text();
    }

    /** Returns the name of the suite among the files and directories of a campaign. */
    public String source() {
        return Suite.OPTION + " " + scope.name();
    }
}
