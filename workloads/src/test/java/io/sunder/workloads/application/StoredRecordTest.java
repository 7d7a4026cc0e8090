package io.sunder.workloads.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class StoredRecordTest {
    @Test
    void binaryNumbersAreRead() {
        byte[] number = ByteBuffer.allocate(8).putLong(65).array();
        var record = new StoredRecord(new ConsumerRecord<>("a", 0, 0, number, new byte[] {'1', '2', '3', '4'}));

        assertEquals(Optional.of("65"), record.key());
        assertEquals(Optional.of("1234"), record.value());
    }
}
