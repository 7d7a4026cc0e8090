package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.link.EngineUnderTest.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replays {@code conformance.txt} against the embedded engine and the real Toxiproxy, and compares the responses. */
@Tag("ci")
class ConformingResponsesTest {
    @ParameterizedTest
    @EnumSource(Kind.class)
    void everyResponseMatchesTheFile(Kind kind) throws IOException {
        List<String> lines = lines();
        List<String> wrong = new ArrayList<>();
        int calls = 0;
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            for (int i = 0; i + 1 < lines.size(); i += 2) {
                String[] call = lines.get(i).substring("> ".length()).split(" ", 3);
                String response = engine.call(call[0], call[1], call.length > 2 ? call[2] : "");
                String plain = EngineUnderTest.normalize(response);
                if (!plain.equals(lines.get(i + 1))) {
                    wrong.add(lines.get(i) + "\n  expected " + lines.get(i + 1) + "\n  answered " + plain);
                }
                calls++;
            }
        }
        assertEquals(List.of(), wrong);
        assertTrue(calls > 40, "the file was read");
    }

    private static List<String> lines() throws IOException {
        String file = "conformance.txt";
        try (InputStream in = ConformingResponsesTest.class.getResourceAsStream(file)) {
            assertTrue(in != null, file + " is on the class path");
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }
}
