package io.sunder.histories.history;

import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The first line of a history. It describes the run and the guarantees against which the run is checked.
 *
 * @param run the run's name, such as {@code leader-killed/20261202T054000.000Z}
 * @param seed the run's random seed
 * @param target the system under test, such as {@code kafka:4.4.0}
 * @param contract the guarantees of the effective configuration, for each topic that does not override them
 * @param requirements what is checked in all topics, whatever their configuration guarantees
 * @param topics the run's topics
 * @param expectations the requirements for a valid verdict
 * @param started the wall-clock time that corresponds to time 0, if known
 * @param provenance what the run tested; empty if Sunder did not record the history
 * @param application the guarantees of the application under test, if the run has one
 * @param foreign whether the events are as Jepsen wrote them, so that a malformed one is missing evidence, not an error
 */
public record HistoryHeader(
        String run,
        long seed,
        String target,
        Contract contract,
        Requirements requirements,
        List<HeaderTopic> topics,
        Expectations expectations,
        Optional<Instant> started,
        Optional<Provenance> provenance,
        Optional<ApplicationContract> application,
        boolean foreign) {

    /** The value of the header's {@code format} field. */
    public static final String FORMAT = "sunder-history/1";

    public HistoryHeader {
        topics = List.copyOf(topics);
    }

    /** Creates a header without an application. */
    public HistoryHeader(
            String run,
            long seed,
            String target,
            Contract contract,
            Requirements requirements,
            List<HeaderTopic> topics,
            Expectations expectations,
            Optional<Instant> started,
            Optional<Provenance> provenance) {
        this(
                run,
                seed,
                target,
                contract,
                requirements,
                topics,
                expectations,
                started,
                provenance,
                Optional.empty(),
                false);
    }

    /** Creates a header with the default requirements, and without a start time. */
    public HistoryHeader(
            String run,
            long seed,
            String target,
            Contract contract,
            List<HeaderTopic> topics,
            Expectations expectations) {
        this(
                run,
                seed,
                target,
                contract,
                Requirements.DEFAULT,
                topics,
                expectations,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy with the given wall-clock time as time 0. */
    public HistoryHeader startedAt(Instant start) {
        Optional<Instant> time = Optional.of(start);
        return new HistoryHeader(
                run,
                seed,
                target,
                contract,
                requirements,
                topics,
                expectations,
                time,
                provenance,
                application,
                foreign);
    }

    /** Returns the name by which a protocol trace refers to this history: the run, and the time of its start. */
    public String identity() {
        return run + started.map(start -> ", started " + start).orElse("");
    }

    /** Returns a copy for a run that tests an application. */
    public HistoryHeader with(ApplicationContract contractOfApplication) {
        Optional<ApplicationContract> tested = Optional.of(contractOfApplication);
        return new HistoryHeader(
                run, seed, target, contract, requirements, topics, expectations, started, provenance, tested, foreign);
    }

    /** Returns a copy with further requirements. */
    public HistoryHeader requiring(Requirements more) {
        Requirements both = requirements.and(more);
        return new HistoryHeader(
                run, seed, target, contract, both, topics, expectations, started, provenance, application, foreign);
    }

    /** Returns the contract to check against: the effective one, with the assumed fields replaced. */
    public Contract judgedBy() {
        return requirements.applyTo(contract);
    }

    /** Returns the contract to check a partition against: that of its topic, with the assumed fields replaced. */
    public Contract judgedBy(String partition) {
        return requirements.applyTo(contract(partition));
    }

    /** Returns the guarantees of the effective configuration for a partition, such as {@code orders-0}. */
    public Contract contract(String partition) {
        return topicContracts().getOrDefault(HeaderTopic.nameOf(partition), contract);
    }

    /** Returns whether the topic of a partition is among the run's topics. */
    public boolean lists(String partition) {
        String name = HeaderTopic.nameOf(partition);
        return topics.stream().anyMatch(topic -> topic.name().equals(name));
    }

    /** Returns the effective contracts that differ from the run's contract, by topic name. */
    public Map<String, Contract> topicContracts() {
        Map<String, Contract> contracts = new LinkedHashMap<>();
        topics.forEach(topic -> contracts.put(topic.name(), topic.contract().applyTo(contract)));
        contracts.values().removeIf(contract::equals);
        return contracts;
    }

    /**
     * A topic of a run, with its number of partitions and the number of replicas of each.
     *
     * @param contract the fields in which the topic's contract differs from the run's
     */
    public record HeaderTopic(String name, int partitions, int replicationFactor, ContractOverrides contract) {
        /** Creates a topic that has the run's contract. */
        public HeaderTopic(String name, int partitions, int replicationFactor) {
            this(name, partitions, replicationFactor, ContractOverrides.NONE);
        }

        /**
         * Returns the topic of a partition such as {@code orders-0} or {@code orders~2-0}. A name without a number is
         * its own topic.
         */
        public static String nameOf(String partition) {
            return PartitionName.topicOf(TopicIncarnations.kafkaName(partition));
        }
    }

    /**
     * The load that a run has requested.
     *
     * @param rate the sends per second
     * @param openLoop false if the producers wait at a limit of sends in flight
     * @param written whether the scenario or an option states the rate, as opposed to a default
     * @param upperLimit whether the scenario declares it as only an upper limit
     */
    public record Load(
            @StrictJson.Minimum(1) long rate,
            boolean openLoop,
            @StrictJson.OmittedIfEmpty boolean written,
            @StrictJson.OmittedIfEmpty boolean upperLimit) {}

    /**
     * The requirements for a valid verdict. They are part of the header, so that checking the file alone gives the same
     * verdict as the run.
     *
     * @param minAcknowledged the minimum number of acknowledged sends, at least 1; with fewer, the verdict is unknown
     * @param unavailableLimitMs the maximum time that a partition may go without an acknowledgement while sends are
     *     attempted; longer windows are reported. If empty, windows of at least one second are reported.
     * @param finalRead whether a complete final read is required; an imported history has no recognizable one
     * @param sends whether sends are recorded; if not, a value without a send is not a phantom
     * @param complete whether all operations are present; a slice omits most, and any of them could explain an anomaly
     * @param progress the limits on stalls and unavailability
     * @param end whether the history has the event {@code end-of-history}, unless it was cut
     * @param load the load with which the offered one is compared
     * @param witness what the workload must have exercised, besides sends and polls
     * @param cleaned the topics from which compaction or retention must have removed a record
     */
    public record Expectations(
            long minAcknowledged,
            OptionalLong unavailableLimitMs,
            boolean finalRead,
            boolean sends,
            boolean complete,
            ProgressLimits progress,
            boolean end,
            Optional<Load> load,
            Optional<WorkloadWitness> witness,
            List<String> cleaned) {
        public Expectations {
            cleaned = List.copyOf(cleaned);
            if (minAcknowledged < 1) {
                throw new IllegalArgumentException("min-acknowledged must be at least 1, got " + minAcknowledged);
            }
        }

        /** Creates expectations for a history in which all operations are recorded. */
        public Expectations(long minAcknowledged, OptionalLong unavailableLimitMs, boolean finalRead) {
            this(
                    minAcknowledged,
                    unavailableLimitMs,
                    finalRead,
                    true,
                    true,
                    ProgressLimits.NONE,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        /** Creates expectations for a history in which all operations are recorded and a final read is required. */
        public Expectations(long minAcknowledged, OptionalLong unavailableLimitMs) {
            this(minAcknowledged, unavailableLimitMs, true);
        }

        /** Returns a copy with other limits on stalls and unavailability. */
        public Expectations with(ProgressLimits limits) {
            return new Expectations(
                    minAcknowledged,
                    unavailableLimitMs,
                    finalRead,
                    sends,
                    complete,
                    limits,
                    end,
                    load,
                    witness,
                    cleaned);
        }

        /** Returns a copy that declares the event {@code end-of-history}. */
        public Expectations withEnd() {
            return new Expectations(
                    minAcknowledged,
                    unavailableLimitMs,
                    finalRead,
                    sends,
                    complete,
                    progress,
                    true,
                    load,
                    witness,
                    cleaned);
        }

        /** Returns a copy with the load that was requested, and with what the run must exercise. */
        public Expectations requesting(
                Optional<Load> requested, Optional<WorkloadWitness> required, List<String> toClean) {
            return new Expectations(
                    minAcknowledged,
                    unavailableLimitMs,
                    finalRead,
                    sends,
                    complete,
                    progress,
                    end,
                    requested,
                    required,
                    toClean);
        }

        /** Returns the defaults: one acknowledged send, no unavailability limit, and a final read. */
        public static Expectations none() {
            return new Expectations(1, OptionalLong.empty());
        }
    }
}
