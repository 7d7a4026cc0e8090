package io.sunder.extension.application.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates runs of a correct application. Each mutation of their results must cause exactly its own anomaly. */
class MutatedResultsTest {
    private static final int SENDS = 60;
    private static final int KEYS = 3;

    private final StringBuilder sends = new StringBuilder();
    private final List<Integer> log = new ArrayList<>();
    private final List<Integer> neverWritten = new ArrayList<>();

    @TempDir
    Path directory;

    /** The id of a send determines its key. Half of the sends of unknown outcome are written. */
    private void generate(Random random) {
        for (int id = 0; id < SENDS; id++) {
            sends.append("%d: send in-0 %d of k%d".formatted(id + 10, id, id % KEYS));
            switch (id == 0 ? 0 : random.nextInt(8)) {
                case 0 -> {
                    sends.append("\n%d: fail\n".formatted(id + 10));
                    neverWritten.add(id);
                }
                case 1, 2 -> {
                    sends.append("\n%d: info\n".formatted(id + 10));
                    if (random.nextBoolean()) {
                        log.add(id);
                    }
                }
                default -> {
                    sends.append(" @ " + log.size() + "\n");
                    log.add(id);
                }
            }
        }
    }

    private List<AnomalyKind> violations(String guarantee, Consumer<List<Integer>> mutation) throws IOException {
        StringBuilder read = new StringBuilder("2: end in-0=" + log.size() + "\n2: assign-beginning in-0\n");
        for (int offset = 0; offset < log.size(); offset++) {
            read.append("2: read in-0 " + offset + "=" + log.get(offset) + "\n");
        }
        List<Integer> results = new ArrayList<>(log);
        mutation.accept(results);
        Verdict verdict = HistoryCheck.check(
                new ApplicationRun("app.writes=out app.order=per-key app.guarantee=" + guarantee, sends.toString())
                        .finalRead(read.toString())
                        .catchUp(CatchUp.reached(Map.of("in-0", (long) log.size())))
                        .write(
                                directory,
                                ApplicationRun.output(
                                        results.stream().mapToInt(id -> id).toArray())));
        assertEquals(List.of(), verdict.unknown());
        return verdict.violations().stream().map(Findings::kind).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void eachMutationCausesOnlyItsAnomaly(long seed) throws IOException {
        Random random = new Random(seed);
        generate(random);
        int at = random.nextInt(log.size() / 2);
        Consumer<List<Integer>> redeliver = results -> results.addAll(at + 5, log.subList(at, at + 5));

        assertEquals(List.of(), violations("exactly-once", results -> {}));
        assertEquals(List.of(), violations("at-least-once", redeliver));
        assertEquals(List.of(AnomalyKind.DUPLICATE_RESULT), violations("exactly-once", redeliver));
        assertEquals(
                List.of(AnomalyKind.LOST_RESULT),
                violations("at-least-once", redeliver.andThen(results -> results.removeIf(log.get(at)::equals))));
        assertEquals(
                List.of(AnomalyKind.UNEXPECTED_RESULT),
                violations("at-least-once", results -> results.add(at, neverWritten.get(at % neverWritten.size()))));
        assertEquals(
                List.of(AnomalyKind.REORDERED_RESULT),
                violations("at-least-once", results -> results.add(results.remove(/* index */ at))));
    }
}
