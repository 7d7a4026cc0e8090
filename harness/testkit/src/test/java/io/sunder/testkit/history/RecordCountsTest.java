package io.sunder.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.table.Tables;
import io.sunder.testkit.corpus.CorpusRuns;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of records has the counts of the verdict, under any contract and with any anomaly. */
class RecordCountsTest {
    @TempDir
    private Path folder;

    @Test
    void inGeneratedHistories() throws IOException {
        Set<String> fates = new HashSet<>();
        List<Mutator> mutators = Mutators.all();
        for (int seed = 0; seed < 100; seed++) {
            HistoryShape shape = HistoryShape.generate(seed, 200);
            GeneratedHistory history = HistoryGenerator.generate(shape);
            Random random = new Random(seed);
            List<Mutator> suitable =
                    mutators.stream().filter(mutator -> mutator.suits(shape)).toList();
            Path file = folder.resolve(seed + ".jsonl");
            (suitable.isEmpty()
                            ? history
                            : suitable.get(seed % suitable.size())
                                    .mutate(history, random)
                                    .map(Mutator.Mutation::history)
                                    .orElse(history))
                    .write(file);
            fates.addAll(Tables.requireCountsOfVerdict(file));
        }
        assertThat(fates).contains("kept", "lost", "duplicated", "deleted", "unacknowledged");
    }

    @Tag("saved")
    @ParameterizedTest
    @MethodSource("io.sunder.testkit.corpus.CorpusRuns#names")
    void inTheSavedRuns(String name) throws IOException {
        Tables.requireCountsOfVerdict(CorpusRuns.history(name));
    }
}
