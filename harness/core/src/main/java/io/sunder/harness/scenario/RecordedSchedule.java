package io.sunder.harness.scenario;

import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code schedule.yaml} of a run: the fully resolved scenario and a record of its execution.
 *
 * @param concrete the scenario with the actual injection times, node ids and durations
 * @param planned the scenario with the same faults as they were planned, with triggers and roles
 * @param run the run's settings outside the scenario
 */
public record RecordedSchedule(Scenario concrete, Scenario planned, Map<String, String> run) {
    /** The version of the run directory, which {@code run} names. It also stands for the files without their own. */
    public static final StoredFormat FORMAT = new StoredFormat("sunder-run", 1);

    /** The key under which a scenario with steps keeps its planned {@code faults} and limits. */
    public static final String STEPS = "planned-steps";

    /** The key under which the names that a limit uses have the ids of their nodes. The concrete form reads it. */
    public static final String BOUND_NODES = "bound-nodes";

    public RecordedSchedule {
        run = Map.copyOf(run);
    }

    /**
     * Parses a recorded schedule.
     *
     * @param source the file name for error messages
     * @throws ScenarioException if the text is invalid
     */
    public static RecordedSchedule read(String source, String text) {
        return read(source, text, Overrides.NONE);
    }

    /** Like {@link #read(String, String)}, with overrides such as the secrets that the file omits. */
    public static RecordedSchedule read(String source, String text, Overrides overrides) {
        YamlValue root = overrides
                .applyTo(ScenarioDocument.parse(source, text), _ -> true)
                .root();
        YamlValue run = root.map().get("run");
        if (run == null) {
            throw root.error("the key 'run' is missing: this is not a recorded schedule that can be replayed");
        }
        try {
            FORMAT.require(source, run.strings().getOrDefault(StoredFormat.FIELD, FORMAT.toString()));
        } catch (IllegalArgumentException e) {
            throw run.error(String.valueOf(e.getMessage()));
        }
        return new RecordedSchedule(
                ScenarioFile.scenario(root, false, Optional.empty()),
                ScenarioFile.scenario(root, true, Optional.empty()),
                run.strings());
    }

    /** Returns the ids of the faults that only a simulation can inject. */
    public List<String> simulationOnlyFaults() {
        return planned.faults().stream()
                .filter(spec -> spec.fault().kind().needsSimulation())
                .map(FaultSpec::id)
                .toList();
    }

    /** Returns a copy without some faults. A fault that was planned to wait for one of them gets its recorded time. */
    public RecordedSchedule without(Collection<String> faultIds) {
        if (faultIds.isEmpty()) {
            return this;
        }
        Map<String, FaultSpec> recorded =
                concrete.faults().stream().collect(Collectors.toMap(FaultSpec::id, fault -> fault));
        List<FaultSpec> remaining = planned.faults().stream()
                .filter(fault -> !faultIds.contains(fault.id()))
                .map(fault -> fault.awaitedFault().filter(faultIds::contains).isPresent()
                                && recorded.getOrDefault(fault.id(), fault).anchor() instanceof Anchor.At at
                        ? fault.withAnchor(fault.anchor().withoutAwaitedFault(at.time()))
                        : fault)
                .toList();
        return new RecordedSchedule(
                concrete.document()
                        .withFaults(concrete.faults().stream()
                                .filter(fault -> !faultIds.contains(fault.id()))
                                .toList())
                        .compile(),
                planned.document().withFaults(remaining).compile(),
                run);
    }
}
