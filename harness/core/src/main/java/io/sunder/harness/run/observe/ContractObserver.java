package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.plan.TopicContracts;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ContractEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.internals.Topic;

/**
 * Records each change of a topic's contract, and when each broker has applied it. Thread-safe.
 *
 * <p>Changes of settings come from the metadata log, which has all that were committed and no others. Without that log,
 * they come from the requests of faults and, if other clients use the cluster, from the brokers' reports. Otherwise a
 * report only confirms a change, so that a broker cannot excuse itself by forgetting a setting.
 */
public final class ContractObserver implements ContractListener {
    /** Where the changes of settings are taken from. */
    enum Source {
        METADATA_LOG,
        REQUESTS,
        REQUESTS_AND_REPORTS
    }

    /** A broker's effective configuration of a topic, and the number of replicas of each partition. */
    record Report(Map<String, String> config, List<Integer> replicaCounts) {}

    /** A broker's last report of a topic, which it was asked for after all events below {@code asOfEvent}. */
    private record LastReport(Map<String, String> config, long asOfEvent) {}

    private static final class Followed {
        private final TopicSettings settings;
        private final Contract inHeader;
        private final Map<Integer, LastReport> reports = new HashMap<>();

        /** For each broker that has not confirmed the last change, an event index after that change. */
        private final Map<Integer, Long> unconfirmed = new HashMap<>();

        private Contract recorded;

        Followed(TopicSettings settings, Contract inHeader) {
            this.settings = settings;
            this.inHeader = inHeader;
            this.recorded = settings.contract(Duration.ZERO);
        }
    }

    private final TopicContracts contracts;
    private final Source source;
    private final List<Integer> brokers;
    private final Consumer<ContractEvent> history;
    private final LongSupplier nextIndex;
    private final Map<String, Followed> topics = new TreeMap<>();
    private Map<String, String> defaults;
    private boolean followsAllTopics;
    private Optional<DynamicSettings> atStart = Optional.empty();
    private Optional<Runnable> startPolling = Optional.empty();
    private Duration clockSkew = Duration.ZERO;

    /** Creates an observer of the topics in the header. {@code nextIndex} returns the next unused event index. */
    ContractObserver(
            TopicContracts contracts,
            Source source,
            List<Integer> brokers,
            Consumer<ContractEvent> history,
            LongSupplier nextIndex) {
        this.contracts = contracts;
        this.source = source;
        this.brokers = brokers;
        this.history = history;
        this.nextIndex = nextIndex;
        this.defaults = DynamicSettings.inherited(contracts.scenario().cluster().properties());
        for (TopicSpec topic : contracts.topics()) {
            topics.put(topic.name(), new Followed(new TopicSettings(contracts, topic), contracts.initial(topic)));
        }
    }

    /** Starts to observe a run. {@code shared} is whether clients other than the workload's use the cluster. */
    public static ContractObserver start(
            TopicContracts initial,
            BrokerCluster cluster,
            RunTopics topics,
            Observer observer,
            RunJournal journal,
            boolean shared) {
        Source withoutLog = shared ? Source.REQUESTS_AND_REPORTS : Source.REQUESTS;
        Source source = cluster.target().jvm().isPresent() ? Source.METADATA_LOG : withoutLog;
        ContractObserver contracts = new ContractObserver(
                initial, source, Brokers.of(cluster).numbers(), journal::observed, journal::nextIndex);
        if (shared && source == Source.METADATA_LOG) {
            contracts.followAllTopics(topics.brokerConfiguration());
        }
        contracts.pollWhenNeeded(() -> observer.pollSettings(contracts));
        return contracts;
    }

    /** Also follows the topics that others create, which inherit from this configuration of a broker. */
    synchronized void followAllTopics(Map<String, String> brokerConfiguration) {
        followsAllTopics = true;
        defaults = DynamicSettings.inherited(brokerConfiguration);
    }

    /** Sets the action that starts to poll the brokers. Most runs change no contract, and never need it. */
    synchronized void pollWhenNeeded(Runnable start) {
        startPolling = Optional.of(start);
        if (source == Source.REQUESTS_AND_REPORTS) {
            requirePolling();
        }
    }

    private void requirePolling() {
        startPolling.ifPresent(Runnable::run);
        startPolling = Optional.empty();
    }

    /** Adds the next state of the metadata log. The first is that from which the header was derived. */
    synchronized void committed(DynamicSettings now, long notBeforeEvent) {
        DynamicSettings start = atStart.orElse(now);
        atStart = Optional.of(start);
        new TreeMap<>(now.topics()).forEach((name, entry) -> {
            Followed topic = topics.get(name);
            if (topic != null) {
                boolean listed =
                        contracts.topics().stream().anyMatch(spec -> spec.name().equals(name));
                Map<String, String> before = listed ? start.effective(name).get(0) : Map.of();
                if (topic.settings.commit(before, now.effective(name), defaults)) {
                    recordIfChanged(name, notBeforeEvent);
                }
            } else if (followsAllTopics && !Topic.isInternal(name)) {
                created(new TopicSpec(name, 1, entry.replicationFactor(), List.of(), defaults), now, notBeforeEvent);
            }
        });
    }

    private void created(TopicSpec spec, DynamicSettings now, long notBeforeEvent) {
        TopicSettings settings = new TopicSettings(contracts, spec);
        settings.commit(Map.of(), now.effective(spec.name()), defaults);
        Followed topic =
                new Followed(settings, contracts.initial(contracts.topics().get(0)));
        topics.put(spec.name(), topic);
        record(spec.name(), topic, notBeforeEvent);
    }

    @Override
    public synchronized void settingsRequested(SettingsOwner owner, Map<String, Optional<String>> changes) {
        if (source == Source.METADATA_LOG) {
            return;
        }
        topics.forEach((name, topic) -> {
            if (!(owner instanceof SettingsOwner.Topic one) || one.name().equals(name)) {
                topic.settings.change(changes);
                recordIfChanged(name, nextIndex.getAsLong());
            }
        });
    }

    @Override
    public synchronized void replicasRequested(String partition, Optional<List<Integer>> replicas) {
        String name = PartitionName.topicOf(partition);
        if (topics.containsKey(name)) {
            topics.get(name).settings.reassign(partition, replicas);
            recordIfChanged(name, nextIndex.getAsLong());
        }
    }

    @Override
    public synchronized void clocksSkewed(Duration by) {
        clockSkew = clockSkew.plus(by.abs());
        topics.keySet().forEach(name -> recordIfChanged(name, nextIndex.getAsLong()));
    }

    private void recordIfChanged(String name, long notBeforeEvent) {
        Followed topic = Objects.requireNonNull(topics.get(name));
        Contract contract = topic.settings.contract(clockSkew);
        if (!contract.equals(topic.recorded)) {
            topic.recorded = contract;
            record(name, topic, notBeforeEvent);
            brokers.forEach(broker -> topic.unconfirmed.put(broker, nextIndex.getAsLong()));
            requirePolling();
        }
    }

    private void record(String name, Followed topic, long notBeforeEvent) {
        history.accept(new ContractEvent.Changed(
                name, ContractOverrides.between(topic.inHeader, topic.recorded), OptionalLong.of(notBeforeEvent)));
    }

    /** Returns the topics that a broker must be asked about. */
    synchronized List<String> awaited(int broker) {
        return topics.entrySet().stream()
                .filter(topic -> source == Source.REQUESTS_AND_REPORTS
                        || topic.getValue().unconfirmed.containsKey(broker))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Adds a broker's report of an {@link #awaited} topic, requested after all events below {@code asOfEvent}. */
    synchronized void reported(int broker, String name, Report report, long asOfEvent) {
        Followed topic = Objects.requireNonNull(topics.get(name));
        if (source == Source.REQUESTS_AND_REPORTS) {
            LastReport last = topic.reports.getOrDefault(broker, new LastReport(topic.settings.initial(), 0));
            topic.reports.put(broker, new LastReport(report.config, asOfEvent));
            Map<String, Optional<String>> changes = TopicSettings.differences(last.config, report.config);
            if (!changes.isEmpty()) {
                topic.settings.change(changes);
                recordIfChanged(name, last.asOfEvent);
            }
        }
        if (asOfEvent >= topic.unconfirmed.getOrDefault(broker, Long.MAX_VALUE)) {
            Contract inUse = topic.settings.contract(List.of(report.config), report.replicaCounts, clockSkew);
            if (topic.recorded.orWeaker(inUse).equals(topic.recorded)) {
                topic.unconfirmed.remove(broker);
                history.accept(new ContractEvent.Applied(name, broker));
            }
        }
    }
}
