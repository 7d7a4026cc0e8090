package io.sunder.testkit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SampleHistory;
import io.sunder.histories.Histories;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.reference.HistoryFuzzer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A check with one pass per partition gives the same verdict as a single pass. {@code HistoryCases} verifies this for
 * every hand-written history.
 */
@Tag("ci")
class MultiPassCheckTest {
    private static final int HISTORIES = Integer.getInteger("sunder.multipass.histories", 30);

    @TempDir
    Path folder;

    private final List<String> turns = new ArrayList<>();

    private Verdict inTurns(Path file, long turnBytes) throws Exception {
        turns.clear();
        return MultiPassCheck.check(HistorySource.of(file), 3, folder, turnBytes, turns::add);
    }

    private Verdict same(Path file) throws Exception {
        Verdict expected = HistoryCheck.check(HistorySource.of(file), 3);
        Verdict found = inTurns(file, 1);
        assertEquals(expected.toJson(), found.toJson(), file.toString());
        assertEquals(expected, found, file.toString());
        return found;
    }

    /** Compares the verdicts by the default requirements, and returns that by the contract, which names the plant. */
    private Verdict byContract(GeneratedHistory history, int seed) throws Exception {
        same(history, seed);
        return Histories.check(folder.resolve(seed + ".jsonl"), Requirements.CONTRACT);
    }

    private Verdict same(GeneratedHistory history, int seed) throws Exception {
        Path file = folder.resolve(seed + ".jsonl");
        history.write(file);
        return same(file);
    }

    @Test
    void theExamplesGetTheSameVerdicts() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("../../histories/examples"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".jsonl")).toList()) {
                same(file);
            }
        }
        same(Path.of("../../histories/examples-large/quickstart.jsonl.zst"));
    }

    @Test
    void mutatedHistoriesGetTheSameVerdicts() throws Exception {
        int divided = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            HistoryShape drawn = HistoryShape.generate(random.nextLong(), 150);
            HistoryShape shape = new HistoryShape(
                    drawn.seed(), drawn.contract(), 2 + random.nextInt(8), 150, drawn.transactions(), drawn.faults());
            same(HistoryFuzzer.damage(HistoryGenerator.generate(shape), random.nextInt(20), random), seed);
            divided += turns.size() > 1 ? 1 : 0;
        }
        assertTrue(divided > HISTORIES * 3 / 4, divided + " had several passes");
    }

    @ParameterizedTest
    @MethodSource("io.sunder.testkit.history.Mutators#all")
    void everyPlantedAnomalyGetsTheSameVerdict(Mutator mutator) throws Exception {
        AnomalyKind kind = mutator.kind();
        int found = 0;
        for (int seed = 0; seed < 5_000 && found < Math.ceilDiv(HISTORIES, 100); seed++) {
            HistoryShape shape = HistoryShape.generate(seed, 200);
            if (shape.partitions() > 1 && mutator.suits(shape)) {
                Optional<Mutator.Mutation> planted = mutator.mutate(HistoryGenerator.generate(shape), new Random(seed));
                found += planted.isPresent()
                                && byContract(planted.get().history(), seed).count(kind) > 0
                        ? 1
                        : 0;
            }
        }
        assertTrue(found > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "-64", "9223372036854775807", "-4611686018427387905", "\"\\ud800 seven\""})
    void aRecordInTheWrongPartitionIsOnePhantomAndNoLoss(String value) throws Exception {
        Verdict verdict = same(Files.writeString(folder.resolve("stranger.jsonl"), """
                {"index":0,"process":0,"type":"invoke","f":"send","value":[["send","a",V]]}
                {"index":1,"process":0,"type":"ok","f":"send","value":[["send","a",[0,V]]],"time":5000000}
                {"index":2,"process":0,"type":"invoke","f":"send","value":[["send","a",8]]}
                {"index":3,"process":0,"type":"ok","f":"send","value":[["send","a",[1,8]]]}
                {"index":4,"process":1,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":5,"process":1,"type":"ok","f":"poll","value":[["poll",{"a":[[1,8]],"b":[[0,V]]}]]}
                {"index":6,"proc""".replace("V", value)));
        assertEquals(
                List.of(AnomalyKind.PHANTOM),
                verdict.findings().stream().map(Findings::kind).toList());
        assertEquals(4, turns.size());
    }

    @Test
    void aPassTakesAsManyPartitionsAsFitAndLeavesNoFiles() throws Exception {
        Path file = folder.resolve("blocks.jsonl.zst");
        SampleHistory.write(file, 160_000);
        assertEquals(HistoryCheck.check(file), inTurns(file, 2_400_000));
        assertEquals(2, turns.size());
        assertEquals(1, folder.toFile().list().length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense",
                "{\"index\":0,\"process\":1,\"type\":\"invoke\",\"f\":\"poll\"}",
                "{\"index\":1,\"process\":0,\"type\":\"ok\",\"f\":\"send\",\"value\":[[\"send\",\"b\",[0,1]]]}"
            })
    void aMalformedHistoryGetsTheSameError(String row) throws Exception {
        Path file = Files.writeString(folder.resolve("bad.jsonl"), """
                {"index":0,"process":0,"type":"invoke","f":"send","value":[["send","a",1]]}

                """ + row + "\n");
        assertEquals(
                assertThrows(HistoryException.class, () -> HistoryCheck.check(file))
                        .getMessage(),
                assertThrows(HistoryException.class, () -> inTurns(file, 1)).getMessage());
    }
}
