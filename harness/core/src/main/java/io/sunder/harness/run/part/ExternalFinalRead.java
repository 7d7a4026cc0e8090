package io.sunder.harness.run.part;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.ClusterView;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunHeader;
import io.sunder.harness.run.recovery.MissingPartitions;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.ExternalRead;
import io.sunder.histories.trace.FinalBatches;
import io.sunder.histories.trace.FinalBatches.Status;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the final batch headers of the partitions that external clients wrote to, for the comparison with the trace.
 * Its requests bypass the links.
 */
public final class ExternalFinalRead {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalFinalRead.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** The wait for the markers of open transactions. That of a client that has exited comes only with its timeout. */
    private static final Duration MARKER_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_BATCHES_PER_EVENT = 2_000;

    private final RunContext run;
    private final TestBed bed;
    private final RunJournal journal;
    private final RunTopics topics;
    private final Observer observer;
    private final Map<String, ContractOverrides> contracts = new HashMap<>();

    /** The {@link ExternalClients} and the instances of an application, whose writes only the trace shows. */
    public static final class Part implements RunPart {

        @Override
        public void finalEvidence(ActiveRun run, boolean complete) throws InterruptedException {
            Optional<ExternalClients> clients = run.context().externalClients();
            if (clients.isPresent() || run.journal().header().application().isPresent()) {
                new ExternalFinalRead(run)
                        .record(
                                clients.isPresent() && clients.get().required().getAsBoolean(),
                                clients.isPresent() && clients.get().expected().getAsBoolean());
            }
        }
    }

    private ExternalFinalRead(ActiveRun active) {
        this.run = active.context();
        this.bed = active.bed();
        this.journal = active.journal();
        this.topics = active.topics();
        this.observer = active.observer();
    }

    /**
     * Reads every partition in which the trace shows an acknowledged write, unless only the workload writes to its
     * topic.
     *
     * @param required see {@link ExternalRead#required}
     */
    private void record(boolean required, boolean expected) throws InterruptedException {
        Scenario workload = run.workloadScenario();
        List<String> own = workload.withInputTopics().topics().stream()
                .map(TopicSpec::name)
                .toList();
        // A client program may choose its own client id.
        String prefix = ClientChoice.program(workload).isEmpty()
                ? workload.workload().get(Workload.PRODUCER).getOrDefault("client.id", "sunder-")
                : "";
        journal.recorder().record(new ExternalRead(own, prefix, required, expected));
        Map<String, Long> written = bed.trace().lowestAcknowledgedOffsets();
        Set<String> onlyOwn = new HashSet<>(own);
        onlyOwn.removeAll(bed.trace().instanceActivity().snapshot().writtenTopics());
        written.keySet().removeIf(partition -> onlyOwn.contains(PartitionName.topicOf(partition)));
        if (written.isEmpty()) {
            return;
        }
        run.console().progress("reading the partitions that your clients wrote to");
        written.keySet().forEach(partition -> observer.watch(PartitionName.topicOf(partition)));
        boolean shared = bed.cluster().target().existingCluster().isPresent()
                || run.externalClients().filter(ExternalClients::older).isPresent();
        Deadline deadline = Deadline.after(timeout());
        Deadline markers = Deadline.after(MARKER_TIMEOUT);
        for (Map.Entry<String, Long> partition : written.entrySet()) {
            FinalBatches log = read(partition.getKey(), shared ? partition.getValue() : 0, deadline, markers);
            record(log);
            deadline = log.status() == Status.UNREAD ? deadline : Deadline.after(timeout());
        }
    }

    private Duration timeout() {
        return run.stop().isRequested() ? STOP_TIMEOUT : run.scenario().limits().recovery();
    }

    /** Starts again after any failure, because a new leader may have another log. */
    private FinalBatches read(String partition, long fromOffset, Deadline deadline, Deadline markers)
            throws InterruptedException {
        MissingPartitions missing = new MissingPartitions(topics::missing);
        Deadline stopped = Deadline.after(STOP_TIMEOUT);
        do {
            Optional<ClusterView.PartitionView> view = observer.partition(partition);
            if (view.isPresent() && view.get().leader().isPresent()) {
                try (BrokerConnection leader =
                        bed.brokers().connect(view.get().leader().getAsInt(), REQUEST_TIMEOUT)) {
                    BatchReader reader = new BatchReader(leader, partition, fromOffset);
                    readToEnd(reader, markers);
                    ContractOverrides contract = contract(
                            PartitionName.topicOf(partition),
                            view.get().replicas().size());
                    return new FinalBatches(
                            partition,
                            Status.COMPLETE,
                            reader.startOffset(),
                            reader.position(),
                            contract,
                            reader.batches());
                } catch (IOException | KafkaException | RunException e) {
                    LOG.info("the final read of {} failed: {}", partition, e.toString());
                }
            }
            missing.poll(
                    view.isEmpty() ? List.of(partition) : List.of(), run.clock().nanoTime());
            if (!missing.confirmed().isEmpty()) {
                return FinalBatches.none(
                        partition, isIdOfTopic(PartitionName.topicOf(partition)) ? Status.UNREAD : Status.DELETED);
            }
            run.clock().sleep(RETRY_INTERVAL.toNanos());
        } while (!deadline.passed() && !(run.stop().isRequested() && stopped.passed()));
        return FinalBatches.none(partition, Status.UNREAD);
    }

    /** Without the metadata log, the trace has only the id of a topic that a client has created. */
    private boolean isIdOfTopic(String name) {
        try (ObserverConnection broker = new ObserverConnection(bed.brokers(), 1, REQUEST_TIMEOUT)) {
            return broker.describeAll().stream()
                    .flatMap(all -> all.ids().values().stream())
                    .anyMatch(id -> id.toString().equals(name));
        }
    }

    private void readToEnd(BatchReader reader, Deadline markers) throws IOException {
        Deadline stalled = Deadline.after(timeout());
        while (!reader.isComplete()) {
            if (reader.fetch()) {
                stalled = Deadline.after(timeout());
            } else if (stalled.passed() || run.stop().isRequested()) {
                throw new IOException("the high watermark stays at " + reader.position());
            }
        }
        while (reader.awaitsMarker() && !markers.passed() && !run.stop().isRequested()) {
            reader.fetch();
        }
    }

    private ContractOverrides contract(String topic, int replicas) throws InterruptedException {
        if (!contracts.containsKey(topic)) {
            HistoryHeader header = journal.header();
            TopicSpec spec = new TopicSpec(topic, 1, Math.max(1, replicas), List.of(), topics.configuration(topic));
            contracts.put(topic, RunHeader.overrides(spec, run.scenario(), header.contract()));
        }
        return contracts.get(topic);
    }

    private void record(FinalBatches log) {
        List<TracedBatch> batches = log.batches();
        int from = 0;
        do {
            int to = Math.min(batches.size(), from + MAX_BATCHES_PER_EVENT);
            FinalBatches part = new FinalBatches(
                    log.partition(),
                    to == batches.size() ? log.status() : Status.CONTINUED,
                    log.startOffset(),
                    log.endOffset(),
                    log.contract(),
                    batches.subList(from, to));
            journal.recorder().record(part);
            from = to;
        } while (from < batches.size());
    }
}
