package io.sunder.testkit.planted;

import static io.sunder.testkit.history.JsonHistory.has;
import static io.sunder.testkit.history.JsonHistory.index;

import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.testkit.history.JsonHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plants violations of a guarantee where a user takes its row to apply: in an application's results and not in its
 * input, in transactions, and in the positions of consumers other than the final reader. It shares no code with the
 * checkers.
 */
final class RowPlants {
    private static final int MAX_PLACES = 5;
    private static final long UNUSED = 999_999_999;
    private static final long OUTAGE_NANOS = Duration.ofHours(1).toNanos();

    /** The records that an event has read from a partition, each as {@code [offset, value]}. */
    private record Read(long event, long process, String partition, ArrayNode records) {
        ArrayNode in(JsonHistory copy) {
            return reads(copy.event(event))
                    .filter(read -> read.partition.equals(partition))
                    .findFirst()
                    .orElseThrow()
                    .records;
        }
    }

    /** Two consecutive reads of a consumer from one partition. */
    private record Step(Read previous, Read next) {}

    private final JsonHistory history;
    private final List<Read> reads;

    RowPlants(JsonHistory history) {
        this.history = history;
        this.reads = history.events().stream().flatMap(RowPlants::reads).toList();
    }

    boolean hasApplication() {
        return history.header().orElseThrow().has("application");
    }

    /** Returns alternative changes to a copy of the history; none if it has no operations that the row can be about. */
    List<Consumer<JsonHistory>> of(GuaranteeResult row) {
        boolean onlyRecovery = row.summary().startsWith("only the");
        if (hasApplication()) {
            return switch (row.guarantee()) {
                case DURABILITY -> inLists("batches", batches -> batches.remove(1));
                case NO_DUPLICATES -> inLists("results", results -> results.add(results.get(0)));
                case PROCESSING -> inLists("results", results -> results.remove(1));
                case ORDER -> inLists("results", RowPlants::reverseIds);
                case AVAILABILITY -> onlyRecovery ? List.of(RowPlants::stallApplication) : List.of();
                case MONOTONIC_READS, CONSISTENT_READS, ATOMICITY, REPLICATION -> List.of();
            };
        }
        return switch (row.guarantee()) {
            case DURABILITY -> at(reads.stream(), RowPlants::loseRecord);
            case NO_DUPLICATES -> at(reads.stream(), RowPlants::duplicateRecord);
            case CONSISTENT_READS ->
                at(reads.stream(), (copy, read) -> ((ArrayNode) read.in(copy).get(0)).set(1, UNUSED));
            case ORDER ->
                reads.stream().anyMatch(read -> read.records.size() > 1)
                        ? at(reads.stream().filter(read -> read.records.size() > 1), RowPlants::swapRecords)
                        : at(steps(), RowPlants::joinAndSwap);
            case MONOTONIC_READS ->
                row.summary().matches("\\S+ end offsets?")
                        ? at(succeeded("end-offsets"), (copy, event) -> setOffsets(copy.event(index(event)), 0))
                        : at(steps(), (copy, step) -> step.next.in(copy).insert(0, step.previous.records.get(0)));
            case ATOMICITY ->
                at(readTransactions(), (copy, event) -> copy.event(index(event)).put("type", "fail"));
            case PROCESSING -> skipsOfGroups();
            case AVAILABILITY ->
                at(
                        Stream.concat(succeeded("send"), succeeded("txn"))
                                .filter(event -> sends(event).findAny().isPresent()),
                        onlyRecovery ? RowPlants::failForever : RowPlants::delay);
            case REPLICATION -> List.of();
        };
    }

    /** Applies a plant at a few evenly spaced places, beginning with the last. */
    private static <T> List<Consumer<JsonHistory>> at(Stream<T> places, BiConsumer<JsonHistory, T> plant) {
        List<T> all = places.toList();
        int count = Math.min(MAX_PLACES, all.size());
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(all.size() - 1 - i * all.size() / count))
                .<Consumer<JsonHistory>>map(place -> copy -> plant.accept(copy, place))
                .toList();
    }

    private List<Consumer<JsonHistory>> inLists(String field, Consumer<ArrayNode> plant) {
        return at(
                history.events().stream()
                        .filter(event -> event.path("value").path(field).size() > 1),
                (copy, event) -> plant.accept(
                        (ArrayNode) copy.event(index(event)).get("value").get(field)));
    }

    private Stream<ObjectNode> succeeded(String f) {
        return history.events().stream().filter(event -> has(event, "f", f) && has(event, "type", "ok"));
    }

    private static Stream<JsonNode> parts(JsonNode event, String kind) {
        return event.path("value")
                .valueStream()
                .filter(part ->
                        part.path(0).isString() && part.get(0).asString().equals(kind));
    }

    private static Stream<JsonNode> sends(JsonNode event) {
        return parts(event, "send");
    }

    private static Stream<Read> reads(JsonNode event) {
        return parts(event, "poll")
                .flatMap(poll -> poll.path(1).propertyStream())
                .filter(polled -> !polled.getValue().isEmpty())
                .map(polled -> new Read(
                        index(event), event.get("process").asLong(), polled.getKey(), (ArrayNode) polled.getValue()));
    }

    private static Stream<Read> reads(JsonHistory copy, String partition) {
        return copy.events().stream().flatMap(RowPlants::reads).filter(read -> read.partition.equals(partition));
    }

    /** Returns the steps of all consumers but a final reader, which requests the end offsets that it must reach. */
    private Stream<Step> steps() {
        Set<Long> finalReaders = processes("end-offsets");
        Map<List<?>, Read> last = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        for (Read read : reads) {
            Read previous = last.put(List.of(read.process, read.partition), read);
            if (previous != null && !finalReaders.contains(read.process)) {
                steps.add(new Step(previous, read));
            }
        }
        return steps.stream();
    }

    private Stream<ObjectNode> readTransactions() {
        Set<JsonNode> read =
                reads.stream().flatMap(one -> one.records.valueStream()).collect(Collectors.toSet());
        return succeeded("txn").filter(event -> sends(event).anyMatch(send -> read.contains(send.get(2))));
    }

    private Set<Long> processes(String f) {
        return succeeded(f).map(event -> event.get("process").asLong()).collect(Collectors.toSet());
    }

    /** No member receives a record, or the coordinator forgets the commits. */
    private List<Consumer<JsonHistory>> skipsOfGroups() {
        Set<Long> members = processes("subscribe");
        List<Consumer<JsonHistory>> plants = new ArrayList<>(at(
                reads.stream().filter(read -> members.contains(read.process)),
                (copy, skipped) -> reads(copy, skipped.partition)
                        .filter(read -> members.contains(read.process))
                        .forEach(read -> read.records.removeIf(skipped.records.get(0)::equals))));
        plants.addAll(at(succeeded("committed-offsets"), (copy, event) -> setOffsets(copy.event(index(event)), 0)));
        return plants;
    }

    private static void setOffsets(JsonNode event, long offset) {
        ObjectNode offsets = (ObjectNode) event.get("value");
        List.copyOf(offsets.propertyNames()).forEach(partition -> offsets.put(partition, offset));
    }

    /** Takes a late record with its duplicates, since retention and compaction are entitled to remove early ones. */
    private static void loseRecord(JsonHistory copy, Read from) {
        JsonNode lost = from.records.get(Math.max(0, from.records.size() - 2)).get(1);
        reads(copy, from.partition).forEach(read -> read.records.removeIf(record -> lost.equals(record.get(1))));
    }

    private static void duplicateRecord(JsonHistory copy, Read read) {
        JsonNode last = read.records.get(read.records.size() - 1);
        read.in(copy).addArray().add(last.get(0).asLong() + 1).add(last.get(1));
    }

    /** Exchanges the offsets of the first and the last record of a read, in all reads and acknowledgements. */
    private static void swapRecords(JsonHistory copy, Read of) {
        JsonNode first = of.records.get(0);
        JsonNode last = of.records.get(of.records.size() - 1);
        Map<JsonNode, JsonNode> other = Map.of(first, last, last, first);
        reads(copy, of.partition)
                .flatMap(read -> read.records.valueStream())
                .filter(other::containsKey)
                .forEach(record -> ((ArrayNode) record).set(1, other.get(record).get(1)));
        copy.events().stream()
                .flatMap(RowPlants::sends)
                .map(send -> send.get(2))
                .filter(other::containsKey)
                .forEach(record -> ((ArrayNode) record).set(0, other.get(record).get(0)));
    }

    /** Joins two reads first, so that no record is read before it is sent. */
    private static void joinAndSwap(JsonHistory copy, Step step) {
        ArrayNode joined = step.next.in(copy).insert(0, step.previous.in(copy).remove(0));
        swapRecords(copy, new Read(step.next.event, step.next.process, step.next.partition, joined.deepCopy()));
    }

    private static void reverseIds(ArrayNode results) {
        List<JsonNode> ids = new ArrayList<>(results.findValues("id"));
        Collections.reverse(ids);
        IntStream.range(0, ids.size()).forEach(i -> ((ObjectNode) results.get(i)).set("id", ids.get(i)));
    }

    private static void stallApplication(JsonHistory copy) {
        copy.events().stream()
                .map(event -> event.path("value"))
                .filter(value -> has(value, "kind", "catch-up"))
                .forEach(value -> ((ObjectNode) value)
                        .put("problem", "it does not advance")
                        .put("stall", "no-advance"));
    }

    private static void delay(JsonHistory copy, JsonNode acknowledgement) {
        copy.events().stream()
                .filter(event -> index(event) >= index(acknowledgement))
                .forEach(event -> event.put("time", event.get("time").asLong() + OUTAGE_NANOS));
    }

    /** Appends rejected sends to the partition of an earlier one. */
    private static void failForever(JsonHistory copy, JsonNode acknowledgement) {
        JsonNode partition = sends(acknowledgement).findFirst().orElseThrow().get(1);
        JsonNode last = List.copyOf(copy.events()).get(copy.events().size() - 1);
        int sends = 600;
        for (int i = 0; i < 2 * sends; i++) {
            ObjectNode event = JsonHistory.object("{\"f\":\"send\"}")
                    .put("process", UNUSED)
                    .put("type", i % 2 == 0 ? "invoke" : "fail");
            event.putArray("value").addArray().add("send").add(partition).add(UNUSED + i / 2);
            copy.insertAfter(index(last) + i, event);
            event.put("time", last.get("time").asLong() + (i / 2) * (OUTAGE_NANOS / sends));
        }
    }
}
