package io.sunder.harness.run.plan;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the user has chosen for starting a cluster. Each command has its own defaults for the rest.
 *
 * <p>An image of the nodes says what to test. It implies containers, and any other runtime is refused with a {@link
 * ScenarioException}, since it would test other jars.
 *
 * @param images by {@code kafka}, {@code target-broker} or {@code toxiproxy}
 */
public record RuntimeChoice(
        Optional<ClusterRuntime> runtime,
        Optional<LinkEngine> engine,
        Map<String, String> images,
        Optional<Duration> readyTimeout) {
    /** Leaves everything to the defaults. */
    public static final RuntimeChoice NONE =
            new RuntimeChoice(Optional.empty(), Optional.empty(), Map.of(), Optional.empty());

    public RuntimeChoice {
        images = Map.copyOf(images);
        if (ImageSettings.of(images, Map.of(), Map.of()).namesNodes()) {
            runtime = runtime.or(() -> Optional.of(Runtimes.forImages()));
            if (!runtime.orElseThrow().mayUseImages()) {
                throw new ScenarioException(
                        "the runtime " + runtime.orElseThrow().name(),
                        "would not test the images " + new TreeMap<>(images)
                                + "; omit one of them. To say only where this machine gets an image, use a variable such as SUNDER_IMAGE_KAFKA");
            }
        }
    }

    /** Returns this choice with the images of a scenario, except those that it names itself. */
    public RuntimeChoice withImagesOf(Scenario scenario) {
        Map<String, String> all = new HashMap<>(scenario.cluster().images());
        all.putAll(images);
        return new RuntimeChoice(runtime, engine, all, readyTimeout);
    }

    /** Returns this choice with a runtime. */
    public RuntimeChoice on(ClusterRuntime chosen) {
        return new RuntimeChoice(Optional.of(chosen), engine, images, readyTimeout);
    }

    /** Returns the chosen runtime, or else the default. */
    public ClusterRuntime orDefault() {
        return runtime.orElseGet(Runtimes::byDefault);
    }

    /**
     * Returns the settings of a run. Images that were not chosen come from the scenario, or else from the environment.
     *
     * @throws IllegalArgumentException if an image is invalid
     */
    public RunSettings settings(Scenario scenario, Path store, Duration defaultReadyTimeout) {
        return new RunSettings(
                scenario,
                store,
                engine.orElseGet(LinkEngine.Auto::new),
                readyTimeout.orElse(defaultReadyTimeout),
                withImagesOf(scenario).runtime.orElseGet(() -> Runtimes.byDefault(scenario)),
                ImageSettings.of(images, scenario.cluster().images(), System.getenv()));
    }
}
