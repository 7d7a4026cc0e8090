package io.sunder.extension.application.check;

import static io.sunder.extension.application.check.ApplicationRun.stored;
import static io.sunder.extension.application.event.ApplicationEvent.SendState.ACKNOWLEDGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.application.event.ApplicationEvent;
import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationEvent.InputRepeated;
import io.sunder.extension.application.event.ApplicationEvent.InputSent;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationEvent.Results;
import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.extension.application.event.ApplicationEvent.Stall;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application gets its input by requests, and has the outputs {@code events} and {@code rows}. */
class SeveralOutputsTest {
    private static final String OUTPUTS = """
            "reads":[],"outputs":[{"name":"events","guarantee":"at-least-once"},{"name":"rows"}]""";

    @TempDir
    Path directory;

    private final List<ApplicationEvent> events =
            new ArrayList<>(List.of(new InstanceChanged(1, InstanceState.STARTED)));
    private CatchUp catchUp =
            new CatchUp(Map.of(), Optional.empty(), Optional.empty(), OptionalLong.of(15_000), List.of());

    private void send(SendState... outcomes) {
        for (SendState outcome : outcomes) {
            long number = events.stream().filter(InputSent.class::isInstance).count() / 2 + 1;
            events.add(new InputSent(number, SendState.INVOKED, Optional.empty(), Optional.empty()));
            events.add(new InputSent(number, outcome, Optional.empty(), Optional.empty()));
        }
    }

    private Verdict check(List<ApplicationResult> published, List<ApplicationResult> rows) throws IOException {
        events.add(catchUp);
        events.addAll(Results.chunks(ResultSet.ACTUAL, 0, published));
        events.addAll(Results.chunks(ResultSet.ACTUAL, 1, rows));
        String text = "header app.reads=in\n" + ApplicationRun.INPUT + ApplicationRun.FINAL_READ
                + events.stream()
                        .map(event -> "application: " + EventJson.write(event) + "\n")
                        .collect(Collectors.joining());
        Path file = HistoryText.write(directory, text);
        Files.writeString(file, Files.readString(file).replace("\"reads\":[\"in\"]", OUTPUTS));
        return HistoryCheck.check(file);
    }

    private static List<String> violations(Verdict verdict) {
        return verdict.violations().stream()
                .map(found -> found.kind().json() + " " + found.count())
                .toList();
    }

    @Test
    void eachOutputHasItsOwnGuarantee() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        Verdict verdict = check(stored(1, 2, 2), stored(1, 1, 2));

        assertThat(violations(verdict)).containsExactly("duplicate-result 1");
        assertThat(verdict.reasons().get(0)).startsWith("rows: the result for input 1");
    }

    @Test
    void aDuplicateInOneOutputDoesNotReplaceTheResultOfAnother() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        Verdict verdict = check(stored(1, 2, 2), stored(1));

        assertThat(violations(verdict)).containsExactly("lost-result 1");
        assertThat(verdict.reasons().get(0)).contains("acknowledged input 2");
        assertThat(verdict.application().orElseThrow().notes().get(0))
                .contains("raise 'settle' if a result can take more than 15.0 s");
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, 1, 1, VALID",
        "UNKNOWN, 2, 2, VALID",
        "UNKNOWN, 1, 2, INVALID",
        "FAILED, 1, 1, VALID",
        "FAILED, 2, 2, INVALID",
        "ACKNOWLEDGED, 1, 1, INVALID"
    })
    void anInputIsInEveryOutputOrInNone(SendState second, int published, int rows, Outcome outcome) throws IOException {
        send(ACKNOWLEDGED, second);

        assertThat(check(
                                stored(IntStream.rangeClosed(1, published).toArray()),
                                stored(IntStream.rangeClosed(1, rows).toArray()))
                        .outcome())
                .isEqualTo(outcome);
    }

    @Test
    void aKillExplainsOnlyALossThatNoLaterResultPrecedes() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED, ACKNOWLEDGED);
        events.add(new InstanceChanged(1, InstanceState.KILLED));

        assertThat(check(stored(2), stored(1, 2, 3)).violations().get(0).examples())
                .extracting(example -> example.explanation().contains("was killed"))
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 1, VALID", "FAILED, 0, INVALID", "ACKNOWLEDGED, 1, VALID", "ACKNOWLEDGED, 2, INVALID"})
    void anInputAndItsRepeatHaveOneResult(SendState first, int copies, Outcome outcome) throws IOException {
        events.add(new InputRepeated(3, 2));
        send(ACKNOWLEDGED, first, ACKNOWLEDGED);

        assertThat(check(
                                stored(1, 2),
                                stored(IntStream.rangeClosed(0, copies)
                                        .map(copy -> copy == 0 ? 1 : 2)
                                        .toArray()))
                        .outcome())
                .isEqualTo(outcome);
    }

    @Test
    void aDeadLetterExcusesOnlyItsOwnInputAndOutput() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED, ACKNOWLEDGED);
        events.addAll(Results.chunks(ResultSet.DEAD_LETTERS, 0, stored(2)));

        events.addAll(Results.chunks(ResultSet.FAULT_FREE_DEAD_LETTERS, 0, stored(2)));

        assertThat(violations(check(stored(1), stored(1, 3)))).containsExactly("lost-result 2");
    }

    @Test
    void aDeadLetterThatOnlyAFaultHasCausedIsALoss() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED, ACKNOWLEDGED);
        events.addAll(Results.chunks(ResultSet.DEAD_LETTERS, 0, stored(2, 3)));
        events.addAll(Results.chunks(ResultSet.FAULT_FREE_DEAD_LETTERS, 0, stored(2)));

        Verdict verdict = check(stored(1), stored(1, 2, 3));

        assertThat(violations(verdict)).containsExactly("lost-result 1");
        assertThat(verdict.reasons().get(0)).contains("dead letter only because of a fault");
    }

    @Test
    void aDeadLetterThatAFaultHasCausedIsAViolationAlsoBesideItsResult() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        events.addAll(Results.chunks(ResultSet.DEAD_LETTERS, 0, stored(2)));
        events.addAll(Results.chunks(ResultSet.FAULT_FREE_DEAD_LETTERS, 0, stored()));

        Verdict verdict = check(stored(1, 2), stored(1, 2));

        assertThat(violations(verdict)).containsExactly("unexpected-result 1");
        assertThat(verdict.reasons().get(0)).contains("also a dead letter only because of a fault");
    }

    @Test
    void aFaultFreeRunThatRejectsOtherInputsExcusesNothing() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        events.addAll(Results.chunks(ResultSet.DEAD_LETTERS, 0, stored(2)));
        events.addAll(Results.chunks(ResultSet.FAULT_FREE_DEAD_LETTERS, 0, stored(1, 2)));

        assertThat(check(stored(1), stored(1, 2)).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void deadLettersWithoutAComparisonOrALimitAreUnknown() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        events.addAll(Results.chunks(ResultSet.DEAD_LETTERS, 0, stored(2)));

        assertThat(check(stored(1), stored(1, 2)).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aLimitExcusesOnlyItsShareOfTheInputs() {
        Set<Optional<String>> letters = Set.of(Optional.of("1"), Optional.of("2"), Optional.of("3"));

        assertThat(DeadLetters.limitedTo(letters, 5, 59).excused()).hasSize(2);
        assertThat(DeadLetters.limitedTo(letters, 5, 60).excused()).hasSize(3);
    }

    @Test
    void duplicatesThatDifferAreReported() throws IOException {
        send(ACKNOWLEDGED, ACKNOWLEDGED);
        var results = Stream.of("1a", "1a", "2a", "2b")
                .map(text -> ApplicationResult.of(text.substring(0, 1)).withContent(text))
                .toList();

        assertThat(check(results, stored(1, 2)).count(AnomalyKind.CONFLICTING_RESULT, AnomalyClass.ALLOWED))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"true, INVALID", "false, UNKNOWN"})
    void onlyAStallOfTheApplicationItselfIsAViolation(boolean own, Outcome outcome) throws IOException {
        send(ACKNOWLEDGED);
        catchUp = own ? CatchUp.stalled(Stall.NO_ADVANCE, "stuck") : CatchUp.failed(Map.of(), "stuck");

        assertThat(check(stored(1), stored(1)).outcome()).isEqualTo(outcome);
    }
}
