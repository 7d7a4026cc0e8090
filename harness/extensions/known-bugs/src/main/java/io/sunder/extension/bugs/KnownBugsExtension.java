package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.RecognizerProvider;
import java.util.List;

/** The recognizers of Kafka's bugs. The jar also has the scenarios that reproduce these bugs and others. */
public final class KnownBugsExtension implements RecognizerProvider {
    @Override
    public String name() {
        return "known-bugs";
    }

    @Override
    public List<Recognizer> recognizers() {
        return List.of(
                new CleanedMarker(),
                new CleanedTombstone(),
                new DelayedEndTxn(),
                new EpochLostInMove(),
                new ForgottenExpansion(),
                new MissedEpoch(),
                new ObserverCrashLoop(),
                new RecoveryDeletesLog(),
                new ReloadedProducerState(),
                new ReorderWithoutRetries(),
                new ShrunkSegments(),
                new SkippedFirstBatch(),
                new SkippedMarker(),
                new UnassignedDirectory());
    }
}
