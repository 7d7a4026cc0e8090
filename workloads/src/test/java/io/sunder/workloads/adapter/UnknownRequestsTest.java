package io.sunder.workloads.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests how a program says what it implements. The programs are shell scripts. */
@Timeout(60)
class UnknownRequestsTest {
    /** {@code ok} and {@code no ERROR} respond to the next request. The first two open the clients. */
    private static final String SHELL = """
            n=0
            ok() { read r; n=$((n+1)); echo "{\\"id\\":$n}"; }
            no() { read r; n=$((n+1)); echo "{\\"id\\":$n,\\"error\\":\\"$1\\"}"; }
            ok; ok
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            no 'what is dance?'; no 'what is subscribe?'; ok     | true
            no 'request 3 unsupported'; no 'request 4 unsupported'; ok | true
            no 'what is dance?'; no 'subscribe needs a group'; ok | false
            no 'what is dance?'; ok; ok                           | false
            no 'what is dance?'; exit 1                           | false
            exit 1                                                | false
            """)
    void aRequestIsUnknownOnlyIfItFailsLikeOneThatDoesNotExist(String script, boolean unknown, @TempDir Path logs) {
        UnknownRequests requests = new UnknownRequests(List.of("/bin/sh", "-c", SHELL + script), logs, Clock.system());

        assertEquals(unknown, requests.includes("subscribe", "localhost:1", "orders"));
    }

    private static AdapterHello hello(String json) {
        return AdapterHello.parse(JsonMapper.shared().readTree(json));
    }

    @Test
    void aProgramThatDeclaresNothingMakesEveryPromise() {
        assertTrue(hello("{}").orderedSends());
        assertFalse(hello("{}").lacks("txn"));

        AdapterHello modest = hello("{\"ordered-sends\":false,\"workloads\":[\"log\",\"group\"]}");
        assertFalse(modest.orderedSends());
        assertTrue(modest.lacks("txn"));
        assertFalse(modest.lacks("group") || modest.lacks("follower-read"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"ordered-sends\":\"false\"}", "{\"workloads\":[]}", "{\"workloads\":[\"log\",\"tx\"]}"})
    void aMalformedDeclarationIsRejected(String json) {
        assertThrows(IllegalArgumentException.class, () -> hello(json));
    }
}
