package io.sunder.extension.application.check;

import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ApplicationSummary;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A difference between the actual and the expected results of one id.
 *
 * @param input the input that the id names, if it names one
 * @param results the actual results that are affected: all copies of a duplicate, and none for a loss
 * @param count the number of results that are missing, extra or wrong
 * @param description what the history shows, without a cause
 */
record ResultDifference(
        AnomalyKind kind,
        Ruling ruling,
        Optional<Input> input,
        List<Recorded<ApplicationResult>> results,
        long count,
        String description) {

    /** Returns the partition under which the verdict lists the anomaly. */
    String partition() {
        return input.map(Input::partition)
                .or(() -> positions().stream().map(Position::partition).findFirst())
                .orElse(ApplicationSummary.NO_PARTITION);
    }

    /** Returns the offset of the input, if it is known. */
    OptionalLong offset() {
        return input.stream()
                .mapToLong(Input::offset)
                .filter(offset -> offset >= 0)
                .findFirst();
    }

    /** Returns the places of the results in the output topics. */
    List<Position> positions() {
        return results.stream()
                .flatMap(result -> result.value().position().stream())
                .toList();
    }
}
