package io.sunder.extension.assess;

import static io.sunder.extension.assess.Settings.MIN_ISR;
import static io.sunder.extension.assess.Settings.OFFSETS_REPLICAS;
import static io.sunder.extension.assess.Settings.SOUND_COUNT;
import static io.sunder.extension.assess.Settings.TRANSACTION_MIN_ISR;
import static io.sunder.extension.assess.Settings.TRANSACTION_REPLICAS;
import static io.sunder.extension.assess.Settings.UNCLEAN;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.scenario.Racks;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The remedies that may help a run with a verdict. Each undoes one clause with which the contract permits the harm; see
 * {@code docs/contributing/contract.md}.
 */
final class Remedies {

    private static final String ELIGIBLE_LEADERS = "eligible.leader.replicas.version=1";

    private final FailureRun run;
    private final Settings settings;
    private final ZoneLayout zones;
    private final Contract contract;
    private final String topic;

    Remedies(FailureRun run) {
        this.run = run;
        this.settings = new Settings(run.trial().configuration().scenario());
        this.zones = new ZoneLayout(run.trial().configuration());
        this.contract = run.damage().orElseThrow().contract();
        this.topic = run.trial().topic().name();
    }

    /** Returns the remedies for a harm, the most specific first. */
    Stream<Remedy> against(Harm harm) {
        List<Stream<Remedy>> all = switch (harm) {
            case LOSS -> againstLoss();
            case SKIP -> againstSkip();
            case OUTAGE -> againstOutage();
            case FAILED_SENDS ->
                List.of(
                        when(
                                settings.producerExcess("delivery.timeout.ms") < 0,
                                producer("delivery.timeout.ms", "120000")),
                        when(settings.producerExcess("retries") < 0, producer("retries", "2147483647")));
            case DISORDER -> List.of(when(!contract.idempotence(), idempotence()));
        };
        return all.stream().flatMap(remedies -> remedies);
    }

    private List<Stream<Remedy>> againstLoss() {
        boolean losesData = run.failure().has(Effect.DATA_LOSS);
        boolean lost = Harm.LOSS.isIn(run);
        return List.of(
                when(
                        run.scenario().losesEphemeralDisk(),
                        new Remedy("persistent storage", "", List.of(), Configuration::withPersistentStorage)),
                when(losesData && contract.replicationFactor() < SOUND_COUNT, threeReplicas()),
                when(contract.acks() != Acks.ALL, producer("acks", "all")),
                spreadReplicas(),
                when(lost && contract.uncleanLeaderElection(), dynamic(UNCLEAN, "false")),
                when(lost && contract.minInsyncReplicas() < 2, dynamic(MIN_ISR, "2")),
                when(lost && losesData && !contract.eligibleLeaderReplicas(), eligibleLeaders()),
                when(run.scenario().sparesOnlyMetadataLog(), threeControllers()));
    }

    private List<Stream<Remedy>> againstSkip() {
        Map<String, String> consumer = settings.scenario().workload().get(Workload.CONSUMER);
        return List.of(
                when(
                        run.failure().has(Effect.DATA_LOSS) && settings.lowest(OFFSETS_REPLICAS) < SOUND_COUNT,
                        threeOffsetReplicas()),
                when(ClientDefaults.autoCommits(consumer), client(Workload.CONSUMER, "enable.auto.commit", "false")),
                when(!contract.resetsToEarliest(), client(Workload.CONSUMER, "auto.offset.reset", "earliest")));
    }

    private List<Stream<Remedy>> againstOutage() {
        boolean writes = run.hasLastingWriteOutage();
        int controllers = zones.controllers().size();
        boolean quorumFails = run.trial()
                .zone()
                .filter(zone -> 2 * zones.controllersIn(zone).size() >= controllers)
                .isPresent();
        return List.of(
                when(
                        run.failure().aimsAt(Weakness.TRANSACTIONS)
                                && (settings.lowest(TRANSACTION_REPLICAS) < SOUND_COUNT
                                        || settings.highest(TRANSACTION_MIN_ISR) >= SOUND_COUNT),
                        threeTransactionReplicas()),
                when(writes && contract.replicationFactor() < SOUND_COUNT, threeReplicas()),
                when(writes && contract.minInsyncReplicas() >= SOUND_COUNT, dynamic(MIN_ISR, "2")),
                when(
                        quorumFails && controllers >= SOUND_COUNT && !settings.isCombined(),
                        placement("the controllers spread over three zones", "", Changes::spreadControllers)),
                spreadReplicas(),
                when(writes && controllers < SOUND_COUNT, threeControllers()),
                when(settings.lowest(OFFSETS_REPLICAS) < SOUND_COUNT, threeOffsetReplicas()));
    }

    /** Returns what keeps most replicas out of the zone that fails, if one with brokers does. */
    private Stream<Remedy> spreadReplicas() {
        if (run.trial().zone().map(zones::brokersIn).orElse(List.of()).isEmpty()) {
            return Stream.empty();
        } else if (zones.withBrokers() < SOUND_COUNT) {
            return Stream.of(placement("brokers in three zones", Racks.RACK, Changes::spreadBrokers));
        }
        return when(
                Racks.of(settings.scenario()).contains(""),
                placement("broker.rack on every broker", "", all -> new ZoneLayout(all).withRacks()));
    }

    private static Stream<Remedy> when(boolean mayHelp, Remedy remedy) {
        return mayHelp ? Stream.of(remedy) : Stream.empty();
    }

    private static Remedy producer(String name, String value) {
        return client(Workload.PRODUCER, name, value);
    }

    private static Remedy client(Setting<Map<String, String>> client, String name, String value) {
        return new Remedy(
                name + "=" + value, name, List.of(), all -> Changes.ofClient(all, client, Map.of(name, value)));
    }

    private static Remedy idempotence() {
        Map<String, String> needed = Map.of(
                "enable.idempotence", "true",
                "acks", "all",
                "retries", "2147483647",
                "max.in.flight.requests.per.connection", "5");
        return new Remedy(
                "enable.idempotence=true, which needs acks=all, retries, and at most 5 requests in flight",
                "enable.idempotence",
                List.of(),
                all -> Changes.ofClient(all, Workload.PRODUCER, needed));
    }

    /**
     * Changes a setting on the topic if that has it, or else on all nodes. A cluster with eligible leader replicas
     * stores its minimum ISR once, and ignores later changes of the files (KIP-966).
     */
    private Remedy dynamic(String name, String value) {
        String assignment = name + "=" + value;
        boolean ofTopic = run.trial().topic().config().containsKey(name);
        String entity = ofTopic ? "topics --entity-name " + topic : "brokers --entity-default";
        return new Remedy(
                assignment + (ofTopic ? " on the topic " + topic : " on all brokers and controllers"),
                ofTopic ? "" : name,
                List.of("kafka-configs.sh --alter --entity-type " + entity + " --add-config " + assignment),
                all -> ofTopic ? Changes.ofTopic(all, name, value) : Changes.ofNodes(all, Map.of(name, value)));
    }

    /** With a minimum ISR of 2 on the nodes, the offsets topic needs the replicas too. */
    private Remedy threeReplicas() {
        Remedy minIsr = dynamic(MIN_ISR, "2");
        return new Remedy(
                "3 replicas, also for the offsets, and " + MIN_ISR + "=2",
                Configuration.FEW_REPLICAS,
                List.of(
                        addReplicas(topic + " and __consumer_offsets"),
                        minIsr.steps().get(0)),
                all -> minIsr.change()
                        .apply(Changes.threeReplicas(
                                threeOffsetReplicas().change().apply(all))));
    }

    private static Remedy threeOffsetReplicas() {
        return new Remedy(
                OFFSETS_REPLICAS + "=3",
                OFFSETS_REPLICAS,
                List.of(addReplicas("__consumer_offsets")),
                all -> Changes.ofNodes(Changes.threeBrokers(all), Map.of(OFFSETS_REPLICAS, "3")));
    }

    private static Remedy threeTransactionReplicas() {
        return new Remedy(
                TRANSACTION_REPLICAS + "=3 and " + TRANSACTION_MIN_ISR + "=2",
                TRANSACTION_REPLICAS,
                List.of(
                        addReplicas("__transaction_state"),
                        "kafka-configs.sh --alter --entity-type topics --entity-name __transaction_state --add-config "
                                + MIN_ISR + "=2"),
                all -> Changes.ofNodes(
                        Changes.threeBrokers(all), Map.of(TRANSACTION_REPLICAS, "3", TRANSACTION_MIN_ISR, "2")));
    }

    private static String addReplicas(String topics) {
        return "add replicas to " + topics + " with kafka-reassign-partitions.sh; a setting counts only for new topics";
    }

    private Remedy eligibleLeaders() {
        boolean old = !(settings.scenario().target() instanceof ApacheKafka kafka)
                || new KafkaValues(kafka).isOlderThan("4.1");
        return new Remedy(
                (old ? "Kafka " + ApacheKafka.DEFAULT_VERSION + ", its" : "the release's") + " metadata version and "
                        + ELIGIBLE_LEADERS,
                "",
                List.of(
                        "kafka-features.sh upgrade --release-version VERSION, once all nodes run that version",
                        "kafka-features.sh upgrade --feature " + ELIGIBLE_LEADERS),
                all -> all.with(file ->
                        (old ? file.withTarget("kafka:" + ApacheKafka.DEFAULT_VERSION) : file).without("features")));
    }

    private static Remedy threeControllers() {
        return new Remedy(
                "three controllers",
                "",
                List.of("kafka-metadata-quorum.sh add-controller, which needs a dynamic quorum (kraft.version=1)"),
                Changes::threeControllers);
    }

    private Remedy placement(String text, String setting, UnaryOperator<Configuration> change) {
        String step = "move the nodes one at a time, and spread existing replicas with kafka-reassign-partitions.sh";
        return new Remedy(text, setting, List.of(step), change);
    }
}
