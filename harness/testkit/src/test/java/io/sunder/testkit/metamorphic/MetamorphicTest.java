package io.sunder.testkit.metamorphic;

import static io.sunder.testkit.history.JsonHistory.has;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.history.JsonHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies each transformation to the example histories and to {@link FaultHistories}.
 * {@code -Dsunder.metamorphic.histories=DIRECTORY} adds the histories in a directory.
 */
@Tag("ci")
class MetamorphicTest {
    private static final Path HISTORIES = Path.of(System.getProperty("sunder.home", "../.."), "histories");

    /** The anomalies that the observer's events can show on their own, and that therefore disappear with them. */
    private static final Set<AnomalyKind> OBSERVED = EnumSet.of(
            AnomalyKind.EPOCH_FORK,
            AnomalyKind.NODE_EXIT,
            AnomalyKind.INCOMPLETE_ISR_MEMBER,
            AnomalyKind.ACK_BELOW_MIN_ISR,
            AnomalyKind.COMMIT_BELOW_MIN_ISR);

    private static final List<Subject> SUBJECTS = new ArrayList<>();

    private record Subject(String name, JsonHistory history, Verdict verdict) {
        Subject(String name, JsonHistory history) {
            this(name, history, history.check());
        }
    }

    @BeforeAll
    static void checkOriginals() throws IOException {
        addFiles(HISTORIES.resolve("examples"));
        FaultHistories.ALL.forEach(example -> SUBJECTS.add(new Subject(example.name(), example.history())));
        String more = System.getProperty("sunder.metamorphic.histories", "");
        if (!more.isEmpty()) {
            addFiles(Path.of(more));
        }
    }

    private static void addFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(file -> file.toString().endsWith(".jsonl")
                            || file.toString().endsWith(".jsonl.zst"))
                    .filter(file -> !file.endsWith("trace.jsonl.zst"))
                    .sorted()
                    .forEach(file -> SUBJECTS.add(new Subject(file.toString(), JsonHistory.read(file))));
        }
    }

    static List<Transformation> transformations() {
        return Transformation.ALL;
    }

    @ParameterizedTest
    @MethodSource("transformations")
    void anIrrelevantChangeKeepsTheSafetyVerdict(Transformation transformation) {
        SoftAssertions softly = new SoftAssertions();
        int changed = 0;
        for (Subject subject : SUBJECTS) {
            if (transformation.appliesTo().test(subject.history())) {
                JsonHistory history =
                        transformation.change().apply(subject.history().copy());
                changed += Arrays.equals(history.bytes(), subject.history().bytes()) ? 0 : 1;
                softly.assertThat(SafetyVerdict.of(history.renumbered().check()))
                        .as("%s, %s", subject.name(), transformation)
                        .isEqualTo(SafetyVerdict.of(subject.verdict()));
            }
        }
        softly.assertThat(changed).as("histories that were changed").isGreaterThanOrEqualTo(10);
        softly.assertAll();
    }

    /**
     * Each check of the real history is slow, so it gets several transformations at once, of which one changes time.
     */
    @Test
    void combinedChangesKeepTheSafetyVerdictOfARealRun() {
        JsonHistory original = JsonHistory.read(HISTORIES.resolve("examples-large/quickstart.jsonl.zst"));
        SafetyVerdict expected = SafetyVerdict.of(original.check());
        for (int first = 0; first < Transformation.TIME_CHANGES; first++) {
            JsonHistory history = original.copy();
            for (int i = first; i < Transformation.ALL.size(); i += Transformation.TIME_CHANGES) {
                history = Transformation.ALL.get(i).change().apply(history);
            }
            assertThat(SafetyVerdict.of(history.renumbered().check()))
                    .as("%s, combined with others", Transformation.ALL.get(first))
                    .isEqualTo(expected);
        }
    }

    @Test
    void withoutTheObserverAVerdictCanOnlyBecomeUnknown() {
        SoftAssertions softly = new SoftAssertions();
        for (Subject subject : SUBJECTS) {
            JsonHistory history = subject.history().copy();
            if (history.events().removeIf(event -> has(event, "process", "observer"))) {
                Verdict verdict = history.renumbered().check();
                if (!SafetyVerdict.of(subject.verdict()).hasViolation()) {
                    softly.assertThat(SafetyVerdict.of(verdict).hasViolation())
                            .as(
                                    "%s has a violation without the observer: %s",
                                    subject.name(), SafetyVerdict.of(verdict))
                            .isFalse();
                } else if (SafetyVerdict.without(subject.verdict(), OBSERVED).hasViolation()) {
                    softly.assertThat(verdict.outcome())
                            .as("%s with %s", subject.name(), SafetyVerdict.of(subject.verdict()))
                            .isNotEqualTo(Outcome.VALID);
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void theFaultHistoriesHaveTheirStatedVerdicts() {
        SoftAssertions softly = new SoftAssertions();
        for (FaultHistories.Example example : FaultHistories.ALL) {
            softly.assertThat(example.history().check().outcome())
                    .as(example.name())
                    .isEqualTo(example.outcome());
        }
        softly.assertAll();
    }
}
