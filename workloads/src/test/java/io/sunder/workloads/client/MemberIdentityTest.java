package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;

class MemberIdentityTest {
    private static final Map<String, String> CONFIGURED = Map.of(
            "enable.auto.commit", "true",
            "group.instance.id", "member",
            "session.timeout.ms", "7000",
            "partition.assignment.strategy", StickyAssignor.class.getName(),
            "group.remote.assignor", "range");

    private static ConsumerConfig parsed(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("key.deserializer", ByteArrayDeserializer.class);
        all.put("value.deserializer", ByteArrayDeserializer.class);
        return assertDoesNotThrow(() -> new ConsumerConfig(all));
    }

    private static ConsumerConfig member(int number, GroupProtocol protocol) {
        return parsed(ClientDefaults.member(
                "localhost:1", "a", new MemberIdentity(number, Optional.of(protocol)).properties(CONFIGURED)));
    }

    @Test
    void eachMemberHasItsOwnInstanceIdAndThePropertiesOfItsProtocol() {
        ConsumerConfig classic = member(0, GroupProtocol.CLASSIC);
        ConsumerConfig consumer = member(1, GroupProtocol.CONSUMER);

        assertEquals("member-1", classic.getString("group.instance.id"));
        assertEquals("member-2", consumer.getString("group.instance.id"));
        assertEquals(7000, classic.getInt("session.timeout.ms"));
        assertEquals("range", consumer.getString("group.remote.assignor"));
        assertEquals(true, consumer.getBoolean("enable.auto.commit"));
    }

    @Test
    void aConsumerOutsideTheGroupNeitherCommitsNorHasAnInstanceId() {
        ConsumerConfig reader = parsed(ClientDefaults.consumer("localhost:1", "a", CONFIGURED, Optional.empty()));

        assertEquals(false, reader.getBoolean("enable.auto.commit"));
        assertNull(reader.getString("group.instance.id"));
        parsed(ClientDefaults.consumer(
                "localhost:1", "a", Map.of("share.acquire.mode", "record_limit"), Optional.empty()));
    }
}
