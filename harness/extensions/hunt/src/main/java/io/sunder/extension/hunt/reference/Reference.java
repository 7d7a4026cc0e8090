package io.sunder.extension.hunt.reference;

import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.campaign.triage.TriagedJob;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runtime.process.InstrumentedJar;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.Software;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A build with which the findings of another are compared. Immutable. */
public final class Reference implements ReferenceBuild {

    private final Target target;
    private final Path cacheDirectory;

    /**
     * Creates a reference from a target, as {@code --target} accepts it.
     *
     * @throws UsageException if the target is invalid, or is an existing cluster
     */
    public Reference(String target) {
        this(target, ReferenceCache.directory());
    }

    /** Like {@link #Reference(String)}, with the directory for what is kept from one job to the next. */
    public Reference(String target, Path cacheDirectory) {
        this.target = UsageException.wrapInvalid(() -> Target.parse(target));
        this.cacheDirectory = cacheDirectory;
        if (this.target.existingCluster().isPresent()) {
            throw new UsageException(
                    "Sunder must be able to start the reference, but " + target + " is an existing cluster");
        }
    }

    public Target target() {
        return target;
    }

    @Override
    public JobIdentity addTo(JobIdentity job) {
        return job.with("--reference", targetAndBuild());
    }

    private String targetAndBuild() {
        return target + " " + TestedBuild.of(target).checksum();
    }

    @Override
    public void requireOtherThan(RunSettings tested) {
        Target program = tested.scenario().target();
        boolean sameProgram = program.toString().equals(target.toString())
                || (program.build().isPresent() && program.build().equals(target.build()));
        RunSettings other = settings(tested);
        boolean sameImage = !tested.runtime().mayUseImages() || tested.images().equals(other.images());
        if (sameProgram
                && sameImage
                && tested.scenario()
                        .cluster()
                        .properties()
                        .equals(other.scenario().cluster().properties())) {
            throw new UsageException(
                    target + " is both the reference and the build under test, so no finding could be a"
                            + " regression; name your build with --target, or omit --reference");
        }
    }

    @Override
    public Session compare(TriagedJob job, ResultFile journal, ParallelRunner runner, ResultListener listener) {
        return new ReferenceComparison(this, job, journal, runner, listener);
    }

    /** Returns the settings of a run with this reference in place of the build under test, and without coverage. */
    RunSettings settings(RunSettings tested) {
        RunSettings other = tested.withUnmodifiedTarget(target.toString());
        // The reference may lack settings that the build has.
        return other.withScenario(other.scenario()
                        .document()
                        .adding(UncheckedSettings.KEY, UncheckedSettings.ALL.patterns())
                        .compile())
                .withJvmOptions(tested.jvmOptions().stream()
                        .filter(option -> !option.equals(InstrumentedJar.OPTION))
                        .toList());
    }

    @Override
    public boolean shows(RunSettings tested, Symptom symptom, ParallelRunner runner) throws InterruptedException {
        return obstacle(tested).isEmpty()
                && runner.sample(PlannedRun.of(settings(tested)).withFollowUp(FollowUp.REPORT))
                        .map(RunSummary::deleteRun)
                        .filter(symptom::isShownBy)
                        .isPresent();
    }

    /** Returns whether violations have the cause of a recognized bug that the reference's release has. */
    boolean hasBugOf(ViolationGroup group, RunSummary result) {
        Software release = new Software(target.family(), target.expectedVersion(), Optional.empty());
        Optional<Provenance> tested = result.provenance().map(run -> run.withBroker(release));
        return Baseline.kafka()
                .classify(List.of(group), result.key().testedScenario(), tested)
                .get(0)
                .isKnown();
    }

    /** An upgrade to a build that is not a release would bring its bugs into the runs of the reference. */
    Optional<String> obstacle(RunSettings tested) {
        String build = tested.scenario().target().toString();
        return tested.scenario().faultSupport().additionalTargets().stream()
                .filter(other -> !other.toString().equals(target.toString()))
                .filter(other ->
                        other.toString().equals(build) || !Target.isReleased(other.toString()) || !other.isIdentified())
                .findFirst()
                .map(other -> "it switches nodes to " + other);
    }

    /** Identifies what the reference runs for a scenario, whatever the seed. */
    String fingerprint(RunSettings tested) {
        return JobIdentity.of(settings(tested)).hash();
    }

    /** Returns whether the runs of a scenario may count in a later job, because no program can change unnoticed. */
    boolean isIdentified(RunSettings tested) {
        return TestedBuild.of(settings(tested).scenario()).unidentified().isEmpty();
    }

    /** Returns the file of the {@link ReferenceCache} for a kind of job, such as one shard of a hunt. */
    Path cacheFile(String job) {
        return cacheDirectory.resolve(hash(targetAndBuild() + job) + ".json");
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public String toString() {
        return target.toString();
    }
}
