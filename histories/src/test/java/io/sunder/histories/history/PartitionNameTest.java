package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionNameTest {
    @ParameterizedTest
    @CsvSource({
        "orders-0, orders, 0, orders~3-0",
        "orders-2-10, orders-2, 10, orders-2~3-10",
        "orders-007, orders, 7, orders~3-007",
        "17, 17, -1, 17~3",
        "my-topic, my-topic, -1, my-topic~3",
        "orders-, orders-, -1, orders-~3",
        "orders-12345678901, orders-12345678901, -1, orders-12345678901~3"
    })
    void onlyANumberAfterTheLastDashIsSplitOff(String text, String topic, int number, String third) {
        PartitionName name = new PartitionName(text);

        assertEquals(topic, name.topic());
        assertEquals(number, name.number().orElse(-1));
        assertEquals(third, name.inIncarnation(3).text());
        assertEquals(name, name.inIncarnation(1));
    }
}
