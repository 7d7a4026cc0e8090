package io.sunder.harness.fault;

import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Settings changed while the cluster runs; the heal restores the old ones. Its witness: the cluster says that it has them.
 *
 * @param topic whose settings are changed; empty if they are brokers'
 * @param brokers whose settings are changed where no topic is named; empty for all brokers at once
 */
public record ConfigFault(Optional<String> topic, Optional<Selector> brokers, Map<String, String> settings)
        implements Fault {
    static final FaultKind KIND = FaultKind.of(
                    "config",
                    "changes settings of a topic or of brokers, then restores them: topic or brokers, set",
                    "{topic: orders, set: {flush.messages: 1}}",
                    ConfigFault::read)
            .notAtRandom("somebody has to say which settings");

    /** Settings of brokers that topics inherit, and that a run is judged by: of these the topics are asked. */
    private static final Set<String> PROMISES = Set.of(
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "log.cleanup.policy",
            "log.retention.ms",
            "log.retention.minutes",
            "log.retention.hours",
            "log.retention.bytes");

    public ConfigFault {
        settings = Map.copyOf(settings);
    }

    public static ConfigFault ofTopic(String topic, Map<String, String> settings) {
        return new ConfigFault(Optional.of(topic), Optional.empty(), settings);
    }

    /** Of brokers, or of all at once where none are named. */
    public static ConfigFault ofBrokers(Optional<Selector> brokers, Map<String, String> settings) {
        return new ConfigFault(Optional.empty(), brokers, settings);
    }

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("topic", "brokers", "set");
        YamlValue set = entries.required("set");
        if (entries.has("topic") == entries.has("brokers")) {
            throw value.error("one of the keys 'topic' and 'brokers' was expected: whose settings");
        }
        if (set.map().isEmpty()) {
            throw set.error("at least one setting was expected, as in {flush.messages: 1}");
        }
        return entries.has("topic")
                ? ofTopic(names.topic(entries.required("topic")), set.strings())
                : ofBrokers(entries.required("brokers"), set, names);
    }

    private static Fault ofBrokers(YamlValue brokers, YamlValue set, ClusterNames names) {
        set.map().forEach((name, value) -> {
            if (PROMISES.contains(name)) {
                throw value.error("topics inherit " + name
                        + " from brokers, and a run is judged by it: set it for a topic instead");
            }
        });
        boolean all = !brokers.isList() && brokers.text().equals("all");
        return ofBrokers(
                all ? Optional.empty() : Optional.of(names.brokers(brokers, "have settings that can be changed")),
                set.strings());
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        topic.ifPresentOrElse(
                name -> value.put("topic", name),
                () -> value.put("brokers", brokers.map(Selector::yaml).orElse("all")));
        value.put("set", new TreeMap<>(settings));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new ConfigFault(topic, brokers.map(replacement), settings);
    }

    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    @Override
    public Fault withoutSecrets() {
        return topic.isPresent() ? this : ofBrokers(brokers, SecretSettings.masked(settings));
    }

    @Override
    public Set<ApiKeys> apis() {
        return Set.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<SettingsOwner> owners = topic.<List<SettingsOwner>>map(name -> List.of(new SettingsOwner.Topic(name)))
                .or(() -> brokers.map(some -> some.ids().stream()
                        .<SettingsOwner>map(SettingsOwner.Broker::new)
                        .toList()))
                .orElse(List.of(new SettingsOwner.AllBrokers()));
        return Optional.of(new Changing(context, owners, settings));
    }

    private static final class Changing implements Injection {
        private final List<SettingsChange> changes = new ArrayList<>();
        private final List<FaultContext.Lock> locks = new ArrayList<>();
        private final Map<String, String> shown;
        private boolean inForce;

        Changing(FaultContext context, List<SettingsOwner> owners, Map<String, String> settings) {
            for (SettingsOwner owner : owners) {
                changes.add(new SettingsChange(context.administrator(), owner, settings));
                settings.keySet().stream().sorted().forEach(name -> locks.add(context.lock(name + " of " + owner)));
            }
            this.shown = new TreeMap<>(SecretSettings.masked(settings));
        }

        @Override
        public List<String> targets() {
            return changes.stream().map(change -> change.owner().toString()).toList();
        }

        @Override
        public FaultEffects does() {
            return FaultEffects.NONE;
        }

        @Override
        public void begin() {
            locks.forEach(FaultContext.Lock::take);
            changes.forEach(SettingsChange::make);
        }

        @Override
        public Optional<String> witness() {
            inForce = inForce || changes.stream().allMatch(SettingsChange::isInForce);
            return inForce
                    ? Optional.of(targets().stream()
                            .map(owner -> owner + " told that it had " + shown)
                            .collect(Collectors.joining("; ")))
                    : Optional.empty();
        }

        @Override
        public void heal() {
            Injection.healEach(changes, SettingsChange::undo);
            // Not before all is restored: the next fault would take what is left of this one for what was there before.
            locks.forEach(FaultContext.Lock::release);
        }
    }
}
