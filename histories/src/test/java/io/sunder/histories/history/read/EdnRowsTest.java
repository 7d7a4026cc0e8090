package io.sunder.histories.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The conversion of what Clojure prints to rows of JSON. */
class EdnRowsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static List<JsonNode> rows(InputStream in) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        try (EdnRows rows = new EdnRows(in)) {
            while (rows.next((buffer, from) -> -1)) {
                assertEquals('\n', rows.json()[rows.length() - 1]);
                assertEquals(0, rows.json()[rows.length()]);
                found.add(JSON.readTree(rows.json(), 0, rows.length()));
            }
        }
        return found;
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The left side is what the methods in Clojure's {@code core_print.clj} write. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            [:50ms :25% :a/b :é :]                    => ["50ms","25%","a/b","é",""]
            (nil true -1 12345678901234567890N 1.5M)  => [null,true,-1,12345678901234567890,1.5]
            [1.0E10 1/3 ##Inf ##-Inf ##NaN]           => [1.0E10,"1/3","##Inf","##-Inf","##NaN"]
            [#object[a.B$C 0x5f2b "t-1"]]             => [{"#object":["a.B$C","0x5f2b","t-1"]}]
            [#object["[B" 0x0 "[B@1"] #<Atom@1 <2>>]  => [{"#object":["[B","0x0","[B@1"]},"#<Atom@1 <2>>"]
            [#"\\d+\\"" "a\\"\\\\\\n ; }"]            => ["\\\\d+\\\\\\"","a\\"\\\\\\n ; }"]
            [\\a \\" \\] \\\\ \\space]                => ["a","\\"","]","\\\\","space"]
            [#'a/b a.b$fn__1 <init> # ...]            => ["#'a/b","a.b$fn__1","<init>","#","..."]
            [#inst "2027" #uuid "1f" #a.Rec{:b 1}]    => ["2027","1f",{"#a.Rec":{"b":1}}]
            [^{:m 1} [1] #_ 2 #:a{:b 1} #_ 3]         => [[1],{"#:a":{"b":1}}]
            {5 1, nil 2, [:a "b"] #{3}}               => {"5":1,"null":2,"[\\"a\\",\\"b\\"]":[3]}
            """)
    void whatClojurePrintsBecomesJson(String printed, String json) throws IOException {
        assertEquals(
                JSON.readTree(json),
                rows(bytes("#jepsen.history.Op{:value " + printed + "}")).get(0).get("value"));
    }

    @Test
    void mapsAndSetsKeepTheOrderOfTheFile() throws IOException {
        assertEquals(
                "[{\"index\":0,\"value\":{\"d\":1,\"a\":2,\"c\":3,\"b\":4},\"nodes\":[\"n3\",\"n1\",\"n4\",\"n2\"]}]",
                rows(bytes("{:value {:d 1 :a 2 :c 3 :b 4} :nodes #{:n3 :n1 :n4 :n2}}"))
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{:a}", "{:a [1 2)}", "{:a [1 2", "{:a \"b}", "{:a \"\\q\"}", "#other{:a 1}", "WARNING: x", "\0"
            })
    void aDamagedMapCostsOnlyItsOwnRow(String damaged) throws IOException {
        List<JsonNode> found = rows(bytes("{:index 0}\n" + damaged + "\n{:index 2}\n"));
        assertEquals(3, found.size());
        assertTrue(found.get(1).has(EdnRows.MALFORMED));
        assertEquals(2, found.get(2).get("index").asInt());
    }

    @Test
    void rowsAndCharactersMayEndAnywhereInABlock() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 100_000; i++) {
            text.append("{:index ")
                    .append(i)
                    .append(" :note \"")
                    .append(i % 3 == 0 ? "é𝄞" : "e")
                    .append("\"}\n");
        }
        Random chance = new Random(7);
        List<JsonNode> found = rows(new java.io.FilterInputStream(bytes(text.toString())) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return super.read(target, offset, Math.min(length, 1 + chance.nextInt(400)));
            }
        });
        assertEquals(100_000, found.size());
        assertEquals("é𝄞", found.get(99_999).get("note").asString());
        assertEquals(299, found.get(299).get("index").asInt());
    }

    @Test
    void aRowMayBeLongerThanABlock() throws IOException {
        String poll = "{:index 0 :value [[:poll {5 [" + "[1 2] ".repeat(100_000) + "]}]]}\n{:index 1}";
        List<JsonNode> found = rows(bytes(poll));
        assertEquals(100_000, found.get(0).at("/value/0/1/5").size());
        assertEquals(1, found.get(1).get("index").asInt());
    }

    @Test
    void linesAreCounted() throws IOException {
        try (EdnRows rows = new EdnRows(bytes("{:index 0\n :time 1}\n\n{:index 1 :note 1.5\n}\n; word\n{:index 2}"))) {
            for (long line : new long[] {1, 4, 7}) {
                assertTrue(rows.next((buffer, from) -> -1));
                assertEquals(line, rows.line());
            }
            assertFalse(rows.next((buffer, from) -> -1));
        }
    }
}
