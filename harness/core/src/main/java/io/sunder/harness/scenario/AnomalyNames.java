package io.sunder.harness.scenario;

import io.sunder.histories.history.Suggestion;
import io.sunder.histories.verdict.AnomalySelector;
import java.util.List;

/** The names of guarantees and anomalies, which scenarios and commands accept in the same places. */
public final class AnomalyNames {
    private AnomalyNames() {}

    /** Returns the names of the guarantees, and then those of the anomalies. */
    public static List<String> all() {
        return AnomalySelector.all().stream().map(AnomalySelector::json).toList();
    }

    /** Returns the message for a name that is neither. */
    public static String unknown(String name) {
        return "unknown guarantee or anomaly '" + name + "'; " + Suggestion.of(name, all())
                + "'sunder list anomalies' shows all";
    }
}
