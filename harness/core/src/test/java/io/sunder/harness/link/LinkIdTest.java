package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkIdTest {
    @ParameterizedTest
    @ValueSource(strings = {"2>1", "2>101", "client>1", "client-2>3"})
    void isWrittenWithAnArrow(String text) {
        assertEquals(text, LinkIds.parse(text).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2>", ">1", "2>1>3", "2/1>3", "a b>1"})
    void rejectsMalformedIds(String text) {
        assertThrows(IllegalArgumentException.class, () -> LinkIds.parse(text));
    }
}
