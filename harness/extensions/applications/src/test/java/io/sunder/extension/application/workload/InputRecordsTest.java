package io.sunder.extension.application.workload;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.workloads.application.StoredRecord;
import io.sunder.workloads.client.InputStamp;
import io.sunder.workloads.client.WorkloadRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputRecordsTest {
    @TempDir
    Path directory;

    private static InputRecords input(long seed, Input... inputs) {
        return InputRecords.of(Applications.reading(inputs), seed);
    }

    private Input file(String topic, Input.Format format, String id, String... lines) throws IOException {
        Path path = Files.write(directory.resolve(topic), List.of(lines));
        return new Input(
                new Input.File(path.toString(), format),
                topic(topic, Input.DataType.TEXT, 0),
                Optional.of(IdLocation.parse(id)),
                0);
    }

    private static List<Numbered> first(int count, InputRecords input) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(n -> input.next(n).orElseThrow())
                .toList();
    }

    @Test
    void aRecordDependsOnlyOnTheSeedAndItsNumber() {
        Input template = Input.of("a", new Input.Template("k{key}", "{random}", Map.of(), 5));

        assertEquals(first(20, input(1, template)), first(20, input(1, template)));
        assertNotEquals(first(20, input(1, template)), first(20, input(2, template)));
    }

    /** Kafka's UtilsTest gives the murmur2 hash of this key, which is -790332482. */
    @Test
    void aKeyGoesToThePartitionOfKafkasDefaultPartitioner() {
        InputRecords input = input(1, Input.of("a", new Input.Template("foobar", "", Map.of(), 1)));

        assertEquals(
                (-790332482 & 0x7fffffff) % 7,
                RecordCodec.encode(input.next(1).orElseThrow(), Optional.empty(), 7)
                        .partition());
    }

    @Test
    void topicsTakeTurnsWithEqualKeys() {
        Input right = Input.of(
                "b", new Input.Template("user-{key}", "{id} {sequence}", Map.of(), Input.Template.DEFAULT.keys()));
        List<Numbered> records = first(4, input(1, Input.of("a", Input.Template.DEFAULT), right));

        assertEquals("a", records.get(2).input().topic().orElseThrow().name());
        assertEquals(Optional.of("4 2"), records.get(3).content().value());
        assertEquals(records.get(2).content().key(), records.get(3).content().key());
    }

    @Test
    void sundersReadersFindTheNumberOfARecord() {
        var message = InputStamp.stamped(new ProducerRecord<>("a", 0, null, new byte[1]), 317, 5);

        byte[] payload = WorkloadRecords.headerPayload(message.headers().toArray(), true);

        assertEquals(317, new WorkloadRecords(List.of(), 0, Long.BYTES).decode(payload));
    }

    @Test
    void theInputEndsWithItsLongestFile() throws IOException {
        InputRecords input = input(
                1,
                file("a", Input.Format.VALUES, "value", "x"),
                file(
                        "b",
                        Input.Format.RECORDS,
                        "key",
                        "{\"key\": \"y\"}",
                        "",
                        "{\"key\": \"z\", \"value\": {\"n\": 1}}"));

        assertEquals(4, input.next(3).orElseThrow().number());
        assertEquals(
                Optional.of("{\"n\":1}"), input.next(3).orElseThrow().content().value());
        assertEquals(Optional.empty(), input.next(5));
    }

    @Test
    void theOwnIdOfARecordIsNotMistakenForANumber() throws IOException {
        InputRecords input = input(1, file("a", Input.Format.VALUES, "$.ref", "{\"ref\": 2}", "{\"ref\": \"B\"}"));

        assertEquals(Optional.of(1L), input.numberOf("2"));
        assertEquals(Optional.of(2L), input.numberOf("B"));
        assertEquals(Optional.empty(), input.numberOf("1"));
    }

    @Test
    void aFileWithAmbiguousIdsIsRejected() throws IOException {
        Input twice = file("a", Input.Format.VALUES, "value", "x", "x");

        Exception error = assertThrows(IllegalArgumentException.class, () -> input(1, twice));

        assertTrue(error.getMessage().contains("record 2 repeats the id 'x'"), error::getMessage);
    }

    private static Input.Topic topic(String name, Input.DataType type, int abortedPercent) {
        return new Input.Topic(name, type, type, Optional.empty(), abortedPercent);
    }

    private static Input template(String value) {
        return Input.of("a", new Input.Template("", value, Map.of(), 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"id": "ORD-{id}"}             | ORD-17       | 17
            {"id": "ORD-{id}"}             | INV-17       |
            {"id": "{key}/{id}.x"}         | 3/17.x       | 17
            {"id": "order {id}", "n": 1}   | order 17     | 17
            1000{id}                       | 100017       | 17
            paid o{id} in full             | o17          | 17
            """)
    void aRenderedIdIsMappedBack(String value, String id, Long number) {
        assertEquals(Optional.ofNullable(number), input(1, template(value)).numberOf(id));
    }

    @Test
    void aUuidStandsForItsNumberInItsRunOnly() {
        String uuid = input(1, template("{uuid}"))
                .get(17)
                .orElseThrow()
                .content()
                .value()
                .orElseThrow();
        assertEquals(4, UUID.fromString(uuid).version());
        assertEquals(Optional.of(17L), input(1, template("{uuid}")).numberOf(uuid.toUpperCase(Locale.ROOT)));
        assertEquals(Optional.empty(), input(2, template("{uuid}")).numberOf(uuid));
    }

    @Test
    void someRecordsAreRepeatsAndSomeAreAborted() {
        List<Numbered> records = first(
                1_000,
                input(1, new Input(Input.Template.DEFAULT, topic("a", Input.DataType.TEXT, 10), Optional.empty(), 20)));
        assertEquals(100.0, (double) records.stream().filter(Numbered::aborted).count(), 35);
        assertEquals(
                200.0,
                (double) records.stream()
                        .filter(one -> one.original() < one.number())
                        .count(),
                50);
        for (Numbered record : records) {
            Numbered original = records.get((int) record.original() - 1);
            assertEquals(original.content(), record.content());
            assertEquals(original.number(), original.original());
        }
    }

    @Test
    void numbersAndEncodedPartsAreWrittenAsBytes() {
        var source = new Input.Template("{id}", "{id}", Map.of(), 1);
        Numbered record = input(1, new Input(source, topic("a", Input.DataType.INT, 0), Optional.empty(), 0))
                .get(258)
                .orElseThrow();
        var message = RecordCodec.encode(record, Optional.of("{\"value\": \"AAE=\"}"), 1);
        assertArrayEquals(new byte[] {0, 0, 1, 2}, message.key());
        assertArrayEquals(new byte[] {0, 1}, message.value());
        assertThrows(IllegalArgumentException.class, () -> RecordCodec.encode(record, Optional.of("AAE="), 1));
    }

    @Test
    void aCopyOfTheHeadersDoesNotMakeARecordSunders() {
        var own = InputStamp.stamped(new ProducerRecord<>("a", 0, null, new byte[] {1}), 7, 5);
        BiFunction<Long, byte[], Optional<Long>> number = (time, value) -> new StoredRecord(new ConsumerRecord<>(
                        "a", 0, 0, time, TimestampType.CREATE_TIME, 0, 0, null, value, own.headers(), Optional.empty()))
                .number();
        assertEquals(Optional.of(7L), number.apply(5L, new byte[] {1}));
        assertEquals(Optional.empty(), number.apply(5L, new byte[] {2}));
        assertEquals(Optional.empty(), number.apply(6L, new byte[] {1}));
    }
}
