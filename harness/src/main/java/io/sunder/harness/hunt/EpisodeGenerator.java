package io.sunder.harness.hunt;

import io.sunder.harness.fault.CorruptFault;
import io.sunder.harness.fault.DataLossFault;
import io.sunder.harness.fault.DiskErrorFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.KillFault;
import io.sunder.harness.fault.PowerLossFault;
import io.sunder.harness.hunt.EpisodeLoad.Clients;
import io.sunder.harness.hunt.EpisodePlan.PlannedFault;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.Condition;
import io.sunder.harness.nemesis.FaultDraw;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.FaultTemplate;
import io.sunder.harness.nemesis.FaultTemplates;
import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.harness.run.TargetFit;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.trial.UsageException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws and mutates the plans of a hunt, and builds their scenarios. A new plan has one to four short faults, and
 * background faults that last for the whole episode. Thread-safe.
 */
final class EpisodeGenerator {
    static final int MAX_FAULTS = 8;
    static final String DEFAULT_TOPIC = "orders";
    static final Duration LOAD_AFTER_LAST_HEAL = Duration.ofMillis(150);

    /** The faults of a plan at normal pace start before this time. */
    private static final int START_WINDOW_MS = EpisodePlan.MAX_START_MS / 2;

    /** The faults of a plan at normal pace end by this time. */
    private static final int END_MS = EpisodePlan.MAX_END_MS / 2;

    private static final Limits LIMITS = new Limits(
            Duration.ofSeconds(18),
            Optional.empty(),
            Duration.ofSeconds(45),
            10,
            Duration.ofSeconds(1),
            Optional.empty(),
            Limits.DEFAULT_TRACE_MB);

    private final String target;
    private final ClusterSettings cluster;
    private final Limits limits;
    private final List<FaultTemplate> builtIn = new ArrayList<>(FaultTemplates.ALL);
    private final List<CustomFault> customFaults;

    /** Throws {@link UsageException} if a custom fault is invalid, or the target does not support it. */
    EpisodeGenerator(HuntSettings settings) {
        target = settings.target();
        cluster = settings.cluster();
        if (settings.isSimulated()) {
            builtIn.addAll(FaultTemplates.SIMULATED);
        }
        // A simulation follows only its scenario. On processes, the executor ends the episode.
        limits = settings.isSimulated() ? LIMITS.endingAfterLastHeal(LOAD_AFTER_LAST_HEAL) : LIMITS;
        customFaults = settings.faults().stream().map(CustomFault::new).toList();
        EpisodeLoad load = new EpisodeLoad(Clients.TRANSACTIONS, Set.of());
        requireRunnable(new EpisodePlan(load, List.of()), settings);
        for (CustomFault fault : customFaults) {
            fault.validate(planned -> requireRunnable(new EpisodePlan(load, List.of(planned)), settings));
        }
    }

    /** Refuses now what the runtime cannot do. Its episodes would otherwise be skipped as unsupported. */
    private void requireRunnable(EpisodePlan plan, HuntSettings settings) {
        Scenario scenario = scenario(plan, DEFAULT_TOPIC, 1);
        if (settings.isSimulated() || scenario.needsSimulation()) {
            settings.episode(scenario, List.of()).requireRunnable();
        }
    }

    private List<FaultTemplate> templates(EpisodeLoad load) {
        return Stream.concat(builtIn.stream(), customFaults.stream().map(fault -> fault.template(load)))
                .filter(template -> load.provides(template.traffic()))
                .toList();
    }

    private Optional<FaultTemplate> template(PlannedFault fault, EpisodeLoad load) {
        return templates(load).stream()
                .filter(template -> template.name().equals(fault.template()))
                .findFirst();
    }

    private Fault fault(PlannedFault fault, EpisodeLoad load, String topic) {
        FaultDraw draw = new FaultDraw(topic, Clock.system().random(fault.seed(), 0));
        return template(fault, load).orElseThrow().generator().apply(draw);
    }

    EpisodePlan draw(RandomDraws draws) {
        EpisodeLoad load = EpisodeLoad.draw(draws);
        // Some plans take twice as long, so that a fault can hit a node that was restarted.
        int slowdown = draws.happens(0.2) ? 2 : 1;
        List<PlannedFault> faults = new ArrayList<>();
        for (FaultTemplate template : templates(load)) {
            if (draws.happens(template.backgroundPercent() / 100.0)) {
                faults.add(new PlannedFault(
                        0, slowdown * END_MS, template.name(), draws.generator().nextLong()));
            }
        }
        for (int remaining = draws.oneOf(1, 2, 3, 4); remaining > 0; remaining--) {
            faults.add(drawFault(load, slowdown, draws));
        }
        return safePlan(load, faults, draws);
    }

    private PlannedFault drawFault(EpisodeLoad load, int slowdown, RandomDraws draws) {
        RandomGenerator random = draws.generator();
        int startMs = Math.min(random.nextInt(START_WINDOW_MS), random.nextInt(START_WINDOW_MS));
        int durationMs = Math.min(random.nextInt(300, 3_000), END_MS - startMs);
        FaultTemplate template = draws.weighted(templates(load), FaultTemplate::huntWeight);
        return new PlannedFault(slowdown * startMs, slowdown * durationMs, template.name(), random.nextLong());
    }

    /** Shifts, redraws, removes or adds a fault, changes the load, or splices the plan with {@code other}. */
    EpisodePlan mutate(EpisodePlan plan, EpisodePlan other, RandomDraws draws) {
        RandomGenerator random = draws.generator();
        EpisodeLoad load = plan.load();
        List<PlannedFault> faults = new ArrayList<>(plan.faults());
        int index = random.nextInt(faults.size());
        PlannedFault chosen = faults.get(index);
        switch (random.nextInt(7)) {
            case 0 -> {
                int startMs = chosen.startMs() + random.nextInt(-600, 600);
                int durationMs = chosen.durationMs() + random.nextInt(-1_000, 1_000);
                faults.set(index, new PlannedFault(startMs, durationMs, chosen.template(), chosen.seed()));
            }
            case 1 ->
                faults.set(
                        index,
                        new PlannedFault(chosen.startMs(), chosen.durationMs(), chosen.template(), random.nextLong()));
            case 2 -> faults.remove(index);
            case 3 -> load = load.mutate(draws);
            case 4 -> {
                faults.removeIf(fault -> fault.startMs() > chosen.startMs());
                faults.addAll(other.faults()
                        .subList(
                                random.nextInt(other.faults().size()),
                                other.faults().size()));
            }
            default -> faults.add(0, drawFault(load, chosen.startMs() > START_WINDOW_MS ? 2 : 1, draws));
        }
        return faults.isEmpty() ? safePlan(other.load(), other.faults(), draws) : safePlan(load, faults, draws);
    }

    /**
     * Returns a plan of the faults that may be combined, preferring earlier candidates. A fault whose template is
     * unavailable, because it comes from another load or another hunt, is replaced with a new one.
     */
    private EpisodePlan safePlan(EpisodeLoad load, List<PlannedFault> candidates, RandomDraws draws) {
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault candidate : candidates) {
            PlannedFault fault = template(candidate, load).isPresent() ? candidate : drawFault(load, 1, draws);
            if (faults.size() < MAX_FAULTS && faults.stream().noneMatch(other -> conflict(fault, other, load))) {
                faults.add(fault);
            }
        }
        return new EpisodePlan(load, faults);
    }

    /**
     * Rejects duplicates, which result from splicing plans with the same background fault. Also rejects a disk fault
     * with any other broker crash: the controller trusts no replica that crashed, and if none is left, it elects the
     * last leader even if that leader lost data (KIP-966). Every hunt would report that.
     */
    private boolean conflict(PlannedFault a, PlannedFault b, EpisodeLoad load) {
        List<Fault> both = List.of(fault(a, load, DEFAULT_TOPIC), fault(b, load, DEFAULT_TOPIC));
        return (a.startMs() == b.startMs() && a.template().equals(b.template()))
                || (both.stream().allMatch(EpisodeGenerator::crashesBroker)
                        && both.stream().anyMatch(EpisodeGenerator::losesData));
    }

    private static boolean losesData(Fault fault) {
        return fault instanceof DataLossFault
                || fault instanceof CorruptFault
                || (fault instanceof PowerLossFault loss && !loss.nodes().isController());
    }

    private static boolean crashesBroker(Fault fault) {
        return losesData(fault)
                || (fault instanceof KillFault kill && !kill.nodes().isController())
                || (fault instanceof DiskErrorFault error && !error.nodes().isController());
    }

    /**
     * Builds the scenario of a plan, adapted to the target. Its faults wait for the first acknowledgements, so that
     * {@code sunder run} can also run it on a cold cluster.
     *
     * @throws ScenarioException if the target supports none of the faults
     */
    Scenario scenario(EpisodePlan plan, String topic, long seed) {
        List<FaultSpec> faults = new ArrayList<>();
        for (PlannedFault planned : plan.faults()) {
            Anchor start = new Anchor.On(new Condition.Acked(12), Duration.ofMillis(planned.startMs()), LIMITS.time());
            Duration duration = Duration.ofMillis(planned.durationMs());
            faults.add(new FaultSpec(
                    "f" + (faults.size() + 1), start, duration, fault(planned, plan.load(), topic), true));
        }
        List<TopicSpec> topics = List.of(plan.load().topic(topic));
        WorkloadSettings load = plan.load().workload(topic);
        Scenario scenario = new Scenario(
                Hunt.NAME,
                "",
                target,
                cluster,
                topics,
                load,
                limits,
                seed,
                Map.of(),
                faults,
                Optional.empty(),
                ExpectedVerdict.VALID);
        return new TargetFit(scenario).adapted(change -> {});
    }
}
