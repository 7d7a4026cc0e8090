package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.fault.admin.SettingsChange;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.Collections;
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
 * Changes dynamic configuration until the heal restores it. The witness is the cluster reporting the new values.
 *
 * @param topic the topic to reconfigure; empty to reconfigure brokers
 * @param brokers the brokers to reconfigure; if both are empty, the cluster-wide default is changed
 */
public record ConfigFault(Optional<String> topic, Optional<Selector> brokers, Map<String, String> settings)
        implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "config",
                    "changes settings of a topic or of brokers, then restores them: topic or brokers, set",
                    "{topic: orders, set: {flush.messages: 1}}",
                    MappingSyntax.of(
                                    key("topic", ScalarSyntax.TEXT, "The topic to reconfigure."),
                                    key(
                                            "brokers",
                                            ChoiceSyntax.keywordOr(List.of("all"), NameSyntax.NODES),
                                            "The brokers to reconfigure."),
                                    key("set", DictionarySyntax.of(ScalarSyntax.TEXT), "The new settings.")
                                            .required())
                            .exactlyOne("topic", "brokers"),
                    ConfigFault::read)
            .worded("{targets} {gets|get} {set}", "the settings of {targets} are restored")
            .excludedFromRandom("the settings must be specified");

    /** Broker settings that topics inherit and that determine the contract. The contract is read from the topics. */
    public static final Set<String> CONTRACT_SETTINGS = Set.of(
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "log.cleanup.policy",
            "log.cleaner.delete.retention.ms",
            "log.cleaner.min.compaction.lag.ms",
            "log.retention.ms",
            "log.retention.minutes",
            "log.retention.hours",
            "log.retention.bytes");

    /** Topic settings that can allow the loss of records. The history has no contract for an internal topic. */
    private static final Set<String> DURABILITY_SETTINGS =
            Set.of("min.insync.replicas", "unclean.leader.election.enable", "cleanup.policy");

    private static final Set<String> SEGMENT_SIZES = Set.of("segment.bytes", "internal.segment.bytes");

    public ConfigFault {
        settings = Map.copyOf(settings);
    }

    public static ConfigFault ofTopic(String topic, Map<String, String> settings) {
        return new ConfigFault(Optional.of(topic), Optional.empty(), settings);
    }

    /** Returns a fault that reconfigures the given brokers, or the cluster-wide default if there are none. */
    public static ConfigFault ofBrokers(Optional<Selector> brokers, Map<String, String> settings) {
        return new ConfigFault(Optional.empty(), brokers, settings);
    }

    private static Fault read(Entries entries, ClusterNames names) {
        YamlValue set = entries.required("set");
        if (set.map().isEmpty()) {
            throw set.error("at least one setting was expected, as in {flush.messages: 1}");
        }
        return entries.has("topic")
                ? ofTopic(entries.required("topic"), set, names)
                : ofBrokers(entries.required("brokers"), set, names);
    }

    private static Fault ofTopic(YamlValue topic, YamlValue set, ClusterNames names) {
        set.map().forEach((name, value) -> {
            if (names.isInternal(topic.text() + "-0") && DURABILITY_SETTINGS.contains(name)) {
                throw value.error(name + " cannot be changed for an internal topic: the checks of commits and"
                        + " transactions would report the losses that it allows");
            }
        });
        return ofTopic(names.observedTopic(topic), set.strings());
    }

    private static Fault ofBrokers(YamlValue brokers, YamlValue set, ClusterNames names) {
        set.map().forEach((name, value) -> {
            if (CONTRACT_SETTINGS.contains(name)) {
                throw value.error("topics inherit " + name
                        + " from brokers, and it determines the contract: set it for a topic instead");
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
        Object owner =
                topic.isPresent() ? topic.get() : brokers.map(Selector::yaml).orElse("all");
        return YamlMapping.of(topic.isPresent() ? "topic" : "brokers", owner, "set", new TreeMap<>(settings));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new ConfigFault(topic, brokers.map(replacement), settings);
    }

    @Override
    public Fault withoutSecrets() {
        return new ConfigFault(topic, brokers, SecretSettings.masked(settings));
    }

    @Override
    public Declaration declaration() {
        return new Declaration(
                List.of(new Requirement.Api(ApiKeys.INCREMENTAL_ALTER_CONFIGS)),
                PossibleEffects.of(Effect.SEGMENT_RESIZE).with(new PossibleEffects.Settings(topic, settings)),
                Privilege.ofSettings("", settings));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        List<SettingsOwner> owners = topic.<List<SettingsOwner>>map(name -> List.of(new SettingsOwner.Topic(name)))
                .or(() -> brokers.map(some -> some.ids().stream()
                        .<SettingsOwner>map(SettingsOwner.Broker::new)
                        .toList()))
                .orElse(List.of(new SettingsOwner.AllBrokers()));
        return Optional.of(new ConfigInjection(context, owners));
    }

    private List<String> resizedTopics() {
        return Collections.disjoint(settings.keySet(), SEGMENT_SIZES)
                ? List.of()
                : topic.stream().toList();
    }

    private final class ConfigInjection extends AdminInjection {
        ConfigInjection(FaultContext context, List<SettingsOwner> owners) {
            super(context, owners.stream().map(Object::toString).toList(), Effect.SEGMENT_RESIZE.on(resizedTopics()));
            owners.forEach(owner -> changes.add(new SettingsChange(administrator, owner, settings)));
        }

        @Override
        public void start() {
            for (String owner : targets()) {
                settings.keySet().stream().sorted().forEach(name -> lock(name + " of " + owner));
            }
            changes.forEach(SettingsChange::apply);
        }

        @Override
        public Optional<String> witness() {
            if (proof.isEmpty() && changes.stream().allMatch(SettingsChange::isApplied)) {
                Map<String, String> masked = new TreeMap<>(SecretSettings.masked(settings));
                proof = Optional.of(targets().stream()
                        .map(owner -> owner + " reported the settings " + masked)
                        .collect(Collectors.joining("; ")));
            }
            return proof;
        }
    }
}
