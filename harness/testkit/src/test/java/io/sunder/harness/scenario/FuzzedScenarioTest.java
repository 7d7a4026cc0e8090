package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.sunder.harness.error.ScenarioException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A randomly mutated scenario either survives a write and read unchanged, or is rejected with a position. */
@Tag("ci")
class FuzzedScenarioTest {
    private static final int ATTEMPTS = Integer.getInteger("sunder.fuzz.scenarios", 800);
    private static final String[] TOKENS = {
        "-1",
        "0",
        "99999999999999999999",
        "2147483648",
        "1e9",
        "null",
        "~",
        "[]",
        "{}",
        "'",
        "\"",
        "[",
        "}",
        ": ",
        "- ",
        "#",
        "&a ",
        "*a",
        "!!int ",
        "|",
        "\t",
        "\u0000",
        "é",
        "30s",
        "-5s",
        "true",
        "broker-9",
        "leader orders-7",
        "latest",
        "<<: ",
        "? ",
        "%",
        "1..3"
    };

    @Test
    void everyMutatedScenarioIsParsedOrRejected() {
        SplittableRandom random = new SplittableRandom(18);
        List<String> names = ScenarioLibrary.names();
        int read = 0;
        for (int i = 0; i < ATTEMPTS; i++) {
            String text = ScenarioLibrary.text(names.get(random.nextInt(names.size())))
                    .orElseThrow();
            for (int more = random.nextInt(3); more >= 0; more--) {
                text = random.nextBoolean() ? tokens(text, random) : lines(text, random);
            }
            read += isRead(text, "try " + i) ? 1 : 0;
        }
        assertTrue(read > ATTEMPTS / 20 && read < ATTEMPTS * 19 / 20, read + " of " + ATTEMPTS + " read");
    }

    private static boolean isRead(String text, String which) {
        try {
            Scenario scenario = ScenarioFile.parse("fuzzed.yaml", text);
            String written = ScenarioWriter.text(scenario);
            assertEquals(scenario, ScenarioFile.parse("written", written), which);
            return true;
        } catch (ScenarioException e) {
            assertTrue(e.getMessage().startsWith("fuzzed.yaml"), () -> which + ": " + e.getMessage() + "\n" + text);
            return false;
        } catch (RuntimeException | StackOverflowError e) {
            return fail(which + ":\n" + text, e);
        }
    }

    private static String tokens(String text, SplittableRandom random) {
        int from = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), from + random.nextInt(12));
        return text.substring(0, from) + TOKENS[random.nextInt(TOKENS.length)] + text.substring(to);
    }

    private static String lines(String text, SplittableRandom random) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int one = random.nextInt(lines.size());
        int other = random.nextInt(lines.size());
        switch (random.nextInt(4)) {
            case 0 -> lines.remove(one);
            case 1 -> lines.add(other, lines.get(one));
            case 2 -> Collections.swap(lines, one, other);
            default ->
                lines.set(one, "  ".repeat(random.nextInt(6)) + lines.get(one).strip());
        }
        return String.join("\n", lines) + "\n";
    }
}
