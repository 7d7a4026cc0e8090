package io.sunder.harness.search.hunt;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.diagnosis.bug.Signature;
import io.sunder.harness.run.directory.RunException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.search.trial.FindingAttribution;
import io.sunder.harness.search.trial.FindingAttribution.Kind;
import io.sunder.harness.search.trial.Reference;
import io.sunder.harness.search.trial.Symptom;
import io.sunder.harness.search.trial.TrialResult;
import io.sunder.harness.search.trial.TrialRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Compares the findings of a hunt with its reference, before and after shrinking. Without a reference, it changes nothing. */
final class FindingComparison {
    private final Hunt hunt;
    private final Optional<Reference> reference;
    private final TrialRunner runner;

    FindingComparison(Hunt hunt, Optional<Reference> reference, TrialRunner runner) {
        this.hunt = hunt;
        this.reference = reference;
        this.runner = runner;
    }

    /** Returns whether {@link #ofEpisode} has work to do. */
    boolean isNeeded(TrialResult finding) {
        return reference.isPresent() && !finding.newFindings().isEmpty();
    }

    /** Compares the new findings of an unshrunk episode, and saves and returns the result. */
    TrialResult ofEpisode(RunSettings episode, TrialResult finding) throws InterruptedException {
        if (!isNeeded(finding)) {
            return finding;
        }
        TrialResult compared = reference.orElseThrow().compare(episode, finding, runner, hunt::isFollowUpOver);
        return hunt.annotate(compared, compared.findings().describeComparison());
    }

    /** A candidate does not count as a hit if the reference shows the symptom too. It may have shrunk into an old bug. */
    TrialResult ofCandidate(RunSettings candidate, TrialResult result, Symptom symptom) throws InterruptedException {
        return reference.isPresent()
                        && symptom.isShownBy(result)
                        && reference.get().shows(candidate, symptom, runner)
                ? result.asMiss()
                : result;
    }

    /**
     * Compares the shrunk scenario of a finding. Its higher rate can prove a regression that was undecided. It never makes
     * the finding pre-existing: if the reference has its bug, the shrunk scenario is deleted instead.
     */
    TrialResult ofShrunk(RunSettings shrunk, TrialResult finding, ViolationGroup group) throws InterruptedException {
        if (reference.isEmpty()) {
            return finding;
        }
        FindingAttribution result =
                reference.get().compare(shrunk, Symptom.of(group.signature()), runner, hunt::isFollowUpOver);
        if (result.kind() == Kind.PRE_EXISTING) {
            Path file = Path.of(finding.runPath(), Hunt.SHRUNK);
            RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file));
            return hunt.annotate(finding, "the shrunk scenario was discarded, because its finding is " + result);
        }
        Map<Signature, FindingAttribution> all =
                new LinkedHashMap<>(finding.findings().attributions());
        if (result.kind() == Kind.REGRESSION && !finding.findings().is(Kind.REGRESSION, group)) {
            all.put(
                    group.signature(),
                    new FindingAttribution(Kind.REGRESSION, result.evidence() + ", after shrinking"));
        }
        return hunt.annotate(
                finding.withFindings(finding.findings().withComparison(all, 0)), "after shrinking, " + result);
    }
}
