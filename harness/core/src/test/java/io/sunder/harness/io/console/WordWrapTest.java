package io.sunder.harness.io.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordWrapTest {
    @Test
    void aLineThatFitsIsUnchanged() {
        assertThat(WordWrap.lines("  a   b  c", 10)).containsExactly("  a   b  c");
        assertThat(WordWrap.lines("", 10)).containsExactly("");
    }

    @Test
    void theContinuationIsAlignedWithTheSecondColumn() {
        assertThat(WordWrap.lines("note      see history.jsonl and min.insync.replicas", 30))
                .containsExactly("note      see history.jsonl", "          and", "          min.insync.replicas");
    }

    @Test
    void aLongWordIsNotBroken() {
        assertThat(WordWrap.lines("run  store/quickstart/latest now", 12))
                .containsExactly("run  store/quickstart/latest", "     now");
    }

    @Test
    void aNumberKeepsItsUnit() {
        assertThat(WordWrap.lines("lost at 14.3 s, so", 12, 0)).containsExactly("lost at", "14.3 s, so");
        assertThat(WordWrap.lines("a producer sends", 12, 0)).containsExactly("a producer", "sends");
    }

    @Test
    void colourCodesHaveNoWidth() {
        assertThat(WordWrap.lines("\u001b[31mINVALID\u001b[0m run", 11)).hasSize(1);
    }
}
