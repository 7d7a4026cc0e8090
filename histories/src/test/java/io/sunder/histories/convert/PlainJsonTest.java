package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PlainJsonTest {
    private static final String LINE =
            "{\"ts\": 1799000000000, \"key\":null,\"ok\":true,\"no\":false,\"m\":{\"offset\":0,\"p\":12},\"v\":\"a b\"}";
    private static final String SYNTAX = "{}[]\":,\\ \t-.0e9nt";

    @Test
    void whatItAcceptsIsWhatJacksonReads() {
        assertEquals(Optional.of(JsonMapper.shared().readTree(LINE)), PlainJson.parse(LINE));
        Random random = new Random(1);
        int accepted = 0;
        for (int round = 0; round < 5_000; round++) {
            int at = random.nextInt(LINE.length());
            String inserted =
                    random.nextBoolean() ? "" : String.valueOf(SYNTAX.charAt(random.nextInt(SYNTAX.length())));
            String text =
                    LINE.substring(0, at) + inserted + LINE.substring(Math.min(LINE.length(), at + random.nextInt(3)));
            Optional<JsonNode> parsed = PlainJson.parse(text);
            if (parsed.isPresent()) {
                assertEquals(JsonMapper.shared().readTree(text), parsed.get(), text);
                accepted++;
            }
        }
        assertTrue(accepted > 1_000 && accepted < 4_000, accepted + " of 5,000");
    }
}
