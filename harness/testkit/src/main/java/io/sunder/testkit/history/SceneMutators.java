package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Mutators for transaction and consumer group anomalies, each defined as a minimal {@link Scene}. The first line of a
 * definition has the anomaly kind, its class, and the record that the finding must report. Without a record, any record
 * of the scene is accepted. With {@code offset-only}, the finding reports no value. The other lines are the script.
 */
final class SceneMutators {
    private static final String SCENES = """
            precommitted-read violation a0
            1 begin a0 b0
            1 commit a0

            int-nonmonotonic-send violation a0
            1 begin a1 a0 a2
            1 commit

            int-send-skip note a1
            1 begin a0 a2
            5 send a1
            1 commit

            lost-commit violation a0
            5 send a0
            5 send a1
            1 join
            1 read a0 a1
            1 commits a2
            2 join
            2 read a0 a1

            group-skip violation a1
            5 send a0
            5 send a1
            5 send a2
            1 join
            1 read a0
            1 commits a1
            2 join
            2 read a2

            twice-processed violation a0
            5 send a0
            1 join
            1 begin b0
            1 commit a0
            2 join
            2 begin b1
            2 commit a0

            lost-processing violation a1
            5 send a0
            5 send a1
            5 send a2
            1 begin b0
            1 process a0
            2 begin b1
            2 process a2

            commit-ahead note a1
            5 send a0
            5 send a1
            1 join
            1 read a0
            1 commits a2

            unstable-end-offset violation a0
            1 begin a0
            2 ends a1
            1 timed-commit

            incomplete-isr-member violation a0 offset-only
            1 leads a 2 3
            5 send a0
            2 lacks a0
            1 leads a 2 3

            ack-below-min-isr violation a0
            1 leads a 2 3
            1 leads a
            5 send a0
            1 leads a
            1 leads a 2 3

            commit-below-min-isr violation a0
            1 leads a 2 3
            1 leads a
            5 times-out a0
            6 read a0
            1 leads a
            1 leads a 2 3

            G1c violation
            1 begin a0
            2 begin b0
            1 commit b0
            2 commit a0

            G1c-process violation
            1 begin a0
            2 begin
            2 commit a0
            2 begin b0
            2 commit
            1 commit b0

            G1c-realtime violation
            1 begin a0
            2 read a0
            3 begin b0
            3 commit
            1 commit b0
            """;

    static final List<Mutator> ALL =
            Arrays.stream(SCENES.split("\n\n")).map(SceneMutators::mutator).toList();

    private SceneMutators() {}

    private static Mutator mutator(String scene) {
        String[] lines = scene.split("\n", 2);
        String[] tokens = lines[0].split(" ", -1);
        AnomalyKind kind = Arrays.stream(AnomalyKind.values())
                .filter(one -> one.json().equals(tokens[0]))
                .findFirst()
                .orElseThrow();
        String record = tokens.length > 2 ? tokens[2] : "";
        boolean offsetOnly = tokens.length > 3;
        return Mutator.violation(
                        kind,
                        edits -> Optional.of(Scene.play(edits, lines[1]).location(record))
                                .map(at -> offsetOnly
                                        ? new Mutator.Location(at.partitions(), at.offsets(), Set.of())
                                        : at))
                .as(AnomalyClass.valueOf(tokens[1].toUpperCase(Locale.ROOT)))
                // With read_uncommitted, records of open transactions may be read.
                .where(shape -> shape.contract().isolation() == Isolation.READ_COMMITTED);
    }
}
