package io.sunder.extension.hunt;

import io.sunder.extension.hunt.EpisodePlan.PlannedFault;
import io.sunder.extension.hunt.template.EpisodeDraw;
import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --fault}: YAML as in a scenario, in which {@code <a|b>} is a random choice, {@code $A},
 * {@code $B} and {@code $C} are the brokers in a random order, {@code $P} is a partition and {@code $T} its topic.
 */
record CustomFault(String pattern) {
    /** The weight among the fault templates. With this value, about one episode in four contains the fault. */
    private static final int WEIGHT = 18;

    /** Enough expansions to find an error in any one choice. */
    private static final int VALIDATION_SAMPLES = 50;

    private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");

    /**
     * Returns the template. Its generator throws {@link ScenarioException} if the fault is invalid in this episode.
     *
     * @param names returns the nodes and partitions of the episode for the name of its topic
     */
    FaultTemplate template(Function<String, ClusterNames> names) {
        return FaultTemplate.hunt(name(), WEIGHT, EpisodeProperty.ANY, draw -> parse(draw, names.apply(draw.topic())));
    }

    /** The pattern may contain secrets, so the name has only its hash. */
    String name() {
        return "custom-" + Integer.toHexString(pattern.hashCode());
    }

    /** Passes samples of the fault to {@code build}, and reports its {@link ScenarioException} as a usage error. */
    void validate(Consumer<PlannedFault> build) {
        for (int seed = 0; seed < VALIDATION_SAMPLES; seed++) {
            try {
                build.accept(new PlannedFault(0, 1_000, name(), seed));
            } catch (ScenarioException e) {
                throw new UsageException("--fault '" + pattern + "': " + e.getMessage());
            }
        }
    }

    private Fault parse(EpisodeDraw draw, ClusterNames names) {
        List<Integer> brokers = draw.elementOf(EpisodeDraw.BROKER_ORDERS);
        String text = CHOICE.matcher(pattern)
                .replaceAll(choice ->
                        Matcher.quoteReplacement(draw.oneOf(choice.group(1).split("\\|", -1))))
                .replace("$A", brokers.get(0).toString())
                .replace("$B", brokers.get(1).toString())
                .replace("$C", brokers.get(2).toString())
                .replace("$P", draw.partition)
                .replace("$T", draw.topic());
        FaultSpec spec = ScheduleReader.readOne("", "{" + text + "}", names);
        if (!spec.lastsToTheEnd()) {
            throw new ScenarioException(text, 0, 0, "remove the duration; the hunt chooses it");
        }
        return spec.fault();
    }
}
