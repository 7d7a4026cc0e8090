package io.sunder.extension.application.crash;

import io.sunder.extension.application.crash.SweepSchedule.Phase;
import io.sunder.extension.application.crash.SweepSchedule.Situation;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.deployment.CrashPointLog.Occurrence;
import io.sunder.extension.application.fault.CrashFault;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.InstanceNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Plans the runs that add one crash to a saved run. */
record CrashRuns(SavedRun run, PointSequence sequence, Path store) {
    /** A fault begins this long before its point. Earlier points, and those as close to the end, cannot be tried. */
    static final Duration LEAD = Duration.ofMillis(1);

    private static final String FAULT = "added-crash";
    private static final Duration DOWNTIME = Duration.ofSeconds(1);

    /** Returns whether a new run repeats the saved one up to its crash, so that it has the same points. */
    boolean isExact() {
        return run.runtime().replaysExactly();
    }

    CrashRuns forConfirmation() {
        return new CrashRuns(run.on(Runtimes.byDefault()), sequence, store);
    }

    /** Returns whether a crash can be placed at a point. Outside a simulation, a link must see its effect. */
    boolean canTry(CrashPoint point) {
        return isExact() || point.effect().kind() != ProgramEffect.Kind.LOCAL;
    }

    Scenario scenario(CrashPoint point) {
        SweepSchedule schedule = new SweepSchedule(run.scenario(false));
        return schedule.withCrash(point, crash(point, schedule));
    }

    /** A real run has its own timing and its own batches, so each phase needs another way to find the point again. */
    private FaultSpec crash(CrashPoint point, SweepSchedule schedule) {
        Duration time = Duration.ofMillis(point.millis()).minus(LEAD);
        Optional<Occurrence> occurrence = Optional.of(sequence.occurrence(point));
        Situation situation = schedule.situationOf(point);
        Phase phase = situation.phase();
        if (isExact()) {
            return crash(point, time, occurrence, Optional.empty());
        } else if (phase == Phase.SLOW_SENDS) {
            return crash(point, schedule.earlyIn(situation), Optional.empty(), Optional.empty());
        } else if (phase == Phase.STEADY && sequence.hasRegularPlace(point) && seesAllEffectsOf(point.instance())) {
            return crash(point, time, Optional.empty(), Optional.of(point.place()));
        }
        return crash(point, Duration.ZERO, occurrence, Optional.empty());
    }

    /** A place counts from the effects before it. One from a simulation may depend on files, which no link sees. */
    private boolean seesAllEffectsOf(int instance) {
        return sequence.ofInstance(instance).stream().allMatch(this::canTry);
    }

    private static FaultSpec crash(CrashPoint point, Duration at, Optional<Occurrence> nth, Optional<String> place) {
        InstanceSelector instance = new InstanceSelector(InstanceNames.id(point.instance()));
        return new FaultSpec(FAULT, at, DOWNTIME, new CrashFault(instance, point.describe(), nth, place));
    }

    PlannedRun plan(CrashPoint point) {
        return new PlannedRun(key(point), run.plan(scenario(point), store).settings()).withFollowUp(FollowUp.NONE);
    }

    RunKey key(CrashPoint point) {
        return new RunKey(run.runtime().name(), point.number());
    }
}
