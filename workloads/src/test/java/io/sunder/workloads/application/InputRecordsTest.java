package io.sunder.workloads.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.application.InputRecords.Numbered;
import io.sunder.workloads.client.WorkloadRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputRecordsTest {
    @TempDir
    Path directory;

    private static InputRecords input(long seed, Input... inputs) {
        return new InputRecords(Applications.reading(inputs), topic -> 7, seed);
    }

    private Input file(String topic, Input.Format format, String id, String... lines) throws IOException {
        Path path = Files.write(directory.resolve(topic), List.of(lines));
        return new Input.File(topic, path.toString(), format, Optional.of(IdLocation.parse(id)));
    }

    private static List<Numbered> first(int count, InputRecords input) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(n -> input.next(n).orElseThrow())
                .toList();
    }

    @Test
    void aRecordDependsOnlyOnTheSeedAndItsNumber() {
        Input template = new Input.Template("a", "k{key}", "{random}", Map.of(), 5);

        assertEquals(first(20, input(1, template)), first(20, input(1, template)));
        assertNotEquals(first(20, input(1, template)), first(20, input(2, template)));
    }

    /** Kafka's UtilsTest gives the murmur2 hash of this key, which is -790332482. */
    @Test
    void aKeyGoesToThePartitionOfKafkasDefaultPartitioner() {
        InputRecords input = input(1, new Input.Template("a", "foobar", "", Map.of(), 1));

        assertEquals(
                (-790332482 & 0x7fffffff) % 7,
                input.next(1).orElseThrow().partition().partition());
    }

    @Test
    void topicsTakeTurnsWithEqualKeys() {
        Input right = new Input.Template("b", "user-{key}", "{id} {sequence}", Map.of(), Input.Template.DEFAULT_KEYS);
        List<Numbered> records = first(4, input(1, Input.Template.defaultOf("a"), right));

        assertEquals("a", records.get(2).partition().topic());
        assertEquals(Optional.of("4 2"), records.get(3).content().value());
        assertEquals(records.get(2).content().key(), records.get(3).content().key());
    }

    @Test
    void sundersReadersFindTheNumberOfARecord() {
        var message =
                input(1, Input.Template.defaultOf("a")).next(317).orElseThrow().message();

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
}
