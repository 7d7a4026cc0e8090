package io.sunder.harness.search.crash;

import io.sunder.harness.application.CrashPoint;
import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.node.CrashFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.link.trace.TraceRecorder;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.trial.SavedRun;
import io.sunder.harness.search.trial.Trial;
import io.sunder.harness.search.trial.TrialKey;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the trials that add one crash to a saved run.
 *
 * @param builds identifies the code for which their results hold, as far as that is known
 */
record CrashTrials(SavedRun run, Path store, String builds) {
    /** A fault begins this long before its point. Earlier points, and those as close to the end, cannot be tried. */
    static final Duration LEAD = Duration.ofMillis(1);

    private static final String FAULT = "added-crash";
    private static final Duration DOWNTIME = Duration.ofSeconds(1);

    /** Returns whether a trial repeats the run up to its crash, so that a point is found by its number. */
    boolean isExact() {
        return run.runtime().replaysExactly();
    }

    CrashTrials forConfirmation() {
        return new CrashTrials(run.on(Runtimes.byDefault()), store, builds);
    }

    /** Returns whether a crash can be placed at a point. Outside a simulation, that takes a request that triggers see. */
    boolean canTry(CrashPoint point) {
        return isExact() || TraceRecorder.recordedApis().contains(point.effect());
    }

    /** The crash may pre-empt a fault of the scenario on the same instance, so those become optional. */
    Scenario scenario(CrashPoint point) {
        Scenario base = run.scenario(false);
        List<FaultSpec> faults = new ArrayList<>();
        for (FaultSpec spec : base.faults()) {
            faults.add(spec.withOptional(spec.optional()
                    || spec.withInstancesOfEvent().selectors().stream().anyMatch(Selector::isInstance)));
        }
        int id = InstanceNames.id(point.instance());
        if (isExact()) {
            Duration at = Duration.ofMillis(point.millis()).minus(LEAD);
            faults.add(new FaultSpec(FAULT, at, DOWNTIME, new CrashFault(new InstanceSelector(id), point.number())));
        } else {
            Role role = point.after() ? Role.RECEIVER : Role.SENDER;
            EventFilter message =
                    point.after() ? EventFilter.response(point.effect(), "") : EventFilter.request(point.effect());
            var event =
                    new EventCondition(message.with(role, id), point.occurrence(), Optional.empty(), Optional.empty());
            faults.add(new FaultSpec(
                    FAULT,
                    new Anchor.On(event, Duration.ZERO, base.limits().time()),
                    DOWNTIME,
                    new KillFault(new EventSelector(role))));
        }
        return base.withFaults(faults);
    }

    Trial trial(CrashPoint point) {
        return new Trial(key(point), run.trial(scenario(point), store).settings()).withFollowUp(FollowUp.NONE);
    }

    TrialKey key(CrashPoint point) {
        return new TrialKey(run.runtime().name() + builds, point.number());
    }
}
