package io.sunder.testkit.metamorphic;

import static io.sunder.testkit.history.JsonHistory.has;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.testkit.corpus.CorpusRuns;
import io.sunder.testkit.history.JsonHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adding a true read to a history never lowers its number of lost records. New consumers repeat what some polls
 * returned, at the same time, and read records as soon as they are acknowledged. {@code -Dsunder.reads.seed} chooses
 * other reads.
 */
class AddedReadsTest {
    private static final long SEED = Long.getLong("sunder.reads.seed", 0);

    /** The room for the events of a further consumer after each event. */
    private static final int SPACING = 5;

    private static final long FIRST_PROCESS = 1_000_000;

    @Tag("ci")
    @Test
    void inTheExamples() throws IOException {
        List<JsonHistory> histories = new ArrayList<>(
                FaultHistories.ALL.stream().map(FaultHistories.Example::history).toList());
        try (Stream<Path> files =
                Files.list(Path.of(System.getProperty("sunder.home", "../.."), "histories", "examples"))) {
            files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .map(JsonHistory::read)
                    .forEach(histories::add);
        }
        assertThat(histories.stream()
                        .filter(history -> requireProperty(history, 8) > 0)
                        .count())
                .isGreaterThan(10);
    }

    /** Needs {@code sunder selftest save}. */
    @Tag("saved")
    @ParameterizedTest
    @MethodSource("io.sunder.testkit.corpus.CorpusRuns#names")
    void inTheSavedRuns(String name) {
        System.out.println(name + ": " + requireProperty(JsonHistory.read(CorpusRuns.history(name)), 1) + " lost");
    }

    /**
     * Checks the history as it is, and without its end offsets, as a user's own recorder would have written it. Returns
     * the number of lost records.
     */
    private static long requireProperty(JsonHistory original, int seeds) {
        long lost = lost(original);
        if (lost > 0) {
            JsonHistory spaced = original.withIndexes(index -> index * SPACING);
            JsonHistory bare = spaced.copy();
            bare.events().removeIf(event -> has(event, "f", "end-offsets"));
            long lostWithoutEndOffsets = lost(bare);
            for (long seed = SEED; seed < SEED + seeds; seed++) {
                assertThat(lost(withReads(spaced, seed))).as("seed %d", seed).isGreaterThanOrEqualTo(lost);
                assertThat(lost(withReads(bare, seed)))
                        .as("seed %d, without end offsets", seed)
                        .isGreaterThanOrEqualTo(lostWithoutEndOffsets);
            }
        }
        return lost;
    }

    private static long lost(JsonHistory history) {
        return history.renumbered().check().guarantees().records().lost();
    }

    private static JsonHistory withReads(JsonHistory original, long seed) {
        Random random = new Random(new Random(seed).nextLong());
        JsonHistory history = original.copy();
        boolean visibleAtOnce = isVisibleWhenAcknowledged(original);
        long process = FIRST_PROCESS;
        for (ObjectNode event : original.events()) {
            if (has(event, "type", "ok") && random.nextInt(3) == 0) {
                ObjectNode records = JsonHistory.object("{}");
                JsonNode operation = event.path("value").path(0);
                if (has(event, "f", "poll") && operation.path(1).isObject()) {
                    operation.get(1).properties().stream()
                            .filter(polled -> polled.getValue().path(0).path(0).isNumber())
                            .forEach(polled -> records.set(polled.getKey(), polled.getValue()));
                } else if (has(event, "f", "send")
                        && visibleAtOnce
                        && operation.path(2).path(0).isNumber()) {
                    records.putArray(operation.get(1).asString()).add(operation.get(2));
                }
                if (!records.isEmpty()) {
                    addRead(history, JsonHistory.index(event), process++, records);
                }
            }
        }
        return history;
    }

    /** With acks=all, a record is below the high watermark when it is acknowledged. Only a transaction can hide it. */
    private static boolean isVisibleWhenAcknowledged(JsonHistory history) {
        return Stream.concat(history.header().stream(), history.events().stream())
                .noneMatch(row -> has(row, "f", "txn")
                        || row.findValues("acks").stream()
                                .anyMatch(acks -> !acks.asString("").equals("all")));
    }

    private static void addRead(JsonHistory history, long afterEvent, long process, ObjectNode records) {
        ArrayNode partitions = records.arrayNode();
        records.propertyNames().forEach(partitions::add);
        ArrayNode request = records.arrayNode();
        request.addArray().add("poll");
        ArrayNode response = records.arrayNode();
        response.addArray().add("poll").add(records);
        history.insertAfter(afterEvent, event(process, "invoke", "assign", partitions));
        history.insertAfter(afterEvent, event(process, "ok", "assign", partitions));
        history.insertAfter(afterEvent, event(process, "invoke", "poll", request));
        history.insertAfter(afterEvent, event(process, "ok", "poll", response));
    }

    private static ObjectNode event(long process, String type, String f, JsonNode value) {
        return JsonHistory.object("{}")
                .put("process", process)
                .put("type", type)
                .put("f", f)
                .set("value", value);
    }
}
