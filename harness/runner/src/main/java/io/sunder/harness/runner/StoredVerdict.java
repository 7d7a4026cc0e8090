package io.sunder.harness.runner;

import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Compares a new check of a run with the verdict that the run has stored, perhaps under earlier rules. */
public final class StoredVerdict {
    private StoredVerdict() {}

    /** Returns a sentence if the history belongs to a run with another verdict, and no option explains that. */
    public static Optional<String> difference(HistorySource history, Verdict verdict) {
        if (!history.requirements().equals(Requirements.DEFAULT)) {
            return Optional.empty();
        }
        return history.file()
                .flatMap(RunDirectory::containing)
                .flatMap(run -> outcomeIn(run.verdict()))
                .filter(stored -> !stored.equals(verdict.outcome().json()))
                .map(stored -> "the run has stored the verdict " + stored + ", but this check finds it "
                        + verdict.outcome().json() + "; its verdict.json and report.html are left as they are");
    }

    private static Optional<String> outcomeIn(Path file) {
        try {
            return StateFile.read(file, content -> StateFile.json(content, JsonNode.class))
                    .map(stored -> stored.path("verdict").asString(""))
                    .filter(word -> word.matches("valid|invalid|unknown"));
        } catch (IOException damaged) {
            return Optional.empty(); // the check does not depend on that file
        }
    }
}
