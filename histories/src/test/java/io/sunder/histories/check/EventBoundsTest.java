package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.notation.RecordedForm;
import io.sunder.histories.notation.RecordedForm.Bound;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A recorded history is judged by its bounds, and never passes because one is missing. */
class EventBoundsTest extends HistoryCases {
    private static final Set<Bound> ALL = EnumSet.allOf(Bound.class);

    /** Record 11 is replaced long before the only election, which is unclean. */
    private static final String LATE_ELECTION = """
            header unclean-leader-election=true min-insync-replicas=1 replication-factor=2
            %1$s: a 1 epoch=0 isr=1
            1: send a 10 @ 0
            1: send a 11 @ 1
            2: assign-beginning a
            2: read a 0=10 1=11
            1: send a 12 @ 1
            2: read a 1=12
            %1$s: a 1 epoch=0 isr=1
            %1$s: a 2 epoch=1 isr=2
            3: end a=2
            3: assign-beginning a
            3: read a 0=10 1=12
            """;

    private static final String FINAL_READ = """
            3: end a=1
            3: assign-beginning a
            3: read a 0=10
            """;

    private Outcome outcome(List<String> lines, Set<Bound> bounds) throws IOException {
        Path file = Files.write(directory.resolve("recorded.jsonl"), RecordedForm.of(lines, bounds));
        return HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT))
                .outcome();
    }

    private static Set<Bound> without(Bound bound) {
        return EnumSet.complementOf(EnumSet.of(bound));
    }

    private void assertInvalidAndUnknownWithout(Bound bound, String history) throws IOException {
        List<String> lines = HistoryText.lines(history);
        assertEquals(Outcome.INVALID, outcome(lines, Set.of()), "written by hand");
        assertEquals(Outcome.INVALID, outcome(lines, ALL), "recorded");
        assertEquals(Outcome.UNKNOWN, outcome(lines, without(bound)));
    }

    @Test
    void anElectionOfUnknownAgeDoesNotExcuseALoss() throws IOException {
        assertInvalidAndUnknownWithout(Bound.STATE_AS_OF, LATE_ELECTION.formatted("observer"));
        assertInvalidAndUnknownWithout(Bound.STATE_AS_OF, LATE_ELECTION.formatted("controller"));
    }

    @Test
    void aPauseOfUnknownLengthDoesNotExcuseAnAcknowledgement() throws IOException {
        assertInvalidAndUnknownWithout(Bound.HEAL_INVOKED, """
                header min-insync-replicas=2 replication-factor=3
                observer: a 1 epoch=0 isr=1,2,3
                nemesis: pause f begin 2 effects pause=2
                nemesis: pause f witness paused
                nemesis: pause g begin 3 effects pause=3
                nemesis: pause g witness paused
                1: send a 10 @ 0
                nemesis: pause f end 2
                nemesis: pause g end 3
                observer: a 1 epoch=0 isr=1,2,3
                """ + FINAL_READ);
    }

    @Test
    void theStatesOfTheControllerProveACommitBelowTheMinimumIsr() throws IOException {
        String history = """
                header min-insync-replicas=2 replication-factor=3 eligible-leader-replicas=true
                controller: a 1 epoch=0 isr=%s
                1: send a 10
                1: info
                2: assign-beginning a
                2: read a 0=10
                controller: a 1 epoch=0 isr=%<s
                controller: a 1 epoch=0 isr=1,2,3
                5: send a 11 @ 1
                3: end a=2
                3: assign-beginning a
                3: read a 0=10 1=11
                """;
        assertInvalidAndUnknownWithout(Bound.STATE_AS_OF, history.formatted("1"));
        assertEquals(Outcome.VALID, outcome(HistoryText.lines(history.formatted("1,2")), ALL));
    }

    static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("examples"))) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void removingBoundsNeverMakesAnInvalidExampleValid(Path example) throws IOException {
        List<String> lines = Files.readAllLines(example);
        if (outcome(lines, Set.of()) == Outcome.INVALID) {
            assertNotEquals(Outcome.VALID, outcome(lines, Set.of(Bound.STARTED)), "with no bound");
        }
        if (outcome(lines, ALL) == Outcome.INVALID) {
            for (Bound bound : ALL) {
                assertNotEquals(Outcome.VALID, outcome(lines, without(bound)), "without " + bound);
            }
        }
    }
}
