package io.sunder.harness.runner;

import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the verdict that a run has stored, perhaps under earlier rules. */
public final class StoredVerdict {
    private StoredVerdict() {}

    /** Returns a sentence if the history belongs to a run with another verdict, and no option explains that. */
    public static Optional<String> difference(HistorySource history, Verdict verdict) {
        if (!history.requirements().equals(Requirements.DEFAULT)) {
            return Optional.empty();
        }
        return history.file()
                .flatMap(RunDirectory::containing)
                .flatMap(run -> read(run.verdict()))
                .map(stored -> stored.path("verdict").asString(""))
                .filter(word -> word.matches("valid|invalid|unknown"))
                .filter(stored -> !stored.equals(verdict.outcome().json()))
                .map(stored -> "the run has stored the verdict " + stored + ", but this check finds it "
                        + verdict.outcome().json() + "; its verdict.json and report.html are left as they are");
    }

    /** Returns the kinds of the unknown reasons that a run has just stored; none if they cannot be read. */
    public static List<UnknownReason.Kind> unknownKinds(RunDirectory run) {
        Set<String> names = read(run.verdict()).stream()
                .flatMap(stored -> stored.path("unknown-kinds").valueStream())
                .map(JsonNode::asString)
                .collect(Collectors.toSet());
        return Stream.of(UnknownReason.Kind.values())
                .filter(kind -> names.contains(kind.json()))
                .toList();
    }

    private static Optional<JsonNode> read(Path file) {
        try {
            return StateFile.read(file, content -> StateFile.json(content, JsonNode.class));
        } catch (IOException damaged) {
            return Optional.empty(); // a check does not depend on that file
        }
    }
}
