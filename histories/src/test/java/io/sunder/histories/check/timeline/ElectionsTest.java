package io.sunder.histories.check.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.notation.HistoryText;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ElectionsTest {
    @TempDir
    Path directory;

    private List<Election> changes(String history) {
        return HistoryIndex.of(HistoryText.write(directory, history))
                .cluster()
                .partition("a")
                .leaderChanges();
    }

    @Test
    void aNewLeaderFromTheIsrIsClean() {
        List<Election> changes = changes("""
                observer: a 1 epoch=3 isr=1,2,3
                observer: a 2 epoch=4 isr=2,3
                """);
        assertEquals(1, changes.size());
        assertEquals(1, changes.get(0).from());
        assertEquals(2, changes.get(0).to());
        assertFalse(changes.get(0).unclean());
    }

    @Test
    void aNewLeaderOutsideTheLastIsrIsUnclean() {
        List<Election> changes = changes("""
                observer: a 1 epoch=3 isr=1,2,3
                observer: a 1 epoch=3 isr=1
                observer: a -1 epoch=4 isr=1
                observer: a 2 epoch=5 isr=2
                """);
        assertEquals(1, changes.size());
        assertTrue(changes.get(0).unclean());
        assertEquals(List.of(1), changes.get(0).isrBefore());
    }

    @Test
    void theSameLeaderAgainIsNoChange() {
        assertTrue(changes("""
                observer: a 1 epoch=3 isr=1
                observer: a -1 epoch=4 isr=1
                observer: a 1 epoch=5 isr=1
                """).isEmpty());
    }

    @Test
    void anUnobservedEpochMayHaveHadAnotherLeader() {
        assertEquals(1, changes("""
                observer: a 1 epoch=3 isr=1,2
                observer: a 1 epoch=5 isr=1,2
                """).size());
    }

    @Test
    void anUnobservedEpochBeforeALeaderlessPeriodMayHaveHadAnotherLeader() {
        assertEquals(1, changes("""
                observer: a 1 epoch=3 isr=1,2
                observer: a -1 epoch=5 isr=1
                observer: a 1 epoch=6 isr=1
                observer: a 1 epoch=6 isr=1,2
                """).size());
    }

    @Test
    void ignoresAnOlderEpochFromAStaleBroker() {
        assertEquals(1, changes("""
                observer: a 1 epoch=3 isr=1,2
                observer: a 2 epoch=4 isr=2
                observer: a 1 epoch=3 isr=1,2
                observer: a 2 epoch=4 isr=2
                """).size());
    }
}
