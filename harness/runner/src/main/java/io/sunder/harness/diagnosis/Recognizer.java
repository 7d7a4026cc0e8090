package io.sunder.harness.diagnosis;

import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import java.util.stream.Stream;

/**
 * Recognizes one known bug of Kafka by its cause. A {@link RecognizerProvider} lists it, and {@link Recognizers}
 * decides whether an explanation covers a violation. Only a bug that default hunts hit often has a recognizer.
 */
public interface Recognizer {
    KnownBug bug();

    /**
     * Returns the occurrences of the bug that may concern a violation, which has one of the bug's anomalies. Missing
     * evidence yields none.
     */
    Stream<BugOccurrence> explain(Violation violation, ViolatedRun run);
}
