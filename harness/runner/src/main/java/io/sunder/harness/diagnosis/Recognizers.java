package io.sunder.harness.diagnosis;

import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.harness.extension.Extensions;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registry of the known bugs of Kafka. */
public final class Recognizers {
    private static final Logger LOG = LoggerFactory.getLogger(Recognizers.class);

    private static final List<Recognizer> ALL = Extensions.of(RecognizerProvider.class).stream()
            .flatMap(provider -> provider.recognizers().stream())
            .toList();

    private Recognizers() {}

    /** Returns the bugs that are recognized. */
    public static List<KnownBug> bugs() {
        return ALL.stream().map(Recognizer::bug).toList();
    }

    /** Returns the signature of a violation that at least one bug {@linkplain BugOccurrence#covers covers}. */
    public static Optional<Signature> recognize(Violation violation, ViolatedRun run) {
        return recognize(violation, run, ALL);
    }

    /** Like {@link #recognize(Violation, ViolatedRun)}, with other recognizers than the installed ones. */
    public static Optional<Signature> recognize(Violation violation, ViolatedRun run, List<Recognizer> recognizers) {
        List<String> tickets = new ArrayList<>();
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        for (Recognizer recognizer : recognizers) {
            covering(recognizer, violation, run).ifPresent(cause -> {
                tickets.add(recognizer.bug().ticket());
                long latestEvent = Math.min(cause.untilEvent(), violation.lastEvent());
                facts.addAll(Circumstances.ofUpgrades(run.history(), cause.node(), latestEvent));
            });
        }
        return tickets.isEmpty()
                ? Optional.empty()
                : Optional.of(new Signature(
                        violation.kind(), facts, violation.exit().flatMap(Exit::error), tickets, Optional.empty()));
    }

    /** A violation that nothing explains is new, so a failure here must not cost the run its verdict. */
    private static Optional<BugOccurrence> covering(Recognizer recognizer, Violation violation, ViolatedRun run) {
        try {
            return recognizer.bug().anomalies().contains(violation.kind())
                    ? recognizer
                            .explain(violation, run)
                            .filter(cause -> cause.covers(violation, run))
                            .findFirst()
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.warn("the recognizer of {} has failed on {}", recognizer.bug().ticket(), violation, e);
            return Optional.empty();
        }
    }
}
