package io.sunder.harness.campaign.runs;

import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.Seal.SecretDigest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything on which the results of a job depend, apart from the seeds of its runs. A job resumes, and shards are
 * merged, only if their identities have no {@link #differencesFrom differences}. It is saved with the results, so it
 * contains no secret.
 *
 * @param target the system under test, as {@code --target} accepts it
 * @param build the checksum of the {@link TestedBuild}
 * @param runtime the name of the runtime
 * @param engine the kind of the link engine; its path or address may differ between machines
 * @param images the images that were named, if the runtime uses any
 * @param settings the masked {@linkplain ScenarioWriter#settings settings of the scenario} with all overrides, and the
 *     job's own options by their names
 * @param secrets the digests of the settings that contain a secret
 */
public record JobIdentity(
        String target,
        String build,
        String runtime,
        String engine,
        ImageSettings images,
        Map<String, String> settings,
        Map<String, SecretDigest> secrets) {
    /** A message only names a setting whose value is longer. */
    private static final int MAX_SHOWN_LENGTH = 100;

    public JobIdentity {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        secrets = Collections.unmodifiableMap(new TreeMap<>(secrets));
    }

    /** Returns the identity of a job whose runs differ from this one only in their seeds. */
    public static JobIdentity of(RunSettings run) {
        Scenario scenario = run.scenario();
        Map<String, String> masked = ScenarioWriter.settings(ScenarioSecrets.masked(scenario));
        Map<String, SecretDigest> secrets = new TreeMap<>();
        ScenarioWriter.settings(scenario).forEach((name, value) -> {
            if (!value.equals(masked.get(name))) {
                Seal.ofThisUser().digest(value).ifPresent(digest -> secrets.put(name, digest));
            }
        });
        return new JobIdentity(
                scenario.target().toString(),
                TestedBuild.of(scenario).checksum(),
                run.runtime().name(),
                run.engine().getClass().getSimpleName(),
                run.runtime().mayUseImages() ? run.images() : ImageSettings.none(),
                masked,
                secrets);
    }

    /** Returns a copy with the value of one of the job's own options, such as {@code --times}. It may be secret. */
    public JobIdentity with(String option, String value) {
        Map<String, String> moreSettings = new TreeMap<>(settings);
        Map<String, SecretDigest> moreSecrets = new TreeMap<>(secrets);
        String masked = SecretSettings.masked(value);
        moreSettings.put(option, masked);
        if (!masked.equals(value)) {
            Seal.ofThisUser().digest(value).ifPresent(digest -> moreSecrets.put(option, digest));
        }
        return new JobIdentity(target, build, runtime, engine, images, moreSettings, moreSecrets);
    }

    /** Returns a copy with the node properties as its only settings, for a job that generates all others. */
    public JobIdentity withOnlyProperties() {
        Map<String, String> properties = new TreeMap<>(settings);
        properties.keySet().removeIf(name -> !name.startsWith("properties."));
        return new JobIdentity(target, build, runtime, engine, images, properties, secrets);
    }

    /** Returns a copy that stands for the same job on any build of its programs. */
    public JobIdentity onAnyBuild() {
        return new JobIdentity(target, "", runtime, engine, images, settings, secrets);
    }

    /** Returns whether the job runs on a runtime. */
    public boolean isOn(ClusterRuntime other) {
        return runtime.equals(other.name());
    }

    /** Returns a hash of everything but the secrets. It is the same on every machine. */
    public String hash() {
        return UUID.nameUUIDFromBytes(JsonMapper.shared().writeValueAsBytes(parts()))
                .toString();
    }

    /** Returns one phrase for each difference, such as {@code brokers was 3 and is now 5}; empty if there is none. */
    public List<String> differencesFrom(JobIdentity earlier) {
        Map<String, String> then = earlier.parts();
        Map<String, String> now = parts();
        Set<String> names = new LinkedHashSet<>(then.keySet());
        names.addAll(now.keySet());
        List<String> differences = new ArrayList<>();
        for (String name : names) {
            if (!Objects.equals(then.get(name), now.get(name))) {
                differences.add(change(name, then.getOrDefault(name, "not set"), now.getOrDefault(name, "not set")));
            } else if (secrets.containsKey(name)
                    && earlier.secrets.containsKey(name)
                    && secrets.get(name).differsFrom(earlier.secrets.get(name))) {
                differences.add("a secret in " + name + " changed");
            }
        }
        return differences;
    }

    private static String change(String name, String then, String now) {
        return Math.max(then.length(), now.length()) > MAX_SHOWN_LENGTH
                ? name + " changed"
                : name + " was " + then + " and is now " + now;
    }

    /** Describes everything but the target in one line, for display only. */
    public String describe() {
        Map<String, String> shown = parts();
        shown.remove("target");
        return shown.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private Map<String, String> parts() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("target", target);
        parts.put("build", build);
        parts.put("runtime", runtime);
        parts.put("link engine", engine);
        images.kafka().ifPresent(image -> parts.put("image of kafka", image));
        images.targetBroker().ifPresent(image -> parts.put("image of target-broker", image));
        images.toxiproxy().ifPresent(image -> parts.put("image of toxiproxy", image));
        parts.putAll(settings);
        return parts;
    }
}
