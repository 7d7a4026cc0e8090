package io.sunder.harness.run.phase;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.Limits;
import java.time.Duration;
import java.util.Optional;

/** Ends the workload as the scenario specifies: at its time limit, or earlier after its last fault has been healed. */
public class ScheduleEnd implements RunListener {
    private final Scenario scenario;
    private Optional<LiveRun> live = Optional.empty();
    private boolean over;

    public ScheduleEnd(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void started(LiveRun run) {
        live = Optional.of(run);
    }

    @Override
    public boolean isOver(Duration elapsed) {
        LiveRun run = live.orElseThrow();
        Optional<Duration> lastHeal = run.scenario().schedule().entries().isEmpty()
                ? Optional.empty()
                : run.nemesis().lastHeal();
        over = isOver(scenario.limits(), elapsed, lastHeal, run.progress().acknowledged());
        return over;
    }

    @Override
    public Duration length(Duration limit, Duration elapsed) {
        return over && scenario.schedule().hasSteps() && elapsed.compareTo(limit) < 0 ? elapsed : limit;
    }

    /**
     * Returns whether the workload is over. It does not end early before it has the acknowledgements that a verdict
     * needs.
     *
     * @param lastHeal when the last fault was healed; empty while a fault is pending or active
     */
    static boolean isOver(Limits limits, Duration elapsed, Optional<Duration> lastHeal, long acknowledged) {
        Duration end = lastHeal.filter(healed -> acknowledged >= limits.minAcknowledged())
                .flatMap(healed -> limits.afterLastHeal().map(healed::plus))
                .orElse(limits.time());
        return elapsed.compareTo(end) >= 0 || elapsed.compareTo(limits.time()) >= 0;
    }
}
