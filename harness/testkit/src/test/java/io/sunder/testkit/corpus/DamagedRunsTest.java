package io.sunder.testkit.corpus;

import io.sunder.histories.Histories;
import io.sunder.histories.history.DetectableDamage;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Detectable damage to a saved run that is invalid or unknown never makes it valid. See {@link CorpusRuns};
 * {@code -Dsunder.damage.seed} chooses other damage.
 */
@Tag("saved")
class DamagedRunsTest {
    @TempDir
    private Path folder;

    @Test
    void lessEvidenceNeverPasses() throws IOException {
        DetectableDamage.Tally tally = new DetectableDamage.Tally();
        int failing = 0;
        for (String name : CorpusRuns.names().toList()) {
            Path history = CorpusRuns.history(name);
            if (Histories.check(history).outcome() != Outcome.VALID) {
                failing++;
                SplittableRandom random = new SplittableRandom(Long.getLong("sunder.damage.seed", 1) + name.hashCode());
                DetectableDamage.checkRun(history.resolveSibling(""), folder, random, tally);
            }
        }
        tally.requireNoPass(failing);
    }
}
