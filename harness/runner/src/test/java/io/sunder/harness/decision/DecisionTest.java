package io.sunder.harness.decision;

import static io.sunder.harness.decision.Result.ERROR;
import static io.sunder.harness.decision.Result.FAILED;
import static io.sunder.harness.decision.Result.PASSED;
import static io.sunder.harness.decision.Result.PENDING;
import static io.sunder.harness.decision.Result.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DecisionTest {
    private static final RunCriterion VALID = run("valid", "", 0);
    private static final RunCriterion NEW_LOSS = run("invalid", "lost-write=NEW", 416);
    private static final RunCriterion KNOWN_LOSS = run("invalid", "lost-write=KNOWN", 6);
    private static final RunCriterion ALLOWED_LOSS = run("valid", "", 858);
    private static final RunCriterion NO_VERDICT = run("unknown", "", 0);
    private static final Criterion CRASHED = new Criterion.HarnessError("a seed 2 could not be run");

    private static RunCriterion run(String outcome, String findings, long lost) {
        return run(Optional.of("a seed 1"), outcome, "valid", findings, false, lost);
    }

    /** The findings have the form {@code lost-write=NEW duplicate=KNOWN}. */
    private static RunCriterion run(
            Optional<String> name, String outcome, String expect, String findings, boolean gap, long lost) {
        List<RunCriterion.Finding> parsed = Stream.of(findings.split(" ", -1))
                .filter(finding -> !finding.isEmpty())
                .map(finding -> finding.split("=", -1))
                .map(parts -> new RunCriterion.Finding(
                        group(parts[0], "orders-0", false), FindingStatus.valueOf(parts[1]), Optional.empty()))
                .toList();
        Guarantees guarantees = new Guarantees(
                "the headline",
                List.of(),
                new RecordCounts(1_000, lost, findings.matches(".*(lost-write|torn-txn).*") ? lost : 0, 0, 0),
                List.of(),
                List.of(),
                DurabilitySettings.NONE);
        return new RunCriterion(
                name,
                expected(outcome).outcome(),
                expected(expect),
                parsed,
                gap ? List.of("a fault was not healed") : List.of(),
                guarantees);
    }

    @Test
    void theFirstLineOfAPassSaysThatItsRunsHadNoFault() {
        RunCriterion valid = run("valid", "", 0);
        RunCriterion faultless = new RunCriterion(
                valid.name(),
                valid.outcome(),
                valid.expected(),
                List.of(),
                List.of(),
                valid.guarantees().withCaveats(true));

        assertThat(Decision.of(List.of(faultless, faultless)).sentence()).endsWith("no fault was injected");
        assertThat(Decision.of(List.of(valid, valid)).sentence()).doesNotContain("fault");
    }

    private static ExpectedVerdict expected(String text) {
        return AnomalySelector.named(text)
                .map(selector -> new ExpectedVerdict(Outcome.INVALID, Set.of(selector)))
                .orElseGet(() -> new ExpectedVerdict(Outcome.valueOf(text.toUpperCase(Locale.ROOT)), Set.of()));
    }

    private static ViolationGroup group(String anomaly, String partition, boolean recognized) {
        Signature signature = new Signature(
                AnomalyKind.named(anomaly).orElseThrow(),
                Set.of(),
                Optional.empty(),
                recognized ? List.of("KAFKA-1") : List.of(),
                Optional.empty());
        return new ViolationGroup(signature, Map.of(partition, 3L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # expect    | in the baseline | recognized | the reference's answer | status
            valid       | false | false |              | NEW
            valid       | false | true  |              | NEW
            valid       | true  | false |              | KNOWN
            valid       | true  | true  |              | KNOWN
            unknown     | false | false |              | NEW
            invalid     | false | false |              | EXPECTED
            durability  | true  | false |              | EXPECTED
            duplicate   | false | false |              | NEW
            valid       | false | false | PENDING      | PENDING
            valid       | false | false | PRE_EXISTING | KNOWN
            valid       | false | false | INCOMPARABLE | NEW
            valid       | false | false | REGRESSION   | NEW
            valid       | true  | false | REGRESSION   | KNOWN
            valid       | true  | true  | REGRESSION   | NEW
            valid       | true  | true  | PENDING      | PENDING
            valid       | true  | true  | PRESUMED     | PRESUMED
            """)
    void theStandingOfALoss(
            String expect, boolean listed, boolean recognized, @Nullable ReferenceAnswer answer, FindingStatus status) {
        ViolationGroup loss = group("lost-write", "orders-0", recognized)
                .withTicket(Optional.of("T-1").filter(any -> listed));

        assertThat(FindingStatus.of(loss, expected(expect), Optional.ofNullable(answer)))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # verdict | expect | findings | a gap | lost | result | label of a single run
            valid   | valid      | ''                                    | false | 0 | PASSED  | VALID
            valid   | valid      | ''                                    | false | 9 | PASSED  | ALLOWED
            valid   | invalid    | ''                                    | false | 0 | FAILED  | FAILED
            valid   | unknown    | ''                                    | false | 0 | FAILED  | FAILED
            unknown | valid      | ''                                    | true  | 0 | UNKNOWN | UNKNOWN
            unknown | valid      | ''                                    | false | 0 | UNKNOWN | UNKNOWN
            unknown | invalid    | ''                                    | true  | 0 | UNKNOWN | UNKNOWN
            unknown | unknown    | ''                                    | false | 0 | PASSED  | EXPECTED
            unknown | unknown    | ''                                    | true  | 0 | UNKNOWN | UNKNOWN
            invalid | valid      | lost-write=NEW                        | false | 9 | FAILED  | INVALID
            invalid | valid      | lost-write=NEW                        | true  | 9 | FAILED  | INVALID
            invalid | valid      | ''                                    | false | 9 | FAILED  | INVALID
            invalid | valid      | lost-write=KNOWN                      | false | 9 | PASSED  | KNOWN
            invalid | valid      | lost-write=KNOWN                      | true  | 9 | UNKNOWN | UNKNOWN
            invalid | valid      | duplicate=KNOWN                       | false | 0 | PASSED  | KNOWN
            invalid | valid      | duplicate=KNOWN                       | false | 9 | PASSED  | ALLOWED
            invalid | valid      | torn-txn=KNOWN                        | false | 9 | PASSED  | KNOWN
            invalid | valid      | lost-write=KNOWN duplicate=NEW        | false | 9 | FAILED  | FAILED
            invalid | valid      | lost-write=PRESUMED duplicate=PENDING | false | 9 | PENDING | PENDING
            invalid | valid      | lost-write=PENDING                    | true  | 9 | FAILED  | FAILED
            invalid | valid      | lost-write=PENDING                    | false | 9 | FAILED  | FAILED
            invalid | valid      | nonmonotonic-poll=PENDING             | false | 0 | FAILED  | FAILED
            invalid | valid      | duplicate=PENDING                     | true  | 0 | UNKNOWN | UNKNOWN
            invalid | unknown    | lost-write=KNOWN                      | false | 9 | UNKNOWN | UNKNOWN
            invalid | invalid    | lost-write=EXPECTED                   | false | 9 | PASSED  | EXPECTED
            invalid | invalid    | lost-write=EXPECTED                   | true  | 9 | UNKNOWN | UNKNOWN
            invalid | durability | lost-write=EXPECTED duplicate=NEW     | false | 9 | FAILED  | FAILED
            invalid | durability | duplicate=KNOWN                       | false | 0 | FAILED  | FAILED
            invalid | durability | ''                                    | false | 9 | FAILED  | FAILED
            """)
    void aRunCountsAlikeAloneAndAmongMany(
            String verdict, String expect, String findings, boolean gap, long lost, Result result, String label) {
        Decision alone = Decision.of(List.of(run(Optional.empty(), verdict, expect, findings, gap, lost)));
        Decision among =
                Decision.of(List.of(VALID, run(Optional.of("b seed 1"), verdict, expect, findings, gap, lost)));

        assertThat(alone.result()).isEqualTo(result);
        assertThat(alone.label()).isEqualTo(label);
        assertThat(among.result()).isEqualTo(result);
        assertThat(among.label().equals("PASSED")).isEqualTo(result == PASSED && lost == 0);
    }

    private static Criterion.Sample episodes(int valid, int withoutVerdict, Criterion... others) {
        List<Criterion> all = new ArrayList<>(Collections.nCopies(valid, VALID));
        all.addAll(List.of(others));
        all.addAll(Collections.nCopies(withoutVerdict, NO_VERDICT));
        return new Criterion.Sample(all);
    }

    static Stream<Arguments> jobs() {
        Criterion skipped = new Criterion.Untested("the fault f2 was never injected");
        RunCriterion only = run(Optional.empty(), "valid", "valid", "", false, 0);
        RunCriterion pending = run("invalid", "duplicate=PENDING", 0);
        RunCriterion unreadLoss = run(Optional.of("episode 7"), "invalid", "valid", "lost-write=KNOWN", true, 4);
        return Stream.of(
                arguments(List.of(), UNKNOWN, "UNKNOWN  nothing was tested"),
                arguments(List.of(VALID, VALID), PASSED, "PASSED  no violation in 2 runs"),
                arguments(List.of(VALID, skipped), UNKNOWN, "UNKNOWN  the fault f2 was never injected"),
                arguments(List.of(only, skipped), UNKNOWN, "UNKNOWN  the fault f2 was never injected"),
                arguments(
                        List.of(only, new Criterion.Check("the command failed", 1, 1)),
                        FAILED,
                        "FAILED  the command failed"),
                arguments(
                        List.of(new Criterion.Check("no input was compared", 0, 0)),
                        UNKNOWN,
                        "UNKNOWN  no input was compared"),
                arguments(
                        List.of(VALID, new Criterion.Check("9 points are safe", 9, 0)),
                        PASSED,
                        "PASSED  9 points are safe"),
                arguments(
                        List.of(pending, VALID),
                        PENDING,
                        "PENDING  a seed 1 has 3 duplicate in orders-0, and the reference may or may not do so too"),
                arguments(List.of(pending, NO_VERDICT), UNKNOWN, "UNKNOWN  a seed 1 has an unknown verdict"),
                arguments(List.of(NO_VERDICT, CRASHED), ERROR, "ERROR  a seed 2 could not be run"),
                arguments(
                        List.of(CRASHED, skipped, NEW_LOSS, NEW_LOSS),
                        FAILED,
                        "FAILED  a seed 1 lost 416 acknowledged records (and 1 more run failed)"),
                arguments(
                        List.of(VALID, ALLOWED_LOSS),
                        PASSED,
                        "ALLOWED  only allowed losses: 858 acknowledged records in 1 of 2 runs"),
                arguments(
                        List.of(ALLOWED_LOSS, KNOWN_LOSS),
                        PASSED,
                        "KNOWN  only known or allowed losses: 864 acknowledged records in 2 of 2 runs"),
                arguments(
                        List.of(VALID, run("invalid", "duplicate=PRESUMED", 0)),
                        PASSED,
                        "PASSED  no new violation in 2 runs (the findings of 1 run are only presumed to be old)"),
                arguments(
                        List.of(episodes(9, 0, run("invalid", "duplicate=KNOWN", 0))),
                        PASSED,
                        "PASSED  no new violation in 10 of 10 episodes; 1 had known findings"),
                arguments(
                        List.of(episodes(18, 0, NO_VERDICT, CRASHED)),
                        PASSED,
                        "PASSED  no violation in 18 of 20 episodes"),
                arguments(
                        List.of(episodes(9, 0, unreadLoss)),
                        PASSED,
                        "KNOWN  only known losses: 4 acknowledged records in 1 of 10 episodes"),
                arguments(
                        List.of(episodes(17, 1, NO_VERDICT)),
                        UNKNOWN,
                        "UNKNOWN  only 17 of 19 episodes reached a verdict, but nine tenths are needed"),
                arguments(
                        List.of(episodes(0, 0)),
                        UNKNOWN,
                        "UNKNOWN  only 0 of 0 episodes reached a verdict, but nine tenths are needed"),
                arguments(List.of(episodes(1, 0, CRASHED)), ERROR, "ERROR  a seed 2 could not be run"),
                arguments(List.of(episodes(0, 50, NEW_LOSS)), FAILED, "FAILED  a seed 1 lost 416 acknowledged records"),
                arguments(
                        List.of(episodes(
                                99,
                                0,
                                run(Optional.of("episode 7"), "invalid", "valid", "duplicate=PENDING", true, 0))),
                        UNKNOWN,
                        "UNKNOWN  episode 7 was not checked completely"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("jobs")
    void theWorstCriterionDecidesAJob(List<Criterion> criteria, Result result, String firstLine) {
        Decision decision = Decision.of(criteria);

        assertThat(decision.result()).isEqualTo(result);
        assertThat(decision.firstLine()).isEqualTo(firstLine);
    }

    @Test
    void aRegressionIsNamedFirstAndItsCauseIsShortened() {
        RunCriterion.Finding exit = new RunCriterion.Finding(
                group("node-exit", "broker-1", false), FindingStatus.NEW, Optional.of("error: " + "x".repeat(900)));
        RunCriterion regression = new RunCriterion(
                Optional.of("episode 9"),
                Outcome.INVALID,
                ExpectedVerdict.VALID,
                List.of(exit),
                List.of(),
                Guarantees.NONE);

        assertThat(Decision.of(List.of(NEW_LOSS, regression)).firstLine())
                .startsWith("FAILED  episode 9 shows a regression: error: x")
                .hasSizeLessThan(180);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # violation | its place | recognized | reasons | unread partitions | reasons that remain
            no-progress | orders-8 | true  | UNREAD_RECORDS INCOMPLETE_FINAL_READ  | orders-8          | 0
            no-progress | orders-8 | false | UNREAD_RECORDS                        | orders-8          | 1
            no-progress | orders-8 | true  | UNREAD_RECORDS                        | orders-8 orders-9 | 1
            duplicate   | orders-8 | true  | UNREAD_RECORDS                        | orders-8          | 1
            no-progress | orders-8 | true  | FAULT_NOT_HEALED                      | ''                | 1
            node-exit   | broker-1 | false | NO_FINAL_READ UNREAD_RECORDS          | ''                | 0
            node-exit   | broker-1 | true  | NO_FINAL_READ FAULT_WITHOUT_EFFECT    | ''                | 1
            node-exit   | broker-1 | true  | NO_FINAL_READ NOT_RECOVERED           | ''                | 2
            node-exit   | broker-1 | true  | UNREAD_RECORDS                        | orders-8          | 1
            """)
    void aViolationExplainsOnlyTheReadThatItHasCutShort(
            String anomaly, String place, boolean recognized, String kinds, String unread, int remaining) {
        List<String> partitions = unread.isEmpty() ? List.of() : List.of(unread.split(" ", -1));
        List<UnknownReason> reasons = Stream.of(kinds.split(" ", -1))
                .map(kind -> UnknownReason.unread(UnknownReason.Kind.valueOf(kind), kind, partitions))
                .toList();

        assertThat(EvidenceGaps.unexplained(reasons, List.of(group(anomaly, place, recognized))))
                .hasSize(remaining);
    }
}
