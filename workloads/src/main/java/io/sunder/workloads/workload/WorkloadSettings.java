package io.sunder.workloads.workload;

import io.sunder.histories.history.ClientTrait;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.EffectiveContract;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.client.MemberIdentity;
import io.sunder.workloads.client.Payloads;
import io.sunder.workloads.client.RunNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/**
 * A workload and the values of its settings. Create instances with {@link #of} and {@link #with}.
 *
 * @param kind the workload
 * @param values the values that differ from their defaults, each of its setting's type, and any
 *     {@linkplain #hasWrittenRate written rate}
 */
public record WorkloadSettings(Workload kind, Map<Setting<?>, Object> values) {
    /** About 100 MB, or two minutes of 3,000 sends per second. Later sends are not dropped: they become late. */
    private static final int MAX_SCHEDULED_SENDS = 400_000;

    private static final int MAX_UNTHROTTLED_SENDS = 10_000;

    /** Each run draws its own, so it has no key in a scenario. */
    private static final Setting<RunNames> NAMES =
            new Setting<>("names", RunNames.PLAIN, "", _ -> RunNames.PLAIN, _ -> Optional.empty());

    public WorkloadSettings {
        values = Map.copyOf(values);
    }

    /** Returns a workload's default settings. */
    public static WorkloadSettings of(Workload workload) {
        return new WorkloadSettings(workload, Map.of());
    }

    /** Returns the settings that count the kinds of clients which a client group can have. */
    public static List<Setting<Integer>> clientKinds() {
        return List.of(Workload.PRODUCERS, Workload.CONSUMERS, Workload.END_OFFSET_READERS, TxnWorkload.TRANSACTORS);
    }

    /** Returns whether the workload has a setting. */
    public boolean has(Setting<?> setting) {
        return kind.settings().contains(setting);
    }

    /** Returns the value of a setting, or its default if it is unset or the workload does not have it. */
    @SuppressWarnings("unchecked")
    public <T> T get(Setting<T> setting) {
        return (T) values.getOrDefault(setting, defaultOf(setting));
    }

    private Object defaultOf(Setting<?> setting) {
        return kind.defaults().getOrDefault(setting, setting.defaultValue());
    }

    /** Returns the application under test, if the workload is {@code application}. */
    public Optional<Application> application() {
        return get(ApplicationWorkload.APPLICATION);
    }

    /** Returns a copy with another application under test. */
    public WorkloadSettings withApplication(Application application) {
        return replacing(ApplicationWorkload.APPLICATION, Optional.of(application));
    }

    /** Returns the names that the run's groups and transactional ids have in the cluster. */
    public RunNames names() {
        return get(NAMES);
    }

    public WorkloadSettings withNames(RunNames names) {
        return replacing(NAMES, names);
    }

    /** Returns whether Sunder's clients consume as a group. An application has groups of its own. */
    public boolean hasGroup() {
        return kind.assignment() != Assignment.ASSIGN;
    }

    /** Returns the id of the clients' group, if the scenario gives one. */
    public Optional<String> namedGroup() {
        return Optional.ofNullable(get(Workload.CONSUMER).get(ConsumerConfig.GROUP_ID_CONFIG))
                .filter(_ -> hasGroup());
    }

    /** Returns the id of the clients' group in the cluster. */
    public String group() {
        return ClientDefaults.group(consumerOverrides());
    }

    /** Returns the id in the cluster of a group that a fault names. */
    public String actualGroup(String written) {
        return names().of(written).equals(group()) ? group() : written;
    }

    /** Returns the transactional id in the cluster for one that a fault names. Those of other clients stay. */
    public String actualTransactionalId(String written) {
        boolean own = Stream.of(ClientRole.TRANSACTOR, ClientRole.COMMITTER, ClientRole.ABORTER)
                .anyMatch(role -> written.startsWith(role.idPrefix()));
        return own ? names().of(written) : written;
    }

    /** Returns a copy with one setting changed. A setting that the workload does not have must keep its value. */
    public <T> WorkloadSettings with(Setting<T> setting, T value) {
        if (!has(setting) && !value.equals(get(setting))) {
            throw new IllegalArgumentException("the workload " + kind.name() + " has no setting " + setting);
        }
        return replacing(setting, value);
    }

    private <T> WorkloadSettings replacing(Setting<T> setting, T value) {
        Map<Setting<?>, Object> changed = new HashMap<>(values);
        changed.put(setting, value);
        if (!setting.equals(Workload.RATE)) {
            changed.remove(setting, defaultOf(setting));
        }
        return new WorkloadSettings(kind, changed);
    }

    /**
     * Returns the values by key in their scenario form: integers, {@link java.time.Duration}s, strings, or lists or
     * maps of strings. Empty values are omitted.
     */
    public Map<String, Object> entries() {
        Map<String, Object> entries = new LinkedHashMap<>();
        kind.settings().forEach(setting -> written(setting).ifPresent(value -> entries.put(setting.key(), value)));
        return entries;
    }

    private <T> Optional<Object> written(Setting<T> setting) {
        return setting.formatter().apply(get(setting));
    }

    /** Returns the payloads. Throws {@link IllegalArgumentException} if the range of their sizes is empty. */
    public Payloads payloads() {
        int size = get(Workload.RECORD_SIZE);
        int maxSize = get(Workload.MAX_RECORD_SIZE);
        return new Payloads(size, maxSize == 0 ? size : maxSize, get(Workload.RANDOM_PERCENT));
    }

    /** Returns whether the rate was set, even if to its default. A run must offer such a rate to be valid. */
    public boolean hasWrittenRate() {
        return values.containsKey(Workload.RATE);
    }

    /** Returns whether sends are due on a schedule, however many earlier ones are still in flight. */
    public boolean isOpenLoop() {
        return get(Workload.RATE) > 0 && get(Workload.IN_FLIGHT) == 0;
    }

    /** Returns the number of sends in flight at which a producer waits. Unless it is set, it only bounds the memory. */
    int maxInFlight() {
        int all = get(Workload.RATE) == 0 ? MAX_UNTHROTTLED_SENDS : MAX_SCHEDULED_SENDS;
        return get(Workload.IN_FLIGHT) > 0 ? get(Workload.IN_FLIGHT) : all / Math.max(1, get(Workload.PRODUCERS));
    }

    /** Returns the acks setting of the producer with an index, if producers have different ones. */
    Optional<Acks> acksOf(int producer) {
        List<Acks> configured = get(Workload.PRODUCER_ACKS);
        return configured.isEmpty() ? Optional.empty() : Optional.of(configured.get(producer % configured.size()));
    }

    /**
     * Returns the effective contract on a topic. If producers differ in acks, it is that of the weakest, and each send
     * event records its own acks and idempotence.
     *
     * @param racks the rack of each broker, or an empty string if it has none
     * @throws org.apache.kafka.common.config.ConfigException if kafka-clients rejects the client properties
     */
    public Contract contract(List<String> racks, TopicGuarantees topic) {
        Optional<Acks> weakest = IntStream.range(0, get(Workload.PRODUCERS))
                .mapToObj(this::acksOf)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .or(() -> acksOf(0));
        // The bootstrap servers do not affect the contract, but the properties are invalid without them.
        String none = "none:1";
        Contract contract = EffectiveContract.of(
                ClientDefaults.producer(none, "contract", get(Workload.PRODUCER), weakest),
                ClientDefaults.consumer(none, "contract", get(Workload.CONSUMER), kind.rack(racks, 0)),
                kind.assignment(),
                topic);
        return kind.rewindsAfterAbort(this) ? contract.with(ClientTrait.REWINDS_AFTER_ABORT) : contract;
    }

    /** Returns the protocols that the members of a consumer group may use; empty if the workload has no such group. */
    public List<GroupProtocol> groupProtocols() {
        if (!has(GroupWorkload.PROTOCOLS) || !get(GroupWorkload.PROTOCOLS).isEmpty()) {
            return get(GroupWorkload.PROTOCOLS);
        }
        return List.of(
                ClientDefaults.isClassic(get(Workload.CONSUMER)) ? GroupProtocol.CLASSIC : GroupProtocol.CONSUMER);
    }

    /** Returns the properties of the plain producers, without their addresses, ids and individual acks. */
    public Map<String, Object> producerProperties() {
        return ClientDefaults.producer("", "", get(Workload.PRODUCER), Optional.empty());
    }

    /** Returns the properties of the transactional producers, without addresses and ids; empty if there are none. */
    public Map<String, Object> transactorProperties() {
        return has(TxnWorkload.TRANSACTORS)
                ? ClientDefaults.transactional("", "", "", get(Workload.PRODUCER))
                : Map.of();
    }

    /** Returns the consumer properties that the scenario or else the workload sets. */
    Map<String, String> consumerOverrides() {
        Map<String, String> overrides = new HashMap<>(kind.consumerDefaults());
        if (hasGroup() && !names().equals(RunNames.PLAIN)) {
            overrides.put(ConsumerConfig.GROUP_ID_CONFIG, names().of(ClientDefaults.group(Map.of())));
        }
        overrides.putAll(get(Workload.CONSUMER));
        return overrides;
    }

    /** Returns the properties of the consumers, without their addresses, ids and racks. */
    public Map<String, Object> consumerProperties() {
        return switch (kind.assignment()) {
            case ASSIGN -> ClientDefaults.consumer("", "", consumerOverrides(), Optional.empty());
            case SUBSCRIBE -> ClientDefaults.member("", "", consumerOverrides());
            case SHARE -> ClientDefaults.shareConsumer("", "", consumerOverrides());
        };
    }

    /** Returns whether any consumer gets a property that the scenario sets, given the protocols of the members. */
    public boolean consumersUse(String name) {
        List<GroupProtocol> protocols = get(GroupWorkload.PROTOCOLS);
        return consumerProperties().containsKey(name)
                && (protocols.isEmpty()
                        || protocols.stream()
                                .map(protocol -> new MemberIdentity(0, Optional.of(protocol)))
                                .anyMatch(member -> member.properties(get(Workload.CONSUMER))
                                        .containsKey(name)));
    }

    /** Returns the values of {@code producer-acks} that no producer has. */
    public List<Acks> unusedAcks() {
        List<Acks> written = get(Workload.PRODUCER_ACKS);
        List<Acks> used = written.stream().limit(get(Workload.PRODUCERS)).toList();
        return written.stream().filter(acks -> !used.contains(acks)).distinct().toList();
    }

    /** Returns a copy whose clients have Kafka's defaults, except for what is set here or the checks rely on. */
    public WorkloadSettings withKafkaDefaults() {
        return with(
                        Workload.PRODUCER,
                        ClientDefaults.withKafkaProducerDefaults(get(Workload.PRODUCER), has(TxnWorkload.TRANSACTORS)))
                .with(Workload.CONSUMER, ClientDefaults.withKafkaConsumerDefaults(get(Workload.CONSUMER)));
    }
}
