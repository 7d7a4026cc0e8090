package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.event.FaultEffects;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class LinkNamesTest {
    @ParameterizedTest
    @CsvSource({"2>1,2-to-1", "client>3,client-to-3", "1>s3,1-to-s3", "broker-2,broker-2", "1-to-1-0,1-to-1-0"})
    void convertsOnlyLinks(String recorded, String printed) {
        assertEquals(printed, LinkNames.printed(recorded));
        assertEquals(recorded, LinkNames.recorded(printed));
    }

    @Test
    void aHistoryMayUseEitherNotation() {
        assertEquals(effectsOfCut("2>101", false), effectsOfCut("2-to-101", false));
        assertEquals(effectsOfCut("2>101", true), effectsOfCut("2-to-101", true));
    }

    private static Map<String, List<?>> effectsOfCut(String link, boolean declared) {
        ObjectNode event = JsonNodeFactory.instance.objectNode();
        if (declared) {
            event.putObject("effects").putArray("partition").add(link);
        }
        return StrictJson.field(event, "effects", FaultEffects.class)
                .orElse(FaultEffects.implied("cut", List.of(link)))
                .json();
    }
}
