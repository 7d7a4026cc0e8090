package io.sunder.harness.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.up.ControlCommands.Reply;
import io.sunder.harness.cli.up.ControlCommands.Status;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.histories.check.HistoryCheck;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpDecisionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            healed-partition |   | PASSED  | VALID
            healed-partition | 0 | PASSED  | VALID
            healed-partition | 7 | FAILED  | FAILED
            vacuous-fault    | 0 | UNKNOWN | UNKNOWN
            vacuous-fault    | 7 | FAILED  | FAILED
            lost-write       | 0 | FAILED  | INVALID
            lost-write       | 7 | FAILED  | INVALID
            """)
    void bothTheRunAndTheCommandMustPass(String history, Integer exitCode, Result result, String label) {
        Decision decision = Decision.of(UpListener.criteria(
                HistoryCheck.check(Path.of("../../histories/examples", history + ".jsonl")),
                exitCode == null ? OptionalInt.empty() : OptionalInt.of(exitCode)));

        assertThat(decision.result()).isEqualTo(result);
        assertThat(decision.label()).isEqualTo(label);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill 1                | DONE    | false
            kill leader(ordres-0) | INVALID | true
            kil 1                 | INVALID | true
            {pause: 9}            | INVALID | true
            restart 2             | FAILED  | true
            status ordres         | INVALID | false
            heal manual-9         | INVALID | false
            """)
    void aFaultThatWasRefusedOrFailedIsRecorded(String command, Status status, boolean recorded) {
        assertThat(ControlCommands.untested(command, new Reply(status, "")).isPresent())
                .isEqualTo(recorded);
    }
}
