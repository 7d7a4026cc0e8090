package io.sunder.harness.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinePatternTest {
    @Test
    void anyKeywordLeadsToTheSearch() {
        LinePattern pattern = new LinePattern("(?:\\QShrinking\\E|\\Q] grows\\E) to (?<size>\\d+)");

        assertThat(pattern.find("[x] grows to 3").map(match -> match.group("size")))
                .contains("3");
        assertThat(pattern.replaceAll("Shrinking to 1!", match -> match.group(1)))
                .isEqualTo("1!");
        assertThat(pattern.isIn("Shrinking to none")).isFalse();
    }

    @Test
    void aLineWithoutAKeywordIsNotSearched() {
        assertThat(new LinePattern("\\Qleader\\E|follower").isIn("follower")).isFalse();
        assertThat(new LinePattern("leader|follower").isIn("follower")).isTrue();
    }
}
